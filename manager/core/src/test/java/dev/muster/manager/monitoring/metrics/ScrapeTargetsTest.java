package dev.muster.manager.monitoring.metrics;

import static dev.muster.manager.monitoring.metrics.ClusterMetricsTest.node;
import static dev.muster.manager.monitoring.metrics.ClusterMetricsTest.service;
import static dev.muster.manager.monitoring.metrics.ClusterMetricsTest.task;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.TaskState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

class ScrapeTargetsTest {
    private static Node worker(String id, String address, int port) {
        var node = node(id, NodeRole.ROLE_WORKER, NodeState.NODE_READY).toBuilder();
        node.getStatusBuilder().setAddress(address);
        node.getDescriptionBuilder().setHostname("host-" + id).setMetricsPort(port);
        node.getSpecBuilder().getAnnotationsBuilder().putLabels("disk.kind", "ssd");
        return node.build();
    }

    private static Network network(String id, boolean ingress) {
        var network = Network.newBuilder().setId(id);
        network.getSpecBuilder().setIngress(ingress).getAnnotationsBuilder().setName("net-" + id);
        return network.build();
    }

    private static JsonNode groups(ClusterState state) throws IOException {
        var json = new ObjectMapper();
        var text = new StringWriter();
        try (var out = json.createGenerator(text)) {
            ScrapeTargets.write(state, out);
        }
        return json.readTree(text.toString());
    }

    private static List<String> targets(JsonNode groups) {
        return StreamSupport.stream(groups.spliterator(), false)
                .map(group -> group.at("/targets/0").asText())
                .toList();
    }

    @Test
    void eachDaemonIsATargetUnlessItAnswersNobody() throws IOException {
        var groups = groups(new ClusterStateBuilder()
                .put(worker("a", "10.1.0.1", 9323))
                .put(worker("b", "10.1.0.2", 0))
                .put(worker("c", "fd00::3", 9400))
                .build());

        assertThat(targets(groups)).containsExactly("10.1.0.1:9323", "[fd00::3]:9400");
        assertThat(groups.path(0).path("labels"))
                .hasToString("{\"__meta_muster_node_id\":\"a\","
                        + "\"__meta_muster_node_name\":\"host-a\",\"__meta_muster_node_role\":\"worker\","
                        + "\"__meta_muster_node_label_disk_kind\":\"ssd\"}");
    }

    @Test
    void tasksAreTargetsInEachNetworkIfTheirServiceSaysWhere() throws IOException {
        var labelled = service("api", "shop", 1).toBuilder();
        labelled.getSpecBuilder()
                .getAnnotationsBuilder()
                .putLabels("prometheus.port", "8080")
                .putLabels("prometheus.path", "/stats");
        var wrong = service("odd", "", 1).toBuilder();
        wrong.getSpecBuilder().getAnnotationsBuilder().putLabels("prometheus.port", "http");
        var state = new ClusterStateBuilder()
                .put(network("front", false))
                .put(network("mesh", true))
                .put(labelled.build())
                .put(wrong.build());
        for (var service : List.of("api", "odd")) {
            var running = task("t-" + service, service, TaskState.TASK_RUNNING, TaskState.TASK_RUNNING).toBuilder();
            running.addNetworksBuilder().setNetworkId("front").setAddress("10.0.1.7/24");
            running.addNetworksBuilder().setNetworkId("mesh").setAddress("10.0.0.9/24");
            state.put(running.build());
        }

        var groups = groups(state.build());

        assertThat(targets(groups)).containsExactly("10.0.1.7:8080");
        assertThat(groups.path(0).path("labels").path("__metrics_path__").asText())
                .isEqualTo("/stats");
        assertThat(groups.path(0).path("labels").path("__meta_muster_network").asText())
                .isEqualTo("net-front");
        assertThat(groups.path(0).path("labels").path("__meta_muster_service").asText())
                .isEqualTo("shop_api");
    }
}
