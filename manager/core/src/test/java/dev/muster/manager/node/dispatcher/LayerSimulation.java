package dev.muster.manager.node.dispatcher;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** Workers that all want one layer from the real tracker, in simulated time. One thread, one seed. */
final class LayerSimulation {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final int TIMEOUT_MILLIS = 5000;

    private record Event(long millis, Runnable action) {}

    private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparingLong(Event::millis));
    private final Random random;
    private final List<String> managers;
    private final Map<String, Worker> workers = new LinkedHashMap<>();
    private final Map<String, Integer> readers = new HashMap<>();
    private LayerTracker tracker = newTracker();
    long millis;
    int finished;
    int copiesFromManagers;
    int maxReaders;
    int requests;
    int nodeLookups;

    /** @param failing the fraction of the workers that offer the layer, and then refuse, stall or lie */
    LayerSimulation(long seed, int managerCount, int workerCount, double failing) {
        random = new Random(seed);
        managers = IntStream.range(0, managerCount).mapToObj(i -> "m" + i).toList();
        for (int i = 0; i < workerCount; i++) {
            var worker = new Worker("w" + i, random.nextDouble() < failing);
            workers.put(worker.id, worker);
            after(random.nextInt(1000), worker::connect);
        }
    }

    private LayerTracker newTracker() {
        return new LayerTracker(
                _ -> {
                    nodeLookups++;
                    return true;
                },
                () -> millis * 1_000_000);
    }

    /** The next leader knows nothing, and the workers find it one by one. */
    LayerSimulation withLeaderChangeAt(long atMillis) {
        after(atMillis, () -> {
            tracker = newTracker();
            workers.values().forEach(worker -> {
                worker.connected = false;
                after(1000 + random.nextInt(3000), worker::connect);
            });
        });
        return this;
    }

    LayerSimulation run() {
        while (!events.isEmpty()) {
            var event = events.remove();
            millis = event.millis();
            event.action().run();
        }
        return this;
    }

    private void after(long delay, Runnable action) {
        events.add(new Event(millis + delay, action));
    }

    private final class Worker {
        final String id;
        final boolean fails;
        final Set<String> failed = new HashSet<>();
        String source = "";
        boolean connected;
        boolean has;

        Worker(String id, boolean fails) {
            this.id = id;
            this.fails = fails;
        }

        void connect() {
            connected = true;
            tellLeader();
        }

        void tellLeader() {
            if (!connected) {
                return;
            }
            if (has) {
                tracker.serves(id, KEY);
            } else if (!source.isEmpty()) {
                tracker.downloads(id, source, managers.contains(source));
            } else {
                requests++;
                tracker.request(new LayerTracker.Request(id, managers, Set.copyOf(failed), this::download));
            }
        }

        void download(LayerTracker.Source named) {
            source = named.nodeId();
            var peer = workers.get(source);
            boolean works = peer == null || (peer.has && !peer.fails);
            copiesFromManagers += peer == null ? 1 : 0;
            maxReaders = Math.max(maxReaders, readers.merge(source, 1, Integer::sum));
            after(works ? 3000 + random.nextInt(2000) : random.nextInt(TIMEOUT_MILLIS), () -> {
                readers.merge(source, -1, Integer::sum);
                has = works;
                if (works) {
                    finished++;
                } else {
                    failed.add(source);
                }
                source = "";
                tellLeader();
            });
        }
    }
}
