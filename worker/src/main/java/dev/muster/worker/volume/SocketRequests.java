package dev.muster.worker.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.host.DurationText;
import dev.muster.worker.mount.BlockingCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/** Requests whose response ends with the connection, as in HTTP/1.0. Stateless. */
public final class SocketRequests {
    private SocketRequests() {}

    /**
     * Returns the first bytes of the response. Without a request it only connects.
     *
     * @throws IOException after the timeout
     * @throws UncheckedIOException if the connection fails
     */
    public static String send(SocketAddress address, byte[] request, Duration timeout, int maxBytes)
            throws IOException, InterruptedException {
        try (var channel = address instanceof UnixDomainSocketAddress
                ? SocketChannel.open(StandardProtocolFamily.UNIX)
                : SocketChannel.open()) {
            return BlockingCalls.call(
                            "socket-request", timeout, () -> send(channel, address, request, maxBytes), _ -> {})
                    .orElseThrow(() -> new IOException("it does not respond within " + DurationText.exact(timeout)));
        }
    }

    private static String send(SocketChannel channel, SocketAddress address, byte[] request, int maxBytes) {
        try {
            channel.connect(
                    address instanceof InetSocketAddress host
                            ? new InetSocketAddress(host.getHostString(), host.getPort())
                            : address);
            if (request.length == 0) {
                return "";
            }
            Channels.newOutputStream(channel).write(request);
            return new String(Channels.newInputStream(channel).readNBytes(maxBytes), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}
