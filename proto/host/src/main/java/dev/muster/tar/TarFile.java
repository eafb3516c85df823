package dev.muster.tar;

import dev.muster.tar.TarEntry.FileType;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The files in an uncompressed tar archive, by name. Nothing is unpacked: a link is a name for another file of the same archive, or leads
 * nowhere. Immutable once it is open; close it after its streams.
 */
public final class TarFile implements AutoCloseable {

    private static final int MAX_LINK_DEPTH = 16;

    private final FileChannel channel;
    private final Map<String, Range> files;
    private final Map<String, String> links;

    /** Where the bytes of a file are in the archive. */
    private record Range(long offset, long size) {}

    private TarFile(FileChannel channel, Map<String, Range> files, Map<String, String> links) {
        this.channel = channel;
        this.files = files;
        this.links = links;
    }

    /**
     * Reads the headers of all entries.
     *
     * @param maxEntries the maximum number of entries
     * @throws TarFailure if the file is not a valid archive
     */
    public static TarFile open(Path file, int maxEntries) throws IOException {
        return open(FileChannel.open(file), maxEntries);
    }

    /** As {@link #open(Path, int)}, for a file that is open at its start. Takes over closing it. */
    public static TarFile open(FileChannel channel, int maxEntries) throws IOException {
        try {
            Map<String, Range> files = new HashMap<>();
            Map<String, String> links = new HashMap<>();
            int count = 0;
            for (var next = header(channel); next.isPresent(); next = header(channel)) {
                if (++count > maxEntries) {
                    throw new TarFailure("the archive has more than " + maxEntries + " entries");
                }
                TarEntry entry = next.get().entry();
                long offset = channel.position();
                if (entry.size() > channel.size() - offset) {
                    throw new TarFailure("the archive ends in the middle of " + entry.name());
                }
                channel.position(offset + entry.size() + TarHeader.padding(entry.size()));
                String name = clean(entry.name());
                // A later entry of the same name replaces an earlier one.
                files.remove(name);
                links.remove(name);
                if (entry.type() == FileType.SYMBOLIC_LINK) {
                    links.put(name, clean(resolveSibling(entry.name(), entry.link())));
                } else if (entry.type() == FileType.HARD_LINK) {
                    links.put(name, clean(entry.link()));
                } else if (entry.type() == FileType.FILE && next.get().known()) {
                    files.put(name, new Range(offset, entry.size()));
                }
            }
            return new TarFile(channel, Map.copyOf(files), Map.copyOf(links));
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static Optional<TarHeader> header(FileChannel channel) throws IOException {
        long at = channel.position();
        try {
            var header = TarHeader.read(Channels.newInputStream(channel));
            if (header.isEmpty() && at == 0) {
                throw new TarFailure("this is not a tar archive: it is empty");
            }
            return header;
        } catch (EOFException | TarHeader.BadChecksum _) {
            throw new TarFailure(
                    at == 0 ? "this is not a tar archive" : "the archive is damaged after " + at + " bytes");
        }
    }

    private static String resolveSibling(String name, String target) {
        return target.startsWith("/") ? target : name.substring(0, name.lastIndexOf('/') + 1) + target;
    }

    /** Removes {@code .} and {@code ..} from a name. A name that would lead out of the archive stops at its root. */
    private static String clean(String name) {
        ArrayDeque<String> parts = new ArrayDeque<>();
        for (String part : name.split("/", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.addLast(part);
            }
        }
        return String.join("/", parts);
    }

    private Optional<Range> find(String name) {
        String at = clean(name);
        Set<String> seen = new HashSet<>();
        while (links.containsKey(at) && seen.size() < MAX_LINK_DEPTH && seen.add(at)) {
            at = links.get(at);
        }
        return Optional.ofNullable(files.get(at));
    }

    public boolean has(String name) {
        return find(name).isPresent();
    }

    /** The size of an existing file. */
    public long size(String name) throws IOException {
        return range(name).size();
    }

    private Range range(String name) throws IOException {
        return find(name).orElseThrow(() -> new TarFailure("the archive has no file " + name));
    }

    /** The content of an existing file. */
    public InputStream open(String name) throws IOException {
        Range range = range(name);
        return new Part(channel, range.offset(), range.size());
    }

    /** The whole content of a small existing file. */
    public byte[] bytes(String name, int maxBytes) throws IOException {
        if (size(name) > maxBytes) {
            throw new TarFailure(name + " in the archive is larger than " + maxBytes + " bytes");
        }
        try (InputStream in = open(name)) {
            return in.readAllBytes();
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** A part of a file. Closing the part does not close the file. */
    private static final class Part extends InputStream {
        private final FileChannel channel;
        private long at;
        private final long end;

        Part(FileChannel channel, long offset, long size) {
            this.channel = channel;
            this.at = offset;
            this.end = offset + size;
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
            if (at == end) {
                return -1;
            }
            int count = channel.read(ByteBuffer.wrap(target, offset, (int) Math.min(length, end - at)), at);
            if (count < 0) {
                throw new EOFException("the archive ends in the middle of a file");
            }
            at += count;
            return count;
        }

        @Override
        public long skip(long count) {
            long skipped = Math.clamp(count, 0, end - at);
            at += skipped;
            return skipped;
        }
    }
}
