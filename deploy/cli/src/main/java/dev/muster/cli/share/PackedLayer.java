package dev.muster.cli.share;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.muster.api.Blob;
import dev.muster.api.Digests;
import dev.muster.cli.console.Console;
import dev.muster.oci.ArchiveReader;
import dev.muster.oci.ArchivedImage;
import dev.muster.oci.MediaTypes;
import dev.muster.tar.Compression;
import dev.muster.tar.TarFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.security.DigestOutputStream;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A layer as it is sent. Digests that the archive gives are not computed again here, because the manager checks them.
 *
 * @param compressed the temporary file with its bytes; null if they are sent as the archive has them
 */
record PackedLayer(
        ArchivedImage.Layer source, Blob blob, @Nullable FileChannel compressed) implements AutoCloseable {

    /** Compresses the layer with gzip, unless it has that or would hardly shrink. */
    static PackedLayer of(Console console, ArchivedImage.Layer layer, LongConsumer progress) throws IOException {
        var blob = Blob.newBuilder().setDiffId(layer.diffId()).setSize(layer.size());
        var compression = Compression.of(layer.open().readNBytes(Compression.MAX_MAGIC));
        if (compression == Compression.GZIP) {
            var named = ArchiveReader.digest(layer.file());
            blob.setMediaType(MediaTypes.OCI_LAYER + "+gzip")
                    .setDigest(named.isPresent() ? named.get() : Digests.of(layer.open()));
            return new PackedLayer(layer, blob.build(), null);
        }
        boolean zstd = compression == Compression.ZSTD;
        if (compression != Compression.NONE && !zstd) {
            throw new TarFailure("layer " + layer.shortId() + " is compressed with " + compression.program()
                    + ", and shared layers must be plain, gzip or zstd: build or save the image with gzip");
        }
        if (!zstd && !ParallelGzip.shrinks(layer.open(), layer.size())) {
            return new PackedLayer(
                    layer,
                    blob.setMediaType(MediaTypes.OCI_LAYER)
                            .setDigest(layer.diffId())
                            .build(),
                    null);
        }
        var digest = Digests.sha256();
        FileChannel file = TemporaryFile.write(console, out -> {
            var hashed = new DigestOutputStream(out, digest);
            if (zstd) {
                ZstdLayer.toGzip(console, layer, hashed, progress);
            } else {
                ParallelGzip.compress(layer.open(), hashed, progress);
            }
        });
        blob.setMediaType(MediaTypes.OCI_LAYER + "+gzip")
                .setDigest(Digests.of(digest))
                .setSize(file.size());
        return new PackedLayer(layer, blob.build(), file);
    }

    ByteString read(long offset, int maxBytes) {
        try {
            InputStream in = compressed == null ? source.open() : Channels.newInputStream(compressed.position(0));
            in.skipNBytes(offset);
            byte[] part = new byte[(int) Math.min(maxBytes, blob.getSize() - offset)];
            return UnsafeByteOperations.unsafeWrap(part, 0, in.readNBytes(part, 0, part.length));
        } catch (IOException failure) {
            throw ImageArchive.unreadable(source.archive().title(), failure);
        }
    }

    @Override
    public void close() throws IOException {
        if (compressed != null) {
            compressed.close();
        }
    }
}
