package dev.muster.manager.metrics;

import dev.muster.api.LetterCase;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.TaskStatus;
import dev.muster.manager.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Why a task failed, in one word. Nodes report errors as text for people, so the word is derived from that text. */
enum FailureReason {
    /** The program ended with an error. */
    EXIT("non-zero exit"),
    OOM("out of memory"),
    HEALTH("unhealthy container"),
    /** The host is unreachable, or was restarted. */
    NODE_LOST("nobody saw the container end"),
    IMAGE("\\bimages?\\b|\\bregistry\\b|\\blayers?\\b|\\bmanifest\\b"),
    MOUNT("\\bmounts?\\b|\\bvolumes?\\b"),
    NETWORK("\\bnetworks?\\b|\\bports?\\b|\\baddress"),
    RESOURCES("\\bresources?\\b|\\bmemory\\b|no space left|\\bcgroup"),
    OTHER("");

    /** The more specific reasons come first, because every failed exit also reports its exit code. */
    private static final List<FailureReason> IN_ORDER =
            List.of(OOM, HEALTH, NODE_LOST, EXIT, IMAGE, MOUNT, NETWORK, RESOURCES, OTHER);

    private final Pattern words;

    FailureReason(String words) {
        this.words = Pattern.compile(words);
    }

    String label() {
        return LetterCase.lower(name());
    }

    /**
     * The reason for a task that has changed; empty if the change is not a failure. A task that was told to stop never
     * fails.
     */
    static Optional<FailureReason> of(Task before, Task after, ClusterState state) {
        if (TaskStates.ended(before) || TaskStates.stopRequested(before)) {
            return Optional.empty();
        }
        var now = after.getStatus().getState();
        if (now == TaskState.TASK_FAILED || now == TaskState.TASK_REJECTED) {
            return Optional.of(of(after.getStatus()));
        }
        boolean givenUp = !TaskStates.ended(after) && TaskStates.stopRequested(after);
        return givenUp && !after.getNodeId().isEmpty() && NodeEligibility.unreachable(state.node(after.getNodeId()))
                ? Optional.of(NODE_LOST)
                : Optional.empty();
    }

    static FailureReason of(TaskStatus status) {
        if (status.getContainer().getOomKilled()) {
            return OOM;
        }
        return IN_ORDER.stream()
                .filter(reason -> reason.words.matcher(status.getErr()).find())
                .findFirst()
                .orElse(OTHER);
    }
}
