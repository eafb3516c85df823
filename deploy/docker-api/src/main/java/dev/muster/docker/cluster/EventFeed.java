package dev.muster.docker.cluster;

import com.google.protobuf.ByteString;
import dev.muster.api.node.HostEvent;
import dev.muster.docker.cluster.ClusterEvents.Event;
import dev.muster.docker.request.DockerJson;
import dev.muster.manager.state.ClusterStates;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The current and recent events of cluster objects and of this host. One thread compares this manager's states,
 * regardless of the number of listeners. Thread-safe.
 */
public final class EventFeed implements AutoCloseable {
    /**
     * The number of events kept for clients that are slow or ask for the past. Enough for the deployment of a large
     * stack, in about 3 MB.
     */
    private static final int MAX_EVENTS = 4096;

    /**
     * The number of changes that can wait to be compared. Each gets its own events, even if its object is short-lived.
     */
    private static final int MAX_STEPS = 256;

    /** How often the feed checks whether this node has become a manager or is no longer one. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** An event with the line that all clients get for it. */
    record Line(Event event, ByteString text) {
        static Line of(Event event) {
            return new Line(
                    event, ByteString.copyFromUtf8(DockerJson.text(event.json().node()) + "\n"));
        }
    }

    private final Supplier<Optional<ClusterStates>> states;
    private final InstantSource clock;

    /** The empty source that the feed follows while this node is not a manager. */
    private final ClusterStates noStates = new ClusterStates();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<Line> events = new ArrayDeque<>();

    /** The number of events so far, including those that are no longer kept. */
    private long count;

    /** All events after this time are still kept. */
    private Instant beginning = Instant.MAX;

    private ClusterStates.Subscription updates = noStates.subscribe();
    private ClusterStates followed = noStates;
    private volatile boolean closed;

    /**
     * @param states the states of this node's manager; empty while it is not a manager, which leaves only the events of
     *     this host
     */
    public EventFeed(Supplier<Optional<ClusterStates>> states, InstantSource clock) {
        this.states = states;
        this.clock = clock;
    }

    public void start() {
        Thread.ofVirtual().name("cluster-events").start(this::run);
    }

    private void run() {
        try {
            while (follow(source())) {
                var current = updates;
                while (source().equals(followed) && !closed) {
                    var update = current.await(POLL_INTERVAL);
                    if (update.isPresent()) {
                        var change = update.get();
                        add(ClusterEvents.between(change.before(), change.after(), change.touched(), clock.instant()));
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ClusterStates source() {
        return states.get().orElse(noStates);
    }

    /** False once the feed is closed. */
    private boolean follow(ClusterStates source) {
        lock.lock();
        try {
            updates.close();
            if (!closed) {
                updates = source.subscribe(MAX_STEPS);
                followed = source;
                beginning = clock.instant();
                events.removeIf(line -> !line.event().local());
                changed.signalAll();
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Adds an event that has just happened on this host. */
    public void add(HostEvent event) {
        add(List.of(new Event(event.type(), event.action(), event.id(), event.attributes(), clock.instant())));
    }

    private void add(List<Event> more) {
        if (more.isEmpty()) {
            // Most changes are of tasks, which have no events. They must not wake the listeners.
            return;
        }
        List<Line> lines = more.stream().map(Line::of).toList();
        lock.lock();
        try {
            for (Line line : lines) {
                events.addLast(line);
                count++;
                if (events.size() > MAX_EVENTS) {
                    beginning = events.removeFirst().event().time();
                }
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Starts listening. If a time is given, the events since that time come first. */
    Listener listen(Optional<Instant> since) throws InterruptedException {
        ClusterStates source = source();
        lock.lockInterruptibly();
        try {
            long nanos = POLL_INTERVAL.toNanos();
            while (!followed.equals(source) && !closed && nanos > 0) {
                // Wakes the feed's thread, which then notices that there is another manager to follow.
                updates.close();
                nanos = changed.awaitNanos(nanos);
            }
            return new Listener(since.map(this::since).orElse(List.of()), count);
        } finally {
            lock.unlock();
        }
    }

    /** Events older than the kept ones are derived from the objects' timestamps, so they lack removals. */
    private List<Event> since(Instant since) {
        List<Event> past = new ArrayList<>(ClusterEvents.since(followed.current(), since));
        past.removeIf(event -> event.time().isAfter(beginning) || kept(event));
        events.stream()
                .map(Line::event)
                .filter(event -> !event.time().isBefore(since))
                .forEach(past::add);
        past.sort(Comparator.comparing(Event::time));
        return past;
    }

    /**
     * Whether a derived event is also among the kept ones. A kept update has more attributes, but is the same event.
     */
    private boolean kept(Event derived) {
        return derived.time().equals(beginning)
                && events.stream()
                        .map(Line::event)
                        .anyMatch(event -> event.id().equals(derived.id())
                                && event.action().equals(derived.action())
                                && event.time().equals(derived.time()));
    }

    /** One client's position among the events. Used by one thread. */
    final class Listener {
        private List<Event> past;
        private long next;

        private Listener(List<Event> past, long next) {
            this.past = past;
            this.next = next;
        }

        /** The events since the last call. If there are none, waits for one until the timeout. */
        List<Line> await(Duration timeout) throws InterruptedException {
            if (!past.isEmpty()) {
                var earlier = past;
                past = List.of();
                return earlier.stream().map(Line::of).toList();
            }
            lock.lockInterruptibly();
            try {
                long nanos = TimeUnit.NANOSECONDS.convert(timeout);
                while (next == count && !closed && nanos > 0) {
                    nanos = changed.awaitNanos(nanos);
                }
                var unseen = new Line[(int) Math.min(count - next, events.size())];
                var newestFirst = events.descendingIterator();
                for (int i = unseen.length - 1; i >= 0; i--) {
                    unseen[i] = newestFirst.next();
                }
                next = count;
                return List.of(unseen);
            } finally {
                lock.unlock();
            }
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            updates.close();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
