package dev.muster.manager.control.container;

import com.google.protobuf.Empty;
import dev.muster.api.Node;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.api.text.ShownText;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Asks the managers whether they can decrypt files. Any thread. */
public record SopsChecks(NodeChannel channel) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A sentence for each problem, with the managers that have it. They are asked at the same time. */
    public List<String> problems(ClusterState state) {
        var answers = NodeAnswer.ofAll(
                state.managers().values(),
                node -> () -> ask(node),
                _ -> "the daemon did not say whether sops is installed");
        var byProblem = new TreeMap<String, Set<String>>();
        answers.forEach((node, problem) -> byProblem
                .computeIfAbsent(problem, _ -> new TreeSet<>())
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
