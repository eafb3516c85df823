package dev.muster.worker.container;

import dev.muster.api.StandaloneContainer;
import dev.muster.worker.journal.Records;
import dev.muster.worker.log.LogSpool;
import dev.muster.worker.runtime.containerd.RestartableContainers;
import dev.muster.worker.task.NodeServices;
import java.util.function.BooleanSupplier;

/**
 * The dependencies of stand-alone containers.
 *
 * @param needNetwork sets up the node's egress network, even if the node is in no cluster
 * @param inCluster tells whether the node has managers that may know a network
 */
public record StandaloneParts(
        NodeServices node,
        RestartableContainers restartable,
        LogSpool logs,
        Records<StandaloneContainer> records,
        Runnable needNetwork,
        BooleanSupplier inCluster) {}
