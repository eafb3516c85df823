package dev.muster.worker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.Timestamps;
import dev.muster.api.TransferPass;
import dev.muster.api.TransferRequest;
import dev.muster.host.Program;
import dev.muster.host.SearchPath;
import dev.muster.host.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Brings a directory up to date with a volume, by rsync. Sizes and times do not show all changes, so the files that
 * were written since the directory's last complete pass are compared by content. Thread-safe.
 */
record Copier(Disk disk, LongSupplier nanoClock, boolean lenient) {
    /** In a copy: the start of its last complete pass, and a line that says for which source and boot it is valid. */
    static final String SINCE = "since";

    private static final String CHANGES = "changes";
    private static final int MAX_PASSES_AHEAD = 3;
    /** After a pass this short, another one would not leave less for the last. */
    private static final Duration SHORT_PASS = Duration.ofSeconds(2);

    private static final int PARTIAL = 23;
    private static final int VANISHED = 24;

    /** Runs rsync so that its "remote shell" is this process's input and output. */
    private static final String LAUNCH = "exec rsync \"$@\" 3<&0 4>&1 </dev/null >/dev/null";

    private static final String SHELL = "--rsh=sh -c 'exec 5<&0 2>&-; cat <&5 >&4 & exec cat <&3'";
    private static final List<String> OPTIONS = List.of(
            "-aHAXS",
            "--numeric-ids",
            "--no-whole-file",
            "--modify-window=-1",
            "--force",
            "--timeout=300",
            "--blocking-io",
            SHELL);

    Copier(Disk disk, LongSupplier nanoClock) {
        this(disk, nanoClock, false);
    }

    /** For passes that a last one follows. They leave files to it that could not be read, as when they shrink meanwhile. */
    Copier live() {
        return new Copier(disk, nanoClock, true);
    }

    /** Repeats a pass over volumes that are in use, so that little is left for the last one. */
    void ahead(Freezer.Step pass) throws IOException, InterruptedException {
        for (int passes = 0; passes < MAX_PASSES_AHEAD; passes++) {
            long start = nanoClock.getAsLong();
            pass.run();
            if (nanoClock.getAsLong() - start < SHORT_PASS.toNanos()) {
                return;
            }
        }
    }

    /**
     * One pass over several volumes.
     *
     * @param last nothing writes to the volumes, and containers wait for the end
     */
    void pass(CopySource source, TransferPass pass, Map<String, Path> directories, boolean last)
            throws IOException, InterruptedException {
        Tool.RSYNC.require(SearchPath.ofProcess());
        if (!last) {
            long missing = 0;
            for (var copy : directories.entrySet()) {
                missing += Math.max(0, pass.getVolumesOrThrow(copy.getKey()).getBytes() - Disk.bytes(copy.getValue()));
            }
            disk.requireSpace(String.join(", ", directories.keySet()), missing);
        }
        for (var copy : directories.entrySet()) {
            copy(
                    source,
                    TransferRequest.newBuilder()
                            .setVolume(copy.getKey())
                            .setLast(last)
                            .build(),
                    pass,
                    StorageLayout.create(copy.getValue()));
        }
    }

    private void copy(CopySource source, TransferRequest request, TransferPass pass, Path directory)
            throws IOException, InterruptedException {
        var volume = pass.getVolumesOrThrow(request.getVolume());
        var at = Timestamps.instant(pass.getAt());
        var origin = volume.getOrigin() + " " + Disk.bootId();
        var sameDisk = disk.watch(directory);
        var since = since(directory, origin).filter(time -> !time.isAfter(at));
        if (since.isPresent()) {
            var list = directory.resolve(CHANGES);
            changes(
                    source,
                    request.toBuilder()
                            .setKind(TransferRequest.Kind.CHANGES)
                            .setSince(Timestamps.of(since.get()))
                            .build(),
                    list);
            if (Files.size(list) > 0) {
                rsync(
                        source,
                        request,
                        directory,
                        "--ignore-times",
                        "--from0",
                        "--files-from=" + list,
                        "--ignore-missing-args");
            }
            Files.delete(list);
            rsync(source, request, directory, "--delete");
        } else {
            Files.deleteIfExists(directory.resolve(SINCE));
            rsync(source, request, directory, "--delete", "--ignore-times");
        }
        sameDisk.run();
        Files.write(
                directory.resolve(StorageLayout.OPTIONS), volume.getOptions().toByteArray());
        if (!request.getLast()) {
            Files.write(directory.resolve(SINCE), List.of(at.toString(), origin));
        }
    }

    private static Optional<Instant> since(Path directory, String origin) throws IOException {
        var file = directory.resolve(SINCE);
        var lines = Files.exists(file)
                ? new String(Files.readAllBytes(file), UTF_8).lines().toList()
                : List.<String>of();
        return lines.size() == 2 && lines.getLast().equals(origin)
                ? Optional.of(Instant.parse(lines.getFirst()))
                : Optional.empty();
    }

    private static void changes(CopySource source, TransferRequest request, Path list) throws IOException {
        try (var answer = source.open(request);
                var out = Files.newOutputStream(list)) {
            for (var frame = CopySource.next(answer); frame.isPresent(); frame = CopySource.next(answer)) {
                frame.get().getData().writeTo(out);
            }
        }
    }

    private void rsync(CopySource source, TransferRequest request, Path directory, String... options)
            throws IOException, InterruptedException {
        var content = Files.createDirectories(directory.resolve(StorageLayout.CONTENT));
        var arguments = new ArrayList<>(List.of("-c", LAUNCH, "rsync"));
        arguments.addAll(OPTIONS);
        arguments.addAll(List.of(options));
        if (!hasHardLinks(content)) {
            arguments.add("--inplace");
        }
        arguments.addAll(List.of("source::volume/", content + "/"));
        var running =
                new Program("sh", arguments).background(!request.getLast()).start();
        try (running;
                var relay = RsyncRelay.start(running, source, request)) {
            while (!running.waitFor(Disk.SPACE_CHECK_PAUSE)) {
                disk.requireSpace(request.getVolume(), 0);
            }
            var exit = running.await();
            if (exit.code() == 0
                    || (exit.code() == VANISHED && !request.getLast())
                    || (exit.code() == PARTIAL && lenient && relay.failure().isEmpty())) {
                return;
            }
            switch (relay.failure().orElse(null)) {
                case CopySource.Unavailable away -> throw away;
                case WorkFailure refusal -> throw refusal;
                case null, default ->
                    throw new WorkFailure("could not copy volume " + request.getVolume() + ": " + exit.errors());
            }
        }
    }

    /** Writing in place would change all names of a file, even if the source no longer links them. */
    private static boolean hasHardLinks(Path content) throws InterruptedException {
        var found = new AtomicBoolean();
        new Program("find", content.toString(), "-type", "f", "-links", "+1", "-print", "-quit")
                .run(_ -> found.set(true))
                .check();
        return found.get();
    }
}
