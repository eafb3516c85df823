package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.image.registry.LoginCluster;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.Map;

/** The dashboard of a {@link LoginCluster}, as the user ann sees it. */
record LoginClusterPages(LoginCluster cluster) {
    String get(UserRole role, String path) throws IOException {
        return ask(role, new AskedExchange("GET", "/view/" + path, Map.of(), ""))
                .replaceAll("\\s+", " ");
    }

    String post(UserRole role, String action, Map<String, String> form) throws IOException {
        return ask(
                role, new AskedExchange("POST", "/do/" + action, Map.of(), new JsonMapper().writeValueAsString(form)));
    }

    private String ask(UserRole role, AskedExchange exchange) throws IOException {
        var context = TestPages.context(cluster::state, cluster.control, () -> cluster.now);
        var router = new Router(new Gate(_ -> new HttpCaller("ann", role, "192.0.2.1")));
        new Pages(new PageCache(context), context)
                .addTo(Actions.addTo(router, () -> cluster.control, () -> {}))
                .handle(exchange);
        return exchange.answer();
    }
}
