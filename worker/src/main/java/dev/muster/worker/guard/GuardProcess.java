package dev.muster.worker.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.WitnessList;
import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.process.PidFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The process of one guard and its files, whichever daemon has started it. */
record GuardProcess(Path directory, Path freezer) {
    private PidFile pidFile() {
        return new PidFile(directory.resolve("pid"), List.of(directory.toString(), freezer.toString()));
    }

    Optional<Long> pid() {
        return pidFile().current();
    }

    Optional<GuardState> state() {
        return GuardState.read(directory.resolve("state"));
    }

    /** The last thing that bash, or a program before it, has complained about. */
    Optional<String> lastError() {
        return KernelFiles.lines(directory.resolve("errors")).reversed().stream()
                .findFirst();
    }

    void order(WitnessList list) throws IOException {
        var line = list.getNumber() + " " + (list.getEnforced() ? 1 : 0) + " " + list.getNeeded()
                + GuardState.witnesses(list).map(one -> " " + one.getAddress()).collect(Collectors.joining());
        var file = directory.resolve("order");
        if (!KernelFiles.text(file).equals(line)) {
            AtomicFiles.createDirectories(directory);
            AtomicFiles.replaceWithoutSync(file, (line + "\n").getBytes(UTF_8));
        }
    }

    /** False also if that cannot be seen. */
    boolean runsOutside(Path namespace) {
        try {
            var pid = pid();
            return pid.isPresent() && !Files.isSameFile(Path.of("/proc/" + pid.get() + "/ns/net"), namespace);
        } catch (IOException _) {
            return false;
        }
    }

    /** Starts it in place of any earlier one. */
    void start(Path script, Path namespace, Duration lease) throws IOException {
        kill();
        var errors = directory.resolve("errors");
        Files.deleteIfExists(errors);
        var guard = new Program(
                "nice",
                "-n",
                "-20",
                "nsenter",
                "--net=" + namespace,
                "bash",
                script.toString(),
                directory.toString(),
                freezer.toString(),
                Long.toString(lease.dividedBy(GuardState.TICK)));
        try {
            var running = guard.directory(Path.of("/"))
                    .outputTo(errors)
                    .outliveDaemon()
                    .start();
            running.input().close();
            pidFile().write(running.handle().pid());
        } catch (ProgramFailure e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Also finds a guard whose daemon has died before it could note the process id. */
    void kill() throws IOException {
        pidFile().kill();
        if (!pidFile().all().isEmpty()) {
            throw new IOException("its last process does not end");
        }
    }

    void remove() throws IOException {
        if (Files.exists(directory)) {
            kill();
            FileTrees.delete(directory);
        }
    }
}
