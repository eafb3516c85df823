package dev.muster.worker.runtime.containerd;

import dev.muster.containerd.snapshots.StatSnapshotRequest;
import dev.muster.containerd.snapshots.UsageRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures the disk usage of image and container layers. Caches its results, so use it for one query in one thread. */
public final class SnapshotSizes {
    private final ContainerdClient client;
    private final Map<String, Long> bytes = new HashMap<>();

    public SnapshotSizes(ContainerdClient client) {
        this.client = client;
    }

    /** A layer and all below it. */
    public List<String> stack(String top) {
        List<String> layers = new ArrayList<>();
        for (String layer = top; !layer.isEmpty(); layer = parent(layer)) {
            layers.add(layer);
        }
        return layers;
    }

    private String parent(String layer) {
        var request = StatSnapshotRequest.newBuilder()
                .setSnapshotter(ContainerdClient.SNAPSHOTTER)
                .setKey(layer);
        return client.call(
                "inspect file system " + layer,
                () -> client.snapshots().stat(request.build()).getInfo().getParent());
    }

    /** The size that a layer adds to those below it. A container's layer is named by the container's id. */
    public long bytes(String layer) {
        return bytes.computeIfAbsent(layer, this::measure);
    }

    private long measure(String layer) {
        var request = UsageRequest.newBuilder()
                .setSnapshotter(ContainerdClient.SNAPSHOTTER)
                .setKey(layer);
        return client.call(
                "measure file system " + layer,
                () -> client.snapshots().usage(request.build()).getSize());
    }
}
