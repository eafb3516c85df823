package dev.muster.manager.monitoring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.muster.api.Explained;
import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.metrics.Families;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterMetricsTest {
    static Node node(String id, NodeRole role, NodeState state) {
        var node = Node.newBuilder().setId(id).setRole(role);
        node.getStatusBuilder().setState(state);
        return node.build();
    }

    static Service service(String id, String stack, long replicas) {
        var service = Service.newBuilder().setId(id);
        service.getSpecBuilder().getReplicatedBuilder().setReplicas(replicas);
        var annotations = service.getSpecBuilder().getAnnotationsBuilder().setName(stack + "_" + id);
        if (!stack.isEmpty()) {
            annotations.putLabels("com.docker.stack.namespace", stack);
        }
        return service.build();
    }

    static Task task(String id, String service, TaskState desired, TaskState observed) {
        var task = Task.newBuilder().setId(id).setServiceId(service).setSlot(1).setDesiredState(desired);
        task.getStatusBuilder().setState(observed);
        return task.build();
    }

    private final ServiceMetrics services = new ServiceMetrics();

    private Families metrics(ClusterState state) {
        var families = new Families();
        ClusterMetrics.add(state, families);
        services.add(state, families);
        return families;
    }

    @Test
    void aLaterScrapeSeesChangedTasksOfAnUnchangedService() {
        var waits = task("t1", "web", TaskState.TASK_RUNNING, TaskState.TASK_PENDING).toBuilder();
        Explained.of(Code.RESOURCES, "no suitable node").into(waits.getStatusBuilder());
        var state = new ClusterStateBuilder().put(service("web", "shop", 2)).put(waits.build());
        var before = state.build();
        var after = state.put(task("t2", "web", TaskState.TASK_RUNNING, TaskState.TASK_RUNNING))
                .put(waits.setId("t3").build())
                .build();
        assertThat(after.service("web")).containsSame(before.service("web").orElseThrow());

        for (var scraped : List.of(before, before, after, after)) {
            int running = scraped.tasks().size() == 1 ? 0 : 1;
            assertThat(Scraped.lines(metrics(scraped), "muster_s"))
                    .contains(
                            "muster_service_replicas_running{mode=\"replicated\",service=\"shop_web\",stack=\"shop\"} "
                                    + running + ".0",
                            "muster_scheduler_waiting_tasks{reason=\"resources\"} " + (running + 1) + ".0");
        }
    }

    @Test
    void countsTheProblemsOfNodes() {
        var troubled = node("w1", NodeRole.ROLE_WORKER, NodeState.NODE_READY).toBuilder();
        troubled.getDescriptionBuilder()
                .setHostname("larch")
                .addProblemsBuilder()
                .setMessage("no tunnel");
        var state = new ClusterStateBuilder()
                .put(node("m", NodeRole.ROLE_MANAGER, NodeState.NODE_READY))
                .put(troubled.build());

        assertThat(Scraped.lines(metrics(state.build()), "muster_node_problems"))
                .containsExactly("muster_node_problems{node=\"larch\"} 1.0");
    }

    @Test
    void countsNodesTasksAndReplicas() {
        var updated = service("web", "shop", 3).toBuilder();
        updated.getUpdateStatusBuilder().setState(UpdateStatus.State.ROLLBACK_PAUSED);
        var metrics = metrics(new ClusterStateBuilder()
                .put(node("m", NodeRole.ROLE_MANAGER, NodeState.NODE_READY))
                .put(node("w1", NodeRole.ROLE_WORKER, NodeState.NODE_READY))
                .put(node("w2", NodeRole.ROLE_WORKER, NodeState.NODE_DOWN))
                .put(updated.build())
                .put(task("t1", "web", TaskState.TASK_RUNNING, TaskState.TASK_RUNNING))
                .put(task("t2", "web", TaskState.TASK_RUNNING, TaskState.TASK_STARTING))
                .put(task("old", "web", TaskState.TASK_SHUTDOWN, TaskState.TASK_FAILED))
                .build());

        assertThat(Scraped.lines(metrics, "muster_nodes"))
                .containsExactlyInAnyOrder(
                        "muster_nodes{availability=\"active\",role=\"manager\",state=\"ready\"} 1.0",
                        "muster_nodes{availability=\"active\",role=\"worker\",state=\"ready\"} 1.0",
                        "muster_nodes{availability=\"active\",role=\"worker\",state=\"down\"} 1.0");
        assertThat(Scraped.lines(metrics, "muster_tasks"))
                .contains(
                        "muster_tasks{state=\"running\"} 1.0",
                        "muster_tasks{state=\"starting\"} 1.0",
                        "muster_tasks{state=\"failed\"} 0.0");
        assertThat(Scraped.lines(metrics, "muster_service"))
                .containsExactlyInAnyOrder(
                        "muster_service_replicas_desired{mode=\"replicated\",service=\"shop_web\",stack=\"shop\"} 3.0",
                        "muster_service_replicas_running{mode=\"replicated\",service=\"shop_web\",stack=\"shop\"} 1.0",
                        "muster_service_update_state{service=\"shop_web\",stack=\"shop\",state=\"rollback_paused\"}"
                                + " 1.0");
    }

    @Test
    void ofAJobCountsWhatIsStillToComplete() {
        var job = Service.newBuilder().setId("job");
        job.getSpecBuilder().getAnnotationsBuilder().setName("job");
        job.getSpecBuilder().getReplicatedJobBuilder().setMaxConcurrent(2).setTotalCompletions(3);
        var metrics = metrics(new ClusterStateBuilder()
                .put(job.build())
                .put(task("t1", "job", TaskState.TASK_COMPLETE, TaskState.TASK_COMPLETE))
                .put(task("t2", "job", TaskState.TASK_COMPLETE, TaskState.TASK_COMPLETE))
                .build());

        assertThat(Scraped.lines(metrics, "muster_service_replicas_desired"))
                .containsExactly(
                        "muster_service_replicas_desired{mode=\"replicated-job\",service=\"job\",stack=\"\"} 1.0");
    }

    @Test
    void saysHowManyAddressesANetworkHasLeft() {
        var network = Network.newBuilder().setId("n");
        network.getSpecBuilder().getAnnotationsBuilder().setName("tiny");
        network.getIpamBuilder()
                .addConfigs(IpamConfig.newBuilder().setSubnet("10.0.9.0/29").setGateway("10.0.9.1"));
        var node = node("w", NodeRole.ROLE_WORKER, NodeState.NODE_READY).toBuilder();
        node.addAttachmentsBuilder().setNetworkId("n").setAddress("10.0.9.2/29");

        var metrics = metrics(
                new ClusterStateBuilder().put(network.build()).put(node.build()).build());

        assertThat(Scraped.lines(metrics, "muster_network"))
                .containsExactly(
                        "muster_network_addresses{network=\"tiny\"} 5.0",
                        "muster_network_addresses_used{network=\"tiny\"} 1.0");
    }

    @Test
    void theOldestServicesHaveSeriesOfTheirOwnAndTheRestHasOne() {
        var state = new ClusterStateBuilder();
        int extra = 3;
        for (int i = 0; i < OwnLabels.MAX + extra; i++) {
            var service = service("s" + i, "", 1).toBuilder();
            service.getMetaBuilder().setCreatedAt(Timestamp.newBuilder().setSeconds(i));
            state.put(service.build());
        }

        var metrics = metrics(state.build());

        assertThat(Scraped.lines(metrics, "muster_service_replicas_desired"))
                .hasSize(OwnLabels.MAX + 1)
                .contains("muster_service_replicas_desired{mode=\"replicated\",service=\"other\",stack=\"other\"} 3.0")
                .contains("muster_service_replicas_desired{mode=\"replicated\",service=\"_s0\",stack=\"\"} 1.0");
        assertThat(Scraped.lines(metrics, "muster_metrics_dropped"))
                .containsExactly("muster_metrics_dropped_series 3.0");
    }

    @Test
    void aFollowerReportsZeroForSwarmsMetrics() {
        var state = new ClusterStateBuilder()
                .put(node("m", NodeRole.ROLE_MANAGER, NodeState.NODE_READY))
                .put(service("web", "", 1))
                .put(task("t1", "web", TaskState.TASK_SHUTDOWN, TaskState.TASK_FAILED))
                .build();
        var leader = new Families();
        SwarmMetrics.add(Optional.of(state), leader);
        var follower = new Families();
        SwarmMetrics.add(Optional.empty(), follower);

        assertThat(Scraped.lines(leader, "swarm_"))
                .contains(
                        "swarm_manager_leader 1.0",
                        "swarm_manager_nodes{state=\"ready\"} 1.0",
                        "swarm_manager_nodes{state=\"disconnected\"} 0.0",
                        "swarm_manager_tasks_total{state=\"failed\"} 1.0",
                        "swarm_manager_services_total 1.0");
        assertThat(Scraped.lines(follower, "swarm_"))
                .hasSameSizeAs(Scraped.lines(leader, "swarm_"))
                .allMatch(line -> line.endsWith(" 0.0"));
    }
}
