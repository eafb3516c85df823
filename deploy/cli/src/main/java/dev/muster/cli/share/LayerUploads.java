package dev.muster.cli.share;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.ImageCalls;
import dev.muster.api.UploadLayerRequest;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Sends layers in parts over one connection, and goes on where the manager says. Compresses one layer ahead. */
final class LayerUploads {

    /** Each part costs a round trip: at 50 ms, this size allows 60 MB/s. */
    static final int PART_BYTES = 3 << 20;

    /** Attempts without progress. The pauses between them add up to half a minute, enough for a daemon's restart. */
    private static final int MAX_ATTEMPTS = 9;

    private final Invocation invocation;
    private final ShareProgress progress;

    LayerUploads(Invocation invocation, ShareProgress progress) {
        this.invocation = invocation;
        this.progress = progress;
    }

    List<Blob> send(List<ArchivedImage.Layer> layers) {
        List<Blob> sent = new ArrayList<>();
        if (layers.isEmpty()) {
            return sent;
        }
        var read = new AtomicLong();
        var packing = pack(layers.getFirst(), read);
        for (var layer : layers) {
            int number = sent.size() + 1;
            String title = "layer " + number + " of " + layers.size();
            try {
                long size = layer.size();
                try (var packed = packing.await(
                        invocation.daemon(), () -> progress.show("Compressing " + title, read.get(), size))) {
                    if (number < layers.size()) {
                        packing = pack(layers.get(number), read);
                    }
                    upload(packed, "Sending " + title);
                    sent.add(packed.blob());
                }
            } catch (IOException failure) {
                throw ImageArchive.unreadable(layer.archive().title(), failure);
            } catch (DaemonFailure failure) {
                throw new CommandFailure("cannot send " + layer.file() + " of "
                        + layer.archive().title() + ": " + failure.daemonMessage());
            }
        }
        return sent;
    }

    private BackgroundWork<PackedLayer> pack(ArchivedImage.Layer layer, AtomicLong read) {
        read.set(0);
        return new BackgroundWork<>(() -> {
            try {
                return PackedLayer.of(invocation.console(), layer, read::set);
            } catch (IOException failure) {
                throw ImageArchive.unreadable(layer.archive().title(), failure);
            }
        });
    }

    private void upload(PackedLayer layer, String step) throws IOException {
        long size = layer.blob().getSize();
        long furthest = 0;
        int attempts = 0;
        while (true) {
            String reason;
            try {
                long offset = sendPart(layer, 0, ByteString.EMPTY);
                long before = -1;
                while (offset > before && offset < size) {
                    if (offset > furthest) {
                        furthest = offset;
                        attempts = 0;
                    }
                    progress.show(step, offset, size);
                    before = offset;
                    offset = sendPart(layer, offset, layer.read(offset, PART_BYTES));
                }
                if (offset == size) {
                    return;
                }
                reason = "The manager did not keep what was sent";
            } catch (UnreachableFailure failure) {
                reason = String.valueOf(failure.getMessage());
            } catch (DaemonFailure failure) {
                if (!failure.code().equals("unavailable")) {
                    throw failure;
                }
                reason = failure.daemonMessage();
            }
            pause(++attempts, reason);
        }
    }

    private void pause(int attempts, String reason) {
        if (attempts == MAX_ATTEMPTS) {
            throw new UnreachableFailure(reason + "\nThe image is not shared. Repeat the command to resume the upload");
        }
        progress.warn(reason + ". Trying again");
        LongSupplier nanos = invocation.console().nanos();
        long end = nanos.getAsLong() + Duration.ofSeconds(attempts - 1L).toNanos();
        for (long left = end - nanos.getAsLong(); left > 0; left = end - nanos.getAsLong()) {
            LockSupport.parkNanos(left);
        }
    }

    /** Returns where to go on. */
    private long sendPart(PackedLayer layer, long offset, ByteString data) {
        var request = UploadLayerRequest.newBuilder()
                .setLayer(layer.blob())
                .setOffset(offset)
                .setData(data);
        return invocation.call(ImageCalls.uploadLayer(), request.build()).getOffset();
    }
}
