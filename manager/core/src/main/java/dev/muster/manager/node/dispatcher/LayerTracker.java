package dev.muster.manager.node.dispatcher;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Decides from which node each node gets one layer. Managers send the first few copies. Each worker that has the layer
 * then serves four others at a time, so the copies multiply by five with each round. A node that has tried three
 * workers in vain goes to a manager.
 *
 * <p>No call looks at all nodes. Thread-safe.
 */
final class LayerTracker {
    static final int SLOTS = 4;
    static final int MAX_WORKERS_TRIED = 3;

    /** Agents renew their slots every five seconds. */
    static final Duration SLOT_LIFETIME = Duration.ofSeconds(15);

    /** The copies with which managers begin. In a cluster of this size, nobody waits for a worker. */
    private static final int SEEDS = 8;

    /** Failures in a row after which a worker is not named any more. A single one may be the reader's fault. */
    private static final int MAX_FAILURES = 2;

    /** @param ticketKey empty for a manager */
    record Source(String nodeId, ByteString ticketKey) {}

    /**
     * @param managers those that the node can still try; at least one
     * @param failedWorkers those that it has tried
     * @param answer gets the source, now or during a later call; must not block
     */
    record Request(String nodeId, List<String> managers, Set<String> failedWorkers, Consumer<Source> answer) {}

    private record Slot(String source, boolean atManager, long renewedNanos) {}

    private final Predicate<String> isLiveWorker;
    private final LongSupplier nanoTime;

    /** The workers that serve the layer, with their ticket keys. */
    private final Map<String, ByteString> holders = new HashMap<>();

    /** The holders with a free slot, in the order in which they are named. */
    private final Set<String> free = new LinkedHashSet<>();

    /** By reader; the first expires first. */
    private final SequencedMap<String, Slot> slots = new LinkedHashMap<>();

    private final Map<String, Integer> readers = new HashMap<>();
    private final Map<String, Integer> failures = new HashMap<>();
    private final SequencedMap<String, Request> waiting = new LinkedHashMap<>();
    private final SequencedMap<String, Request> waitingForManagers = new LinkedHashMap<>();
    private int slotsAtManagers;

    /** Grows with each worker that fails, so that managers work at full speed where a firewall hides all workers. */
    private int seeds = SEEDS;

    LayerTracker(Predicate<String> isLiveWorker, LongSupplier nanoTime) {
        this.isLiveWorker = isLiveWorker;
        this.nanoTime = nanoTime;
    }

    /** Replaces the node's slot or earlier request. */
    synchronized void request(Request request) {
        forget(request.nodeId()).filter(request.failedWorkers()::contains).ifPresent(this::failed);
        var queue = request.failedWorkers().size() < MAX_WORKERS_TRIED ? waiting : waitingForManagers;
        queue.put(request.nodeId(), request);
        assign();
    }

    /** The request gets no answer after this. */
    synchronized void withdraw(Request request) {
        waiting.remove(request.nodeId(), request);
        waitingForManagers.remove(request.nodeId(), request);
    }

    /** Renews the node's slot, or records one that an earlier leader has given it. */
    synchronized void downloads(String nodeId, String source, boolean atManager) {
        // A report can be older than the node's latest request.
        var slot = slots.get(nodeId);
        if (slot != null) {
            slots.putLast(nodeId, new Slot(slot.source(), slot.atManager(), nanoTime.getAsLong()));
        } else if (!waiting.containsKey(nodeId) && !waitingForManagers.containsKey(nodeId)) {
            occupy(nodeId, source, atManager);
        }
        assign();
    }

    synchronized void serves(String nodeId, ByteString ticketKey) {
        forget(nodeId).ifPresent(failures::remove);
        holders.put(nodeId, ticketKey);
        updateFree(nodeId);
        assign();
    }

    /** The node neither downloads nor serves the layer. */
    synchronized void left(String nodeId) {
        dropHolder(nodeId);
        release(nodeId);
        assign();
    }

    /** Returns the source at which the node had a slot. */
    private Optional<String> forget(String nodeId) {
        dropHolder(nodeId);
        waiting.remove(nodeId);
        waitingForManagers.remove(nodeId);
        return release(nodeId);
    }

    private void failed(String worker) {
        if (holders.containsKey(worker) && failures.merge(worker, 1, Integer::sum) >= MAX_FAILURES) {
            dropHolder(worker);
            seeds++;
        }
    }

    private void dropHolder(String nodeId) {
        holders.remove(nodeId);
        free.remove(nodeId);
        failures.remove(nodeId);
    }

    private void assign() {
        long now = nanoTime.getAsLong();
        while (!slots.isEmpty() && now - slots.firstEntry().getValue().renewedNanos() >= SLOT_LIFETIME.toNanos()) {
            release(slots.firstEntry().getKey());
        }
        assign(waitingForManagers, this::freeManager);
        assign(
                waiting,
                request -> freeWorker(request)
                        .or(() -> holders.size() + slotsAtManagers < seeds ? freeManager(request) : Optional.empty()));
    }

    private void assign(SequencedMap<String, Request> queue, Function<Request, Optional<String>> choice) {
        while (!queue.isEmpty()) {
            var request = queue.firstEntry().getValue();
            var source = choice.apply(request).orElse(null);
            if (source == null) {
                return;
            }
            queue.pollFirstEntry();
            boolean atManager = request.managers().contains(source);
            occupy(request.nodeId(), source, atManager);
            request.answer()
                    .accept(new Source(
                            source, atManager ? ByteString.EMPTY : Objects.requireNonNull(holders.get(source))));
        }
    }

    private Optional<String> freeWorker(Request request) {
        while (true) {
            var worker = free.stream()
                    .filter(id -> !request.failedWorkers().contains(id))
                    .findFirst();
            if (worker.isEmpty() || isLiveWorker.test(worker.get())) {
                return worker;
            }
            dropHolder(worker.get());
        }
    }

    private Optional<String> freeManager(Request request) {
        return request.managers().stream()
                .filter(id -> readers(id) < SLOTS)
                .min(Comparator.comparingInt(this::readers));
    }

    private int readers(String source) {
        return readers.getOrDefault(source, 0);
    }

    private void occupy(String nodeId, String source, boolean atManager) {
        var slot = new Slot(source, atManager, nanoTime.getAsLong());
        slots.put(nodeId, slot);
        count(slot, 1);
    }

    private Optional<String> release(String nodeId) {
        var slot = Optional.ofNullable(slots.remove(nodeId));
        slot.ifPresent(released -> count(released, -1));
        return slot.map(Slot::source);
    }

    private void count(Slot slot, int change) {
        readers.merge(slot.source(), change, Integer::sum);
        readers.remove(slot.source(), 0);
        slotsAtManagers += slot.atManager() ? change : 0;
        updateFree(slot.source());
    }

    private void updateFree(String source) {
        free.remove(source);
        if (holders.containsKey(source) && readers(source) < SLOTS) {
            free.add(source);
        }
    }
}
