package dev.muster.worker.storage;

import com.google.protobuf.ByteString;
import dev.muster.api.Timestamps;
import dev.muster.api.TransferFrame;
import dev.muster.api.TransferPass;
import dev.muster.api.TransferRequest;
import dev.muster.host.Program;
import dev.muster.host.RunningProgram;
import dev.muster.rpc.Conversation;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.volume.SeparateDisks;
import dev.muster.worker.volume.VolumeInventory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads this node's volumes for copies. It writes nothing to their disk, which may be full. Containers can change a
 * volume while it is read, so rsync always runs in a chroot. Thread-safe.
 */
final class VolumeReader {
    /** The times of files come from a coarser clock. */
    private static final Duration SLACK = Duration.ofSeconds(1);

    private static final String CONFIG = """
        reverse lookup = no
        log file = /dev/null
        [volume]
        path = %MUSTER_VOLUME%
        use chroot = yes
        read only = yes
        uid = 0
        gid = 0
        numeric ids = yes
        munge symlinks = no
        """;

    private final NodeServices node;
    private final StorageLayout layout;
    private final Disk disk;
    private final Path config;

    /** By the volume's name. Each is for the directory that the volume had at its last pass. */
    private final Map<String, Watched> watched = new ConcurrentHashMap<>();

    private record Watched(String directory, MovedDirectories moved) {}

    VolumeReader(NodeServices node, StorageLayout layout, Disk disk, Path runDirectory) {
        this.node = node;
        this.layout = layout;
        this.disk = disk;
        this.config = runDirectory.resolve("rsyncd.conf");
        try {
            Files.writeString(config, CONFIG);
        } catch (IOException e) {
            throw new UncheckedIOException("could not write " + config, e);
        }
    }

    /** Describes the volumes as they are now. Before a last pass it saves the time for syncing and measuring. */
    TransferPass begin(Collection<String> names, boolean last) throws IOException, InterruptedException {
        // Before the sync: a mapped page that is written during the sync changes its file's times only then.
        var now = node.clock().instant();
        var pass = TransferPass.newBuilder().setAt(Timestamps.of(now));
        watched.keySet().removeIf(name -> !Files.exists(layout.volume(name)));
        for (var name : names) {
            var volume = node.volumes()
                    .inspect(name)
                    .orElseThrow(() -> new WorkFailure("there is no volume " + name + " on " + disk.hostname()));
            if (!volume.onThisDisk()) {
                throw new WorkFailure("volume " + name + " is mounted from elsewhere: copy its data there");
            }
            var options = Files.readAllBytes(layout.volume(name).resolve(StorageLayout.OPTIONS));
            pass.putVolumes(
                    name,
                    describe(name, now, last)
                            .setOptions(ByteString.copyFrom(options))
                            .build());
        }
        return synced(pass, last);
    }

    /** Like {@link #begin}, for a volume that another engine may own. */
    TransferPass beginForeign(String name, boolean last) throws IOException, InterruptedException {
        var now = node.clock().instant();
        return synced(
                TransferPass.newBuilder()
                        .setAt(Timestamps.of(now))
                        .putVolumes(name, describe(name, now, last).build()),
                last);
    }

    private TransferPass synced(TransferPass.Builder pass, boolean last) throws IOException, InterruptedException {
        if (last) {
            return pass.build();
        }
        var directories =
                pass.getVolumesMap().keySet().stream().map(layout::volume).toList();
        // A read-only disk has nothing to write, and may refuse to try.
        if (!directories.stream().allMatch(VolumeInventory::isReadOnly)) {
            disk.sync();
        }
        for (var directory : directories) {
            if (SeparateDisks.has(directory)) {
                var content = directory.resolve(StorageLayout.CONTENT).toString();
                var _ = new Program("sync", "-f", content).run();
            }
        }
        return pass.build();
    }

    private TransferPass.Source.Builder describe(String name, Instant now, boolean last)
            throws IOException, InterruptedException {
        var path = layout.volume(name).resolve(StorageLayout.CONTENT);
        var content = Files.readAttributes(path, BasicFileAttributes.class);
        var directory = Disk.bootId() + " " + content.fileKey() + " " + content.creationTime();
        var known = watched.get(name);
        if (known == null || !known.directory().equals(directory)) {
            known = new Watched(directory, new MovedDirectories(path, now));
            watched.put(name, known);
        }
        return TransferPass.Source.newBuilder()
                .setOrigin(directory + " " + known.moved().first())
                .setBytes(last ? 0 : Disk.bytes(path));
    }

    /**
     * Answers CHANGES or RSYNC.
     *
     * @param cloned whether to read the volume's clone
     */
    Conversation<TransferFrame, TransferFrame> open(TransferRequest request, boolean cloned) {
        if (request.getKind() == TransferRequest.Kind.RSYNC) {
            // The client gets the daemon's errors.
            return new ProgramConversation(daemon(request, cloned), false);
        }
        try {
            return new ProgramConversation(
                    changes(
                                    request,
                                    content(request, false),
                                    cloned ? Optional.of(content(request, true)) : Optional.empty())
                            .background(!request.getLast())
                            .start(),
                    request.getLast());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WorkFailure("the operation was interrupted");
        }
    }

    /** Starts the rsync daemon that answers RSYNC. */
    RunningProgram daemon(TransferRequest request, boolean cloned) {
        return new Program("rsync", "--server", "--daemon", "--config=" + config, ".")
                .environment(Map.of("MUSTER_VOLUME", content(request, cloned)))
                .background(!request.getLast())
                .start();
    }

    private String content(TransferRequest request, boolean cloned) {
        var directory = cloned ? layout.clone(request.getVolume()) : layout.volume(request.getVolume());
        return directory.resolve(StorageLayout.CONTENT).toString();
    }

    /** Prints the files that may differ from what an earlier pass has read, although size and time do not. */
    private Program changes(TransferRequest request, String live, Optional<String> clone) throws InterruptedException {
        var earlier = Timestamps.instant(request.getSince());
        var known = watched.get(request.getVolume());
        var moved = known == null
                ? Optional.<List<String>>empty()
                : known.moved().since(earlier, node.clock().instant());
        var since = "@"
                + BigDecimal.valueOf(moved.isPresent() ? earlier.minus(SLACK).toEpochMilli() : 0, 3);
        var arguments = new ArrayList<>(List.of("."));
        clone.ifPresent(arguments::add);
        arguments.addAll(List.of("-ignore_readdir_race", "-type", "d", "-path", "./*", "(", "-false"));
        moved.orElse(List.of()).forEach(inode -> arguments.addAll(List.of("-o", "-inum", inode)));
        arguments.addAll(List.of(")", "-prune", "-exec", "sh", "-c", "find \"$@\" -type f -print0", "sh", "{}", "+"));
        // All files of a clone have new ctimes. Its mtimes show the files that were renamed in the volume meanwhile.
        arguments.addAll(List.of("-o", "-type", "f", "(", "-path", "./*", "-newerct", since));
        clone.ifPresent(_ -> arguments.addAll(List.of("-o", "-path", "/*", "-newermt", since)));

        arguments.addAll(List.of(")", "-printf", "./%P\\0"));
        return new Program("find", arguments).directory(Path.of(live));
    }
}
