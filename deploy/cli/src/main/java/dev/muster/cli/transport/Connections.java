package dev.muster.cli.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to one daemon. A connection that is expensive to open is kept for the next call. Used by one
 * thread.
 */
final class Connections implements AutoCloseable {

    /** How long an idle connection is reused: a server may close it, and a call must not be sent twice. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(5);

    private final LongSupplier nanos;
    private final Duration timeout;
    private @Nullable Connection idle;
    private long idleSince;

    Connections(LongSupplier nanos, Duration timeout) {
        this.nanos = nanos;
        this.timeout = timeout;
    }

    /**
     * Throws {@link UnreachableFailure} if the daemon cannot be reached. Only the classes of the transport in use are
     * loaded.
     */
    Connection open(DaemonAddress address) throws IOException {
        Connection kept = idle;
        idle = null;
        if (kept != null) {
            if (nanos.getAsLong() - idleSince < MAX_IDLE.toNanos()) {
                return kept;
            }
            kept.close();
        }
        return switch (address) {
            case DaemonAddress.Local local -> UnixChannel.connect(local, nanos, timeout);
            case DaemonAddress.Remote remote -> TlsConnection.connect(remote, timeout);
            case DaemonAddress.Ssh ssh -> SshConnection.connect(ssh, SshConnection.command(ssh), nanos, timeout);
            case DaemonAddress.Piped piped -> SshConnection.connect(piped, piped.command(), nanos, timeout);
        };
    }

    /** Whether a kept connection has been idle for half of its time. */
    boolean expiresSoon() {
        return idle != null && nanos.getAsLong() - idleSince > MAX_IDLE.toNanos() / 2;
    }

    /** Takes back a connection whose response has been read completely. */
    void keep(Connection connection) {
        idle = connection;
        idleSince = nanos.getAsLong();
    }

    @Override
    public void close() {
        if (idle != null) {
            idle.close();
        }
    }
}
