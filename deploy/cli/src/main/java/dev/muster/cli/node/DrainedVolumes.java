package dev.muster.cli.node;

import dev.muster.api.MoveNodeVolumesRequest;
import dev.muster.api.Node;
import dev.muster.api.ShownText;
import dev.muster.api.StorageCalls;
import dev.muster.api.Volume;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.progress.StorageProgress;
import dev.muster.cli.transport.DaemonFailure;
import java.util.ArrayList;
import java.util.List;

/** The volumes of a node that is drained or removed. */
final class DrainedVolumes {
    private DrainedVolumes() {}

    /** While the node is still active, so that tasks run during the copy, and can start there again if it fails. */
    static void move(Invocation invocation, String nodeId) {
        try {
            StorageProgress.await(
                    invocation,
                    invocation.call(
                            StorageCalls.moveNodeVolumes(),
                            MoveNodeVolumesRequest.newBuilder().setNode(nodeId).build()),
                    false);
        } catch (CommandFailure failure) {
            throw new CommandFailure(failure.getMessage() + "\nThe node was not drained.");
        }
    }

    /** Says that tasks will wait for their data. */
    static void warn(Invocation invocation, Node node, String name) {
        if (node.getDescription().getVolumesCount() == 0) {
            return;
        }
        try {
            var left = invocation.call(
                    StorageCalls.moveNodeVolumes(),
                    MoveNodeVolumesRequest.newBuilder()
                            .setNode(node.getId())
                            .setDryRun(true)
                            .build());
            if (left.getOperationsCount() + left.getRefusalsCount() > 0) {
                invocation.warn("Tasks are waiting for their volumes on " + name
                        + ". To move the volumes, run: muster node update --availability drain --move-volumes "
                        + name);
            }
        } catch (DaemonFailure _) {
            // A manager of an earlier version does not know the call.
            invocation.warn("The volumes on " + name + " stay there, and tasks that use them may wait.");
        }
    }

    static void warnOfRemoval(Invocation invocation, String name) {
        try {
            var node = NodeNames.get(invocation, name);
            var volumes = new ArrayList<>(node.getDescription().getVolumesList());
            if (!volumes.isEmpty()) {
                volumes.removeAll(atHomeElsewhere(invocation, node));
            }
            if (!volumes.isEmpty()) {
                invocation.warn(ShownText.line(name + " has data in the volumes " + String.join(", ", volumes)
                        + ". Without that node, their tasks wait if `muster volume status`"
                        + " lists the volumes. Other tasks start on a node that has volumes"
                        + " with the same names, or with empty volumes"));
            }
        } catch (DaemonFailure _) {
            // The removal fails in the same way, and says so.
        }
    }

    /** The volumes that were promoted or restored on another node. */
    private static List<String> atHomeElsewhere(Invocation invocation, Node node) {
        try {
            return StorageProgress.list(invocation).getVolumesList().stream()
                    .filter(volume ->
                            !volume.getHome().isEmpty() && !volume.getHome().equals(node.getId()))
                    .map(Volume::getId)
                    .toList();
        } catch (DaemonFailure _) {
            // A manager of an earlier version has no records.
            return List.of();
        }
    }
}
