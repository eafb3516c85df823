package dev.muster.differential;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scenarios of {@link DifferentialIT} in which containers start, fail and stop, with the other runtime. */
@OnCluster(managers = 1, workers = 2, daemons = "--oci-runtime runc")
@Tag("group.containers")
class RuncDifferentialIT {
    @Test
    void tasksGoThroughWhatSwarmsGoThrough(TestCluster cluster) throws InterruptedException {
        new DifferentialIT(cluster).compareTasks();
    }
}
