package dev.muster.tar;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;

/** Writes an archive. Not thread-safe. */
public final class TarWriter {
    private static final int BUFFER_BYTES = 32 * 1024;

    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_BYTES];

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
        addLongName(entry.name(), 'L');
        addLongName(entry.link(), 'K');
        write(entry, entry.type().flag, content);
    }

    /** Unlike a pax header, which should be UTF-8, GNU tar's entry for a long name holds any bytes. */
    private void addLongName(String name, char flag) throws IOException {
        byte[] bytes = FileNames.bytes(name + "\0");
        if (bytes.length > TarHeader.NAME_BYTES + 1) {
            write(TarEntry.file("././@LongLink", bytes.length, Instant.EPOCH), flag, new ByteArrayInputStream(bytes));
        }
    }

    private void write(TarEntry entry, char flag, InputStream content) throws IOException {
        out.write(TarHeader.format(entry, flag));
        for (long left = entry.size(); left > 0; ) {
            int count = content.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (count < 0) {
                throw new EOFException("a file was truncated while it was read");
            }
            out.write(buffer, 0, count);
            left -= count;
        }
        out.write(new byte[TarHeader.padding(entry.size())]);
    }

    /** Ends the archive. No entry can be added afterwards. */
    public void end() throws IOException {
        out.write(new byte[2 * TarHeader.BLOCK]);
        out.flush();
    }
}
