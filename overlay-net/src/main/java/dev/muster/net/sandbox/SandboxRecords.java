package dev.muster.net.sandbox;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.StoredSandbox;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Stores the records of the sandboxes, one file each, replaced atomically. A reboot deletes them, as it does the
 * sandboxes.
 */
public final class SandboxRecords {
    private static final System.Logger LOG = System.getLogger(SandboxRecords.class.getName());

    private final Path directory;

    public SandboxRecords(Path runDir) {
        this.directory = directory(runDir);
    }

    /** Each file in it is a {@link StoredSandbox}, and is named after the sandbox's id. */
    public static Path directory(Path runDir) {
        return runDir.resolve("sandbox-records");
    }

    /** All readable records by sandbox id. An unreadable one is logged and deleted: its sandbox will be recreated. */
    SortedMap<String, SandboxRecord> load() {
        var records = new TreeMap<String, SandboxRecord>();
        try {
            AtomicFiles.createDirectories(directory);
            try (var files = Files.list(directory)) {
                for (var file : files.toList()) {
                    try {
                        if (!file.toString().endsWith(AtomicFiles.UNFINISHED)) {
                            var record = SandboxRecord.of(StoredSandbox.parseFrom(Files.readAllBytes(file)));
                            records.put(record.id(), record);
                            continue;
                        }
                    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
                        LOG.log(System.Logger.Level.WARNING, "deleting unreadable " + file + ": " + e.getMessage());
                    }
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + directory, e);
        }
        return records;
    }

    void put(SandboxRecord record) {
        var file = directory.resolve(record.id());
        try {
            AtomicFiles.replaceWithoutSync(file, record.stored().toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    void remove(String id) {
        try {
            Files.deleteIfExists(directory.resolve(id));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete the record of sandbox " + id, e);
        }
    }

    public void destroy() {
        load().keySet().forEach(this::remove);
        try {
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory, e);
        }
    }
}
