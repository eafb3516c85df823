package dev.muster.docker.container;

import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Docker features that Muster does not have: each route answers with status 501 and an explanation. */
final class Unsupported {
    private static final Map<String, List<String>> ROUTES = Map.of(
            "images are not built here: build and push them elsewhere",
            List.of("POST /build", "POST /session", "POST /grpc"),
            "images are not made from containers: use export and import",
            List.of("POST /commit"),
            "there are no plugins",
            List.of("GET /plugins/{rest...}", "POST /plugins/{rest...}", "DELETE /plugins/{rest...}"),
            "there are no checkpoints of containers",
            List.of(
                    "GET /containers/{id}/checkpoints",
                    "POST /containers/{id}/checkpoints",
                    "DELETE /containers/{id}/checkpoints/{checkpoint}"),
            "websockets are not served: attach without one",
            List.of("GET /containers/{id}/attach/ws"));

    private Unsupported() {}

    static void addTo(Router router) {
        // An empty list is the true answer.
        router.add(
                "GET",
                "/plugins",
                exchange -> exchange.respond(200, "application/json", "[]".getBytes(StandardCharsets.UTF_8)));
        ROUTES.forEach((why, routes) -> routes.forEach(route -> {
            var words = route.split(" ", 2);
            router.add(words[0], words[1], exchange -> {
                // `docker inspect` asks for a plugin among all other kinds, and goes on only after a 404.
                throw new HttpFailure(exchange.path().endsWith("/json") ? 404 : 501, "not supported: " + why);
            });
        }));
    }
}
