package dev.muster.tar;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Reads an archive, one entry after the other. Not thread-safe. */
public final class TarReader {
    private final InputStream in;
    private final Content content = new Content();

    /** Leaves the stream open. */
    public TarReader(InputStream in) {
        this.in = in;
    }

    /**
     * The next entry, skipping the unread content of the previous one; empty at the end.
     *
     * @throws IOException also if the stream is not an archive
     */
    public Optional<TarEntry> next() throws IOException {
        content.skipRest();
        var header = TarHeader.read(in).orElse(null);
        if (header == null) {
            return Optional.empty();
        }
        var entry = header.entry();
        if (!header.known()) {
            throw new TarFailure("the archive has " + entry.name() + " with an unknown type: '" + header.flag() + "'");
        }
        content.begin(entry.size());
        return Optional.of(entry);
    }

    /** The content of the entry that was read last. */
    public InputStream content() {
        return content;
    }

    /** The content of one entry. */
    private final class Content extends InputStream {
        private long left;
        private long padding;

        void begin(long size) {
            left = size;
            padding = TarHeader.padding(size);
        }

        void skipRest() throws IOException {
            try {
                in.skipNBytes(left);
                // Docker's client omits the last padding when it adds a Dockerfile to a context.
                if (padding > 0 && in.read() >= 0) {
                    in.skipNBytes(padding - 1);
                }
            } catch (EOFException _) {
                throw new EOFException(TarHeader.TRUNCATED);
            }
            begin(0);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (left == 0 || length == 0) {
                return length == 0 ? 0 : -1;
            }
            int n = in.read(target, offset, (int) Math.min(length, left));
            if (n < 0) {
                throw new EOFException(TarHeader.TRUNCATED);
            }
            left -= n;
            return n;
        }
    }
}
