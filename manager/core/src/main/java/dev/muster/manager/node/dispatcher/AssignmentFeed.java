package dev.muster.manager.node.dispatcher;

import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Generation;
import dev.muster.api.KnownTable;
import dev.muster.manager.state.query.UnconfirmedRestores;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The next messages to send on one agent's assignment stream: everything at first, then the differences from what was
 * sent. Changes between two sends become one set, so a slow agent always gets the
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
    private final SentItems items;
    private final SentTables tables;

    /** The tables that the agent has, and those that it is to have. */
    private NetworkTables sent;

    private NetworkTables target;
    /** The tables that the agent reported having; kept until the first send. */
    private List<KnownTable> known;

    private RouteTable sentRoutes = RouteTable.EMPTY;
    private boolean complete = true;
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
        this.items = new SentItems(nodeId, stops::holds);
        this.tables = new SentTables(nodeId);
        this.stops = stops;
        this.generations = generations;
    }

    /** Whether the agent needs nothing more for this version of the state: it has applied it, or has disconnected. */
    @Override
    public boolean confirmed(long version) {
        return confirmedVersion >= version;
    }

    /** Whether the agent is connected, and has applied this version of the state. */
    boolean hasApplied(long version) {
        long confirmed = confirmedVersion;
        return confirmed >= version && confirmed != Long.MAX_VALUE;
    }

    /**
     * Moves the target on to the next state.
     *
     * @param changes the changes from the previous state to that one
     * @return whether there is something to send now
     */
    boolean mark(NetworkTables next, TableChanges changes) {
        lock.lock();
        try {
            target = next;
            if (!complete) {
                changes.nodes().tasks().getOrDefault(nodeId, Set.of()).forEach(id -> items.markTask(id, next.state()));
                if (changes.nodes().own().contains(nodeId)) {
                    items.markOwn();
                    tables.markMembership(next);
                }
                tables.mark(next, changes);
            }
            signalIfDue();
            return due();
        } finally {
            lock.unlock();
        }
    }

    /** Marks the held tasks for another check: one may be told to stop now. */
    void markHeld() {
        lock.lock();
        try {
            items.markHeld();
            signalIfDue();
        } finally {
            lock.unlock();
        }
    }

    /** Has the changes sent that {@linkplain TableChanges#unhurried could wait}. */
    void hurry() {
        lock.lock();
        try {
            tables.hurry();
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

    private boolean due() {
        return complete
                ? !UnconfirmedRestores.leavesAlone(target.state(), nodeId)
                : items.marked() || tables.marked() || routes().differsFrom(sentRoutes);
    }

    private RouteTable routes() {
        return UnconfirmedRestores.isIn(target.state())
                ? RouteTable.EMPTY
                : target.routes().forNode(target.state(), nodeId);
    }

    /** The changes of the node's own items and of its routes. They count as sent from now on. */
    private List<AssignmentChange> takeItems() {
        var changes = new ArrayList<>(items.take(sent.state(), target.state()));
        changes.addAll(routes().changesSince(sentRoutes));
        sentRoutes = routes();
        return changes;
    }

    private void signalIfDue() {
        if (due()) {
            signalled.signalAll();
        } else if (!complete) {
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
        items.markAll(target.state());
        var whole = new FullAssignments(takeItems(), known);
        tables.addAll(target, whole);
        known = List.of();
        return AssignmentMessages.numbered(AssignmentsMessage.Type.COMPLETE, whole.messages(), generations);
    }

    private List<AssignmentsMessage> differences() {
        var changes = takeItems();
        tables.take(sent, target, changes);
        return changes.isEmpty()
                ? List.of()
                : AssignmentMessages.of(AssignmentsMessage.Type.INCREMENTAL, changes, generations);
    }
}
