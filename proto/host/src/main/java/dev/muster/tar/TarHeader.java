package dev.muster.tar;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.muster.tar.TarEntry.FileType;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.archivers.zip.ZipEncoding;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

/**
 * The header of one entry, and the only class that uses Commons Compress. Names pass through the library as Latin-1,
 * one character for each byte, so that they keep their bytes.
 *
 * @param entry has the type FILE if {@code known} is false
 * @param flag the type as the archive gives it
 * @param known whether the flag is that of a {@link FileType}
 */
record TarHeader(TarEntry entry, char flag, boolean known) {
    static final int BLOCK = TarConstants.DEFAULT_RCDSIZE;
    static final int NAME_BYTES = TarConstants.NAMELEN;
    static final String TRUNCATED = "the archive ends in the middle";

    /** The size limit of extended headers. They hold names and the like, and paths have at most 4096 bytes. */
    private static final int MAX_EXTENSION_BYTES = 1 << 20;

    /** The keys of pax headers that are kept. Other keys are dropped, because there may be any number of them. */
    private static final Set<String> PAX_KEYS = Set.of("path", "linkpath", "size", "uid", "gid", "mtime");

    private static final Pattern PAX_LENGTH = Pattern.compile("([0-9]{1,7}) ");
    private static final ZipEncoding LATIN_1 = ZipEncodingHelper.getZipEncoding(ISO_8859_1);

    /** A block that should be a header is none. */
    static final class BadChecksum extends IOException {
        private static final long serialVersionUID = 1;

        BadChecksum() {
            super("this is not a tar archive, or it is damaged");
        }
    }

    /** Reads a header with the extended headers before it, and not a byte more. Empty at the end of the archive. */
    static Optional<TarHeader> read(InputStream in) throws IOException {
        Map<String, String> extended = new HashMap<>();
        while (true) {
            byte[] block = in.readNBytes(BLOCK);
            if (Arrays.equals(block, new byte[block.length]) && extended.isEmpty()) {
                return Optional.empty();
            }
            if (block.length < BLOCK) {
                throw new EOFException(TRUNCATED);
            }
            var header = parse(block);
            switch (header.getLinkFlag()) {
                case 'x' -> paxRecords(extension(header, in), extended);
                case 'g' -> extension(header, in);
                case 'L' -> extended.put("path", extension(header, in).split("\0", 2)[0]);
                case 'K' -> extended.put("linkpath", extension(header, in).split("\0", 2)[0]);
                default -> {
                    return Optional.of(of(header, extended));
                }
            }
        }
    }

    private static TarArchiveEntry parse(byte[] block) throws IOException {
        try {
            if (!TarUtils.verifyCheckSum(block)) {
                throw new BadChecksum();
            }
        } catch (IllegalArgumentException _) {
            throw new BadChecksum();
        }
        try {
            var header = new TarArchiveEntry(block, LATIN_1);
            // The library reads ids as signed 32-bit numbers.
            header.setUserId(header.getLongUserId() & 0xffff_ffffL);
            header.setGroupId(header.getLongGroupId() & 0xffff_ffffL);
            return header;
        } catch (IOException _) {
            throw new TarFailure("the archive is damaged: a header has an invalid number");
        }
    }

    private static String extension(TarArchiveEntry header, InputStream in) throws IOException {
        if (header.getSize() > MAX_EXTENSION_BYTES) {
            throw new TarFailure("the archive has a header of " + header.getSize() + " bytes");
        }
        int size = (int) header.getSize();
        byte[] padded = in.readNBytes(size + padding(size));
        if (padded.length < size + padding(size)) {
            throw new EOFException(TRUNCATED);
        }
        return new String(padded, 0, size, ISO_8859_1);
    }

    /** Splits records of the form {@code LENGTH KEY=VALUE\n}, where the length covers the whole record. */
    private static void paxRecords(String text, Map<String, String> records) throws TarFailure {
        var length = PAX_LENGTH.matcher(text);
        for (int at = 0; at < text.length() && text.charAt(at) != 0; ) {
            int end = length.region(at, text.length()).lookingAt() ? at + Integer.parseInt(length.group(1)) : 0;
            if (!text.startsWith("\n", end - 1) || end <= length.end()) {
                throw new TarFailure("the archive has a damaged pax header");
            }
            var record = text.substring(length.end(), end - 1).split("=", 2);
            if (record.length == 2 && PAX_KEYS.contains(record[0])) {
                records.put(record[0], record[1]);
            }
            at = end;
        }
    }

    private static TarHeader of(TarArchiveEntry header, Map<String, String> extended) throws TarFailure {
        // The library would strip the slash from an absolute name, which callers must see to refuse it.
        var name = decode(extended.getOrDefault("path", header.getName()));
        var link = decode(extended.getOrDefault("linkpath", header.getLinkName()));
        for (var record : extended.entrySet()) {
            apply(header, record.getKey(), record.getValue());
        }
        if (header.getSize() > Long.MAX_VALUE - BLOCK) {
            throw new TarFailure("the archive entry " + name + " has an invalid size");
        }
        char flag = (char) header.getLinkFlag();
        var known = type(flag, name);
        var type = known.orElse(FileType.FILE);
        var entry = new TarEntry(
                name,
                type,
                header.getMode() & 07777,
                header.getLongUserId(),
                header.getLongGroupId(),
                type == FileType.FILE ? header.getSize() : 0,
                header.getLastModifiedTime().toInstant(),
                link,
                header.getDevMajor(),
                header.getDevMinor());
        return new TarHeader(entry, flag, known.isPresent());
    }

    private static void apply(TarArchiveEntry header, String key, String value) throws TarFailure {
        if (key.endsWith("path")) {
            return;
        }
        try {
            header.addPaxHeader(key, value);
            if (header.getLongUserId() >= 0 && header.getLongGroupId() >= 0) {
                return;
            }
        } catch (IllegalArgumentException _) {
            // Reported below.
        }
        throw new TarFailure("the archive has a damaged " + (key.equals("mtime") ? "time" : "number in a pax header"));
    }

    /** Old archives have directories as files whose name ends with a slash. */
    private static Optional<FileType> type(char flag, String name) {
        if (flag == 0 || flag == '7') {
            return Optional.of(name.endsWith("/") ? FileType.DIRECTORY : FileType.FILE);
        }
        return Arrays.stream(FileType.values())
                .filter(type -> type.flag == flag)
                .findAny();
    }

    /** The header block of an entry. Long names are cut off, and large numbers are binary, as GNU tar writes them. */
    static byte[] format(TarEntry entry, char flag) throws IOException {
        var header = new TarArchiveEntry(encode(entry.name()), (byte) flag, true);
        header.setLinkName(encode(entry.link()));
        header.setMode(entry.mode());
        header.setUserId(entry.uid());
        header.setGroupId(entry.gid());
        header.setSize(entry.size());
        header.setLastModifiedTime(
                FileTime.from(entry.modified().isBefore(Instant.EPOCH) ? Instant.EPOCH : entry.modified()));
        header.setDevMajor(entry.major());
        header.setDevMinor(entry.minor());
        var block = new byte[BLOCK];
        header.writeEntryHeader(block, LATIN_1, true);
        return block;
    }

    /** The number of zeros that follow content of this size. */
    static int padding(long size) {
        return Math.floorMod(-size, BLOCK);
    }

    private static String encode(String name) {
        byte[] bytes = FileNames.bytes(name);
        return new String(bytes, 0, Math.min(bytes.length, NAME_BYTES), ISO_8859_1);
    }

    private static String decode(String name) {
        return FileNames.text(name.getBytes(ISO_8859_1), 0, name.length());
    }
}
