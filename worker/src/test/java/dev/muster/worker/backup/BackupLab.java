package dev.muster.worker.backup;

import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.PruneWork;
import dev.muster.api.Repository;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.Timestamps;
import dev.muster.api.WorkVolume;
import dev.muster.host.Program;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.LocalConversation;
import dev.muster.worker.backup.ResticWatch.Limits;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.storage.StorageHandler;
import dev.muster.worker.storage.StorageLayout;
import dev.muster.worker.storage.VolumeGenerations;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.VolumeRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A node's volumes and an empty repository, with real restic. Clones are plain copies. */
final class BackupLab {
    static final Instant START = Instant.parse("2026-01-01T00:00:00.250Z");
    private static final Limits LIMITS = new Limits(Duration.ofSeconds(1), Duration.ofSeconds(60));

    final Path root;
    final Path directory;
    final StorageLayout layout;

    /** What was done to containers, in order. */
    final List<String> steps = new CopyOnWriteArrayList<>();

    final LocalVolumes volumes;
    Runnable beforeRestic = () -> {};
    Instant now = START;
    String nodeId = "";
    Repository repository;
    Restic.Patience patience = new Restic.Patience(LIMITS, LIMITS, Duration.ofMillis(50), 3);
    List<ExecOutput> commandOutput =
            List.of(ExecOutput.newBuilder().setEnd(ExecEnd.getDefaultInstance()).build());
    Duration commandLimit = Duration.ofMinutes(1);

    /** The repository's key is cheap to derive: one that restic has made costs each run half a second. */
    BackupLab(Path root) throws Exception {
        this.root = root;
        this.directory = root.resolve("target/volumes");
        this.layout = new StorageLayout(root.resolve("volumes"));
        this.volumes = LocalVolumes.open(layout.volumes(), () -> now, new HostEvents());
        for (var part : List.of("keys", "locks", "snapshots", "index", "data")) {
            Files.createDirectories(directory.resolve(part));
        }
        var key = resource("key.json");
        Files.write(
                directory
                        .resolve("keys")
                        .resolve(HexFormat.of()
                                .formatHex(MessageDigest.getInstance("SHA-256").digest(key))),
                key);
        Files.write(directory.resolve("config"), Base64.getMimeDecoder().decode(resource("config.base64")));
        this.repository = Repository.newBuilder()
                .setAddress(directory.toString())
                .setPassword("right")
                .build();
    }

    private static byte[] resource(String name) throws IOException {
        try (var in = BackupLab.class.getResourceAsStream("/restic/" + name)) {
            return in.readAllBytes();
        }
    }

    static WorkVolume.Builder volume(String name) {
        return WorkVolume.newBuilder().setName(name).setId(name).setSeries(name);
    }

    Path write(String volume, String text) throws IOException {
        var content = volumes.create(new VolumeRequest(volume, "", Map.of(), Map.of(), false))
                .mountpoint();
        return Files.writeString(content.resolve("file"), text);
    }

    Restic restic() {
        return new Restic(repository, root, nodeId, patience);
    }

    private VolumeBackups backups() {
        return new VolumeBackups(
                layout,
                new VolumeGenerations(volumes, "node-1"),
                this::copy,
                new BeforeCommands(this::exec, commandLimit),
                _ -> {
                    beforeRestic.run();
                    return restic();
                },
                () -> now);
    }

    private Instant copy(Map<String, Path> directories) throws IOException, InterruptedException {
        steps.add("clone " + directories.keySet());
        for (var one : directories.entrySet()) {
            StorageLayout.create(one.getValue());
            new Program(
                            "cp",
                            List.of(
                                    "-aT",
                                    layout.volume(one.getKey()).toString(),
                                    one.getValue().toString()))
                    .run()
                    .check();
        }
        return now;
    }

    private Conversation<ExecInput, ExecOutput> exec(ExecOrder order) {
        steps.add(order.getTask() + " " + order.getCommandList());
        var both = LocalConversation.<ExecInput, ExecOutput>open();
        Thread.ofVirtual().start(() -> {
            try {
                for (var output : commandOutput) {
                    both.answering().send(output);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return both.asking();
    }

    StorageReport backup(WorkVolume.Builder... volumes) throws Exception {
        var work = work(volumes);
        work.getBackupBuilder()
                .setRepository(repository)
                .addBeforeBuilder()
                .setTaskId("t1")
                .setCommand("dump");
        return run(backups()::backup, work);
    }

    StorageReport fetch(WorkVolume.Builder volume, Optional<Instant> notAfter) throws Exception {
        var work = work(volume);
        var fetch = work.getFetchBuilder().setRepository(repository);
        notAfter.map(Timestamps::of).ifPresent(fetch::setNotAfter);
        return run(backups()::fetch, work);
    }

    StorageReport prune(WorkVolume.Builder... volumes) throws Exception {
        return run(
                backups()::prune,
                work(volumes)
                        .setPrune(
                                PruneWork.newBuilder().setRepository(repository).setCheck(true)));
    }

    private static StorageWork.Builder work(WorkVolume.Builder... volumes) {
        var work = StorageWork.newBuilder().setOperationId("op");
        Stream.of(volumes).forEach(work::addVolumes);
        return work;
    }

    private static StorageReport run(StorageHandler handler, StorageWork.Builder work) throws Exception {
        var report = StorageReport.newBuilder();
        handler.run(work.build(), report);
        return report.build();
    }
}
