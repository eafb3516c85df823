package dev.muster.worker.image;

import dev.muster.api.Blob;
import dev.muster.api.BlobSource;
import dev.muster.api.FindSourceRequest;
import dev.muster.api.FindSourceResponse;
import dev.muster.api.LayerReport;
import dev.muster.host.StateLock;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What this node and the leader tell each other about shared images: which ones its tasks have, where to get their
 * layers, and which layers it downloads and serves. Thread-safe.
 */
public final class ClusterImages {
    /** A third of the time after which the leader gives a download's slot to another node. */
    private static final Duration RENEWAL = Duration.ofSeconds(5);

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    /** The leader during one session. Boundary. */
    public interface Leader {
        /** Empty if the call has failed. */
        Optional<FindSourceResponse> find(FindSourceRequest request);

        void report(List<LayerReport> layers);

        /** A channel that outlasts the session. Throws {@link IllegalArgumentException} for a malformed address. */
        ManagedChannel connect(BlobSource source);
    }

    public record Answer(Leader leader, FindSourceResponse response) {}

    private volatile Map<String, Blob> assigned = Map.of();
    private final StateLock lock = new StateLock();

    // Guarded by the lock.
    private final Map<String, LayerReport> layers = new HashMap<>();
    private final Map<String, LayerReport> unsent = new HashMap<>();
    private Optional<Leader> leader = Optional.empty();

    /** Replaces the shared images of this node's tasks: the manifest or index of each, by digest. */
    public void assign(Map<String, Blob> images) {
        assigned = images;
    }

    public Optional<Blob> assigned(String digest) {
        return Optional.ofNullable(assigned.get(digest));
    }

    /** Asks this leader for sources and reports to it, until a report fails or the thread is interrupted. */
    public void follow(Leader next) throws InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            leader = Optional.of(next);
            unsent.putAll(layers);
            lock.signalAll();
        }
        try {
            while (true) {
                next.report(awaitReports(next));
            }
        } finally {
            lock.update(() -> leader = leader.filter(current -> !current.equals(next)));
        }
    }

    private List<LayerReport> awaitReports(Leader receiver) throws InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            do {
                lock.await(() -> !unsent.isEmpty(), RENEWAL);
                if (!leader.equals(Optional.of(receiver))) {
                    throw new InterruptedException("a newer session reports the layers");
                }
                layers.values().stream()
                        .filter(LayerReport::hasSource)
                        .forEach(layer -> unsent.put(layer.getDigest(), layer));
            } while (unsent.isEmpty());
            var reports = List.copyOf(unsent.values());
            unsent.clear();
            return reports;
        }
    }

    /** Waits until a leader answers. {@code PullWatch} limits the wait. */
    public Answer find(FindSourceRequest request) throws InterruptedException {
        while (true) {
            Leader asked;
            try (var _ = lock.hold()) {
                lock.await(() -> leader.isPresent());
                asked = leader.orElseThrow();
            }
            var response = asked.find(request);
            if (response.isPresent()) {
                return new Answer(asked, response.get());
            }
            lock.await(() -> !leader.equals(Optional.of(asked)), RETRY_PAUSE);
        }
    }

    /** Sets the state of a layer on this node. */
    public void report(LayerReport layer) {
        lock.update(() -> {
            if (layer.getStateCase() != LayerReport.StateCase.STATE_NOT_SET) {
                layers.put(layer.getDigest(), layer);
            } else if (layers.remove(layer.getDigest()) == null) {
                return;
            }
            unsent.put(layer.getDigest(), layer);
        });
    }
}
