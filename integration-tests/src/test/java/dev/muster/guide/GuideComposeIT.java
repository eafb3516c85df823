package dev.muster.guide;

import static dev.muster.guide.Guide.CONVERGED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.Run;
import dev.muster.cluster.TaskView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The compose files of the guide, as stacks. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(Guide.Shared.class)
@Order(Order.DEFAULT + 4)
@Tag("cluster")
@Tag("group.stacks")
class GuideComposeIT {
    private final Guide guide;
    private final Path folder;

    GuideComposeIT(Guide guide) throws IOException {
        this.guide = guide;
        this.folder = ComposeFiles.write(guide.cluster());
    }

    @AfterEach
    void theStacksGo() {
        guide.type("muster stack rm three-tier monitoring elk registry");
    }

    @AfterAll
    void nothingIsLeft() {
        guide.nothingIsLeft();
    }

    /**
     * Deploys a file of the guide, with the images of a second one, and waits for its services, in the order in which they start.
     * Returns the output of a second deploy, which changes nothing.
     */
    private Run deploy(String name, String... services) {
        String line = "cd " + folder + " && muster stack deploy --with-registry-auth -c " + name + ".yml -c " + name
                + "-images.yml " + name;
        guide.type(line + " --detach" + (name.equals("three-tier") ? " --build" : ""))
                .ok();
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

    @Test
    @Order(1)
    void aStackWhoseImagesWereNeverBuiltNamesTheOption() {
        Run run = guide.type("cd " + folder + " && muster stack deploy -c three-tier.yml three-tier");
        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.err()).contains("api", "--build");
        assertThat(guide.type("muster service ls -q").ok()).isEmpty();
    }

    @Test
    @Order(2)
    void servicesStartOnceThoseThatTheyDependOnAreHealthy() {
        Run run = deploy("three-tier", "database", "cache", "api", "web", "nginx");
        assertThat(run.err())
                .contains("driver: bridge creates an overlay network here, because services run on several nodes:"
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
        assertThat(guide.running("three-tier_api"))
                .allSatisfy(api -> assertThat(api.in("sh", "-c", "cat /srv/version && curl -sSf web")
                                .lines())
                        .containsExactly("1", "BUILT"));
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
    void privilegedContainersRunWhereTheOperatorAllowsThem() {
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
    void theOtherStacksRunToo() {
        deploy("elk", "elasticsearch", "logstash", "kibana");
        deploy("registry", "registry", "nginx");
        assertThat(guide.get("http://" + guide.address(2) + ":443")).isEqualTo("nginx of the guide");
    }
}
