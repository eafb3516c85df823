package dev.muster.guide;

import static dev.muster.guide.Guide.CONVERGED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.Run;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The compose files of the guide, exactly as printed. Only images that the test's registry does not have are replaced,
 * by a second file.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(Guide.Shared.class)
@Order(Order.DEFAULT + 4)
@Tag("cluster")
class GuideComposeIT {
    private static final Path FILES = TestCluster.repository().resolve("stack-spec/src/test/resources/stacks");

    private static final String DOT_ENV = """
        DB_USER=postgres
        DB_NAME=shop
        DB_PASSWORD=pw-5521
        REDIS_PASSWORD=hush
        JWT_SECRET=jwt
        GRAFANA_PASSWORD=admin
        """;

    private static final String NGINX = """
        events {}
        http { server { listen PORT; location / { return 200 "nginx of the guide"; } } }
        """;

    private final Guide guide;
    private final Path folder;

    GuideComposeIT(Guide guide) {
        this.guide = guide;
        this.folder = guide.cluster().dir().resolve("compose");
    }

    /** What the guide's readers have beside the files. The hosts of the test see the same directories. */
    @BeforeAll
    void theFilesAreThere() throws IOException {
        for (String path :
                List.of("nginx/ssl", "nginx/logs", "auth", "ssl", "grafana/dashboards", "logstash/pipeline")) {
            Files.createDirectories(folder.resolve(path));
        }
        for (String name : List.of("three-tier", "monitoring", "elk", "registry")) {
            Files.copy(FILES.resolve("guide-" + name + ".yml"), folder.resolve(name + ".yml"));
        }
        write(".env", DOT_ENV);
        write("init.sql", "select 1;\n");
        write("prometheus.yml", "");
        write("nginx/nginx.conf", NGINX.replace("PORT", "80"));
        write("nginx.conf", NGINX.replace("PORT", "443"));
    }

    @AfterEach
    void theStacksGo() {
        guide.type("muster stack rm three-tier monitoring elk registry");
    }

    @AfterAll
    void nothingIsLeft() {
        guide.nothingIsLeft();
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    /**
     * Deploys a file of the guide, with the images of a second one, and waits for its services, in the order in which they start.
     * Returns the output of a second deploy, which changes nothing.
     */
    private Run deploy(String name, String images, String... services) throws IOException {
        write(name + "-images.yml", "services:\n" + images.indent(2));
        String line = "cd " + folder + " && muster stack deploy --with-registry-auth -c " + name + ".yml -c " + name
                + "-images.yml " + name;
        guide.type(line + " --detach").ok();
        for (String service : services) {
            String full = name + "_" + service;
            guide.converged(
                    full,
                    guide.service(full).at("/Spec/Mode/Replicated/Replicas").asInt());
        }
        Run again = guide.type(line + " --detach=false --timeout 2m");
        assertThat(again.exit()).as("%s", again).isZero();
        assertThat(again.out()).contains("Unchanged service").doesNotContain("Updating service");
        return again;
    }

    private static String webServer(String service, int port) {
        return service + ": {image: 'busybox:1.36', command: httpd -f -p " + port + "}\n";
    }

    @Test
    @Order(1)
    void aStackWithoutImagesSaysWhatToBuildToPushAndToWrite() {
        Run run = guide.type("cd " + folder + " && muster stack deploy -c three-tier.yml three-tier");
        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.err())
                .contains("no image specified for api, web")
                .contains("docker build -t REGISTRY/api:1.0 --target production ./backend && docker push"
                        + " REGISTRY/api:1.0")
                .contains("services.web.image: REGISTRY/web:1.0");
        assertThat(guide.type("muster service ls -q").ok()).isEmpty();
    }

    @Test
    @Order(2)
    void servicesStartOnceThoseThatTheyDependOnAreHealthy() throws IOException {
        Run run = deploy(
                "three-tier",
                "api: {image: 'myregistry.com/api:v2.0'}\nweb: {image: 'nginx:alpine'}\n",
                "database",
                "cache",
                "api",
                "web",
                "nginx");
        assertThat(run.err())
                .contains("driver: bridge makes an overlay network here, since services run on several nodes:"
                        + " frontend, backend");
        assertThat(started("api"))
                .hasSize(2)
                .allSatisfy(api ->
                        assertThat(api).isAfterOrEqualTo(started("database").getFirst()))
                .allSatisfy(
                        api -> assertThat(api).isAfterOrEqualTo(started("cache").getFirst()));
        assertThat(started("nginx").getFirst()).isAfterOrEqualTo(started("web").getFirst());
        assertThat(guide.service("three-tier_database")
                        .at("/Spec/TaskTemplate/RestartPolicy/Condition")
                        .asText())
                .as("what restart: unless-stopped means")
                .isEqualTo("any");
        assertThat(guide.running("three-tier_api").getFirst().variables("DATABASE_URL"))
                .containsExactly("DATABASE_URL=postgresql://postgres:pw-5521@database:5432/shop");
        for (int host : Guide.hosts()) {
            assertThat(guide.get("http://" + guide.address(host))).isEqualTo("nginx of the guide");
        }
    }

    /** When the tasks of a service began to run: with a health check, when they were healthy. */
    private List<Instant> started(String service) {
        List<Instant> all = new ArrayList<>();
        for (JsonNode task : TaskView.api(
                guide.cluster(),
                "/tasks?filters={\"service\":[\"three-tier_" + service + "\"],\"desired-state\":[\"running\"]}")) {
            all.add(Instant.parse(task.at("/Status/Timestamp").asText()));
        }
        return all;
    }

    @Test
    @Order(3)
    void privilegedContainersRunWhereTheOperatorAllowsThem() throws IOException {
        write(
                "monitoring-images.yml",
                "services:\n"
                        + (webServer("prometheus", 9090)
                                        + webServer("grafana", 3000)
                                        + webServer("node_exporter", 9100))
                                .indent(2)
                        // Not each host has these directories.
                        + "  cadvisor: {image: 'busybox:1.36', command: httpd -f -p 8080,"
                        + " volumes: ['/tmp:/var/lib/docker:ro', '/tmp:/dev/disk:ro']}\n");
        guide.type("cd " + folder + " && muster stack deploy -d -c monitoring.yml -c monitoring-images.yml monitoring")
                .ok();
        Eventually.within(
                CONVERGED,
                () -> assertThat(guide.type("muster service ps --no-trunc --format '{{.Error}}' monitoring_cadvisor")
                                .ok())
                        .contains("start musterd with --allow-privileged"));
        guide.cluster().restart(3, "--allow-privileged");
        TaskView cadvisor = guide.converged("monitoring_cadvisor", 1).getFirst();
        assertThat(cadvisor.host()).isEqualTo(3);
        assertThat(capabilities("" + cadvisor.pid())).isEqualTo(capabilities("1"));
        for (String service : List.of("prometheus", "grafana", "node_exporter")) {
            guide.converged("monitoring_" + service, 1);
        }
    }

    /** The capabilities of a process on the third host. */
    private String capabilities(String pid) {
        return guide.cluster().type(3, "grep CapEff /proc/" + pid + "/status").ok();
    }

    @Test
    @Order(4)
    void theOtherStacksRunToo() throws IOException {
        deploy(
                "elk",
                webServer("elasticsearch", 9200) + webServer("logstash", 9600) + webServer("kibana", 5601),
                "elasticsearch",
                "logstash",
                "kibana");
        deploy("registry", webServer("registry", 5000), "registry", "nginx");
        assertThat(guide.get("http://" + guide.address(2) + ":443")).isEqualTo("nginx of the guide");
    }
}
