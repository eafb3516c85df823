package dev.muster.cli.context;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.json.Json;
import dev.muster.host.AtomicFiles;
import dev.muster.tar.TarEntry;
import dev.muster.tar.TarEntry.FileType;
import dev.muster.tar.TarReader;
import dev.muster.tar.TarWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** {@code muster context export} and {@code import}: archives as Docker's client writes and reads them. */
final class ContextTransfer {

    private static final String META = "meta.json";
    private static final String TLS = "tls/docker/";
    private static final int MAX_BYTES = 10 << 20;

    private ContextTransfer() {}

    static void export(Invocation invocation) {
        String name = invocation.first();
        if (name.equals(ContextStore.DEFAULT)) {
            throw new CommandFailure("context \"default\" cannot be exported: it depends on the host");
        }
        Context context = new ContextStore(invocation.console()).get(name);
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put(META, Json.compact(context.document()).getBytes(StandardCharsets.UTF_8));
        context.files().forEach((file, path) -> files.put(TLS + file, Endpoint.content(path)));
        byte[] archive = tar(files);
        String target = invocation.operands().size() > 1 ? invocation.operands().get(1) : name + ".dockercontext";
        if (target.equals("-")) {
            if (invocation.console().terminal().out()) {
                throw new CommandFailure("cowardly refusing to export to a terminal, specify a file path");
            }
            invocation.console().out().write(archive, 0, archive.length);
            return;
        }
        write(invocation.console().directory().resolve(target), archive);
        invocation.warn("Written file \"" + target + "\"");
    }

    private static byte[] tar(Map<String, byte[]> files) {
        var archive = new ByteArrayOutputStream();
        var writer = new TarWriter(archive);
        try {
            for (var file : files.entrySet()) {
                byte[] content = file.getValue();
                writer.add(
                        new TarEntry(file.getKey(), FileType.FILE, 0600, 0, 0, content.length, Instant.EPOCH, "", 0, 0),
                        new ByteArrayInputStream(content));
            }
            writer.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return archive.toByteArray();
    }

    /** The archive may hold a key, so only its owner may read the file. */
    private static void write(Path file, byte[] archive) {
        var owner = AtomicFiles.mode("rw-------");
        try (var channel =
                Files.newByteChannel(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), owner)) {
            channel.write(java.nio.ByteBuffer.wrap(archive));
        } catch (IOException failure) {
            throw new CommandFailure("cannot write " + file + ": " + failure);
        }
    }

    static void take(Invocation invocation) {
        String name = invocation.first();
        String source = invocation.operands().get(1);
        var store = new ContextStore(invocation.console());
        store.checkNew(name);
        Map<String, byte[]> files;
        try (InputStream in = source.equals("-")
                ? invocation.console().in()
                : Files.newInputStream(invocation.console().directory().resolve(source))) {
            files = read(in);
        } catch (IOException failure) {
            throw new CommandFailure("cannot read " + source + ": " + failure);
        }
        store.put(name, document(source, files), tls(files));
        invocation.print(name);
        invocation.warn("Successfully imported context \"" + name + "\"");
    }

    private static Map<String, byte[]> read(InputStream in) throws IOException {
        byte[] archive = in.readNBytes(MAX_BYTES + 1);
        if (archive.length > MAX_BYTES) {
            throw new IOException("it is larger than " + MAX_BYTES + " bytes");
        }
        boolean zip = archive.length > 1 && archive[0] == 'P' && archive[1] == 'K';
        return zip ? unzip(archive) : untar(archive);
    }

    private static Map<String, byte[]> untar(byte[] archive) throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        var reader = new TarReader(new ByteArrayInputStream(archive));
        try {
            for (var next = reader.next(); next.isPresent(); next = reader.next()) {
                if (next.get().type() == FileType.FILE) {
                    files.put(next.get().name(), reader.content().readAllBytes());
                }
            }
        } catch (EOFException e) {
            throw new IOException("it is not a tar archive, or it is truncated", e);
        } catch (IOException e) {
            throw new IOException("it is neither a tar nor a zip archive", e);
        }
        return files;
    }

    private static Map<String, byte[]> unzip(byte[] archive) throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        int left = MAX_BYTES;
        try (var zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                byte[] content = zip.readNBytes(left + 1);
                left -= content.length;
                if (left < 0) {
                    throw new IOException("its content is larger than " + MAX_BYTES + " bytes");
                }
                files.put(entry.getName(), content);
            }
        }
        return files;
    }

    private static Map<String, Object> document(String source, Map<String, byte[]> files) {
        byte[] meta = files.get(META);
        if (meta == null) {
            throw new CommandFailure(source + " is not an exported context: it has no " + META);
        }
        try {
            if (Json.parse(new String(meta, StandardCharsets.UTF_8)) instanceof Map<?, ?> parsed) {
                return Json.copy(parsed);
            }
        } catch (IllegalArgumentException _) {
            // Reported below.
        }
        throw new CommandFailure(source + " is not an exported context: its " + META + " cannot be read");
    }

    /** Keeps only the TLS files that a context may have: a name in an archive must not lead to another path. */
    private static Map<String, byte[]> tls(Map<String, byte[]> files) {
        Map<String, byte[]> found = new TreeMap<>();
        for (String name : ContextStore.FILES) {
            if (files.containsKey(TLS + name)) {
                found.put(name, files.get(TLS + name));
            }
        }
        return found;
    }
}
