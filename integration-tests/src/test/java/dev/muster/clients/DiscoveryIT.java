package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The calls with which Traefik's swarm provider and Prometheus' {@code dockerswarm_sd_configs} find services, and the fields that they
 * make targets of.
 */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(90)
@Tag("group.clients")
class DiscoveryIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CIDR = "10\\.\\d+\\.\\d+\\.\\d+/\\d+";

    private final TestCluster cluster;
    private final UnixHttp api;

    DiscoveryIT(TestCluster cluster) {
        this.cluster = cluster;
        this.api = new UnixHttp(cluster.dir().resolve("node-1/docker.sock"));
    }

    private JsonNode get(String path) throws IOException {
        return JSON.readTree(api.call("GET", path, "application/json", new byte[0]));
    }

    private JsonNode get(String path, String filters) throws IOException {
        return get(path + "?filters=" + URLEncoder.encode(filters, StandardCharsets.UTF_8));
    }

    private static JsonNode named(JsonNode services, String name) {
        return StreamSupport.stream(services.spliterator(), false)
                .filter(service -> service.at("/Spec/Name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Map<String, JsonNode> byId(JsonNode objects, String id) {
        Map<String, JsonNode> all = new TreeMap<>();
        objects.forEach(object -> all.put(object.path(id).asText(), object));
        return all;
    }

    @Test
    @Order(1)
    void servicesAreThere() {
        for (String line : List.of(
                "docker network create -d overlay --label use=proxy front",
                "docker service create -d --name shop --replicas 2 --network front --publish 18091:80 --label"
                        + " traefik.http.routers.shop.rule='Host(`shop`)' --container-label job=shop nginx:alpine",
                "docker service create -d --name direct --network front --endpoint-mode dnsrr"
                        + " --publish published=18092,target=80,mode=host --container-label job=direct nginx:alpine")) {
            cluster.type(1, line).ok();
        }
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "docker service ls --format '{{.Name}} {{.Replicas}}'")
                                .lines())
                        .containsExactlyInAnyOrder("shop 2/2", "direct 1/1"));
    }

    @Test
    @Order(2)
    void traefikFindsThem() throws IOException {
        assertThat(get("/version").path("ApiVersion").asText()).startsWith("1.");
        var services = get("/v1.24/services");
        var networks = byId(get("/v1.24/networks", "{\"scope\":{\"swarm\":true}}"), "Id");

        var shop = named(services, "shop");
        assertThat(shop.at("/Spec/Labels/traefik.http.routers.shop.rule").asText())
                .isEqualTo("Host(`shop`)");
        assertThat(shop.at("/Spec/EndpointSpec/Mode").asText()).isEqualTo("vip");
        assertThat(shop.at("/Endpoint/Ports/0/TargetPort").asInt()).isEqualTo(80);
        assertThat(shop.at("/Endpoint/VirtualIPs")).hasSize(2).allSatisfy(vip -> {
            assertThat(vip.path("Addr").asText()).matches(CIDR);
            assertThat(networks.get(vip.path("NetworkID").asText()).path("Name").asText())
                    .isIn("front", "ingress");
        });

        var direct = named(services, "direct");
        assertThat(direct.at("/Spec/EndpointSpec/Mode").asText()).isEqualTo("dnsrr");
        var tasks = get(
                "/v1.24/tasks",
                "{\"service\":{\"" + direct.path("ID").asText() + "\":true},\"desired-state\":{\"running\":true}}");
        assertThat(tasks).hasSize(1);
        var task = tasks.path(0);
        assertThat(task.at("/Status/State").asText()).isEqualTo("running");
        assertThat(task.at("/NetworksAttachments/0/Addresses/0").asText()).matches(CIDR);
        assertThat(task.at("/NetworksAttachments/0/Network/Spec/Name").asText()).isEqualTo("front");
        assertThat(task.at("/Status/ContainerStatus/ContainerID").asText()).hasSize(64);
        assertThat(get("/v1.24/nodes/" + task.path("NodeID").asText())
                        .at("/Status/Addr")
                        .asText())
                .isIn(cluster.address(1), cluster.address(2), cluster.address(3), cluster.address(4));
    }

    @Test
    @Order(3)
    void prometheusFindsThem() throws IOException {
        var networks = byId(get("/v1.41/networks"), "Id");
        var nodes = byId(get("/v1.41/nodes"), "ID");
        var services = byId(get("/v1.41/services"), "ID");

        for (JsonNode node : nodes.values()) {
            assertThat(cluster.address(Integer.parseInt(
                            node.at("/Description/Hostname").asText().substring("node-".length()))))
                    .isEqualTo(node.at("/Status/Addr").asText());
            assertThat(node.at("/Description/Platform/OS").asText()).isEqualTo("linux");
            assertThat(node.at("/Spec/Role").asText()).isIn("manager", "worker");
            assertThat(node.at("/Description/Engine/EngineVersion").asText()).isNotEmpty();
        }
        var shop = named(get("/v1.41/services"), "shop");
        assertThat(shop.at("/Spec/Mode/Replicated/Replicas").asInt()).isEqualTo(2);
        assertThat(shop.at("/Endpoint/Ports/0/PublishedPort").asInt()).isEqualTo(18091);
        assertThat(shop.at("/Endpoint/Ports/0/Protocol").asText()).isEqualTo("tcp");
        assertThat(get("/v1.41/tasks", "{\"desired-state\":[\"running\"]}"))
                .hasSize(3)
                .allSatisfy(task -> {
                    assertThat(nodes).containsKey(task.path("NodeID").asText());
                    String service = services.get(task.path("ServiceID").asText())
                            .at("/Spec/Name")
                            .asText();
                    assertThat(task.at("/Spec/ContainerSpec/Labels/job").asText())
                            .isEqualTo(service);
                    assertThat(task.path("NetworksAttachments")).isNotEmpty().allSatisfy(attachment -> {
                        assertThat(attachment.at("/Addresses/0").asText()).matches(CIDR);
                        assertThat(networks)
                                .containsKey(attachment.at("/Network/ID").asText());
                    });
                });
        assertThat(networks.values())
                .filteredOn(network -> network.path("Name").asText().equals("front"))
                .singleElement()
                .satisfies(network -> {
                    assertThat(network.at("/Labels/use").asText()).isEqualTo("proxy");
                    assertThat(network.path("Scope").asText()).isEqualTo("swarm");
                    assertThat(network.path("Ingress").asBoolean()).isFalse();
                });
    }
}
