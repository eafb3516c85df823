package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.Ipam;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExtraTasksTest {
    private final Simulation cluster = new Simulation(1);

    private JsonNode tasks(String filter) throws IOException {
        var control = cluster.control();
        var router = new Router(new Gate(_ -> HttpCaller.ROOT));
        var networks = new NodeNetworks(
                List::of, Ipam::getDefaultInstance, _ -> Json.object().node(), Optional.empty(), () -> true);
        new ClusterRoutes(() -> control, networks, cluster::now).addTo(router);
        String filters = URLEncoder.encode("{\"service\":[\"web\"]" + filter + "}", StandardCharsets.UTF_8);
        var exchange = new AskedExchange("GET", "/tasks?filters=" + filters, Map.of(), "");
        router.handle(exchange);
        return new JsonMapper().readTree(exchange.answer());
    }

    @Test
    void aHookIsListedWithItsOwnImage() throws IOException {
        cluster.nodes(1);
        var web = Specs.replicated("web", 1);
        web.getTaskBuilder()
                .getContainerBuilder()
                .getHooksBuilder()
                .addPreStartBuilder()
                .setImage("migrate");
        cluster.create(web);
        cluster.settle();
        assertThat(tasks("").findValues("ContainerSpec"))
                .extracting(spec -> spec.get("Image").asText())
                .containsExactlyInAnyOrder("v1", "migrate");
    }

    @Test
    void aCanaryIsListedButNeitherAsProgressNorAsABackend() throws IOException {
        cluster.nodes(1);
        var web = Specs.replicated("web", 1);
        web.getAnnotationsBuilder().putLabels("muster.canary", "tasks=all");
        cluster.create(web);
        cluster.run(Duration.ofSeconds(10));
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofSeconds(10));

        assertThat(tasks("").findValuesAsText("muster.purpose")).containsExactly("canary");
        assertThat(tasks(",\"_up-to-date\":[\"true\"]")).isEmpty();
        assertThat(tasks(",\"desired-state\":[\"running\"]").findValuesAsText("Image"))
                .containsExactly("v1");
    }
}
