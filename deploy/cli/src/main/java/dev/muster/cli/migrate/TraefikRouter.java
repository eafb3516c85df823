package dev.muster.cli.migrate;

import static dev.muster.cli.migrate.TraefikRule.require;

import dev.muster.api.ServiceSpec;
import dev.muster.api.label.RouteSpec;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Translates one router. It gets routes only if all its settings have a counterpart, because a route without its
 * middleware could expose a site. Pure.
 *
 * @param labels of the router's service
 * @param all the services of the swarm, any of which may define a middleware
 * @param traefik Traefik's own service; the default instance if it is not known
 */
record TraefikRouter(String name, TraefikKeys labels, List<ServiceSpec> all, ServiceSpec traefik) {
    /** The values of the labels, and what else the user must do. A router that only redirects to HTTPS has no routes. */
    record Translation(List<String> routes, List<String> notes) {}

    /** Throws a {@link SyntaxFailure} with the reason if there is none. */
    Translation translate() {
        TraefikKeys router = labels.below("http.routers." + name);
        List<TraefikKeys> entries = entryPoints(router);
        boolean tls = router.isOn("tls") || entries.stream().anyMatch(entry -> entry.isOn("http.tls"));
        List<String> middlewares = Stream.concat(
                        entries.stream().flatMap(entry -> entry.list("http.middlewares").stream()),
                        router.list("middlewares").stream())
                .map(TraefikRouter::local)
                .distinct()
                .toList();
        boolean known = entries.stream().noneMatch(entry -> entry.values().isEmpty());
        if (!tls
                && (entries.stream().allMatch(entry -> entry.isOn("http.redirections"))
                        || (middlewares.size() == 1 && isRedirect(middleware(middlewares.getFirst()))))) {
            return new Translation(List.of(), List.of("it only redirects to HTTPS, which routes do by default"));
        }
        router.allowOnly("rule|rulesyntax|entrypoints|middlewares|service|tls|tls[.](certresolver|domains.*)", "it");
        entries.forEach(
                entry -> entry.below("http.tls").allowOnly("certresolver|domains.*", "the TLS of its entry point"));
        require(tls || known, "its entry point is not in Traefik's arguments, so it is not known whether it has TLS");
        List<String> notes = new ArrayList<>();
        if (tls
                && router.text("tls.certresolver").isEmpty()
                && entries.stream()
                        .allMatch(entry -> entry.text("http.tls.certresolver").isEmpty())) {
            notes.add("it names no certificate resolver. To keep your own certificate, add tls=secret:NAME");
        }
        String options = target(router) + (tls ? "" : ",tls=off");
        List<String> routes = new ArrayList<>();
        for (var address : TraefikRule.addresses(router.text("rule"))) {
            var route = new StringBuilder(address.host() + address.path().replaceFirst("/$", "") + options);
            for (String middleware : middlewares) {
                String option = option(middleware, address.path(), tls, notes);
                require(
                        option.isEmpty() || route.indexOf(option.split("=", 2)[0] + "=") < 0,
                        "it has two middlewares of one kind");
                route.append(option);
            }
            RouteSpec.parse(route.toString());
            routes.add(route.toString());
        }
        return new Translation(routes, notes.stream().distinct().toList());
    }

    /** Those on the ports that routes use. One that Traefik's arguments do not have is empty. */
    private List<TraefikKeys> entryPoints(TraefikKeys router) {
        TraefikKeys defined = TraefikKeys.ofArguments(traefik).below("entrypoints");
        List<String> names = router.list("entrypoints");
        if (names.isEmpty()) {
            names = defined.names().stream()
                    .filter(entry -> defined.isOn(entry + ".asdefault"))
                    .toList();
        }
        if (names.isEmpty()) {
            names = defined.names().isEmpty() ? List.of("") : defined.names();
        }
        List<TraefikKeys> entries = names.stream()
                .map(entry -> defined.below(LetterCase.lower(entry)))
                .filter(entry -> entry.values().isEmpty() || isPublic(entry.text("address")))
                .toList();
        require(!entries.isEmpty(), "its entry point is not published on port 80 or 443 of all addresses");
        return entries;
    }

    private boolean isPublic(String address) {
        String port = address.replaceFirst("^(?:0[.]0[.]0[.]0|\\[::])?:(\\d+)(?:/tcp)?$", "$1");
        var published = traefik.getEndpoint().getPortsList();
        return published.isEmpty()
                ? port.matches("80|443")
                : published.stream()
                        .anyMatch(one -> port.equals(String.valueOf(one.getTargetPort()))
                                && (one.getPublishedPort() == 80 || one.getPublishedPort() == 443));
    }

    /** The options that say how to reach the tasks. */
    private String target(TraefikKeys router) {
        TraefikKeys services = labels.below("http.services");
        String chosen = router.text("service").isEmpty() && services.names().size() == 1
                ? services.names().getFirst()
                : local(router.text("service"));
        TraefikKeys service = services.below(chosen);
        String port = service.text("loadbalancer.server.port");
        require(
                port.matches("\\d+"),
                "this service's labels have no port for it"
                        + (chosen.isEmpty() ? "" : " (it leads to " + chosen + ")"));
        service.allowOnly("loadbalancer[.](server[.](port|scheme)|sticky([.]cookie.*)?|passhostheader)", "its service");
        require(
                !service.text("loadbalancer.passhostheader").equalsIgnoreCase("false"),
                "it does not pass the Host header");
        String scheme = service.text("loadbalancer.server.scheme");
        require(scheme.matches("(http|h2c)?"), "its service has the scheme " + scheme);
        return ",port=" + port + (scheme.equals("h2c") ? ",protocol=h2c" : "")
                + (service.isOn("loadbalancer.sticky.cookie") ? ",sticky=true" : "");
    }

    private String option(String middleware, String path, boolean tls, List<String> notes) {
        TraefikKeys keys = middleware(middleware);
        String owner = "its middleware " + middleware;
        require(keys.names().size() == 1, owner + " is not defined by labels, or not in one way");
        if (tls && isRedirect(keys)) {
            return "";
        }
        String kind = keys.names().getFirst();
        TraefikKeys settings = keys.below(kind);
        return switch (kind) {
            case "stripprefix" -> {
                settings.allowOnly("prefixes", owner);
                // Traefik strips the first prefix that matches.
                require(
                        settings.list("prefixes").stream()
                                .filter(prefix -> path.startsWith(prefix) || prefix.startsWith(path))
                                .findFirst()
                                .equals(Optional.of(path)),
                        owner + " strips another path than that of the rule");
                yield ",strip=true";
            }
            case "ipallowlist", "ipwhitelist" -> {
                settings.allowOnly("sourcerange", owner);
                require(!settings.list("sourcerange").isEmpty(), owner + " has no addresses");
                yield ",allow=" + String.join(",allow=", settings.list("sourcerange"));
            }
            case "basicauth" -> {
                settings.allowOnly("users|usersfile|realm", owner);
                String secret = middleware.replaceAll("[^a-z0-9_-]", "_") + "_users";
                notes.add(
                        "put the users of " + middleware + " into the secret " + secret
                                + ". Hashes with MD5 ($apr1$), SHA-1 or a bcrypt cost above 7 must be made again: htpasswd -nB USER");
                yield ",users=" + secret;
            }
            default -> throw new SyntaxFailure(owner + " (" + kind + ") has no counterpart");
        };
    }

    /** Empty unless all services that define it agree. */
    private TraefikKeys middleware(String middleware) {
        var definitions = all.stream()
                .map(service -> TraefikKeys.ofLabels(service).below("http.middlewares." + middleware))
                .filter(keys -> !keys.values().isEmpty())
                .distinct()
                .toList();
        return definitions.size() == 1 ? definitions.getFirst() : new TraefikKeys(new TreeMap<>());
    }

    private static boolean isRedirect(TraefikKeys middleware) {
        return middleware.text("redirectscheme.scheme").equals("https")
                && middleware.text("redirectscheme.port").matches("(443)?");
    }

    /** Other providers keep their suffix, so labels never define their names. */
    private static String local(String reference) {
        return LetterCase.lower(reference).replaceFirst("@(docker|swarm)$", "");
    }
}
