package dev.muster.manager.node.dispatcher;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.BlobSource;
import dev.muster.api.FindSourceRequest;
import dev.muster.api.FindSourceResponse;
import dev.muster.api.LayerReport;
import dev.muster.api.SharedImage;
import dev.muster.blob.BlobTickets;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.storage.StorageAssignments;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells agents where to get the blobs of their tasks' shared images. It lasts for one leadership: agents tell the next
 * leader what they have. Thread-safe.
 */
final class LayerSources {
    static final Duration MAX_WAIT = Duration.ofSeconds(10);

    /** Forgetting a layer costs the managers only a few more copies of it. */
    private static final int MAX_LAYERS = 1024;

    /** After this time without news of a layer, no worker has it any more. */
    private static final Duration MAX_IDLE = Duration.ofHours(1);

    private record Tracked(LayerTracker tracker, long usedNanos) {}

    private final Supplier<ClusterState> states;
    private final LongSupplier nanoTime;

    /** By digest, least recently used first. Guarded by this. */
    private final SequencedMap<String, Tracked> layers = new LinkedHashMap<>();

    LayerSources(Supplier<ClusterState> states, LongSupplier nanoTime) {
        this.states = states;
        this.nanoTime = nanoTime;
    }

    FindSourceResponse find(String nodeId, FindSourceRequest request, Duration maxWait) {
        var state = states.get();
        var image = SharedImages.neededOn(state, nodeId).stream()
                .filter(used -> used.getId().equals(request.getImage()))
                .findFirst()
                .orElseThrow(LayerSources::denied);
        var blob = blob(image, request.getDigest()).orElseThrow(LayerSources::denied);
        var managers = managers(state, image, request.getFailedList(), nodeId);
        if (managers.isEmpty()) {
            return FindSourceResponse.getDefaultInstance();
        }
        if (blob.getDiffId().isEmpty()) {
            // Manifests and configurations are too small to wait for.
            return response(nodeId, new LayerTracker.Source(managers.getFirst(), ByteString.EMPTY));
        }
        var failedWorkers = request.getFailedList().stream()
                .filter(id -> !image.getHoldersList().contains(id))
                .limit(LayerTracker.MAX_WORKERS_TRIED)
                .collect(Collectors.toSet());
        var answer = new ArrayBlockingQueue<LayerTracker.Source>(1);
        var waiting = new LayerTracker.Request(nodeId, managers, failedWorkers, answer::add);
        var tracker = tracker(blob.getDigest());
        tracker.request(waiting);
        try {
            // A slot that comes just too late is freed by the agent's next request.
            var source = answer.poll(maxWait.toNanos(), TimeUnit.NANOSECONDS);
            return source == null ? busy() : response(nodeId, source);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return busy();
        } finally {
            tracker.withdraw(waiting);
        }
    }

    void report(String nodeId, List<LayerReport> reports) {
        var state = states.get();
        for (var report : reports) {
            if (SharedImages.withDigest(state, report.getImage())
                    .flatMap(image -> blob(image, report.getDigest()))
                    .isEmpty()) {
                continue;
            }
            var tracker = tracker(report.getDigest());
            if (report.getTicketKey().size() == BlobTickets.KEY_BYTES) {
                tracker.serves(nodeId, report.getTicketKey());
            } else if (state.node(report.getSource()).isPresent()) {
                tracker.downloads(nodeId, report.getSource(), state.managers().containsKey(report.getSource()));
            } else {
                tracker.left(nodeId);
            }
        }
    }

    /** The holders to try next, in an order that differs between nodes. One whose agent is down may still serve. */
    private static List<String> managers(ClusterState state, SharedImage image, List<String> failed, String nodeId) {
        var left = new ArrayList<>(image.getHoldersList());
        left.removeIf(id -> failed.contains(id) || !state.managers().containsKey(id));
        Collections.rotate(left, nodeId.hashCode());
        var up = left.stream()
                .filter(id -> !NodeEligibility.unreachable(state.node(id)))
                .toList();
        return up.isEmpty() ? left : up;
    }

    private static Optional<Blob> blob(SharedImage image, String digest) {
        return image.getBlobsList().stream()
                .filter(blob -> blob.getDigest().equals(digest))
                .findFirst();
    }

    private synchronized LayerTracker tracker(String digest) {
        long now = nanoTime.getAsLong();
        var known = layers.get(digest);
        var tracker = known == null ? new LayerTracker(this::isLiveWorker, nanoTime) : known.tracker();
        layers.putLast(digest, new Tracked(tracker, now));
        while (layers.size() > MAX_LAYERS
                || now - layers.firstEntry().getValue().usedNanos() > MAX_IDLE.toNanos()) {
            layers.pollFirstEntry();
        }
        return tracker;
    }

    private boolean isLiveWorker(String nodeId) {
        return !NodeEligibility.unreachable(states.get().node(nodeId).filter(node -> !node.hasManagerStatus()));
    }

    private FindSourceResponse response(String nodeId, LayerTracker.Source source) {
        var node = states.get().node(source.nodeId());
        if (node.isEmpty()) {
            return busy();
        }
        var named =
                BlobSource.newBuilder().setNodeId(source.nodeId()).setAddress(StorageAssignments.address(node.get()));
        if (!source.ticketKey().isEmpty()) {
            named.setTicket(BlobTickets.issue(source.ticketKey(), nodeId));
        }
        return FindSourceResponse.newBuilder().setSource(named).build();
    }

    private static FindSourceResponse busy() {
        return FindSourceResponse.newBuilder().setBusy(true).build();
    }

    private static StatusRuntimeException denied() {
        return Status.PERMISSION_DENIED
                .withDescription("a node gets only the images of its own tasks")
                .asRuntimeException();
    }
}
