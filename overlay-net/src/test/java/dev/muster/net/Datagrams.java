package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;

/** A client and a server that send datagrams of many sizes there and back, each only once. */
final class Datagrams implements AutoCloseable {
    private static final int PORT = 5353;
    private static final int LARGEST = 65_000;
    private static final int TIMEOUT_MILLIS = 60_000;

    private final DatagramSocket client;
    private final DatagramSocket server;

    Datagrams(NetworkNamespace from, NetworkNamespace to) {
        client = open(from, 0);
        server = open(to, PORT);
    }

    /** Fails at the first size that is lost. The addresses and the port lead to the server's port 5353. */
    void assertAllArrive(int port, String... addresses) throws IOException {
        for (var address : addresses) {
            for (int size = 1; size <= LARGEST; size += size < 1100 ? 100 : size < 1600 ? 1 : 4999) {
                client.send(new DatagramPacket(new byte[size], size, new InetSocketAddress(address, port)));
                server.send(receive(server, size, "to " + address));
                receive(client, size, "back from " + address);
            }
        }
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }

    private static DatagramSocket open(NetworkNamespace namespace, int port) {
        return namespace.call(() -> {
            try {
                return new DatagramSocket(port);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static DatagramPacket receive(DatagramSocket socket, int size, String way) throws IOException {
        var packet = new DatagramPacket(new byte[LARGEST], LARGEST);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        try {
            socket.receive(packet);
        } catch (SocketTimeoutException e) {
            throw new AssertionError("a datagram of " + size + " bytes was lost on its way " + way, e);
        }
        assertThat(packet.getLength()).isEqualTo(size);
        return packet;
    }
}
