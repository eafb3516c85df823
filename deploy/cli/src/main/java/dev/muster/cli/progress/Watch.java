package dev.muster.cli.progress;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.host.Sleep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls an operation in the cluster and shows its progress until it ends. Runs on the calling thread. */
public final class Watch {
    /** Longer than managers need to elect a leader, and longer than a daemon needs to restart. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Enough for the restart of a host. */
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(3);

    /** The exit code that shells use for Ctrl-C. */
    private static final int INTERRUPTED = 130;

    private final Invocation invocation;
    private final boolean quiet;
    private Duration timeout = TIMEOUT;
    private boolean seen;
    private Optional<Long> failingSinceNanos = Optional.empty();

    Watch(Invocation invocation, boolean quiet) {
        this.invocation = invocation;
        this.quiet = quiet;
    }

    /**
     * Waits for an operation that has begun, and whose progress {@code ended} prints itself.
     *
     * @param command the command that shows further progress after Ctrl-C
     */
    public static void until(Invocation invocation, String command, BooleanSupplier ended) {
        var watch = new Watch(invocation, true).started();
        Optional<View.End> done = Optional.of(new View.End.Done(""));
        try (var _ = new InterruptMessage(invocation, false, command, INTERRUPTED)) {
            watch.until(() -> new View(List.of(), false, ended.getAsBoolean() ? done : Optional.empty()));
        } catch (DaemonFailure | UnreachableFailure failure) {
            throw new CommandFailure(lostContact(failure, command));
        }
    }

    /** For an operation that is known to have begun, and during which a manager's host may restart. */
    Watch started() {
        seen = true;
        timeout = LONG_TIMEOUT;
        return this;
    }

    static String lostContact(RuntimeException failure, String command) {
        return failure.getMessage() + "\nThe operation continues. Use `" + command + "` to check progress.";
    }

    /** Returns when the operation ends; throws if it ends in a failure. */
    void until(Supplier<View> source) {
        var screen = new Screen(invocation.console());
        var pauses = new PollPauses();
        var nanos = invocation.console().nanos();
        while (true) {
            long start = nanos.getAsLong();
            Optional<View> view = poll(source);
            var took = Duration.ofNanos(nanos.getAsLong() - start);
            if (!quiet) {
                view.ifPresent(shown -> screen.draw(shown.lines()));
            }
            var end = view.flatMap(View::end);
            if (end.isPresent()) {
                end(end.get());
                return;
            }
            Sleep.sleep(pauses.after(took));
        }
    }

    /**
     * The current view; empty while the managers have no leader or the daemon restarts. The operation continues
     * meanwhile.
     */
    private Optional<View> poll(Supplier<View> source) {
        try {
            View view = source.get();
            seen = true;
            failingSinceNanos = Optional.empty();
            return Optional.of(view);
        } catch (DaemonFailure failure) {
            if (!failure.code().equals("unavailable") || hasFailedTooLong()) {
                throw failure;
            }
        } catch (UnreachableFailure failure) {
            if (!seen || hasFailedTooLong()) {
                throw failure;
            }
        }
        return Optional.empty();
    }

    private boolean hasFailedTooLong() {
        long now = invocation.console().nanos().getAsLong();
        long since = failingSinceNanos.orElse(now);
        failingSinceNanos = Optional.of(since);
        return now - since >= timeout.toNanos();
    }

    private void end(View.End end) {
        switch (end) {
            case View.End.Done(String message) -> {
                if (!quiet && !message.isEmpty()) {
                    invocation.print(message);
                }
            }
            case View.End.Held(String message) -> invocation.warn(message);
            case View.End.Failed failed -> throw new CommandFailure(failed.message());
        }
    }
}
