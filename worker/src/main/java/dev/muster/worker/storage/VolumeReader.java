package dev.muster.worker.storage;

import com.google.protobuf.ByteString;
import dev.muster.api.Timestamps;
import dev.muster.api.TransferFrame;
import dev.muster.api.TransferPass;
import dev.muster.api.TransferRequest;
import dev.muster.rpc.Conversation;
import dev.muster.worker.task.NodeServices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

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
        var pass = TransferPass.newBuilder().setAt(Timestamps.of(node.clock().instant()));
        for (var name : names) {
            var volume = node.volumes()
                    .inspect(name)
                    .orElseThrow(() -> new WorkFailure("there is no volume " + name + " on " + disk.hostname()));
            if (!volume.onThisDisk()) {
                throw new WorkFailure("volume " + name + " is mounted from elsewhere: copy its data there");
            }
            var content = Files.readAttributes(volume.mountpoint(), BasicFileAttributes.class);
            pass.putVolumes(
                    name,
                    TransferPass.Source.newBuilder()
                            .setOrigin(Disk.bootId() + " " + content.fileKey() + " " + content.creationTime())
                            .setOptions(ByteString.copyFrom(
                                    Files.readAllBytes(layout.volume(name).resolve(StorageLayout.OPTIONS))))
                            .setBytes(last ? 0 : Disk.bytes(volume.mountpoint()))
                            .build());
        }
        if (!last) {
            disk.sync();
        }
        return pass.build();
    }

    /**
     * Answers CHANGES or RSYNC.
     *
     * @param cloned whether to read the volume's clone
     */
    Conversation<TransferFrame, TransferFrame> open(TransferRequest request, boolean cloned) {
        var live = layout.volume(request.getVolume())
                .resolve(StorageLayout.CONTENT)
                .toString();
        var content = cloned
                ? layout.clone(request.getVolume())
                        .resolve(StorageLayout.CONTENT)
                        .toString()
                : live;
        if (request.getKind() == TransferRequest.Kind.RSYNC) {
            var daemon = new Program("rsync", List.of("--server", "--daemon", "--config=" + config, "."))
                    .environment(Map.of("MUSTER_VOLUME", content));
            // The client gets the daemon's errors.
            return new ProgramConversation(daemon.urgent(request.getLast()).start(), false);
        }
        var since = "@"
                + BigDecimal.valueOf(
                        Timestamps.instant(request.getSince()).minus(SLACK).toEpochMilli(), 3);
        var arguments = new ArrayList<>(cloned ? List.of(live, content) : List.of(live));
        arguments.addAll(List.of("-xdev", "-ignore_readdir_race", "-type", "f"));
        // All files of a clone have new ctimes. Its mtimes show the files that were renamed in the volume meanwhile.
        arguments.addAll(
                cloned
                        ? List.of("(", "-newermt", since, "-o", "-newerct", since, "-path", glob(live) + "/*", ")")
                        : List.of("-newerct", since));
        arguments.addAll(List.of("-printf", "./%P\\0"));
        return new ProgramConversation(
                new Program("find", arguments).urgent(request.getLast()).start(), request.getLast());
    }

    private static String glob(String path) {
        return path.replaceAll("[\\\\*?\\[]", "\\\\$0");
    }
}
