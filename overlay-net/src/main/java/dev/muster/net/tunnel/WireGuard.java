package dev.muster.net.tunnel;

import com.google.protobuf.ByteString;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Ipv4;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/** The boundary to the programs {@code wg} and {@code wireguard-go}. Stateless. Failures are {@link UncheckedIOException}s. */
final class WireGuard {
    private static final int TIMEOUT_SECONDS = 20;

    /** The exit code of setsid for a program that is not there. */
    private static final int NOT_FOUND = 127;

    private WireGuard() {}

    /** Makes a link without the kernel's WireGuard. Its process outlives this one, and ends when the link is deleted. */
    static void startProcess(NetworkNamespace host, String link) {
        run(host, "", "wireguard-go, or boot a kernel with WireGuard", "wireguard-go", link);
    }

    /** Configures a link. Sessions with unchanged peers continue. */
    static void configure(NetworkNamespace target, String link, String settings) {
        run(target, settings, "wireguard-tools", "wg", "syncconf", link, "/dev/stdin");
    }

    /**
     * The settings of one link.
     *
     * @param peers public keys by data path address
     */
    static String settings(String secret, int port, SortedMap<Ipv4, ByteString> peers) {
        var text = new StringBuilder("[Interface]\nPrivateKey = " + secret + "\nListenPort = " + port + "\n");
        peers.forEach((host, key) -> text.append("[Peer]\nPublicKey = ")
                .append(Base64.getEncoder().encodeToString(key.toByteArray()))
                .append("\nAllowedIPs = " + host + "/32\nEndpoint = " + host + ":" + port + "\n"));
        return text.toString();
    }

    private static void run(NetworkNamespace where, String input, String toInstall, String... command) {
        var builder = new ProcessBuilder("setsid", "--wait").redirectErrorStream(true);
        builder.command().addAll(List.of(command));
        builder.environment().keySet().retainAll(Set.of("PATH"));
        where.run(() -> {
            try {
                finish(builder.start(), input, toInstall);
            } catch (IOException e) {
                throw new UncheckedIOException(command[0] + ": " + e.getMessage(), e);
            } catch (InterruptedException e) {
                throw new IllegalStateException("nothing interrupts this thread", e);
            }
        });
    }

    private static void finish(Process process, String input, String toInstall)
            throws IOException, InterruptedException {
        try (var in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException _) {
            // The program has ended early, and its exit code tells why.
        }
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException("no answer within " + TIMEOUT_SECONDS + " s");
        }
        try (var out = process.getInputStream()) {
            if (process.exitValue() == NOT_FOUND) {
                throw new IOException("not found; for encrypted networks, install " + toInstall);
            }
            if (process.exitValue() != 0) {
                throw new IOException(new String(out.readAllBytes(), StandardCharsets.UTF_8).strip());
            }
        }
    }
}
