package dev.muster.worker.image.store;

import dev.muster.containerd.content.ReadContentRequest;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads a blob from containerd's store in chunks. Each chunk is a separate call, so a slow reader holds nothing open.
 */
final class BlobInput extends InputStream {

    private static final int BUFFER_BYTES = 1 << 20;

    private final ContainerdClient client;
    private final String digest;
    private final long size;
    private long next;
    private byte[] piece = new byte[0];
    private int used;

    BlobInput(ContainerdClient client, String digest, long size) {
        this.client = client;
        this.digest = digest;
        this.size = size;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (used == piece.length) {
            if (next == size) {
                return -1;
            }
            fetch();
        }
        int count = Math.min(length, piece.length - used);
        System.arraycopy(piece, used, target, offset, count);
        used += count;
        return count;
    }

    private void fetch() throws IOException {
        int wanted = (int) Math.min(BUFFER_BYTES, size - next);
        byte[] fetched = new byte[wanted];
        int filled = 0;
        try {
            var request = ReadContentRequest.newBuilder()
                    .setDigest(digest)
                    .setOffset(next)
                    .setSize(wanted);
            var answers =
                    client.call("read blob " + digest, () -> client.content().read(request.build()));
            while (client.call("read blob " + digest, answers::hasNext)) {
                var data = answers.next().getData();
                if (data.size() > wanted - filled) {
                    throw new IOException("containerd returned more of blob " + digest + " than requested");
                }
                data.copyTo(fetched, filled);
                filled += data.size();
            }
        } catch (RuntimeFailure e) {
            throw new IOException(e.getMessage(), e);
        }
        if (filled < wanted) {
            throw new EOFException("blob " + digest + " ends after " + (next + filled) + " of " + size + " bytes");
        }
        next += wanted;
        piece = fetched;
        used = 0;
    }
}
