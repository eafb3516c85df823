package dev.muster.manager.state;

import com.google.protobuf.Message;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.object.ObjectKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Which objects may differ between two states: a hint, not an exact list. When there are too many, it marks everything
 * as touched. Immutable.
 */
public final class Touched {
    public static final Touched NOTHING = new Collector().touched();
    public static final Touched EVERYTHING = new Touched(true, List.of(), 0);

    /** Ids kept before everything counts as touched: a full pass costs less than sets of this size (some megabytes). */
    static final int MAX_KEYS = 20_000;

    private final boolean everything;

    /** One for each step of the state. Every loop has a union of its own, and most read little of it. */
    private final List<Collector> steps;

    private final int size;
    private final Map<Object, SortedSet<String>> merged = new ConcurrentHashMap<>();

    private Touched(boolean everything, List<Collector> steps, int size) {
        this.everything = everything;
        this.steps = steps;
        this.size = size;
    }

    /** The objects that differ between two states, however many they are. */
    public static Touched between(ClusterState before, ClusterState after) {
        var collector = new Collector();
        for (var kind : Kind.values()) {
            for (var id : before.differingIds(after, kind)) {
                var key = new ObjectKey(kind, id);
                collector.add(
                        key, before.object(key).orElse(null), after.object(key).orElse(null));
            }
        }
        return collector.all();
    }

    /** As if these services were written. */
    public static Touched ofServices(List<String> ids) {
        var collector = new Collector();
        ids.forEach(id -> collector.ids(Kind.KIND_SERVICE).add(id));
        collector.services.addAll(ids);
        return collector.touched();
    }

    /** Everything may differ: look at all of the state. The sets are empty then. */
    public boolean everything() {
        return everything;
    }

    public boolean nothing() {
        return !everything && size == 0;
    }

    public SortedSet<ObjectKey> keys() {
        var keys = new TreeSet<ObjectKey>();
        for (var step : steps) {
            step.ids.forEach((kind, ofKind) -> ofKind.forEach(id -> keys.add(new ObjectKey(kind, id))));
        }
        return Collections.unmodifiableSortedSet(keys);
    }

    /** The ids of touched objects of a kind, deleted ones too. */
    public SortedSet<String> ids(Kind kind) {
        return merged(kind, step -> step.ids.getOrDefault(kind, Collections.emptySortedSet()));
    }

    /** Whether an object of the kind was touched, or may have been. */
    public boolean touches(Kind kind) {
        return everything || steps.stream().anyMatch(step -> step.ids.containsKey(kind));
    }

    /** Whether this part of the state was touched, or may have been. */
    public boolean touches(TouchedPart part) {
        return everything || steps.stream().anyMatch(step -> step.parts.contains(part));
    }

    /** Services that were touched themselves or by way of their tasks and revisions, deleted ones too. */
    public SortedSet<String> services() {
        return merged("services", step -> step.services);
    }

    /** Nodes that were touched themselves or by way of their tasks, deleted ones too. */
    public SortedSet<String> nodes() {
        return merged("nodes", step -> step.nodes);
    }

    /**
     * Nodes that may take tasks which they could not take before: their spec, description or state changed, they joined
     * a network, or a task of theirs was told to stop or has ended.
     */
    public SortedSet<String> roomierNodes() {
        return merged("roomierNodes", step -> step.roomierNodes);
    }

    /**
     * The {@link #nodes} at which more has happened than that wanted tasks were placed or came closer to running. For
     * the others, a loop needs to look only at the touched tasks.
     */
    public SortedSet<String> disturbedNodes() {
        return merged("disturbedNodes", step -> step.disturbedNodes);
    }

    private SortedSet<String> merged(Object name, Function<Collector, SortedSet<String>> ofStep) {
        if (steps.size() == 1) {
            return Collections.unmodifiableSortedSet(ofStep.apply(steps.getFirst()));
        }
        return merged.computeIfAbsent(name, _ -> {
            var all = new TreeSet<String>();
            steps.forEach(step -> all.addAll(ofStep.apply(step)));
            return Collections.unmodifiableSortedSet(all);
        });
    }

    /** The union of these touched objects and the other ones. */
    public Touched and(Touched other) {
        return union(List.of(this, other));
    }

    /** The union of all given sets of touched objects. */
    public static Touched union(List<Touched> all) {
        var steps = new ArrayList<Collector>();
        int size = 0;
        var last = NOTHING;
        for (var one : all) {
            if (one.everything) {
                return EVERYTHING;
            }
            if (!one.nothing()) {
                steps.addAll(one.steps);
                size += one.size;
                last = one;
            }
        }
        if (size == last.size) {
            return last;
        }
        return size > MAX_KEYS ? EVERYTHING : new Touched(false, steps, size);
    }

    /** The number of keys that it holds. One that several steps have touched counts for each. */
    int size() {
        return size;
    }

    @Override
    public String toString() {
        return everything ? "everything" : keys().toString();
    }

    /** Collects what is touched. One thread. */
    static final class Collector {
        private final Map<Kind, SortedSet<String>> ids = new EnumMap<>(Kind.class);
        private final SortedSet<String> services = new TreeSet<>();
        private final SortedSet<String> nodes = new TreeSet<>();
        private final SortedSet<String> roomierNodes = new TreeSet<>();
        private final SortedSet<String> disturbedNodes = new TreeSet<>();
        private final Set<TouchedPart> parts = EnumSet.noneOf(TouchedPart.class);

        private SortedSet<String> ids(Kind kind) {
            return ids.computeIfAbsent(kind, _ -> new TreeSet<>());
        }

        private int size() {
            return ids.values().stream().mapToInt(Set::size).sum();
        }

        void add(ObjectKey key, @Nullable Message before, @Nullable Message after) {
            ids(key.kind()).add(key.id());
            if (key.kind() == Kind.KIND_NODE) {
                nodes.add(key.id());
                disturbedNodes.add(key.id());
            }
            boolean progress = before instanceof Task was && after instanceof Task now && isProgress(was, now);
            if (!progress) {
                note(before, true);
            }
            note(after, !progress);
            for (var part : TouchedPart.values()) {
                if (!parts.contains(part) && part.differs(before, after)) {
                    parts.add(part);
                }
            }
            if (before instanceof Task task && !task.getNodeId().isEmpty() && leaves(task, (Task) after)) {
                roomierNodes.add(task.getNodeId());
            }
            if (key.kind() == Kind.KIND_NODE && differsForTasks((Node) before, (Node) after)) {
                roomierNodes.add(key.id());
            }
        }

        private static boolean isProgress(Task before, Task after) {
            return TaskStates.active(after)
                    && !TaskStates.ended(after)
                    && before.getDesiredState() == after.getDesiredState()
                    && before.getSuccessor().equals(after.getSuccessor())
                    && (before.getNodeId().isEmpty() || before.getNodeId().equals(after.getNodeId()));
        }

        private static boolean leaves(Task before, @Nullable Task after) {
            return (TaskStates.active(before) && (after == null || !TaskStates.active(after)))
                    || (TaskStates.holds(before) && (after == null || !TaskStates.holds(after)));
        }

        private static boolean differsForTasks(@Nullable Node before, @Nullable Node after) {
            return before == null
                    || after == null
                    || before.getStatus().getState() != after.getStatus().getState()
                    || !before.getStatus().getAddress().equals(after.getStatus().getAddress())
                    || before.getAttachmentsCount() < after.getAttachmentsCount()
                    || before.getRole() != after.getRole()
                    || !before.getVolumeList().equals(after.getVolumeList())
                    || !before.getSpec().equals(after.getSpec())
                    || !before.getDescription().equals(after.getDescription());
        }

        /** The result. Call it once, and add nothing afterwards. */
        Touched touched() {
            return size() > MAX_KEYS ? EVERYTHING : all();
        }

        private Touched all() {
            return new Touched(false, List.of(this), size());
        }

        private void note(@Nullable Message object, boolean disturbs) {
            switch (object) {
                case Service service -> services.add(service.getId());
                case ServiceRevision revision -> services.add(revision.getServiceId());
                case Task task -> {
                    services.add(task.getServiceId());
                    if (!task.getNodeId().isEmpty()) {
                        nodes.add(task.getNodeId());
                        if (disturbs) {
                            disturbedNodes.add(task.getNodeId());
                        }
                    }
                }
                case null, default -> {}
            }
        }
    }
}
