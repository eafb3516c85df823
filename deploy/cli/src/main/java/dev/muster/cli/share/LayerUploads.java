package dev.muster.cli.share;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.UploadLayerRequest;
import dev.muster.api.call.ImageCalls;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.oci.ArchivedImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Sends layers in parts over one connection, and goes on where the manager says. Compresses one layer ahead. */
record LayerUploads(Invocation invocation, ShareProgress progress) {

    /** Each part costs a round trip: at 50 ms, this size allows 60 MB/s. */
    static final int PART_BYTES = 3 << 20;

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
                    var retries = new Retries(invocation.console(), progress);
                    sent.add(retries.run(() -> upload(packed, "Sending " + title, retries)));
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

    private Blob upload(PackedLayer layer, String step, Retries retries) {
        long size = layer.blob().getSize();
        long offset = sendPart(layer, 0, ByteString.EMPTY);
        for (long before = -1; offset != size; ) {
            if (offset <= before || offset > size) {
                throw new UnreachableFailure("The manager did not keep what was sent");
            }
            retries.reached(offset);
            progress.show(step, offset, size);
            before = offset;
            offset = sendPart(layer, offset, layer.read(offset, PART_BYTES));
        }
        return layer.blob();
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
