package dev.muster.cli.migrate;

import dev.muster.api.Route;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.RouteSpec;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.migrate.TraefikRouter.Translation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The text of {@code migrate plan --routes}: the labels that could replace Traefik's. Pure. */
final class RouteAdvice {
    private static final List<String> CAUTION = List.of(
            "",
            "Nothing is applied. Before you use these labels:",
            "- Check Traefik's own configuration. It may add middleware to an entry point, limit it, or leave out services.",
            "- Muster matches paths by whole segments, so /api does not match /apis.",
            "- All sites change together, because routes need ports 80 and 443.");

    private RouteAdvice() {}

    static List<String> of(List<ServiceSpec> services) {
        List<ServiceSpec> proxies =
                services.stream().filter(RouteAdvice::isTraefik).toList();
        if (proxies.size() > 1) {
            return List.of("No routes are suggested: several services run Traefik, and not all of them may be public.");
        }
        ServiceSpec traefik = proxies.isEmpty() ? ServiceSpec.getDefaultInstance() : proxies.getFirst();
        Map<ServiceSpec, Routers> found = new LinkedHashMap<>();
        services.forEach(service -> found.put(service, Routers.of(service, services, traefik)));
        List<Route> all = found.values().stream().flatMap(Routers::routes).toList();
        List<String> lines = new ArrayList<>();
        found.forEach((service, routers) -> {
            List<String> own = routers.lines(all);
            if (!own.isEmpty()) {
                lines.add("Routes for " + service.getAnnotations().getName() + ":");
                lines.addAll(own);
            }
        });
        return lines.isEmpty()
                ? List.of("No service in the swarm has a router of Traefik in its labels.")
                : Stream.concat(lines.stream(), CAUTION.stream()).toList();
    }

    private static boolean isTraefik(ServiceSpec service) {
        return service.getTask().getContainer().getImage().matches("([^@]*/)?traefik([:@][^/]*)?")
                || TraefikKeys.ofArguments(service).isOn("entrypoints");
    }

    /** The routers of one service, by name: those with a translation, and the reasons of the others. */
    private record Routers(TraefikKeys labels, Map<String, Translation> translated, Map<String, String> refused) {
        static Routers of(ServiceSpec service, List<ServiceSpec> all, ServiceSpec traefik) {
            var labels = TraefikKeys.ofLabels(service);
            var routers = new Routers(labels, new TreeMap<>(), new TreeMap<>());
            var providers = TraefikKeys.ofArguments(traefik).below("providers");
            boolean exposed = labels.isOn("enable")
                    || (labels.text("enable").isEmpty()
                            && !providers.values().isEmpty()
                            && Stream.of("docker", "swarm")
                                    .noneMatch(one -> providers
                                            .text(one + ".exposedbydefault")
                                            .equalsIgnoreCase("false")));
            for (String name : labels.below("http.routers").names()) {
                try {
                    TraefikRule.require(exposed, "the service lacks traefik.enable=true");
                    routers.translated.put(name, new TraefikRouter(name, labels, all, traefik).translate());
                } catch (SyntaxFailure reason) {
                    routers.refused.put(name, String.valueOf(reason.getMessage()));
                }
            }
            return routers;
        }

        Stream<Route> routes() {
            return translated.values().stream()
                    .flatMap(one -> one.routes().stream())
                    .map(RouteSpec::parse);
        }

        List<String> lines(List<Route> all) {
            Map<String, String> reasons = new TreeMap<>(refused);
            // Each router that loses its label may take that of another with it.
            for (int round = 0; round < translated.size(); round++) {
                translated.forEach((name, translation) -> translation.routes().stream()
                        .flatMap(route -> conflict(RouteSpec.parse(route), all, reasons.keySet()).stream())
                        .findFirst()
                        .ifPresent(reason -> reasons.putIfAbsent(name, reason)));
            }
            List<String> lines = new ArrayList<>();
            translated.forEach((name, translation) -> {
                if (reasons.containsKey(name)) {
                    return;
                }
                for (int i = 0; i < translation.routes().size(); i++) {
                    String route = translation.routes().get(i);
                    lines.add(
                            hasTlsTwin(RouteSpec.parse(route), all)
                                    ? "  Router " + name + ": " + route.split(",", 2)[0]
                                            + " is also served with TLS, so HTTP will be redirected"
                                    : "  muster.route." + name + (i == 0 ? "" : "." + (i + 1)) + "=" + route);
                }
                translation.routes().stream()
                        .map(RouteSpec::parse)
                        .filter(route -> losesGuard(route, all))
                        .forEach(
                                route -> lines.add(
                                        "  WARNING: Traefik also protects " + route.getHost() + route.getPath()
                                                + ".php and other paths that only begin like this one. Another route gets them, without that protection. Add a label for each that your application serves"));
                translation.notes().forEach(note -> lines.add("  Router " + name + ": " + note));
            });
            for (String kind : List.of("tcp", "udp")) {
                labels.below(kind + ".routers")
                        .names()
                        .forEach(name -> reasons.put(name + " (" + kind + ")", "routes are only for HTTP"));
            }
            if (labels.values().keySet().stream().anyMatch(key -> key.matches("(.*[.])?frontend[.].*"))) {
                reasons.put("frontend", "the labels of Traefik 1 are not read");
            }
            reasons.forEach((name, reason) -> lines.add("  No label for the router " + name + ": " + reason));
            return lines;
        }

        /** Why a route does not fit the others, or could open what a router without a label guards. */
        private Optional<String> conflict(Route route, List<Route> all, Set<String> withoutLabel) {
            for (Route other : all) {
                if (other.getHost().equals(route.getHost())
                        && !other.equals(route)
                        && !hasTlsTwin(other, all)
                        && !hasTlsTwin(route, all)
                        && (other.getTls() != route.getTls() || other.getPath().equals(route.getPath()))) {
                    return Optional.of(
                            "another router serves " + other.getHost() + other.getPath() + " with other settings");
                }
            }
            return withoutLabel.stream()
                    .filter(name -> {
                        String rule = LetterCase.lower(labels.text("http.routers." + name + ".rule"))
                                .replace('"', '`');
                        return rule.contains("`" + route.getHost() + "`") || !rule.contains("host(");
                    })
                    .findFirst()
                    .map(name ->
                            "its route could also get the requests of the router " + name + ", which has no label");
        }

        /** A prefix of Traefik also matches a part of a segment. */
        private static boolean losesGuard(Route route, List<Route> all) {
            return (route.getAllowCount() > 0 || !route.getUsersSecret().isEmpty())
                    && all.stream()
                            .anyMatch(other -> other.getHost().equals(route.getHost())
                                    && route.getPath().startsWith(other.getPath())
                                    && !other.getPath().equals(route.getPath())
                                    && !(other.getAllowList().equals(route.getAllowList())
                                            && other.getUsersSecret().equals(route.getUsersSecret())));
        }

        private static boolean hasTlsTwin(Route route, List<Route> all) {
            return route.getTls() == Route.Tls.OFF
                    && all.stream()
                            .anyMatch(other -> other.getTls() != Route.Tls.OFF
                                    && other.getHost().equals(route.getHost())
                                    && other.getPath().equals(route.getPath()));
        }
    }
}
