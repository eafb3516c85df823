package dev.muster.node.api;

import com.google.protobuf.ByteString;
import dev.muster.api.RestoreRequest;
import dev.muster.api.RestoreResponse;
import dev.muster.api.RestoreUploadRequest;
import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.node.backup.ResticRepositories;
import dev.muster.rpc.Requests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Function;

/** Keeps an uploaded or fetched backup in a file on this host until it is restored. The file contains the cluster's secrets. */
final class UploadedBackup {
    private static final System.Logger LOG = System.getLogger(UploadedBackup.class.getName());
    private static final String PREFIX = "restore-";
    private static final String SUFFIX = ".upload";
    private static final String FETCHED = "fetched-state-";

    private UploadedBackup() {}

    /**
     * Receives a whole backup and restores it.
     *
     * @throws IOException when the caller has disconnected
     */
    static RestoreResponse restore(
            Path directory, Requests<RestoreUploadRequest> requests, Function<RestoreRequest, RestoreResponse> restore)
            throws IOException {
        RestoreRequest how = requests.next()
                .filter(RestoreUploadRequest::hasRestore)
                .map(RestoreUploadRequest::getRestore)
                .orElseThrow(() -> ControlFailure.invalid("the first message must contain the restore options"));
        Path file = create(directory.toAbsolutePath());
        try {
            write(file, requests);
            return restore.apply(how.toBuilder().setFile(file.toString()).build());
        } finally {
            Files.delete(file);
        }
    }

    /** Fetches a backup from a backup target and restores it. */
    static RestoreResponse restoreFetched(
            Path directory, RestoreRequest request, Function<RestoreRequest, RestoreResponse> restore) {
        try {
            Path fetched = Files.createTempDirectory(directory.toAbsolutePath(), FETCHED);
            try {
                Path file = new ResticRepositories(directory).fetch(request.getFrom(), fetched);
                return restore.apply(
                        request.toBuilder().setFile(file.toString()).build());
            } finally {
                FileTrees.delete(fetched);
            }
        } catch (IOException e) {
            throw notKept(e);
        }
    }

    private static Path create(Path directory) {
        try {
            return Files.createTempFile(directory, PREFIX, SUFFIX, AtomicFiles.mode("rw-------"));
        } catch (IOException e) {
            throw notKept(e);
        }
    }

    private static void write(Path file, Requests<RestoreUploadRequest> requests) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (Optional<RestoreUploadRequest> next = requests.next(); next.isPresent(); next = requests.next()) {
                write(channel, next.get().getData());
            }
        }
    }

    private static void write(FileChannel channel, ByteString data) {
        try {
            ByteBuffer chunk = data.asReadOnlyByteBuffer();
            while (chunk.hasRemaining()) {
                channel.write(chunk);
            }
        } catch (IOException e) {
            throw notKept(e);
        }
    }

    /** The caller must learn that the disk is full. */
    private static ControlFailure notKept(IOException e) {
        return ControlFailure.unavailable("the backup cannot be kept until it is restored: " + e);
    }

    /** Deletes uploads left by an earlier daemon that ended during a restore. */
    static void forget(Path directory) {
        try (var left = Files.newDirectoryStream(directory, "{" + PREFIX + "*" + SUFFIX + "," + FETCHED + "*}")) {
            for (Path file : left) {
                FileTrees.delete(file);
            }
            new ResticRepositories(directory).removeLeftovers();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "an uploaded backup was left in {0}: delete it. {1}", directory, e);
        }
    }
}
