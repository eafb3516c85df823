package dev.muster.cli.transport;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** Passes bytes on between a pair of streams and the local daemon, until the daemon closes. */
public final class Relay {

    private static final int BUFFER_BYTES = 64 << 10;

    private Relay() {}

    /** Throws {@link UnreachableFailure} if there is no daemon. The end of {@code in} is passed on, too. */
    public static void run(DaemonAddress address, InputStream in, OutputStream out) throws IOException {
        if (!(address instanceof DaemonAddress.Local local)) {
            throw new UnreachableFailure("dial-stdio connects to a daemon on this host, not to " + address);
        }
        try (SocketChannel channel = UnixChannel.open(local)) {
            Thread.ofPlatform().daemon().name("dial-stdio").start(() -> send(in, channel));
            ByteBuffer piece = ByteBuffer.allocate(BUFFER_BYTES);
            while (channel.read(piece) >= 0) {
                out.write(piece.array(), 0, piece.position());
                out.flush();
                piece.clear();
            }
        }
    }

    private static void send(InputStream in, SocketChannel channel) {
        byte[] piece = new byte[BUFFER_BYTES];
        try {
            for (int number = in.read(piece); number >= 0; number = in.read(piece)) {
                ByteBuffer outgoing = ByteBuffer.wrap(piece, 0, number);
                while (outgoing.hasRemaining()) {
                    channel.write(outgoing);
                }
            }
            channel.shutdownOutput();
        } catch (IOException _) {
            // One side has closed, so the other direction ends too.
        }
    }
}
