package dev.muster.manager.image.shared;

import com.google.protobuf.UnsafeByteOperations;
import dev.muster.api.BlobsGrpc;
import dev.muster.api.CopyBlobRequest;
import dev.muster.blob.BlobService;
import dev.muster.blob.BlobWriter;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.SharedImages;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Sends layers to the other managers while they are uploaded. This only saves time: the upload never waits for a copy,
 * and what does not arrive is fetched later by {@link ImageCopier}. Any thread.
 */
final class OutgoingCopies implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(OutgoingCopies.class.getName());

    /** A smaller layer is fetched faster than a connection is made. */
    static final long MIN_LAYER_BYTES = 1 << 20;

    /** Each has a thread and a call until its share ends, and a few chunks in memory while its receiver is slow. */
    private static final int MAX_COPIES = 64;

    private static final Duration STALL = Duration.ofSeconds(20);

    private final String nodeId;
    private final ImageFiles files;
    private final ClusterStates states;
    private final Function<String, ManagedChannel> connect;

    // Guarded by this.
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private int copies;

    OutgoingCopies(String nodeId, ImageFiles files, ClusterStates states, Function<String, ManagedChannel> connect) {
        this.nodeId = nodeId;
        this.files = files;
        this.states = states;
        this.connect = connect;
    }

    /** Follows an upload that is not committed yet. */
    synchronized void begin(BlobWriter upload) throws IOException {
        if (upload.blob().getSize() < MIN_LAYER_BYTES || threads.isShutdown()) {
            return;
        }
        var state = states.current();
        for (var manager : state.managers().values()) {
            if (!manager.getId().equals(nodeId) && SharedImages.isUp(state, manager.getId()) && copies < MAX_COPIES) {
                // Opened now, because the commit renames it.
                var file = FileChannel.open(upload.part());
                copies++;
                threads.execute(
                        () -> copy(upload, file, manager.getManagerStatus().getAddress()));
            }
        }
    }

    private void copy(BlobWriter upload, FileChannel file, String address) {
        try (file) {
            var call = BlobsGrpc.newBlockingV2Stub(channel(address)).copy();
            try {
                if (send(upload, file, call)) {
                    files.awaitEndOfShare(upload.blob());
                }
            } finally {
                call.cancel("the copy has ended", null);
            }
        } catch (IOException | StatusException | TimeoutException | IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} gets no copy during the upload: {1}", address, e.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            ended();
        }
    }

    /** False if the upload, its share or the call has ended before the last byte. */
    private boolean send(BlobWriter upload, FileChannel file, BlockingClientCall<CopyBlobRequest, ?> call)
            throws IOException, StatusException, TimeoutException, InterruptedException {
        var layer = upload.blob();
        var next = CopyBlobRequest.newBuilder().setLayer(layer);
        long offset = 0;
        while (call.write(next.build(), STALL.toNanos(), TimeUnit.NANOSECONDS)) {
            if (offset == layer.getSize()) {
                return true;
            }
            var chunk =
                    ByteBuffer.allocate((int) Math.min(BlobService.CHUNK_BYTES, upload.awaitMoreThan(offset) - offset));
            if (!files.isBeingShared(layer) || file.read(chunk, offset) <= 0) {
                return false;
            }
            offset += chunk.flip().remaining();
            next.setData(UnsafeByteOperations.unsafeWrap(chunk));
        }
        return false;
    }

    private synchronized ManagedChannel channel(String address) {
        return channels.computeIfAbsent(address, connect);
    }

    private synchronized void ended() {
        if (--copies == 0) {
            channels.values().forEach(ManagedChannel::shutdownNow);
            channels.clear();
        }
    }

    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }
}
