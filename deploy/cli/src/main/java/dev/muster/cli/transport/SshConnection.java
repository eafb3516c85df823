package dev.muster.cli.transport;

import dev.muster.cli.console.CallerText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The system's {@code ssh}, which runs {@code muster system dial-stdio} on the other host. Prompts of ssh appear on the
 * terminal. A watchdog thread ends ssh if nothing is sent or received for too long.
 */
final class SshConnection implements Connection {

    private static final int MAX_ERROR_BYTES = 4 << 10;

    private final DaemonAddress address;
    private final Process ssh;
    private final InputStream input;
    private final LongSupplier nanos;
    private volatile Duration timeout;
    private volatile long moved;
    private volatile boolean answered;

    private SshConnection(DaemonAddress address, Process ssh, LongSupplier nanos, Duration timeout) {
        this.address = address;
        this.ssh = ssh;
        this.input = new BufferedInputStream(new Watched(ssh.getInputStream()), 16 << 10);
        this.nanos = nanos;
        this.timeout = timeout;
        this.moved = nanos.getAsLong();
    }

    static SshConnection connect(DaemonAddress address, List<String> command, LongSupplier nanos, Duration timeout) {
        Process ssh;
        try {
            var builder = new ProcessBuilder(command);
            CallerText.restoreLocale(builder.environment());
            ssh = builder.start();
        } catch (IOException failure) {
            throw new UnreachableFailure(
                    "Cannot run ssh, which " + address + " needs (package openssh-client): " + failure.getMessage());
        }
        var connection = new SshConnection(address, ssh, nanos, timeout);
        Thread.ofPlatform().daemon().name("ssh-watch").start(connection::watch);
        return connection;
    }

    static List<String> command(DaemonAddress.Ssh address) {
        List<String> command = new ArrayList<>(List.of("ssh", "-T", "-o", "ConnectTimeout=30"));
        if (!address.user().isEmpty()) {
            command.addAll(List.of("-l", address.user()));
        }
        if (!address.port().isEmpty()) {
            command.addAll(List.of("-p", address.port()));
        }
        command.addAll(List.of("--", address.host(), "muster"));
        if (!address.socket().isEmpty()) {
            command.addAll(List.of("--host", quoted(DaemonAddress.UNIX + address.socket())));
        }
        command.addAll(List.of("system", "dial-stdio"));
        return command;
    }

    /** Quotes a word for the shell on the other host. */
    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    private void watch() {
        try {
            long left = timeout.toNanos();
            while (!ssh.waitFor(left, TimeUnit.NANOSECONDS)) {
                left = timeout.toNanos() - (nanos.getAsLong() - moved);
                if (left <= 0) {
                    // Use the handle: Process.destroy would also close the streams and lose their unread data.
                    ssh.toHandle().destroy();
                    return;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Records when data arrives. If none ever does, reports the error output of ssh. */
    private final class Watched extends BlockInput {
        private final InputStream received;

        private Watched(InputStream received) {
            this.received = received;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int number = received.read(target, offset, length);
            moved = nanos.getAsLong();
            if (number < 0 && !answered) {
                throw refused();
            }
            answered = true;
            return number;
        }
    }

    /** The other host's shell and its muster command, of any version, leave only their words on standard error. */
    private UnreachableFailure refused() throws IOException {
        String words = new String(ssh.getErrorStream().readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8)
                .replace("\r", "")
                .strip();
        String hint = words.contains("not found")
                ? "\nThat host needs the muster command in the PATH of its ssh sessions"
                : words.contains("Permission denied for the socket")
                        ? "\nLog in as root or as a member of the socket's group, or use a client certificate over TCP"
                        : "";
        return new UnreachableFailure("Cannot connect to the Muster daemon at " + address + ": "
                + (words.isEmpty() ? "no response" : words) + hint);
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        OutputStream out = ssh.getOutputStream();
        try {
            out.write(bytes);
            out.flush();
        } catch (IOException failure) {
            // A broken pipe: ssh has ended, and its error output explains more.
            if (!answered) {
                throw refused();
            }
            throw failure;
        }
        moved = nanos.getAsLong();
    }

    @Override
    public void endOutput() throws IOException {
        ssh.getOutputStream().close();
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public void waitForever() {
        timeout = Duration.ofDays(36500);
    }

    @Override
    public boolean isReusable() {
        return true;
    }

    @Override
    public void close() {
        ssh.destroy();
    }
}
