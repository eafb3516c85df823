package dev.muster.worker.route;

import dev.muster.api.Ids;
import dev.muster.api.Route;
import dev.muster.api.VirtualHost;
import dev.muster.api.network.RouteSyntax;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** HAProxy's files for a set of routes. A host that is wrong keeps only its name, and answers 503. Immutable and pure. */
final class ProxyPlan {
    static final String CONFIG = "haproxy.cfg";

    private final Routes routes;
    private final Map<String, String> problems = new TreeMap<>();
    private final Map<String, Backend> backends = new TreeMap<>();
    private final Map<String, Route> services = new HashMap<>();

    /** By HOST/PATH/. */
    private final Map<String, List<Share>> shares = new TreeMap<>();

    private final Map<String, String> certificates = new TreeMap<>();

    /** The files that do not depend on tasks, weights or certificates. */
    private final Map<String, String> fixed;

    private final String version;

    private final ProxyProgram program;

    /** @param refused the hosts whose certificates HAProxy does not take, with its reasons */
    ProxyPlan(Routes assigned, Map<VirtualHost, String> refused, ProxyHost machine, ProxyProgram program) {
        this.program = program;
        var hosts = new TreeMap<String, VirtualHost>();
        for (var host : assigned.hosts().values()) {
            var name = host.getName();
            var problem = RouteCheck.problem(host).or(() -> Optional.ofNullable(refused.get(host)));
            problem.ifPresent(why -> problems.put(name, why));
            if (RouteSyntax.isHost(name)) {
                hosts.put(
                        name,
                        problem.isEmpty()
                                ? host
                                : VirtualHost.newBuilder().setName(name).build());
            }
        }
        routes = new Routes(assigned.settings(), hosts);
        hosts.values().forEach(this::add);
        fixed = Frontend.files(routes, shares, machine, program.resetsCutAnswers());
        var all = new StringBuilder(program.stamp() + fixed);
        shares.forEach((prefix, parts) ->
                all.append(prefix).append(parts.stream().map(Share::backend).toList()));
        version = digest(all.toString());
    }

    private void add(VirtualHost host) {
        if (host.getRoutesCount() == 0) {
            shares.put(host.getName() + "/", List.of());
        }
        for (var assigned : host.getRoutesList()) {
            var route =
                    assigned.getPreview() ? assigned.toBuilder().clearWeight().build() : assigned;
            var made = Backend.of(route, routes);
            var backend = backends.computeIfAbsent(made.name(), _ -> made);
            shares.computeIfAbsent(host.getName() + route.getPath() + "/", _ -> new ArrayList<>())
                    .add(new Share(backend, route.hasWeight() ? route.getWeight() : 1));
            if (!route.getServiceId().isEmpty()) {
                services.put(route.getServiceId(), route);
            }
        }
        if (!host.getChainPem().isEmpty()) {
            certificates.put(host.getName(), RouteCheck.pem(host));
        }
    }

    /** The routes that are served. */
    Routes routes() {
        return routes;
    }

    /** Why hosts are left out, by name. */
    Map<String, String> problems() {
        return problems;
    }

    Map<String, Backend> backends() {
        return backends;
    }

    /** One route of each service, by the service's id. */
    Map<String, Route> services() {
        return services;
    }

    /** Chain and key, by host. */
    Map<String, String> certificates() {
        return certificates;
    }

    /** The same for plans that differ only in weights, certificates and whether the node drains. */
    String version() {
        return version;
    }

    /**
     * The commands that take a process from an earlier plan to this one, apart from weights and certificates. Empty if that
     * needs a reload, as all changes do except new hosts for the backends and rules that it has.
     */
    Optional<List<SocketCommand>> additionsTo(ProxyPlan earlier, ReadyTasks tasks) {
        var commands = new ArrayList<SocketCommand>();
        if (version.equals(earlier.version)) {
            return Optional.of(commands);
        }
        var config = fixed.getOrDefault(CONFIG, "");
        if (!config.equals(earlier.fixed.get(CONFIG)) || !onlyAddsHostsTo(earlier)) {
            return Optional.empty();
        }
        targets(tasks).forEach((prefix, target) -> {
            if (!earlier.shares.containsKey(prefix)) {
                commands.add(SocketCommand.line("backends.map", prefix + " " + target));
            }
        });
        // The hosts come last, so that no request meets a host with only some of its paths and guards.
        var tables =
                fixed.keySet().stream().filter(config::contains).sorted(Comparator.comparing(Frontend.HOSTS::equals));
        for (var file : tables.toList()) {
            var lines = new TreeSet<>(fixed.getOrDefault(file, "").lines().toList());
            earlier.fixed.getOrDefault(file, "").lines().forEach(lines::remove);
            lines.forEach(line -> commands.add(SocketCommand.line(file, line)));
        }
        return Optional.of(commands);
    }

    private boolean onlyAddsHostsTo(ProxyPlan earlier) {
        return program.equals(earlier.program)
                && routes.settings().equals(earlier.routes.settings())
                && backends.keySet().equals(earlier.backends.keySet())
                && earlier.routes.hosts().values().stream()
                        .allMatch(host -> routes.hosts().containsKey(host.getName())
                                && routes.hosts()
                                        .get(host.getName())
                                        .getRoutesList()
                                        .equals(host.getRoutesList()));
    }

    /** The keys of backends.map. */
    Set<String> prefixes() {
        return shares.keySet();
    }

    /** The content of backends.map. */
    Map<String, String> targets(ReadyTasks tasks) {
        var targets = new LinkedHashMap<String, String>();
        shares.forEach((prefix, parts) -> targets.put(prefix, Share.text(parts, tasks)));
        return targets;
    }

    /** All files by name. */
    Map<String, String> files(ReadyTasks tasks) {
        var files = new HashMap<>(fixed);
        var config = new StringBuilder("global\n  description " + version + "\n" + fixed.get(CONFIG));
        backends.values().forEach(backend -> config.append(backend.text(tasks)));
        files.put(CONFIG, config.toString());
        files.put("node.map", "draining " + routes.settings().getDraining() + "\n");
        files.put(
                "backends.map",
                lines(targets(tasks).entrySet().stream().map(one -> one.getKey() + " " + one.getValue())));
        files.put("certificates.list", lines(certificates.keySet().stream().map(this::certificateLine)));
        certificates.forEach((host, pem) -> files.put(certificateFile(host), pem));
        return files;
    }

    /** A host's line in certificates.list. gRPC needs HTTP/2, and notices a cut answer by itself. */
    String certificateLine(String host) {
        boolean http2 = routes.hosts().getOrDefault(host, VirtualHost.getDefaultInstance()).getRoutesList().stream()
                .anyMatch(Route::getH2C);
        return certificateFile(host) + (http2 ? " [alpn " + Frontend.ALPN_WITH_HTTP2 + "] " : " ") + host;
    }

    /** A host's name may be too long for a file. */
    static String certificateFile(String host) {
        return digest(host) + ".pem";
    }

    static String lines(Stream<String> lines) {
        return lines.map(line -> line + "\n").collect(Collectors.joining());
    }

    static String digest(String text) {
        return Ids.hash(text).substring(0, 24);
    }
}
