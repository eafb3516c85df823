package dev.muster.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Ports for servers that start later, or start again. They are below the ephemeral ports, of which any process could
 * take one meanwhile. Thread-safe.
 */
public final class TestPorts {
    private static final int FIRST = 12_000;
    private static final int END = 20_000;
    private static final int BLOCK_SIZE = 100;

    /** A JVM owns a block of ports by listening on its first one until it ends. */
    private static final List<ServerSocket> BLOCKS = new ArrayList<>();

    private static int next = FIRST;

    private TestPorts() {}

    /** A free port that no other caller gets, in this JVM or in one beside it. */
    public static synchronized int reserve() {
        while (next < END) {
            int port = next++;
            boolean beginsBlock = port % BLOCK_SIZE == 0;
            try {
                var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                if (!beginsBlock) {
                    socket.close();
                    return port;
                }
                BLOCKS.add(socket);
            } catch (IOException _) {
                if (beginsBlock) {
                    next = port + BLOCK_SIZE;
                }
            }
        }
        throw new IllegalStateException("no free port below " + END + "; blocks of this JVM: " + BLOCKS.size());
    }
}
