package dev.muster.cli.swarm;

import com.google.protobuf.ByteString;
import dev.muster.api.RestoreRequest;
import dev.muster.api.RestoreResponse;
import dev.muster.api.Timestamps;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.backup.PasswordText;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.TimeFlag;
import dev.muster.cli.console.Question;
import dev.muster.cli.transport.DaemonFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.Supplier;

/** {@code swarm restore --from}: the daemon fetches the backup. Secrets are asked for on a terminal, else read from standard input. */
final class TargetRestore {
    private static final String UNLOCK_KEY = "SWMKEY-1-";

    /** More than the daemon accepts. */
    private static final int MAX_CREDENTIALS_BYTES = 64 * 1024;

    /** Shared images may be large. The daemon gives up a transfer that stalls. */
    private static final Duration TIMEOUT = Duration.ofHours(12);

    private TargetRestore() {}

    /** @param askKey asks for the unlock key */
    static RestoreResponse run(Invocation invocation, RestoreRequest options, Supplier<String> askKey) {
        var request = options.toBuilder();
        var from = request.getFromBuilder().setAddress(invocation.text("from")).setCredentials(credentials(invocation));
        TimeFlag.instant(invocation, "at").map(Timestamps::of).ifPresent(from::setNotAfter);
        boolean terminal = invocation.console().terminal().in();
        if (terminal) {
            from.setPassword(Question.secret(invocation.console(), "Enter the state password: ")
                    .orElseThrow(() ->
                            new CommandFailure("this terminal would show the password: pass it on standard input")));
        } else {
            var lines = PasswordText.lines(invocation.console());
            lines.stream()
                    .filter(line -> line.startsWith(UNLOCK_KEY))
                    .findFirst()
                    .ifPresent(request::setUnlockKey);
            from.setPassword(PasswordText.state(lines.stream()
                            .filter(line -> !line.startsWith(UNLOCK_KEY))
                            .toList())
                    .orElseThrow(() -> new CommandFailure("standard input must have the state password")));
        }
        var daemon = invocation.daemon().withTimeout(TIMEOUT);
        try {
            return daemon.call(NodeCalls.restore(), request.build());
        } catch (DaemonFailure failure) {
            if (terminal && failure.code().equals("unauthenticated")) {
                return daemon.call(
                        NodeCalls.restore(), request.setUnlockKey(askKey.get()).build());
            }
            throw failure;
        } finally {
            daemon.close();
        }
    }

    private static ByteString credentials(Invocation invocation) {
        var file = invocation.text("credentials");
        if (file.isEmpty()) {
            return ByteString.EMPTY;
        }
        try (var in = Files.newInputStream(invocation.console().directory().resolve(file))) {
            return ByteString.copyFrom(in.readNBytes(MAX_CREDENTIALS_BYTES));
        } catch (IOException failure) {
            throw new CommandFailure("cannot read the credentials: " + failure);
        }
    }
}
