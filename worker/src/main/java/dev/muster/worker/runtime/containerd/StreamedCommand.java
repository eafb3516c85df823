package dev.muster.worker.runtime.containerd;

import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.RunningCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A command in a container whose streams are passed to the caller through named pipes. */
final class StreamedCommand implements RunningCommand {
    private static final System.Logger LOG = System.getLogger(StreamedCommand.class.getName());

    /** The exit code of a command that ended because its container did. */
    private static final int KILLED = 137;

    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);

    /** How long to wait for more output after a command ends. Its children may keep its streams open. */
    private static final Duration SILENCE = Duration.ofMillis(100);

    private final ExecProcess process;
    private final CommandPipes pipes;
    private final ExitEvents.Waiter waiter;
    private final LongSupplier nanos;
    private final int pid;
    private volatile Optional<Integer> code = Optional.empty();

    private StreamedCommand(
            ExecProcess process, CommandPipes pipes, ExitEvents.Waiter waiter, LongSupplier nanos, int pid) {
        this.process = process;
        this.pipes = pipes;
        this.waiter = waiter;
        this.nanos = nanos;
        this.pid = pid;
    }

    /** Takes over the pipes and the waiter, and closes them if the command cannot be started. */
    static StreamedCommand begin(
            ExecProcess process,
            byte[] spec,
            String program,
            CommandPipes pipes,
            ExitEvents.Waiter waiter,
            LongSupplier nanos) {
        boolean prepared = false;
        try {
            process.prepare(spec, pipes.streams());
            prepared = true;
            int pid = process.start(program);
            pipes.closeWriteSide();
            return new StreamedCommand(process, pipes, waiter, nanos, pid);
        } catch (RuntimeException e) {
            if (prepared) {
                process.remove();
            }
            pipes.close();
            waiter.close();
            throw e;
        }
    }

    @Override
    public int pid() {
        return pid;
    }

    @Override
    public InputStream output() {
        return pipes.output();
    }

    @Override
    public InputStream errors() {
        return pipes.errors();
    }

    @Override
    public OutputStream input() {
        return pipes.input();
    }

    @Override
    public void resize(ExecCommand.Screen screen) {
        process.resize(screen);
    }

    @Override
    public Optional<Integer> await(Duration atMost) throws InterruptedException {
        long end = nanos.getAsLong() + atMost.toNanos();
        if (!hasEnded(atMost)) {
            return Optional.empty();
        }
        while (!pipes.awaitRead(SILENCE)) {
            if (pipes.isSilent(SILENCE)) {
                process.remove();
            }
            if (nanos.getAsLong() - end >= 0) {
                return Optional.empty();
            }
        }
        return code;
    }

    private boolean hasEnded(Duration atMost) throws InterruptedException {
        if (code.isEmpty()) {
            code = RuntimeFailure.unlessGone(() -> process.awaitEnd(atMost, waiter))
                    .orElse(Optional.of(KILLED));
        }
        return code.isPresent();
    }

    @Override
    public void close() {
        try {
            if (!hasEnded(Duration.ZERO)) {
                kill();
                hasEnded(KILL_LIMIT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeFailure e) {
            LOG.log(System.Logger.Level.WARNING, "a command may still be running: {0}", e.getMessage());
        } finally {
            process.remove();
            pipes.close();
            waiter.close();
        }
    }

    /** Also kills the command's children, which would keep running unnoticed after their shell is killed. */
    private void kill() {
        var started = ProcessHandle.of(pid).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
        process.kill();
        started.forEach(ProcessHandle::destroyForcibly);
    }
}
