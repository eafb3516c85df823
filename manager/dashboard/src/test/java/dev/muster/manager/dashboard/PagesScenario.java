package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskState;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;

/** The pages of a simulated cluster, and the steps that tests take on them. */
abstract class PagesScenario {
    final Simulation cluster = new Simulation(1);
    final Control control = cluster.control();
    UserRole role = UserRole.ADMIN;

    PagesScenario() {
        cluster.nodes(1);
        cluster.agents()
                .image("bad", new Behaviour.FailsToStart())
                .image("brief", new Behaviour.Ends(Duration.ofSeconds(2), TaskState.TASK_COMPLETE));
    }

    String ask(String method, String path, String body) throws IOException {
        var usage = new ClusterUsage(new UsageStore(() -> 0), new NoLeader(), cluster::now, () -> 0);
        var context = TestPages.context(new Views(cluster::state, usage), () -> control, cluster::now);
        var router = Actions.addTo(
                new Router(new Gate(_ -> new HttpCaller("ann", role, "192.0.2.1"))), () -> control, () -> {});
        RecipeActions.addTo(new Actions(router, () -> control, () -> {}), context.views(), new SecureRandom());
        var exchange = new AskedExchange(method, path, Map.of(), body);
        new Pages(new PageCache(context), context).addTo(router).handle(exchange);
        return exchange.answer();
    }

    String page(String path) throws IOException {
        return ask("GET", "/view/" + path, "");
    }

    String web() throws IOException {
        return page("services/web");
    }

    String tasks() throws IOException {
        return page("services/web/tasks");
    }

    String releases() throws IOException {
        return page("services/web/releases");
    }

    void press(String page, String action) throws IOException {
        var fields = RenderedForm.fields(RenderedForm.form(page, "/do/" + action + "\""));
        ask("POST", "/do/" + action, new JsonMapper().writeValueAsString(fields));
        cluster.run(Duration.ofSeconds(30));
    }

    String plan(String page, String form, String action) throws IOException {
        var fields = RenderedForm.fields(RenderedForm.form(page, "id=\"" + form + "\""));
        return ask("POST", "/do/plan-" + action, new JsonMapper().writeValueAsString(fields));
    }

    void create(ServiceSpec.Builder spec, Map<String, String> labels) {
        spec.getAnnotationsBuilder().putAllLabels(labels);
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(30));
    }

    void update(String image) {
        cluster.update("web", spec -> Specs.image(spec, image));
        cluster.run(Duration.ofSeconds(30));
    }
}
