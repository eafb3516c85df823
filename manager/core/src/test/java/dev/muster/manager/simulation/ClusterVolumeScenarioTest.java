package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Annotations;
import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.CreateClusterVolumeRequest;
import dev.muster.api.CsiReport;
import dev.muster.api.CsiTopology;
import dev.muster.api.CsiVolume;
import dev.muster.api.CsiWork;
import dev.muster.api.DetachClusterVolumeRequest;
import dev.muster.api.Driver;
import dev.muster.api.Mount;
import dev.muster.api.NodeState;
import dev.muster.api.RemoveClusterVolumeRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateClusterVolumeRequest;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.control.storage.ClusterVolumeRequests;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.storage.CsiAssignments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cluster volumes with the real loops and calls, and a driver that runs on every node. */
class ClusterVolumeScenarioTest {
    private final Simulation cluster = new Simulation(7);
    private final ClusterVolumeRequests requests = new ClusterVolumeRequests(cluster.transactions());
    private final List<String> calls = new ArrayList<>();
    private String refused = "";

    @BeforeEach
    void startDrivers() {
        cluster.nodes(3);
        for (var id : List.of("node1", "node2", "node3")) {
            cluster.node(id, node -> {
                node.getDescriptionBuilder()
                        .addCsiDriversBuilder()
                        .setName("san")
                        .setNodeId(id)
                        .setController(true)
                        .getTopologyBuilder()
                        .putSegments("zone", id);
                return node;
            });
        }
        cluster.always(() -> cluster.state().clusterVolumes().values().stream()
                .filter(volume -> ClusterVolumes.onOneNode(volume.getSpec()))
                .forEach(volume -> assertThat(volume.getAttachmentsCount()).isLessThan(2)));
    }

    private void volume(String name, UnaryOperator<ClusterVolumeSpec.Builder> more) {
        var spec = ClusterVolumeSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName(name))
                .setDriver(Driver.newBuilder().setName("san"));
        requests.create(CreateClusterVolumeRequest.newBuilder()
                .setSpec(more.apply(spec))
                .build());
    }

    private void service(String name, int replicas, String source, boolean readOnly) {
        var spec = Specs.replicated(name, replicas);
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setType(Mount.Type.CLUSTER)
                .setSource(source)
                .setTarget("/data")
                .setReadOnly(readOnly);
        cluster.create(spec);
    }

    /** Lets half a minute pass, in which the nodes that are up do their work. */
    private void run() {
        for (int i = 0; i < 30; i++) {
            cluster.run(Duration.ofSeconds(1));
            for (var node : cluster.state().nodes().values()) {
                if (!NodeEligibility.unreachable(Optional.of(node))) {
                    CsiAssignments.of(cluster.state(), node.getId()).stream()
                            .filter(work -> work.getType() != CsiWork.Type.USE)
                            .forEach(work -> work(node.getId(), work));
                }
            }
        }
    }

    private void work(String node, CsiWork work) {
        var name = work.getSpec().getAnnotations().getName();
        calls.add((work.getType() + " " + name + " " + work.getAttachment().getCsiNodeId()).strip());
        var report = CsiReport.newBuilder()
                .setWorkId(work.getId())
                .setError(name.equals(refused) ? "no space" : "")
                .setCreated(CsiVolume.newBuilder()
                        .setId(name)
                        .addAllTopologies(work.getSpec().getRequisiteList()))
                .build();
        assertThat(CsiAssignments.reported(cluster.state(), "stranger", report, cluster.now()))
                .isEmpty();
        cluster.replace(CsiAssignments.reported(cluster.state(), node, report, cluster.now())
                .orElseThrow());
    }

    private List<Task> tasks(String service, TaskState state) {
        return cluster.tasks(service).stream()
                .filter(task -> TaskStates.active(task) && task.getStatus().getState() == state)
                .toList();
    }

    private List<String> nodes(String service) {
        return tasks(service, TaskState.TASK_RUNNING).stream()
                .map(Task::getNodeId)
                .toList();
    }

    private String reason(String service) {
        return tasks(service, TaskState.TASK_PENDING).getFirst().getStatus().getErr();
    }

    @ParameterizedTest
    @CsvSource({
        "SINGLE, NONE, false, 1, 1",
        "MULTI, NONE, true, 1, 1",
        "SINGLE, ALL, false, 3, 1",
        "MULTI, ALL, false, 3, 3",
        "MULTI, ONEWRITER, false, 1, 1",
        "MULTI, ONEWRITER, true, 3, 3",
        "MULTI, READONLY, true, 3, 3",
        "MULTI, READONLY, false, 0, 0"
    })
    void scopeAndSharingLimitTasksAndNodes(
            ClusterVolumeSpec.Scope scope, ClusterVolumeSpec.Sharing sharing, boolean readOnly, int tasks, int nodes) {
        volume("data", spec -> spec.setScope(scope).setSharing(sharing));
        service("db", 3, "data", readOnly);
        run();

        assertThat(nodes("db")).hasSize(tasks);
        assertThat(cluster.state().clusterVolumes().get("data").getAttachmentsList())
                .hasSize(nodes);
    }

    @Test
    void tasksTakeTheVolumesOfAGroupWhereTheyCanBeReachedAndOneFailureDelaysNoOther() {
        refused = "broken";
        List.of("broken", "one", "two")
                .forEach(name -> volume(
                        name,
                        spec -> spec.setGroup("disks")
                                .addRequisite(CsiTopology.newBuilder().putSegments("zone", "node2"))));
        service("db", 3, "group:disks", false);
        run();

        assertThat(nodes("db")).containsExactly("node2", "node2");
        assertThat(reason("db")).contains("volume broken: pending creation: no space");
        assertThat(calls).filteredOn("CREATE broken"::equals).hasSizeBetween(3, 6);
        refused = "";
        run();
        run();
        assertThat(tasks("db", TaskState.TASK_RUNNING))
                .extracting(task -> ClusterVolumes.of(task).get("group:disks"))
                .containsExactlyInAnyOrder("broken", "one", "two");
    }

    @Test
    void anUpdateKeepsTheAttachmentAndDrainingTheVolumeEndsIt() {
        volume("data", spec -> spec);
        service("db", 1, "data", false);
        run();
        var node = nodes("db").getFirst();
        cluster.update("db", spec -> Specs.image(spec, "db:2"));
        run();
        assertThat(tasks("db", TaskState.TASK_RUNNING))
                .extracting(Task::getRevision)
                .containsExactly(2L);
        assertThat(calls).containsExactly("CREATE data", "ATTACH data " + node);

        requests.update(UpdateClusterVolumeRequest.newBuilder()
                .setName("data")
                .setAvailability(ClusterVolumeSpec.Use.DRAIN)
                .build());
        run();

        assertThat(reason("db")).endsWith("volume data: its availability is drain");
        assertThat(calls).endsWith("RELEASE data " + node, "DETACH data " + node);
    }

    @ParameterizedTest
    @CsvSource({"SINGLE, NONE", "MULTI, ONEWRITER"})
    void noTimeTakesAWriterFromALostNode(ClusterVolumeSpec.Scope scope, ClusterVolumeSpec.Sharing sharing) {
        volume("data", spec -> spec.setScope(scope).setSharing(sharing));
        service("db", 1, "data", false);
        run();
        var detach = DetachClusterVolumeRequest.newBuilder()
                .setName("data")
                .setForce(true)
                .build();
        assertThatThrownBy(() -> requests.detach(detach)).hasMessageContaining("is not on a node that is down");
        var lost = nodes("db").getFirst();
        cluster.nodeState(lost, NodeState.NODE_DOWN);
        cluster.run(Duration.ofDays(2));
        run();
        assertThat(reason("db")).endsWith("muster volume detach --force data");

        requests.detach(detach);
        run();

        assertThat(calls)
                .endsWith("DETACH data " + lost, "ATTACH data " + nodes("db").getFirst());
        assertThat(Fences.describe(cluster.state(), lost)).contains("A replaced task");
    }

    @Test
    void removalDeletesItOnlyWhenNothingUsesIt() {
        volume("data", spec -> spec);
        service("db", 1, "data", false);
        run();
        var removal = RemoveClusterVolumeRequest.newBuilder()
                .setName("data")
                .setForce(true)
                .build();
        assertThatThrownBy(() -> requests.remove(removal)).hasMessageContaining("in use by task db.1");
        cluster.remove("db");
        run();

        requests.remove(removal);
        run();

        assertThat(calls).endsWith("DELETE data");
        assertThat(cluster.state().clusterVolumes()).isEmpty();
    }
}
