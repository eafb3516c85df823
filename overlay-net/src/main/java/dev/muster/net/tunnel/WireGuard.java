package dev.muster.net.tunnel;

import com.google.protobuf.ByteString;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Ipv4;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.SortedMap;

/** The boundary to the programs {@code wg} and {@code wireguard-go}. Stateless. Failures are {@link UncheckedIOException}s. */
final class WireGuard {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private WireGuard() {}

    /** Makes a link without the kernel's WireGuard. Its process outlives this one, and ends when the link is deleted. */
    static void startProcess(NetworkNamespace host, String link) {
        run(host, new Program("wireguard-go", link).outliveDaemon(), "wireguard-go, or boot a kernel with WireGuard");
    }

    /** Configures a link. Sessions with unchanged peers continue. */
    static void configure(NetworkNamespace target, String link, String settings) {
        var wg = new Program("wg", "syncconf", link, "/dev/stdin").input(settings.getBytes(StandardCharsets.US_ASCII));
        run(target, wg, "wireguard-tools");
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

    private static void run(NetworkNamespace where, Program program, String toInstall) {
        where.run(() -> {
            try {
                program.answer(TIMEOUT);
            } catch (IOException e) {
                boolean missing = e.getCause() instanceof ProgramFailure failure
                        && failure.kind() == ProgramFailure.Kind.UNAVAILABLE;
                throw new UncheckedIOException(
                        e.getMessage() + (missing ? "; for encrypted networks, install " + toInstall : ""), e);
            }
        });
    }
}
