package dev.muster.tar;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Writes an archive. Not thread-safe. */
public final class TarWriter {
    static final int BLOCK = 512;
    private static final int SHORT_NAME = 100;
    private static final int PIECE_BYTES = 32 * 1024;

    /** The largest values that fit in seven and in eleven octal digits. */
    private static final long MAX_SMALL = (1L << 21) - 1;

    private static final long MAX_LENGTH = (1L << 33) - 1;

    private final OutputStream out;

    /** Leaves the stream open. */
    public TarWriter(OutputStream out) {
        this.out = out;
    }

    /**
     * Adds an entry.
     *
     * @param content must have at least the entry's size; further bytes are not read
     */
    public void add(TarEntry entry, InputStream content) throws IOException {
        var more = new StringBuilder();
        if (!fits(entry.name())) {
            more.append(record("path", entry.name()));
        }
        if (!fits(entry.link())) {
            more.append(record("linkpath", entry.link()));
        }
        if (entry.size() > MAX_LENGTH) {
            more.append(record("size", Long.toString(entry.size())));
        }
        if (entry.uid() > MAX_SMALL) {
            more.append(record("uid", Long.toString(entry.uid())));
        }
        if (entry.gid() > MAX_SMALL) {
            more.append(record("gid", Long.toString(entry.gid())));
        }
        if (!more.isEmpty()) {
            var text = FileNames.bytes(more.toString());
            out.write(head(entry.named("pax"), "", 'x', text.length));
            out.write(text);
            pad(text.length);
        }
        out.write(head(entry, entry.link(), entry.type().flag, entry.size() > MAX_LENGTH ? 0 : entry.size()));
        copy(content, entry.size());
        pad(entry.size());
    }

    private static boolean fits(String name) {
        return name.length() <= SHORT_NAME && name.chars().allMatch(letter -> letter > 0 && letter < 0x80);
    }

    /** {@code LENGTH KEY=VALUE}: the length counts its own digits. */
    private static String record(String key, String value) {
        int rest = FileNames.bytes(" " + key + "=" + value + "\n").length;
        int length = rest + 1;
        while (rest + Integer.toString(length).length() != length) {
            length++;
        }
        return length + " " + key + "=" + value + "\n";
    }

    private static byte[] head(TarEntry entry, String link, char flag, long size) {
        var block = new byte[BLOCK];
        text(block, 0, SHORT_NAME, entry.name());
        octal(block, 100, 8, entry.mode());
        octal(block, 108, 8, entry.uid() > MAX_SMALL ? 0 : entry.uid());
        octal(block, 116, 8, entry.gid() > MAX_SMALL ? 0 : entry.gid());
        octal(block, 124, 12, size);
        octal(block, 136, 12, Math.max(0, entry.modified().getEpochSecond()));
        block[156] = (byte) flag;
        text(block, 157, SHORT_NAME, link);
        text(block, 257, 8, "ustar\0" + "00");
        octal(block, 329, 8, entry.major());
        octal(block, 337, 8, entry.minor());
        text(block, 148, 8, "        ");
        long sum = 0;
        for (byte one : block) {
            sum += one & 0xff;
        }
        octal(block, 148, 7, sum);
        return block;
    }

    private static void text(byte[] block, int at, int length, String text) {
        var bytes = FileNames.bytes(text);
        System.arraycopy(bytes, 0, block, at, Math.min(length, bytes.length));
    }

    /** Writes an octal number, followed by a zero byte. */
    private static void octal(byte[] block, int at, int length, long number) {
        text(block, at, length, String.format("%0" + (length - 1) + "o\0", number));
    }

    private void copy(InputStream content, long size) throws IOException {
        var piece = new byte[PIECE_BYTES];
        for (long left = size; left > 0; ) {
            int n = content.read(piece, 0, (int) Math.min(left, piece.length));
            if (n < 0) {
                throw new EOFException("a file has become shorter while it was read");
            }
            out.write(piece, 0, n);
            left -= n;
        }
    }

    private void pad(long length) throws IOException {
        out.write(new byte[(int) ((BLOCK - length % BLOCK) % BLOCK)]);
    }

    /** Ends the archive. No entry can be added afterwards. */
    public void end() throws IOException {
        out.write(new byte[2 * BLOCK]);
        out.flush();
    }
}
