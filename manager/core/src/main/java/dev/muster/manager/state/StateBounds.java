package dev.muster.manager.state;

import com.google.protobuf.Message;
import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.Kind;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.host.SizeText;
import dev.muster.manager.state.object.StoredObjects;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of the cluster's state. Every manager holds all of it in memory, and all apply the same log, so a
 * state that is too large for one manager would crash it again after each start. So a leader refuses changes that make
 * the state grow once the manager with the least memory is full. Pure.
 */
public final class StateBounds {
    /** Memory for a manager's program, its buffers, and the entries that wait for the log. */
    private static final long BESIDE_STATE_BYTES = 128L * 1024 * 1024;

    /**
     * The state gets half of the remaining memory. The other half is for a second state, while a snapshot replaces the
     * state or a backup is restored, and for garbage that is not collected yet.
     */
    private static final int STATES = 2;

    /**
     * This fraction of the state's room is reserved for objects that the cluster creates itself, so that a failed task
     * can always be replaced.
     */
    private static final int OWN_SHARE = 8;

    /** Small enough for any manager: below this size no limit is checked. */
    private static final long ALWAYS_BYTES = 16L * 1024 * 1024;

    /**
     * Strings, fields and indexes take about four times an object's serialized length; data that is one piece, as of
     * secrets and configs, takes no more than its length.
     */
    private static final int SMALL_FACTOR = 4;

    private static final int SMALL_BYTES = 4096;

    private static final Set<Kind> USERS = Set.of(
            Kind.KIND_SERVICE,
            Kind.KIND_NETWORK,
            Kind.KIND_SECRET,
            Kind.KIND_CONFIG,
            Kind.KIND_USER,
            Kind.KIND_REGISTRY,
            Kind.KIND_CLUSTER_VOLUME,
            Kind.KIND_FOLLOWED_STACK,
            Kind.KIND_SHARED_IMAGE,
            Kind.KIND_SHARED_NAME,
            Kind.KIND_MIGRATION,
            Kind.KIND_STACK);

    private StateBounds() {}

    /** About how much memory an object takes; none if there is none. */
    static long heapBytes(@Nullable Message object) {
        if (object == null) {
            return 0;
        }
        int written = object.getSerializedSize();
        return written + (SMALL_FACTOR - 1L) * Math.min(written, SMALL_BYTES);
    }

    /** The change set cannot add more than this. */
    public static long maxGrowth(ChangeSet changeSet) {
        return (long) SMALL_FACTOR * changeSet.getSerializedSize();
    }

    /** The largest state that a manager with this much memory can hold. */
    public static long capacity(long heapBytes) {
        return Math.max(0, heapBytes - BESIDE_STATE_BYTES) / STATES;
    }

    /**
     * Why a manager cannot begin with a state; empty if it has the memory, or does not say what it has.
     *
     * @param stateBytes its size in memory, or of its file
     */
    public static Optional<String> refusal(long stateBytes, long heapBytes) {
        return refusal(stateBytes, capacity(heapBytes), heapBytes);
    }

    /** The same for a manager that had the state before: it starts if it can hold the state at all. */
    public static Optional<String> refusalToResume(long stateBytes, long heapBytes) {
        return refusal(stateBytes, capacity(heapBytes) * STATES, heapBytes);
    }

    private static Optional<String> refusal(long stateBytes, long capacity, long heapBytes) {
        return heapBytes == 0 || stateBytes <= Math.max(ALWAYS_BYTES, capacity)
                ? Optional.empty()
                : Optional.of("the cluster's state needs " + SizeText.of(stateBytes) + ", and this manager can hold "
                        + SizeText.of(capacity) + ", as its daemon may use " + SizeText.of(heapBytes)
                        + ": start it with a larger MUSTER_HEAP");
    }

    /** Why a change is refused; empty if it is accepted. A change that makes the state smaller is always accepted. */
    public static Optional<ProposalResult> refusal(ClusterState state, ChangeSet changeSet) {
        if (state.heapBytes() + maxGrowth(changeSet) <= ALWAYS_BYTES) {
            return Optional.empty();
        }
        long growth = changeSet.getChangesList().stream()
                .mapToLong(
                        change -> makesRoom(state, change) ? Math.min(0, growth(state, change)) : growth(state, change))
                .sum();
        if (growth <= 0) {
            return Optional.empty();
        }
        return smallest(state).flatMap(manager -> {
            long capacity = limitOf(manager);
            long room = changeSet.getChangesList().stream().anyMatch(StateBounds::isUsers)
                    ? capacity - capacity / OWN_SHARE
                    : capacity;
            return state.heapBytes() + growth <= room
                    ? Optional.empty()
                    : Optional.of(new ProposalResult.Refused(full(state, manager, capacity)));
        });
    }

    /** How large the state may become; empty if no manager says what memory it has. */
    public static OptionalLong limit(ClusterState state) {
        return smallest(state).stream().mapToLong(StateBounds::limitOf).findFirst();
    }

    /** Whether as much room is left as the state takes. The state may then keep optional data. */
    public static boolean hasHeadroom(ClusterState state) {
        return room(state) >= state.heapBytes();
    }

    /** How much users may still add, in bytes of memory; the largest number if no manager says what it has. */
    public static long room(ClusterState state) {
        return smallest(state)
                .map(StateBounds::limitOf)
                .map(capacity -> Math.max(0, capacity - capacity / OWN_SHARE - state.heapBytes()))
                .orElse(Long.MAX_VALUE);
    }

    private static long limitOf(Node manager) {
        return Math.max(ALWAYS_BYTES, capacity(manager.getDescription().getHeapBytes()));
    }

    private static String full(ClusterState state, Node manager, long capacity) {
        return "the cluster's state is full: it uses " + SizeText.of(state.heapBytes()) + " of the "
                + SizeText.of(capacity) + " that manager "
                + manager.getDescription().getHostname()
                + " can hold, and the rest is reserved for tasks; remove configs, secrets or services, or restart"
                + " the managers with a larger MUSTER_HEAP; containers and reads still work";
    }

    private static Optional<Node> smallest(ClusterState state) {
        return state.managers().values().stream()
                .filter(node -> node.getDescription().getHeapBytes() > 0)
                .min(Comparator.comparingLong(node -> node.getDescription().getHeapBytes()));
    }

    private static long growth(ClusterState state, Change change) {
        long before = heapBytes(state.object(StoredObjects.changed(change)).orElse(null));
        return change.getAction() == Change.Action.DELETE
                ? -before
                : heapBytes(StoredObjects.unwrap(change.getObject())) - before;
    }

    /**
     * Whether the change leads to a smaller state, though the object itself may grow a little: an object is marked for
     * removal, a task is to end or has ended, a service wants fewer tasks, or a manager reports its memory.
     */
    private static boolean makesRoom(ClusterState state, Change change) {
        if (change.getAction() != Change.Action.UPDATE) {
            return change.getAction() == Change.Action.DELETE;
        }
        return switch (StoredObjects.unwrap(change.getObject())) {
            case Service next ->
                next.getPendingDelete()
                        || state.service(next.getId())
                                .filter(before -> wantsFewer(before.getSpec(), next.getSpec())
                                        || (next.hasStopped() && !before.hasStopped()))
                                .isPresent();
            case Network next -> next.getPendingDelete();
            case Task next -> TaskStates.ended(next) || TaskStates.stopRequested(next);
            case Node next -> next.hasManagerStatus();
            default -> false;
        };
    }

    private static boolean wantsFewer(ServiceSpec before, ServiceSpec after) {
        return Replicas.isReplicated(after)
                && Replicas.of(after) < Replicas.of(before)
                && after.getSerializedSize() <= before.getSerializedSize();
    }

    /** Whether it adds something that only users add. */
    private static boolean isUsers(Change change) {
        return change.getAction() == Change.Action.CREATE
                && USERS.contains(StoredObjects.changed(change).kind());
    }
}
