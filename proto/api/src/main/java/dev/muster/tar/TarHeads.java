package dev.muster.tar;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the headers of a tar archive's entries, one after the other: ustar, with the long names of GNU tar and the
 * extended headers of POSIX (pax). One thread.
 */
final class TarHeads {

    private static final int BLOCK = 512;

    /** Names are at most 4 KiB long on Linux; extended headers hold a few more fields. */
    private static final int MAX_EXTENSION = 1 << 20;

    private static final int NAME = 0;
    private static final int NAME_LENGTH = 100;
    private static final int SIZE = 124;
    private static final int SIZE_LENGTH = 12;
    private static final int CHECKSUM = 148;
    private static final int CHECKSUM_LENGTH = 8;
    private static final int TYPE = 156;
    private static final int LINK = 157;
    private static final int MAGIC = 257;
    private static final int PREFIX = 345;
    private static final int PREFIX_LENGTH = 155;

    private final FileChannel channel;
    private long at;

    /** The extended attributes for the next entry, by pax name. */
    private final Map<String, String> extension = new HashMap<>();

    TarHeads(FileChannel channel) {
        this.channel = channel;
    }

    enum Kind {
        FILE,
        SYMBOLIC_LINK,
        HARD_LINK,
        OTHER
    }

    /** @param offset where the content begins */
    record Head(String name, Kind kind, String link, long offset, long size) {}

    /** Empty at the end of the archive. */
    Optional<Head> next() throws IOException {
        while (true) {
            byte[] block = new byte[BLOCK];
            int count = read(block);
            if (count == 0 || isEmpty(block)) {
                if (at == 0) {
                    throw new TarFailure("this is no tar archive: it is empty");
                }
                return Optional.empty();
            }
            if (count < BLOCK || !checksumFits(block)) {
                throw new TarFailure(
                        at == 0 ? "this is no tar archive" : "the archive is damaged after " + at + " bytes");
            }
            long size = size(block);
            long offset = at + BLOCK;
            if (size < 0 || size > channel.size() - offset) {
                throw new TarFailure("the archive ends in the middle of " + text(block, NAME, NAME_LENGTH));
            }
            char type = (char) block[TYPE];
            at = offset + (size + BLOCK - 1) / BLOCK * BLOCK;
            switch (type) {
                case 'L' -> extension.put("path", longName(offset, size));
                case 'K' -> extension.put("linkpath", longName(offset, size));
                case 'x' -> readExtension(offset, size);
                case 'g' -> {
                    // A global header. It holds comments from git, but no names or sizes.
                }
                default -> {
                    Head head = head(block, type, offset, size);
                    extension.clear();
                    return Optional.of(head);
                }
            }
        }
    }

    private int read(byte[] block) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(block);
        fill(buffer, at);
        return buffer.position();
    }

    /** Fills the buffer, or reads up to the end of the file. */
    private void fill(ByteBuffer buffer, long offset) throws IOException {
        int count = 0;
        while (buffer.hasRemaining() && count >= 0) {
            count = channel.read(buffer, offset + buffer.position());
        }
    }

    private static boolean isEmpty(byte[] block) {
        for (byte each : block) {
            if (each != 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean checksumFits(byte[] block) {
        long sum = 0;
        for (int i = 0; i < BLOCK; i++) {
            boolean own = i >= CHECKSUM && i < CHECKSUM + CHECKSUM_LENGTH;
            sum += own ? ' ' : block[i] & 0xff;
        }
        return sum == octal(block, CHECKSUM, CHECKSUM_LENGTH);
    }

    /** An extended header has the real size if the normal field is too small for it. */
    private long size(byte[] block) throws TarFailure {
        String extended = extension.get("size");
        if (extended != null && block[TYPE] != 'x' && block[TYPE] != 'L' && block[TYPE] != 'K') {
            if (!extended.matches("[0-9]{1,18}")) {
                throw new TarFailure("the archive is damaged: an entry of size " + extended);
            }
            return Long.parseLong(extended);
        }
        if ((block[SIZE] & 0x80) == 0) {
            return octal(block, SIZE, SIZE_LENGTH);
        }
        // GNU tar's form for large files: binary, in the last eight bytes.
        return ByteBuffer.wrap(block, SIZE + SIZE_LENGTH - Long.BYTES, Long.BYTES)
                .getLong();
    }

    /** -1 if the field is not a number. */
    private static long octal(byte[] block, int offset, int length) {
        String digits = text(block, offset, length).strip();
        return digits.matches("[0-7]{0,12}") ? (digits.isEmpty() ? 0 : Long.parseLong(digits, 8)) : -1;
    }

    private static String text(byte[] block, int offset, int length) {
        int end = offset;
        while (end < offset + length && block[end] != 0) {
            end++;
        }
        return new String(block, offset, end - offset, StandardCharsets.UTF_8);
    }

    private Head head(byte[] block, char type, long offset, long size) {
        String name = text(block, NAME, NAME_LENGTH);
        boolean posix = text(block, MAGIC, 6).equals("ustar");
        String prefix = posix ? text(block, PREFIX, PREFIX_LENGTH) : "";
        Kind kind = switch (type) {
            case '0', '7', 0 -> Kind.FILE;
            case '1' -> Kind.HARD_LINK;
            case '2' -> Kind.SYMBOLIC_LINK;
            default -> Kind.OTHER;
        };
        return new Head(
                extension.getOrDefault("path", prefix.isEmpty() ? name : prefix + "/" + name),
                kind,
                extension.getOrDefault("linkpath", text(block, LINK, NAME_LENGTH)),
                offset,
                size);
    }

    private byte[] extension(long offset, long size) throws IOException {
        if (size > MAX_EXTENSION) {
            throw new TarFailure("the archive has a name of " + size + " bytes");
        }
        ByteBuffer buffer = ByteBuffer.allocate((int) size);
        fill(buffer, offset);
        return buffer.array();
    }

    private String longName(long offset, long size) throws IOException {
        byte[] name = extension(offset, size);
        return text(name, 0, name.length);
    }

    /** Reads records of the form {@code LENGTH KEY=VALUE\n}, where the length covers the whole record. */
    private void readExtension(long offset, long size) throws IOException {
        byte[] bytes = extension(offset, size);
        int start = 0;
        while (start < bytes.length && bytes[start] != 0) {
            int blank = start;
            while (blank < bytes.length && blank - start < 8 && bytes[blank] != ' ') {
                blank++;
            }
            String digits = new String(bytes, start, blank - start, StandardCharsets.US_ASCII);
            int length = digits.matches("[0-9]{1,7}") ? Integer.parseInt(digits) : 0;
            int end = start + length - 1;
            if (end <= blank || end >= bytes.length || bytes[end] != '\n') {
                throw new TarFailure("the archive is damaged: an extended header cannot be read");
            }
            String record = new String(bytes, blank + 1, end - blank - 1, StandardCharsets.UTF_8);
            int equals = record.indexOf('=');
            if (equals > 0) {
                extension.put(record.substring(0, equals), record.substring(equals + 1));
            }
            start = end + 1;
        }
    }
}
