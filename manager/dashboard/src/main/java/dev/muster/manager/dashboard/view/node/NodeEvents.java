package dev.muster.manager.dashboard.view.node;

import dev.muster.api.AuditEntry;
import dev.muster.api.Node;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.task.TaskMark;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A node's events, as far as the cluster has them: newest first, with repeated events merged. Pure. */
public final class NodeEvents {
    private static final int MAX = 20;

    private NodeEvents() {}

    /**
     * An event.
     *
     * @param more secondary text after the main text
     */
    public record Event(Age age, Mark mark, String text, String more) {}

    /** @param audit whether to show who has changed the node */
    static List<Event> of(ClusterState state, Node node, Instant now, boolean audit) {
        List<Event> events = new ArrayList<>();
        events.add(new Event(
                Nodes.since(node, now),
                Nodes.mark(node).isTrouble() ? Nodes.mark(node) : Mark.OK,
                Nodes.name(node) + (Nodes.mark(node).isTrouble() ? " is " + Nodes.status(node) : " is connected"),
                ""));
        state.tasksByNode(node.getId()).values().stream()
                .flatMap(task -> of(state, task, now).stream())
                .forEach(events::add);
        if (audit) {
            changes(state, node).map(entry -> of(entry, now)).forEach(events::add);
        }
        events.sort(Comparator.comparing((Event event) -> event.age().at()).reversed());
        return merged(events).stream().limit(MAX).toList();
    }

    private static Optional<Event> of(ClusterState all, Task task, Instant now) {
        TaskState state = task.getStatus().getState();
        String name = task.getServiceName() + (task.getSlot() == 0 ? "" : "." + task.getSlot());
        Mark mark = TaskMark.of(task).mark();
        String text = switch (state) {
            case TASK_RUNNING -> " runs";
            case TASK_FAILED, TASK_REJECTED -> " failed" + ExitTexts.afterFailed(all, task);
            case TASK_COMPLETE, TASK_SHUTDOWN, TASK_ORPHANED -> " " + ExitTexts.how(all, task);
            default -> "";
        };
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(new Event(
                        new Age(Timestamps.instant(task.getStatus().getTimestamp()), now), mark, name + text, ""));
    }

    private static Stream<AuditEntry> changes(ClusterState state, Node node) {
        return state.audit().values().stream()
                .filter(entry -> entry.getSubjectsList().stream()
                        .anyMatch(subject -> subject.getId().equals(node.getId())));
    }

    private static Event of(AuditEntry entry, Instant now) {
        String text = switch (entry.getAction()) {
            case "IssueCertificate" -> "the node joined";
            case "UpdateNode" -> "changed by " + entry.getActor().getName();
            default -> entry.getAction() + " by " + entry.getActor().getName();
        };
        return new Event(
                new Age(Timestamps.instant(entry.getMeta().getCreatedAt()), now),
                Mark.NEUTRAL,
                text,
                entry.getResult());
    }

    /** @param events newest first */
    private static List<Event> merged(List<Event> events) {
        Map<String, List<Event>> alike = new LinkedHashMap<>();
        events.forEach(event ->
                alike.computeIfAbsent(event.text(), _ -> new ArrayList<>()).add(event));
        return alike.values().stream()
                .map(same -> same.size() == 1
                        ? same.getFirst()
                        : new Event(
                                same.getFirst().age(),
                                same.getFirst().mark(),
                                same.getFirst().text(),
                                Words.times(same.size()) + " since "
                                        + same.getLast().age().dateTime()))
                .toList();
    }
}
