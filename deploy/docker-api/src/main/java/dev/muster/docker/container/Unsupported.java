package dev.muster.docker.container;

import dev.muster.docker.image.DockerBuilds;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;

/** Docker features that Muster does not have: each route answers with status 501 and an explanation. */
final class Unsupported {
    private Unsupported() {}

    static void addTo(Router router) {
        // An empty list is the true answer.
        new DockerRouter(router).get("/plugins", rule("UsePlugin"), _ -> DockerJson.array());
        var build = refusal(DockerBuilds.NO_BUILDKIT);
        var plugins = refusal("there are no plugins");
        var checkpoints = refusal("there are no checkpoints of containers");
        router.add("POST", "/session", rule("UseSession"), build)
                .add("POST", "/grpc", rule("UseGrpc"), build)
                .add("GET", "/plugins/{rest...}", rule("UsePlugin"), plugins)
                .add("POST", "/plugins/{rest...}", rule("UsePlugin"), plugins)
                .add("DELETE", "/plugins/{rest...}", rule("RemovePlugin"), plugins)
                .add("GET", "/containers/{id}/checkpoints", rule("UseCheckpoint"), checkpoints)
                .add("POST", "/containers/{id}/checkpoints", rule("UseCheckpoint"), checkpoints)
                .add("DELETE", "/containers/{id}/checkpoints/{checkpoint}", rule("RemoveCheckpoint"), checkpoints)
                .add(
                        "GET",
                        "/containers/{id}/attach/ws",
                        rule("AttachContainer"),
                        refusal("WebSockets are not available: attach without a WebSocket"));
    }

    private static Rule rule(String action) {
        return Rule.of(UserRole.OPERATOR, action, ObjectType.OBJECT);
    }

    private static Handler refusal(String why) {
        // `docker inspect` asks for a plugin among all other kinds, and goes on only after a 404.
        return exchange -> {
            throw new HttpFailure(exchange.path().endsWith("/json") ? 404 : 501, "not supported: " + why);
        };
    }
}
