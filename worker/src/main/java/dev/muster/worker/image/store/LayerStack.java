package dev.muster.worker.image.store;

import dev.muster.api.Digests;
import dev.muster.containerd.diff.ApplyRequest;
import dev.muster.containerd.leases.AddResourceRequest;
import dev.muster.containerd.leases.Resource;
import dev.muster.containerd.snapshots.CommitSnapshotRequest;
import dev.muster.containerd.snapshots.PrepareSnapshotRequest;
import dev.muster.containerd.snapshots.StatSnapshotRequest;
import dev.muster.containerd.types.Mount;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

/**
 * The unpacked layers of images: one committed snapshot per chain of layers, shared by all images that begin with it.
 */
public final class LayerStack {

    private static final Duration UNPACK_LIMIT = Duration.ofMinutes(30);

    private final ContainerdClient client;
    private final Random random;
    private final KeyedLocks chains = new KeyedLocks();

    public LayerStack(ContainerdClient client, Random random) {
        this.client = client;
        this.random = random;
    }

    /** How many of the lowest layers are unpacked already. They stay for as long as the lease lasts. */
    int unpacked(List<String> diffIds, String lease) {
        for (int count = diffIds.size(); count > 0; count--) {
            if (claim(Digests.chainId(diffIds, count), lease)) {
                return count;
            }
        }
        return 0;
    }

    public boolean has(String chainId) {
        var request = StatSnapshotRequest.newBuilder()
                .setSnapshotter(ContainerdClient.SNAPSHOTTER)
                .setKey(chainId);
        return client.find(
                        "find file system " + chainId, () -> client.snapshots().stat(request.build()))
                .isPresent();
    }

    /** Keeps a chain for as long as the lease lasts. False if it is not there. */
    private boolean claim(String chainId, String lease) {
        if (!has(chainId)) {
            return false;
        }
        var request = AddResourceRequest.newBuilder()
                .setId(lease)
                .setResource(Resource.newBuilder().setId(chainId).setType("snapshots/" + ContainerdClient.SNAPSHOTTER));
        client.call("keep file system " + chainId, () -> client.leases().addResource(request.build()));
        // The garbage collector may have been faster.
        return has(chainId);
    }

    /** Unpacks layer number {@code index} onto those below it. If another caller is doing that, waits for it instead. */
    void unpack(Descriptor layer, List<String> diffIds, int index, String lease) throws InterruptedException {
        String chainId = Digests.chainId(diffIds, index + 1);
        try (var _ = chains.lock(chainId)) {
            if (!claim(chainId, lease)) {
                apply(layer, diffIds, index, lease);
            }
        }
    }

    /** Provides the file system of an image without layers. */
    void unpackNothing(String lease) throws InterruptedException {
        String chainId = Digests.chainId(List.of(), 0);
        try (var _ = chains.lock(chainId)) {
            if (!claim(chainId, lease)) {
                String key = newKey(chainId);
                client.call("create an empty file system", () -> prepare(key, "", lease));
                commit(key, chainId, lease);
            }
        }
    }

    private String newKey(String chainId) {
        return "unpack-" + HexFormat.of().toHexDigits(random.nextLong()) + "-" + chainId;
    }

    private List<Mount> prepare(String key, String parent, String lease) {
        return ContainerdClient.leased(client.snapshots(), lease)
                .prepare(PrepareSnapshotRequest.newBuilder()
                        .setSnapshotter(ContainerdClient.SNAPSHOTTER)
                        .setKey(key)
                        .setParent(parent)
                        .build())
                .getMountsList();
    }

    private void apply(Descriptor layer, List<String> diffIds, int index, String lease) {
        String chainId = Digests.chainId(diffIds, index + 1);
        String key = newKey(chainId);
        try {
            List<Mount> mounts = prepare(key, index == 0 ? "" : Digests.chainId(diffIds, index), lease);
            String applied = ContainerdClient.leased(client.diff(UNPACK_LIMIT), lease)
                    .apply(ApplyRequest.newBuilder()
                            .setDiff(dev.muster.containerd.types.Descriptor.newBuilder()
                                    .setMediaType(layer.mediaType())
                                    .setDigest(layer.digest())
                                    .setSize(layer.size()))
                            .addAllMounts(mounts)
                            .build())
                    .getApplied()
                    .getDigest();
            if (!applied.equals(diffIds.get(index))) {
                throw new ImageFailure(
                        Kind.CORRUPT,
                        "layer " + layer.digest() + " unpacks to " + applied + " instead of " + diffIds.get(index));
            }
            commit(key, chainId, lease);
        } catch (StatusRuntimeException e) {
            removeQuietly(key);
            throw client.failure("unpack layer " + layer.digest(), e);
        } catch (ImageFailure | RuntimeFailure e) {
            removeQuietly(key);
            throw e;
        }
    }

    private void commit(String key, String chainId, String lease) {
        try {
            ContainerdClient.leased(client.snapshots(), lease)
                    .commit(CommitSnapshotRequest.newBuilder()
                            .setSnapshotter(ContainerdClient.SNAPSHOTTER)
                            .setName(chainId)
                            .setKey(key)
                            .build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
                throw client.failure("keep file system " + chainId, e);
            }
            removeQuietly(key);
        }
    }

    /** If the snapshot cannot be removed now, the garbage collector removes it after the lease ends. */
    private void removeQuietly(String key) {
        try {
            client.removeSnapshot("remove file system " + key, key);
        } catch (RuntimeFailure e) {
            System.getLogger(LayerStack.class.getName()).log(System.Logger.Level.DEBUG, e.getMessage());
        }
    }
}
