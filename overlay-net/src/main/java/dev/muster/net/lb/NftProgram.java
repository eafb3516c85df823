package dev.muster.net.lb;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.net.link.NetworkNamespace;
import java.time.Duration;
import java.util.regex.Pattern;

/** Runs each transaction of an {@link Nftables} context with {@code nft}, which has few descriptors. Thread-safe. */
final class NftProgram implements AutoCloseable {
    /** The largest tables take a few seconds. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Only the program begins its errors with a position. */
    private static final Pattern POSITION = Pattern.compile("^/dev/stdin:[\\d:-]+ ");

    private final NetworkNamespace namespace = NetworkNamespace.ofThisThread();

    /** Like a call of the library, it also finishes if the caller is interrupted. */
    synchronized String run(String commands, boolean listHandles) {
        // The library ends the last line too.
        var nft = new Program("nsenter", "--net=" + namespace.path(), "nft", listHandles ? "-af" : "-f", "-")
                .input((commands + "\n").getBytes(UTF_8))
                .timeout(TIMEOUT);
        // Waiting for a process adds threads to the JVM's shared pools. They must not be in a container's namespace.
        try (var own = NetworkNamespace.ofThisProcess()) {
            return own.call(() -> outputOf(nft));
        }
    }

    private static String outputOf(Program nft) {
        var output = new StringBuilder();
        var errors = new StringBuilder();
        try {
            if (nft.stream(output::append, errors::append, () -> {}).code() != 0) {
                throw NftablesException.of(POSITION.matcher(errors).replaceFirst(""));
            }
            return output.toString();
        } catch (ProgramFailure e) {
            throw new NftablesException("nftables: " + e.getMessage());
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody else knows this thread", e);
        }
    }

    @Override
    public synchronized void close() {
        namespace.close();
    }
}
