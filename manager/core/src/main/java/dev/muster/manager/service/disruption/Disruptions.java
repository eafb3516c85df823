package dev.muster.manager.service.disruption;

import dev.muster.api.Durations;
import dev.muster.api.Explained;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.SingleWriters;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.SlotNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The limit on planned stops: a replica that serves is stopped only while fewer other slots of its service are
 * unavailable than the update parallelism. Replicas that do not serve never wait. {@link Members} wait without a time
 * limit; other services wait only for slots that can be expected to come back. Remembers the stops that it has allowed;
 * one thread, one state.
 */
public final class Disruptions {
    /** How soon a loop asks again. Not every end of a wait touches what that loop looks at. */
    public static final Duration RECHECK = Duration.ofSeconds(2);

    /** A stop in a larger service requires no other task, so that a drain does not write the square of its size to the log. */
    private static final int MAX_REQUIRED = 32;

    private static final UpdateConfig DEFAULT =
            UpdateConfig.newBuilder().setParallelism(1).build();

    private static final Comparator<Node> DRAINS =
            Comparator.comparingLong(Node::getDrainedAfter).thenComparing(Node::getId);

    private final ClusterState state;
    private final Instant now;
    private final Map<String, Slots> byService = new HashMap<>();

    /**
     * Why a stop has to wait.
     *
     * @param awaited follows "waits for", and says how to override the wait
     * @param unlimited whether only the return of a member, or a user, can end it
     */
    public record Wait(String awaited, Instant recheckAt, boolean unlimited) {
        public Explained reason() {
            return Explained.of(Code.WAITS_FOR_REPLICA, "waits for " + awaited);
        }
    }

    /** The slots of one service by number: the tasks of the available ones, and the outages. */
    private record Slots(Service service, UpdateConfig config, Map<Long, Task> serving, Map<Long, Outage> outages) {}

    public Disruptions(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
    }

    /** Whether a task of the slot serves. */
    public boolean isServed(Collection<Task> slot) {
        return slot.stream().anyMatch(task -> Outage.serves(state, task));
    }

    /** Why the task still runs although it has to leave. Empty if it does not have to, or nothing holds it back. */
    public Optional<Wait> holding(Task task) {
        boolean leaves = TaskStates.runs(task)
                && (task.hasStopsFirstSince()
                        || (NodeEligibility.evicts(state.node(task.getNodeId())) && !startsFirst(task)));
        return leaves ? obstacle(List.of(task)) : Optional.empty();
    }

    /** Whether the task waits for a successor that can run beside it. */
    private boolean startsFirst(Task task) {
        return state.service(task.getServiceId())
                .filter(service -> SingleWriters.startsFirst(state, service) && !Members.areIn(service))
                .isPresent();
    }

    /** Why these tasks cannot be stopped together now. */
    public Optional<Wait> obstacle(Collection<Task> tasks) {
        return lost(tasks).values().stream()
                .flatMap(ofService -> obstacle(slots(ofService.getFirst()), ofService).stream())
                .findFirst();
    }

    /**
     * Counts the tasks as stopped from now on.
     *
     * @return the tasks on which that decision relies. Its change set must require them, because other loops decide at
     *     the same time
     */
    public List<Task> stop(Collection<Task> tasks) {
        var required = new ArrayList<Task>();
        for (var ofService : lost(tasks).values()) {
            var slots = slots(ofService.getFirst());
            for (var task : ofService) {
                slots.serving.remove(task.getSlot());
                slots.outages.put(task.getSlot(), new Outage(task, Outage.Kind.PLANNED, now.plus(RECHECK)));
            }
            if (slots.serving.size() <= MAX_REQUIRED) {
                required.addAll(slots.serving.values());
            }
        }
        return required;
    }

    /** Those of the tasks that leave a slot unserved, in a service with a limit; by service. */
    private Map<String, List<Task>> lost(Collection<Task> tasks) {
        return tasks.stream()
                .filter(task -> Outage.serves(state, task))
                .filter(task -> state.service(task.getServiceId())
                        .filter(Disruptions::isLimited)
                        .isPresent())
                .filter(task -> SlotNames.tasksAround(state, task).stream()
                        .noneMatch(other -> !tasks.contains(other) && Outage.serves(state, other)))
                .collect(Collectors.groupingBy(Task::getServiceId, TreeMap::new, Collectors.toList()));
    }

    private static boolean isLimited(Service service) {
        long parallelism = config(service).getParallelism();
        return Replicas.isReplicated(service.getSpec())
                && !service.hasStopped()
                && !service.getPendingDelete()
                && parallelism > 0
                && Replicas.of(service.getSpec()) > 1;
    }

    /** A rollback has its own settings, but the update parallelism 0 always lifts the limit. */
    private static UpdateConfig config(Service service) {
        var spec = service.getSpec();
        var update = spec.hasUpdate() ? spec.getUpdate() : DEFAULT;
        if (service.getUpdateStatus().getState() != UpdateStatus.State.ROLLBACK_STARTED
                || update.getParallelism() == 0) {
            return update;
        }
        return spec.hasRollback() ? spec.getRollback() : DEFAULT;
    }

    private Slots slots(Task task) {
        return byService.computeIfAbsent(task.getServiceId(), id -> {
            var service = state.service(id).orElseThrow();
            var slots = new Slots(service, config(service), new TreeMap<>(), new TreeMap<>());
            var patience = Outage.Patience.of(state, service, Durations.duration(slots.config.getDelay()));
            state.slots(id).forEach((slot, tasks) -> {
                Outage.of(state, tasks.values(), patience, now)
                        .ifPresent(outage -> slots.outages.put(slot.number(), outage));
                tasks.values().stream()
                        .filter(one -> Outage.serves(state, one) && !slots.outages.containsKey(slot.number()))
                        .forEach(one -> slots.serving.put(slot.number(), one));
            });
            return slots;
        });
    }

    private Optional<Wait> obstacle(Slots slots, List<Task> tasks) {
        boolean members = Members.areIn(slots.service);
        // In a large service, some task is always restarting.
        boolean patient = members
                || waitingSince(slots.service, tasks.getFirst())
                        .plus(Outage.TIMEOUT)
                        .isAfter(now);
        var others = Stream.concat(
                        slots.outages.values().stream(), members ? ahead(slots, tasks.getFirst()) : Stream.empty())
                .filter(outage -> tasks.stream()
                        .noneMatch(task -> task.getSlot() == outage.task().getSlot()))
                .filter(outage -> patient || outage.kind() != Outage.Kind.UNPLANNED)
                .toList();
        if (others.size() < slots.config.getParallelism()) {
            return Optional.empty();
        }
        var last = Collections.max(others, Comparator.comparing(Outage::until));
        var first = Collections.min(others, Comparator.comparing(Outage::until));

        var text = last.text(state)
                + (others.size() > 1 ? ", and " + (others.size() - 1) + " more" : "")
                + (sharesNode(last, tasks.getFirst()) ? ". Both are on that node: drain it with --move-volumes" : "")
                + advice(slots.service, last, tasks.getFirst());
        return Optional.of(new Wait(
                text,
                Collections.min(List.of(first.until(), now.plus(RECHECK))),
                last.until().equals(Instant.MAX)));
    }

    /** Without a limit, an update that fails would break all replicas at once. Any change of a service resumes a paused one. */
    private String advice(Service service, Outage outage, Task task) {
        var update = service.getUpdateStatus();
        boolean failing = UpdateMessages.isOpen(update)
                && outage.task().getRevision() == service.getRevision()
                && outage.isFailure(state);
        var text = ". To stop this one anyway" + (Members.areIn(service) ? ", which may cost a quorum" : "")
                + ": muster service replace " + SlotNames.of(state, task);
        if (failing && !UpdateMessages.isRollback(update) && service.hasPreviousSpec()) {
            return ". If the new version is the cause: muster service rollback " + Names.of(service) + text;
        }
        return failing || UpdateMessages.isPaused(update)
                ? text
                : text + ". To let all stop at once: muster service update -d --update-parallelism 0 "
                        + Names.of(service);
    }

    /** Whether the wait cannot end while the task's node is drained. */
    private boolean sharesNode(Outage outage, Task task) {
        return Explained.of(outage.task()).is(Code.VOLUME_ELSEWHERE)
                && Members.lastPlaced(SlotNames.tasksAround(state, outage.task()))
                        .filter(last -> last.getNodeId().equals(task.getNodeId()))
                        .isPresent();
    }

    /**
     * The members on nodes that were drained before the task's. If each service chose a node of its own, no node would
     * become empty, and none would return.
     */
    private Stream<Outage> ahead(Slots slots, Task task) {
        var own = state.node(task.getNodeId()).filter(NodeEligibility::isDrained);
        return own.stream()
                .flatMap(node -> slots.serving.values().stream()
                        .filter(other -> state.node(other.getNodeId())
                                .filter(first -> NodeEligibility.isDrained(first) && DRAINS.compare(first, node) < 0)
                                .isPresent()))
                .map(other -> new Outage(other, Outage.Kind.NEXT, Instant.MAX));
    }

    /** When the update or the move began that is to stop the task. */
    private Instant waitingSince(Service service, Task task) {
        if (UpdateMessages.isOpen(service.getUpdateStatus()) && task.getRevision() != service.getRevision()) {
            return Timestamps.instant(service.getUpdateStatus().getStartedAt());
        }
        return Timestamps.instant(task.getMeta().getUpdatedAt());
    }
}
