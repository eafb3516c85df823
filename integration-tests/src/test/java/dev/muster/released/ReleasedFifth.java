package dev.muster.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.AuditEntry;
import dev.muster.api.Task;
import dev.muster.manager.state.ClusterState;

/** What the cluster of {@link Release#FIFTH} held. */
final class ReleasedFifth {
    private ReleasedFifth() {}

    static void assertIn(ClusterState state) {
        ReleasedShop.FIFTH.assertIn(state);
        ReleasedStates.assertFourthVault(state);
        assertThat(state.services().values())
                .extracting(service -> service.getSpec().getAnnotations().getName())
                .containsExactlyInAnyOrder(
                        "anonymous",
                        "copied",
                        "dropped",
                        "guarded",
                        "moved",
                        "paused",
                        "plain",
                        "shop_db",
                        "shop_report",
                        "shop_web",
                        "slots",
                        "vault_app");
        assertThat(state.tasksByService(
                        state.serviceNamed("guarded").orElseThrow().getId()))
                .extracting(Task::getId, Task::hasLease)
                .containsExactly(tuple("ci8qbixhve7ugar8v7u72gv6e", true));
        assertThat(state.audit().values())
                .extracting(AuditEntry::getDetail)
                .anyMatch(detail -> detail.contains("recorded-argument"));
        assertVolumes(state);
        assertCluster(state);
    }

    private static void assertVolumes(ClusterState state) {
        assertThat(state.volumes().values())
                .extracting(volume -> volume.getName() + " on " + volume.getHomeName())
                .containsExactlyInAnyOrder(
                        "copied on node-1",
                        "dropped on node-1",
                        "guarded on node-2",
                        "moved on node-1",
                        "plain on node-1",
                        "plain on node-2",
                        "shop_data on node-2",
                        "slot-1 on node-2",
                        "slot-2 on node-1");
        var data = state.volumes().get("shop_data").getVersion();
        assertThat(data.getId()).isEqualTo("1l5j3zh2yxzswcrhvfbysceuy");
        assertThat(data.getGeneration()).isEqualTo(1799524611388L);
        assertThat(state.volumes().get("dropped").getBackupsList())
                .singleElement()
                .satisfies(backup -> assertThat(backup.getSnapshot()).startsWith("845ef2b8"));
    }

    private static void assertCluster(ClusterState state) {
        var cluster = state.cluster().orElseThrow();
        assertThat(cluster.getFloatingAddressesList())
                .extracting(address -> address.getSpec().getAddresses(0))
                .containsExactly("10.99.1.100");
        assertThat(cluster.getUnseenLossesList()).singleElement().asString().contains("dropped");
        assertThat(cluster.getNotifications().getReceiversMap()).containsOnlyKeys("hook1", "hook2");
        assertThat(cluster.getNotifications().getQueueCount()).isGreaterThanOrEqualTo(6);
        assertThat(cluster.getRootCa().getWorkerTokenSecret()).isEqualTo("b91z5bard719dvu3xas7m9bvh");
    }
}
