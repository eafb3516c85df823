package dev.muster.manager.control.container;

import com.google.protobuf.Empty;
import dev.muster.api.Node;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.api.text.ShownText;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Asks the managers whether they can decrypt files. Any thread. */
public record SopsChecks(NodeChannel channel) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A sentence for each problem, with the managers that have it. They are asked at the same time. */
    public List<String> problems(ClusterState state) {
        var asked = new HashMap<Node, Future<String>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            state.managers().values().forEach(node -> asked.put(node, threads.submit(() -> ask(node))));
        }
        var byProblem = new TreeMap<String, Set<String>>();
        asked.forEach((node, answer) -> byProblem
                .computeIfAbsent(
                        answer.state() == Future.State.SUCCESS
                                ? answer.resultNow()
                                : "the daemon did not say whether sops is installed",
                        _ -> new TreeSet<>())
                .add(node.getDescription().getHostname()));
        byProblem.remove("");
        return byProblem.entrySet().stream()
                .map(one -> ShownText.line(
                        "Every manager needs sops. On " + String.join(", ", one.getValue()) + ", " + one.getKey()))
                .toList();
    }

    private String ask(Node node) {
        try (var conversation = channel.open(node.getId(), NodeCall.CHECK_SOPS, Empty.getDefaultInstance())) {
            return NodeAnswer.await(node.getDescription().getHostname(), conversation, TIMEOUT)
                    .orElseThrow()
                    .getProblem();
        }
    }
}
