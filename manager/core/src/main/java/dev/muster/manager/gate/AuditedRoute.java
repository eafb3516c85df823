package dev.muster.manager.gate;

import dev.muster.api.ControlCalls;
import dev.muster.api.LetterCase;
import dev.muster.api.NodeCalls;
import dev.muster.manager.access.AccessRules;
import dev.muster.rpc.Call;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the audit log says about the calls of one route. A change of the cluster's state brings its own entry, so only
 * its failure is recorded here. Pure.
 *
 * @param action such as {@code RemoveVolume}
 * @param type the type of the call's object, such as {@code volume}
 */
record AuditedRoute(String action, String type, Recorded recorded) {
    /** What is recorded, apart from refusals. */
    enum Recorded {
        /** Nothing: an ordinary read, or a step of a call that is recorded. */
        NOTHING,
        /** That the call has failed. */
        FAILURE,
        /** Whether the call has succeeded. */
        OUTCOME,
        /** That the call was made. Its outcome is inside a stream. */
        REQUEST,
        /** That the caller got the join tokens. */
        TOKENS,
        /** That the caller got the values of one service's variables. */
        SERVICE_VALUES,
        /** That the caller got the values of variables in a list or a task. */
        VALUES,
        /** That the caller got the values of a container's variables. */
        CONTAINER_VALUES
    }

    private static final Set<String> TYPES = Set.of(
            "service",
            "task",
            "node",
            "secret",
            "config",
            "network",
            "volume",
            "image",
            "container",
            "stack",
            "client",
            "user");

    private static final Map<String, AuditedRoute> ROUTES = routes();

    /** @param route one that has an access rule */
    static AuditedRoute of(String route) {
        return ROUTES.getOrDefault(route, new AuditedRoute(route, "", Recorded.NOTHING));
    }

    private static Map<String, AuditedRoute> routes() {
        var routes = new HashMap<String, AuditedRoute>();
        AccessRules.all().forEach((route, rule) -> {
            boolean changes = rule != AccessRules.Rule.VIEWERS && !route.matches("(GET|HEAD) .*");
            rule.user().ifPresent(_ -> routes.put(route, named(route, changes ? Recorded.FAILURE : Recorded.NOTHING)));
        });
        put(routes, Recorded.NOTHING, "", "POST /do/preview", "POST /typed/{shell}", "POST /resized/{shell}");
        put(
                routes,
                Recorded.NOTHING,
                "",
                "POST /containers/{id}/wait",
                "POST /containers/{id}/resize",
                "POST /exec/{id}/resize");
        put(routes, Recorded.OUTCOME, "", "POST /volumes/create", "DELETE /volumes/{id}", "POST /volumes/prune");
        put(
                routes,
                Recorded.OUTCOME,
                "",
                "POST /images/{name...}/tag",
                "DELETE /images/{name...}",
                "POST /images/prune");
        put(routes, Recorded.OUTCOME, "ShowUnlockKey", "GET /swarm/unlockkey", route(ControlCalls.getUnlockKey()));
        put(
                routes,
                Recorded.REQUEST,
                "",
                route(NodeCalls.backup()),
                "POST /images/load",
                "POST /images/{name...}/push");
        put(routes, Recorded.REQUEST, "PullImage", "POST /images/create");
        put(routes, Recorded.REQUEST, "SaveImage", "GET /images/get", "GET /images/{name...}/get");
        put(routes, Recorded.TOKENS, "ShowJoinTokens", "GET /swarm", route(ControlCalls.getCluster()));
        put(
                routes,
                Recorded.SERVICE_VALUES,
                "ShowValues",
                "GET /services/{id}",
                route(ControlCalls.getService()),
                route(ControlCalls.serviceHistory()));
        put(routes, Recorded.VALUES, "ShowValues", "GET /services", "GET /tasks", "GET /tasks/{id}");
        put(
                routes,
                Recorded.VALUES,
                "ShowValues",
                route(ControlCalls.listServices()),
                route(ControlCalls.listTasks()),
                route(ControlCalls.getTask()));
        put(routes, Recorded.CONTAINER_VALUES, "ShowValues", "GET /containers/{id}/json");
        return Map.copyOf(routes);
    }

    private static String route(Call<?, ?> call) {
        return "POST " + call.path();
    }

    /** @param action empty to keep the name that the route has by itself */
    private static void put(Map<String, AuditedRoute> routes, Recorded recorded, String action, String... names) {
        for (var name : names) {
            var known = named(name, recorded);
            routes.put(name, action.isEmpty() ? known : new AuditedRoute(action, known.type(), recorded));
        }
    }

    /** {@code DELETE /services/{id}} and {@code POST /do/remove-service} both become RemoveService, like the call. */
    private static AuditedRoute named(String route, Recorded recorded) {
        List<String> path = Arrays.stream(
                        route.substring(route.indexOf('/') + 1).split("/", -1))
                .filter(segment -> !segment.startsWith("{"))
                .toList();
        String first = path.getFirst();
        String action;
        if (first.startsWith("muster.") || first.equals("do")) {
            action = capitalized(path.getLast());
        } else {
            String verb = route.startsWith("DELETE ") ? "remove" : path.size() > 1 ? path.getLast() : "use";
            action = capitalized(verb + "-" + first.replaceFirst("s$", ""));
        }
        String type = TYPES.stream()
                .filter(LetterCase.lower(action)::endsWith)
                .findFirst()
                .orElse(first.equals("do") ? formType(path.getLast()) : "object");
        return new AuditedRoute(action, type, recorded);
    }

    /** The type of the object of a dashboard's form whose name does not end with it. */
    private static String formType(String form) {
        return switch (form) {
            case "scale", "restart", "rollback", "pause", "resume", "change", "reveal" -> "service";
            case "restart-services", "remove-services" -> "service";
            case "availability", "node-label", "node-unlabel", "node-role" -> "node";
            case "invite", "user-role", "sign-out" -> "user";
            case "preview", "deploy" -> "stack";
            case "volume-size" -> "volume";
            default -> "object";
        };
    }

    private static String capitalized(String words) {
        return Arrays.stream(words.split("-", -1))
                .map(word -> LetterCase.upper(word.substring(0, 1)) + word.substring(1))
                .collect(Collectors.joining());
    }
}
