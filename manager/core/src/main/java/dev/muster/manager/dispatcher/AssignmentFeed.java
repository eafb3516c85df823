package dev.muster.manager.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentKey;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Generation;
import dev.muster.api.KnownTable;
import dev.muster.api.TaskStates;
import dev.muster.manager.dispatcher.TableChanges.ItemChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The next messages to send on one agent's assignment stream: everything at first, then the differences from what was
 * sent. Changes between two sends are merged, so a slow agent costs no more memory than its tables and always gets the
 * newest state. One thread marks changes, one takes messages, and any thread acknowledges. It reads no clock.
 */
final class AssignmentFeed implements StopOrder.Listener {
    /**
     * How many unconfirmed sets are tracked separately. Beyond that, the oldest is confirmed together with the next.
     */
    private static final int MAX_IN_FLIGHT = 1000;

    private final String nodeId;
    private final StopOrder stops;
    private final Generations generations;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition signalled = lock.newCondition();
    private final Deque<InFlight> inFlight = new ArrayDeque<>();
    private final SortedMap<ItemKey, ItemChange> pending = new TreeMap<>();

    /** The node's own items as the agent has them. */
    private SortedMap<ItemKey, Assignment> nodeItems = new TreeMap<>();

    private Set<String> networks = Set.of();

    /**
     * The networks that the node has left since the last send. Changes in them are not marked, even if the node comes
     * back.
     */
    private final Set<String> left = new TreeSet<>();

    /** The tables that the agent has, and those that it is to have. */
    private NetworkTables sent;

    private NetworkTables target;
    /** The tables that the agent reported having; kept until the first send. */
    private List<KnownTable> known;

    private boolean complete = true;
    private boolean nodeItemsMarked = true;
    private boolean closed;
    private volatile long confirmedVersion = -1;

    /** A set that was sent: confirming its last generation confirms the state. */
    private record InFlight(long generation, long version) {}

    AssignmentFeed(
            String nodeId, List<KnownTable> known, NetworkTables tables, StopOrder stops, Generations generations) {
        this.nodeId = nodeId;
        this.known = known;
        this.sent = tables;
        this.target = tables;
        this.stops = stops;
        this.generations = generations;
    }

    /** Whether the agent needs nothing more for this version of the state: it has applied it, or has disconnected. */
    @Override
    public boolean confirmed(long version) {
        return confirmedVersion >= version;
    }

    /**
     * Moves the target on to the next state.
     *
     * @param changes the changes from the previous state to that one
     */
    void mark(NetworkTables next, TableChanges changes) {
        lock.lock();
        try {
            target = next;
            if (!complete) {
                if (changes.everything() || changes.nodes().contains(nodeId)) {
                    nodeItemsMarked = true;
                    networks.stream()
                            .filter(network -> !next.state().nodesIn(network).containsKey(nodeId))
                            .forEach(left::add);
                }
                nodeItemsMarked |= changes.ids().stream().anyMatch(key -> nodeItems.containsKey(key));
                for (var network : networks) {
                    changes.tables().getOrDefault(network, Map.of()).forEach(this::merge);
                }
            }
            signalIfDue();
        } finally {
            lock.unlock();
        }
    }

    /** Marks the node's own items for another check: a task may be told to stop now. */
    void markNodeItems() {
        lock.lock();
        try {
            nodeItemsMarked = true;
            signalIfDue();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the thread that waits in {@link #await}, so that it checks whether it can send now. */
    void signal() {
        lock.lock();
        try {
            signalled.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** After this, nothing more is sent, and nothing waits for the agent. */
    void close() {
        lock.lock();
        try {
            closed = true;
            confirm(Long.MAX_VALUE);
            signalled.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until there may be something to send and the stream can take it.
     *
     * @return the messages of one set, in order: none if what was marked made no difference; empty when the feed is
     *     closed
     */
    Optional<List<AssignmentsMessage>> await(BooleanSupplier ready) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!closed && !(due() && ready.getAsBoolean())) {
                signalled.await();
            }
            return closed ? Optional.empty() : Optional.of(take());
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the stream can take the next message of a set; false when the feed is closed. */
    boolean awaitReady(BooleanSupplier ready) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!closed && !ready.getAsBoolean()) {
                signalled.await();
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Whether there may be something to send. */
    boolean hasPending() {
        lock.lock();
        try {
            return !closed && due();
        } finally {
            lock.unlock();
        }
    }

    /** The messages of the next set, without waiting; empty if there is nothing to send. */
    List<AssignmentsMessage> poll() {
        lock.lock();
        try {
            return closed || !due() ? List.of() : take();
        } finally {
            lock.unlock();
        }
    }

    /** Everything up to this generation is in force on the node. */
    void acknowledge(Generation generation) {
        if (!generations.own(generation)) {
            return;
        }
        lock.lock();
        try {
            while (!inFlight.isEmpty() && inFlight.peekFirst().generation() <= generation.getNumber()) {
                confirm(inFlight.removeFirst().version());
            }
        } finally {
            lock.unlock();
        }
    }

    private void merge(ItemKey key, ItemChange change) {
        var earlier = pending.get(key);
        if (earlier == null) {
            pending.put(key, change);
        } else {
            earlier.then(change).ifPresentOrElse(both -> pending.put(key, both), () -> pending.remove(key));
        }
    }

    private boolean due() {
        return complete || nodeItemsMarked || !pending.isEmpty();
    }

    private void signalIfDue() {
        if (due()) {
            signalled.signalAll();
        } else {
            reached();
        }
    }

    /** The agent has, or has been sent, everything that it needs for the target state. */
    private void reached() {
        sent = target;
        if (inFlight.isEmpty()) {
            confirm(target.state().version());
        } else {
            var last = inFlight.removeLast();
            inFlight.addLast(new InFlight(last.generation(), target.state().version()));
        }
    }

    private void confirm(long version) {
        if (version > confirmedVersion) {
            confirmedVersion = version;
            stops.confirmed(this, version);
        }
    }

    private List<AssignmentsMessage> take() {
        var messages = complete ? everything() : differences();
        complete = false;
        nodeItemsMarked = false;
        pending.clear();
        left.clear();
        if (messages.isEmpty()) {
            reached();
            return messages;
        }
        sent = target;
        inFlight.addLast(new InFlight(
                messages.getLast().getGeneration().getNumber(), target.state().version()));
        if (inFlight.size() > MAX_IN_FLIGHT) {
            inFlight.removeFirst();
        }
        return messages;
    }

    private List<AssignmentsMessage> everything() {
        nodeItems = next();
        networks = NodeItems.networks(nodeItems.keySet());
        var whole = new FullAssignments(nodeItems.values(), known);
        networks.stream().sorted().forEach(network -> whole.add(network, target.of(network)));
        known = List.of();
        return AssignmentMessages.numbered(AssignmentsMessage.Type.COMPLETE, whole.messages(), generations);
    }

    private List<AssignmentsMessage> differences() {
        var changes = new ArrayList<AssignmentChange>();
        if (nodeItemsMarked) {
            var next = next();
            compare(nodeItems, next, changes);
            var nextNetworks = NodeItems.networks(next.keySet());
            joinAndLeave(nextNetworks, changes);
            nodeItems = next;
            networks = nextNetworks;
        }
        pending.forEach((key, change) -> changes.add(
                change.after().map(AssignmentMessages::set).orElseGet(() -> AssignmentMessages.remove(key))));
        return changes.isEmpty()
                ? List.of()
                : AssignmentMessages.of(AssignmentsMessage.Type.INCREMENTAL, changes, generations);
    }

    /** The node's own items at the target, except that a held task is not told to stop yet. */
    private SortedMap<ItemKey, Assignment> next() {
        var next = NodeItems.of(target.state(), nodeId);
        for (var entry : next.entrySet()) {
            var earlier = nodeItems.get(entry.getKey());
            if (earlier != null
                    && entry.getKey().type() == AssignmentKey.Type.TASK
                    && !TaskStates.stopRequested(earlier.getTask())
                    && TaskStates.stopRequested(entry.getValue().getTask())
                    && stops.holds(entry.getKey().id())) {
                entry.setValue(earlier);
            }
        }
        return next;
    }

    private static void compare(
            SortedMap<ItemKey, Assignment> before,
            SortedMap<ItemKey, Assignment> after,
            List<AssignmentChange> changes) {
        after.forEach((key, item) -> {
            var earlier = Optional.ofNullable(before.get(key));
            if (earlier.filter(known -> NodeItems.same(known, item)).isEmpty()) {
                changes.add(AssignmentMessages.set(item));
            }
        });
        for (var key : before.keySet()) {
            if (!after.containsKey(key)) {
                changes.add(AssignmentMessages.remove(key));
            }
        }
    }

    /** Adds the whole tables of networks that the node enters, and removes all rows of those that it leaves. */
    private void joinAndLeave(Set<String> nextNetworks, List<AssignmentChange> changes) {
        networks.stream().filter(network -> !nextNetworks.contains(network)).forEach(left::add);
        for (var network : left) {
            sent.of(network).rows().keySet().forEach(key -> changes.add(AssignmentMessages.remove(key)));
        }
        pending.keySet()
                .removeIf(key -> left.stream().anyMatch(network -> key.id().startsWith(network + "/")));
        for (var network : nextNetworks) {
            if (!networks.contains(network) || left.contains(network)) {
                changes.addAll(target.of(network).rows().values());
            }
        }
    }
}
