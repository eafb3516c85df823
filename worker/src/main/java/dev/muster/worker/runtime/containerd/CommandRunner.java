package dev.muster.worker.runtime.containerd;

import dev.muster.worker.runtime.CpuLimiter;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.RunningCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.RuntimeFailure.Kind;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;

/**
 * Runs commands inside containers. Starting is expensive, so only a few commands start at a time. The number of running
 * commands is not limited, so a command that hangs blocks no others. Both streams go to one named pipe, which keeps
 * their order. A pipe for only one stream would crash the shim of containerd 1.6, and the container with it.
 */
final class CommandRunner {

    private static final int PARALLEL_STARTS = 8;

    /** A start that takes longer is blocked by a container that hangs. */
    private static final Duration START_COUNTED = Duration.ofSeconds(5);

    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);

    /** A command may leave children that keep the pipe open; the shim closes it soon after the command's end. */
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(3);

    final CommandStarts commandStarts;

    private final ContainerdClient client;
    private final ExitEvents exits;
    private final Path pipes;
    private final LongSupplier nanos;
    private final Random random;
    private final CpuLimiter starts;

    CommandRunner(
            ContainerdClient client,
            ExitEvents exits,
            ContainerCgroups cgroups,
            Path pipes,
            LongSupplier nanos,
            Random random) {
        this.commandStarts = new CommandStarts(cgroups::parent);
        this.client = client;
        this.exits = exits;
        this.pipes = pipes;
        this.nanos = nanos;
        this.random = random;
        this.starts = new CpuLimiter(PARALLEL_STARTS, START_COUNTED, nanos);
        clearPipes();
    }

    /** Removes the pipes of an earlier process that was killed. */
    private void clearPipes() {
        try {
            Files.createDirectories(pipes);
            Files.setPosixFilePermissions(pipes, PosixFilePermissions.fromString("rwx------"));
            try (DirectoryStream<Path> old = Files.newDirectoryStream(pipes)) {
                for (Path each : old) {
                    Files.deleteIfExists(each);
                }
            }
        } catch (IOException e) {
            throw RuntimeFailure.internal("cannot use the directory " + pipes, e);
        }
    }

    ExecResult run(String containerId, byte[] process, ExecPlan plan) throws InterruptedException {
        String execId = newId();
        ExecProcess command = new ExecProcess(client, nanos, containerId, execId);
        var starting = commandStarts.enter(containerId);
        try (CpuLimiter.Permit permit = starts.acquire();
                NamedPipe pipe = NamedPipe.open(pipes.resolve(execId), plan.outputLimitBytes());
                ExitEvents.Waiter waiter = exits.register(containerId, execId)) {
            String path = pipe.path().toString();
            command.prepare(process, new ExecProcess.Streams("", path, path, false));
            try {
                command.start(plan.command().args().getFirst());
                permit.release();
                starting.close();
                return follow(command, plan, pipe, waiter);
            } catch (RuntimeFailure e) {
                if (e.kind() != Kind.INVALID) {
                    throw e;
                }
                return new ExecResult.NotStarted(String.valueOf(e.getMessage()));
            } finally {
                command.remove();
            }
        } finally {
            starting.close();
        }
    }

    private String newId() {
        return "exec-" + HexFormat.of().toHexDigits(random.nextLong());
    }

    private static ExecResult follow(ExecProcess command, ExecPlan plan, NamedPipe pipe, ExitEvents.Waiter waiter)
            throws InterruptedException {
        Optional<Integer> code = command.awaitEnd(plan.timeout(), waiter);
        if (code.isEmpty()) {
            command.kill();
            command.awaitEnd(KILL_LIMIT, waiter);
            command.remove();
            return new ExecResult.TimedOut(pipe.output(DRAIN_LIMIT));
        }
        // Removing the process lets the shim close the pipe, even if a process in the container holds it.
        command.remove();
        return new ExecResult.Ended(code.get(), pipe.output(DRAIN_LIMIT));
    }

    /** Starts a command and hands its streams to the caller. */
    RunningCommand begin(String containerId, byte[] process, ExecCommand command, boolean withInput)
            throws InterruptedException {
        String execId = newId();
        ExecProcess running = new ExecProcess(client, nanos, containerId, execId);
        try (var _ = commandStarts.enter(containerId);
                CpuLimiter.Permit _ = starts.acquire()) {
            var streams = new CommandPipes(
                    pipes.resolve(execId), withInput, command.terminal().isPresent(), running, nanos);
            var waiter = exits.register(containerId, execId);
            return StreamedCommand.begin(running, process, command.args().getFirst(), streams, waiter, nanos);
        }
    }
}
