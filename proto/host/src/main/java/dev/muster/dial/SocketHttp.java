package dev.muster.dial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.muster.host.DurationText;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * Calls a JSON API on a socket, such as Docker's or a plugin's. The JDK's client cannot use unix sockets. This one speaks
 * HTTP/1.0, in which a response has no chunks, and ends with the connection. Any thread.
 *
 * @param maxBytes where a response is cut
 */
public record SocketHttp(SocketAddress address, Duration timeout, int maxBytes) {
    private static final Pattern HEAD = Pattern.compile("(?s)HTTP/1[.][01] (\\d{3}).*?\r\n\r\n");

    public record Response(int status, String body) {}

    /**
     * Sends one request on a new connection.
     *
     * @param headers whole lines, such as {@code Accept: text/plain}
     * @throws SocketTimeoutException after the timeout
     * @throws EOFException if the server sends no response
     */
    public Response send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        var request = new StringBuilder(method + " " + path + " HTTP/1.0\r\nHost: localhost\r\n");
        for (String header : headers) {
            request.append(header).append("\r\n");
        }
        request.append("Content-Type: application/json\r\nContent-Length: " + body.getBytes(UTF_8).length);
        String response = exchange((request + "\r\n\r\n" + body).getBytes(UTF_8), maxBytes);
        var head = HEAD.matcher(response);
        if (!head.lookingAt()) {
            throw new EOFException("it closed the connection without a response");
        }
        return new Response(Integer.parseInt(head.group(1)), response.substring(head.end()));
    }

    /** Only checks that the server takes connections. */
    public void connect() throws IOException, InterruptedException {
        exchange(new byte[0], 0);
    }

    /** A connect to a unix socket blocks in the kernel while the server's queue is full, so it gets a platform thread. */
    private String exchange(byte[] request, int limit) throws IOException, InterruptedException {
        try (var channel = address instanceof UnixDomainSocketAddress
                ? SocketChannel.open(StandardProtocolFamily.UNIX)
                : SocketChannel.open()) {
            var call = new FutureTask<>(() -> {
                channel.connect(
                        address instanceof InetSocketAddress host
                                ? new InetSocketAddress(host.getHostString(), host.getPort())
                                : address);
                Channels.newOutputStream(channel).write(request);
                return new String(Channels.newInputStream(channel).readNBytes(limit), UTF_8);
            });
            Thread.ofPlatform().daemon().name("socket-request").start(call);
            return call.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw new SocketTimeoutException("it does not respond within " + DurationText.exact(timeout));
        } catch (ExecutionException e) {
            var cause = requireNonNull(e.getCause());
            throw new IOException(requireNonNullElse(cause.getMessage(), cause.toString()), cause);
        }
    }
}
