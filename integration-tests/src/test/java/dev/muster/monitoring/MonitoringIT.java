package dev.muster.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Prometheus discovers all daemons through one manager. It answers each query of the shipped dashboards and the queries
 * of swarm's users, and reports a service that fails.
 */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(20)
@Tag("group.dashboard")
class MonitoringIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int HOSTS = 4;
    private static final int PAGES = 3;

    /** Queries as they appear in dashboards for dockerd, cAdvisor and node-exporter. */
    private static final List<String> OF_SWARMS_USERS = List.of(
            "count(count by (container_label_com_docker_swarm_node_id)"
                    + " (container_tasks_state{container_label_com_docker_swarm_node_id=~\".+\"}))",
            "count by (container_label_com_docker_stack_namespace)"
                    + " (container_tasks_state{container_label_com_docker_stack_namespace=\"shop\"})",
            "sum by (container_label_com_docker_swarm_service_name)"
                    + " (irate(container_cpu_usage_seconds_total{id=~\"/docker/.*\"}[10s]))",
            "sum by (name) (container_memory_usage_bytes{id=~\"/docker/.*\"})",
            "sum by (name) (container_memory_cache{id=~\"/docker/.*\"})",
            "sum by (id) (rate(container_network_transmit_bytes_total{id=\"/\"}[10s]))",
            "rate(container_last_seen{container_label_com_docker_swarm_task_name=~\"shop_web.*\"}[10s])",
            "node_load5 * on(instance) group_left(node_name) node_meta{node_id=~\".+\"}",
            "sum(node_memory_MemAvailable_bytes * on(instance) group_left(node_name) node_meta)",
            "rate(node_disk_written_bytes_total[10s])",
            "sum(engine_daemon_health_checks_total * on(instance) group_left(node_id)"
                    + " swarm_node_info{node_id=~\".+\"})",
            "engine_daemon_container_states_containers{state=\"running\"}",
            "engine_daemon_container_actions_seconds_count{action=\"start\"}",
            "swarm_manager_nodes{state=\"ready\"} == 4",
            "swarm_manager_tasks_total{state=\"running\"} > 0",
            "sum(swarm_manager_leader) == 1",
            "swarm_raft_transaction_latency_seconds_count",
            "swarm_dispatcher_scheduling_delay_seconds_count > 0");

    private final TestCluster cluster;
    private final PrometheusServer prometheus;

    MonitoringIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        this.prometheus = new PrometheusServer(cluster);
    }

    @BeforeAll
    void servicesAreThere() throws IOException {
        Path file = Files.writeString(cluster.dir().resolve("shop.yml"), """
            services:
              web:
                image: nginx:alpine
                healthcheck: {test: "true", interval: 1s}
                deploy:
                  replicas: 2
                  resources: {limits: {memory: 64M, cpus: "0.5"}}
              crash:
                image: busybox
                command: ["false"]
            """);
        cluster.type(1, "muster stack deploy -d -c " + file + " shop").ok();
    }

    @AfterAll
    void end() {
        prometheus.close();
        cluster.type(1, "muster stack rm shop").ok();
    }

    @Test
    @Order(1)
    void findsAllDaemonsByOneManager() {
        Eventually.within(SOON, () -> assertThat(prometheus.query("up == 1")).hasSize(HOSTS * PAGES));
        Eventually.within(
                SOON,
                () -> assertThat(prometheus.query("muster_service_replicas_running{service=\"shop_web\"} == 2"))
                        .hasSize(1));
    }

    @Test
    @Order(2)
    void tellsOfAServiceThatFails() {
        Eventually.within(
                SOON,
                () -> assertThat(prometheus.query(
                                "ALERTS{alertstate=\"firing\",alertname=\"MusterServiceBelowReplicas\","
                                        + "service=\"shop_crash\",stack=\"shop\"}"))
                        .hasSize(1));
        Eventually.within(
                SOON,
                () -> assertThat(prometheus.query("muster_task_failures_total{service=\"shop_crash\",reason=\"exit\"}"))
                        .hasSize(1));
    }

    @Test
    @Order(3)
    void nothingElseIsWrong() throws IOException {
        assertThat(prometheus.query("ALERTS{alertstate=\"firing\",alertname!~\"MusterServiceBelowReplicas|"
                        + "MusterTasksFailing|MusterSlowDisk|MusterDaemonDown\"}"))
                .isEmpty();
        // A scrape has only a second here, which a daemon on a busy machine can miss.
        Eventually.within(
                SOON,
                () -> assertThat(prometheus.query("ALERTS{alertname=\"MusterDaemonDown\"}"))
                        .isEmpty());
    }

    @Test
    @Order(4)
    void answersEachQueryOfTheDashboards() throws IOException {
        List<String> queries = new ArrayList<>(OF_SWARMS_USERS);
        try (var files = Files.newDirectoryStream(PrometheusServer.shipped().resolve("dashboards"), "*.json")) {
            for (Path file : files) {
                JsonNode dashboard = new ObjectMapper().readTree(file.toFile());
                dashboard.findValuesAsText("expr").forEach(query -> queries.add(filled(query)));
            }
        }
        assertThat(queries).hasSizeGreaterThan(OF_SWARMS_USERS.size() + 20);
        for (String query : queries) {
            if (query.contains("muster_route_")) {
                assertThat(prometheus.query(query))
                        .as("this cluster has no routes: %s", query)
                        .isEmpty();
                continue;
            }
            Eventually.within(
                    SOON, () -> assertThat(prometheus.query(query)).as(query).isNotEmpty());
        }
    }

    private static String filled(String query) {
        return query.replace("$__rate_interval", "10s").replaceAll("\\$(stack|service|node)\\b", ".*");
    }

    @Test
    @Order(5)
    void hostsHaveTheSeriesOfNodeExporter() {
        String real = cluster.type(4, """
            prometheus-node-exporter --web.listen-address=127.0.0.1:9100 >/dev/null 2>&1 & exporter=$!
            curl -sS --retry 20 --retry-connrefused --retry-delay 1 http://127.0.0.1:9100/metrics
            status=$?; kill $exporter && exit $status
            """).ok();
        String own =
                cluster.type(4, "curl -sS http://127.0.0.1:9323/metrics/host").ok();

        assertThat(series(real)).containsAll(series(own));
    }

    private static Set<String> series(String page) {
        return page.lines()
                .filter(line -> line.startsWith("node_") && !line.startsWith("node_meta"))
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .collect(Collectors.toSet());
    }

    /** No registry here has the images of Prometheus and Grafana: others take their place, and look at what those would find. */
    @Test
    @Order(6)
    void theStackIsDeployedWithOneCommand() throws IOException {
        Path instead = Files.writeString(cluster.dir().resolve("instead.yml"), """
            services:
              prometheus:
                image: busybox
                command:
                  - sh
                  - -c
                  - >-
                    grep -q MusterNoLeader /etc/prometheus/muster.rules.yml &&
                    wget -qO- http://host.docker.internal:9323/sd | grep -q targets && exec sleep 9999
              grafana:
                image: busybox
                command: ["sh", "-c", "test -s /etc/grafana/provisioning/dashboards/muster-cluster.json && exec sleep 9999"]
            """);
        cluster.type(
                        1,
                        "GRAFANA_PASSWORD=x muster stack deploy --detach=false --timeout 2m -c "
                                + PrometheusServer.shipped().resolve("monitoring-stack.yml") + " -c " + instead
                                + " monitoring")
                .ok();
        assertThat(cluster.type(1, "muster stack services --format '{{.Replicas}}' monitoring")
                        .lines())
                .containsExactly("1/1", "1/1");
        cluster.type(1, "muster stack rm monitoring").ok();
    }
}
