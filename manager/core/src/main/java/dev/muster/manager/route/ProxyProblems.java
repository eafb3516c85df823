package dev.muster.manager.route;

import dev.muster.api.Explained;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.label.IngressLabel;
import dev.muster.api.text.ShownText;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the nodes report about their proxies, with equal reports joined. Not changed after its construction. */
final class ProxyProblems {
    private static final int MAX_SHOWN = 3;
    private static final String ALL_HOSTS = "";

    /** The nodes, by virtual host and problem. */
    private final Map<String, SortedMap<String, List<Node>>> nodes = new HashMap<>();

    /** What keeps all nodes from serving. */
    private final Optional<Explained> ofCluster;

    ProxyProblems(ClusterState state) {
        var serving = RouteNodes.serving(state);
        ofCluster = serving.isEmpty()
                ? Optional.of(Explained.of(
                        Code.NO_PROXY,
                        "no node serves routes: check --route-constraint and the nodes' label "
                                + IngressLabel.LABEL.key()))
                : takenPort(state);
        for (var node : serving) {
            var proxy = node.getDescription().getProxy();
            if (!proxy.getProblem().isEmpty()) {
                add(ALL_HOSTS, proxy.getProblem(), node);
            } else if (!proxy.getRunning()) {
                add(ALL_HOSTS, "the proxy has not started yet", node);
            }

            proxy.getHostProblemsMap().forEach((host, problem) -> add(host, problem, node));
        }
    }

    /** An automatic rollback can bring such a port back. */
    private static Optional<Explained> takenPort(ClusterState state) {
        var settings = RouteNodes.settings(state);
        return state.services().values().stream()
                .filter(service -> !service.getPendingDelete())
                .map(Service::getSpec)
                .flatMap(spec -> RouteConflicts.publishedPort(settings, spec)
                        .map(port -> Explained.of(
                                Code.PORT_IN_USE,
                                Names.of(spec),
                                "service " + Names.of(spec) + " publishes port " + port + " and gets its requests"))
                        .stream())
                .findFirst();
    }

    private void add(String host, String problem, Node node) {
        nodes.computeIfAbsent(host, _ -> new TreeMap<>())
                .computeIfAbsent(problem, _ -> new ArrayList<>())
                .add(node);
    }

    List<Explained> of(String host) {
        return ofCluster.map(List::of).orElseGet(() -> joined(ALL_HOSTS, host));
    }

    private List<Explained> joined(String... keys) {
        return Stream.of(keys)
                .flatMap(key -> Stream.ofNullable(nodes.get(key)))
                .flatMap(problems -> problems.entrySet().stream().limit(MAX_SHOWN))
                .map(problem -> Explained.of(
                        Code.PROXY_FAILED,
                        problem.getValue().getFirst().getId(),
                        ShownText.line(names(problem.getValue()) + ": " + problem.getKey())))
                .toList();
    }

    private static String names(List<Node> all) {
        return all.stream()
                        .limit(MAX_SHOWN)
                        .map(node -> node.getDescription().getHostname())
                        .sorted()
                        .collect(Collectors.joining(", "))
                + (all.size() > MAX_SHOWN ? " and " + (all.size() - MAX_SHOWN) + " more" : "");
    }
}
