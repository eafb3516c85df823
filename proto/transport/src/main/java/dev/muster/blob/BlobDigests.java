package dev.muster.blob;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the digests of blobs: "sha256:…". */
public final class BlobDigests {
    private BlobDigests() {}

    public static MessageDigest begin() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public static String end(MessageDigest hash) {
        return "sha256:" + HexFormat.of().formatHex(hash.digest());
    }

    public static String of(byte[] bytes) {
        var hash = begin();
        hash.update(bytes);
        return end(hash);
    }

    /** Ends with an exception if the thread is interrupted. */
    @SuppressWarnings("ThreadPriorityCheck") // A virtual thread would keep its carrier for the whole file.
    public static String of(Path path) throws IOException {
        var hash = begin();
        var buffer = ByteBuffer.allocate(1 << 18);
        try (var file = FileChannel.open(path)) {
            while (file.read(buffer.clear()) >= 0) {
                hash.update(buffer.flip());
                Thread.yield();
            }
        }
        return end(hash);
    }
}
