package dev.muster.tar;

import dev.muster.tar.TarEntry.FileType;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads an archive, one entry after the other. Not thread-safe. */
public final class TarReader {
    private static final int BLOCK = TarWriter.BLOCK;

    /** The size limit of extended headers. They hold names and the like, and paths have at most 4096 bytes. */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    /** The keys of pax headers that are kept. Other keys are dropped, because there may be any number of them. */
    private static final Set<String> KEYS = Set.of("path", "linkpath", "size", "uid", "gid", "mtime");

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
        Map<String, String> more = new HashMap<>();
        while (true) {
            content.skipRest();
            var block = in.readNBytes(BLOCK);
            if (block.length == 0 || isZero(block)) {
                return Optional.empty();
            }
            if (block.length < BLOCK) {
                throw new EOFException("the archive ends in the middle");
            }
            check(block);
            long size = number(block, 124, 12);
            switch (block[156]) {
                case 'x' -> records(header(size), more);
                case 'g' -> header(size);
                case 'L' -> more.put("path", untilZero(header(size)));
                case 'K' -> more.put("linkpath", untilZero(header(size)));
                default -> {
                    var entry = entry(block, size, more);
                    content.begin(entry.size());
                    return Optional.of(entry);
                }
            }
        }
    }

    /** The content of the entry that was read last. */
    public InputStream content() {
        return content;
    }

    private static boolean isZero(byte[] block) {
        for (byte one : block) {
            if (one != 0) {
                return false;
            }
        }
        return true;
    }

    private static void check(byte[] block) throws IOException {
        long sum = 0;
        for (int i = 0; i < BLOCK; i++) {
            sum += i >= 148 && i < 156 ? ' ' : block[i] & 0xff;
        }
        if (sum != number(block, 148, 8)) {
            throw new IOException("this is no tar archive, or it is damaged");
        }
    }

    private byte[] header(long size) throws IOException {
        if (size < 0 || size > MAX_HEADER_BYTES) {
            throw new IOException("the archive has a header of " + size + " bytes");
        }
        content.begin(size);
        return content.readAllBytes();
    }

    private static void records(byte[] text, Map<String, String> records) throws IOException {
        for (int at = 0; at < text.length; ) {
            int blank = at;
            while (blank < text.length && text[blank] != ' ') {
                blank++;
            }
            var digits = new String(text, at, blank - at, StandardCharsets.US_ASCII);
            int length = digits.matches("[0-9]{1,7}") ? Integer.parseInt(digits) : 0;
            if (length <= blank - at + 1 || at + length > text.length) {
                throw new IOException("the archive has a damaged pax header");
            }
            var record = FileNames.text(text, blank + 1, at + length - blank - 2);
            int equals = record.indexOf('=');
            if (equals > 0 && KEYS.contains(record.substring(0, equals))) {
                records.put(record.substring(0, equals), record.substring(equals + 1));
            }
            at += length;
        }
    }

    private static TarEntry entry(byte[] block, long size, Map<String, String> more) throws IOException {
        var prefix = text(block, 257, 5).equals("ustar") && block[262] == 0 ? text(block, 345, 155) : "";
        var name = more.getOrDefault("path", (prefix.isEmpty() ? "" : prefix + "/") + text(block, 0, 100));
        var type = type(block[156], name);
        long length = more.containsKey("size") ? decimal(more.get("size")) : size;
        if (length < 0 || length > Long.MAX_VALUE - BLOCK) {
            throw new IOException("the archive gives " + name + " an invalid size");
        }
        return new TarEntry(
                name,
                type,
                (int) number(block, 100, 8) & 07777,
                more.containsKey("uid") ? decimal(more.get("uid")) : number(block, 108, 8),
                more.containsKey("gid") ? decimal(more.get("gid")) : number(block, 116, 8),
                type == FileType.FILE ? length : 0,
                time(more.containsKey("mtime") ? more.get("mtime") : Long.toString(number(block, 136, 12))),
                more.getOrDefault("linkpath", text(block, 157, 100)),
                (int) number(block, 329, 8),
                (int) number(block, 337, 8));
    }

    /** Old archives have directories as files whose name ends with a slash. */
    private static FileType type(byte flag, String name) throws IOException {
        for (var type : FileType.values()) {
            if (type.flag == flag) {
                return type;
            }
        }
        if (flag == 0 || flag == '7') {
            return name.endsWith("/") ? FileType.DIRECTORY : FileType.FILE;
        }
        throw new IOException("the archive has " + name + " with an unknown type: '" + (char) flag + "'");
    }

    private static long decimal(String digits) throws IOException {
        if (!digits.matches("[0-9]{1,18}")) {
            throw new IOException("the archive has a damaged number in a pax header");
        }
        return Long.parseLong(digits);
    }

    private static Instant time(String seconds) throws IOException {
        if (!seconds.matches("-?[0-9]{1,15}(\\.[0-9]{0,40})?")) {
            throw new IOException("the archive has a damaged time");
        }
        var exact = new BigDecimal(seconds);
        return Instant.ofEpochSecond(
                exact.longValue(),
                exact.remainder(BigDecimal.ONE).movePointRight(9).longValue());
    }

    private static String untilZero(byte[] bytes) {
        return text(bytes, 0, bytes.length);
    }

    private static String text(byte[] block, int at, int length) {
        int end = at;
        while (end < at + length && block[end] != 0) {
            end++;
        }
        return FileNames.text(block, at, end - at);
    }

    /** Reads octal digits or, if the first bit is set, a binary number, which GNU tar uses for large values. */
    private static long number(byte[] block, int at, int length) throws IOException {
        if ((block[at] & 0x80) != 0) {
            long number = block[at] & 0x7f;
            for (int i = at + 1; i < at + length; i++) {
                number = (number << 8) | (block[i] & 0xff);
            }
            return number;
        }
        var digits = text(block, at, length).strip();
        if (!digits.matches("[0-7]*")) {
            throw new IOException("the archive is damaged: '" + digits + "' is not a number");
        }
        return digits.isEmpty() ? 0 : Long.parseLong(digits, 8);
    }

    /** The content of one entry. */
    private final class Content extends InputStream {
        private long left;
        private long padding;

        void begin(long size) {
            left = size;
            padding = (BLOCK - size % BLOCK) % BLOCK;
        }

        void skipRest() throws IOException {
            in.skipNBytes(left + padding);
            left = 0;
            padding = 0;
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
                throw new EOFException("the archive ends in the middle");
            }
            left -= n;
            return n;
        }
    }
}
