package dev.muster.worker.storage;

import dev.muster.pki.PeerIdentity;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * Streams over TLS on a socket, with the same few buffers for all bytes. After the handshake, one platform thread may
 * send while another receives. A stream that is cut off just ends: its reader must know whether it is complete, as rsync
 * does. Failures of the connection are {@link CopySource.Unavailable}.
 */
final class TlsStream implements AutoCloseable {
    /** What a pipe holds. */
    private static final int CHUNK_BYTES = 64 << 10;

    /** Room for a chunk and for one more record of the largest size. */
    private static final int BUFFER_BYTES = CHUNK_BYTES + (17 << 10);

    private final BlockingSocket socket;
    private final SSLEngine engine;

    // Between calls, each of these is ready to be filled.
    private final ByteBuffer outgoing = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final ByteBuffer incoming = ByteBuffer.allocateDirect(CHUNK_BYTES);
    private final ByteBuffer decrypted = ByteBuffer.allocateDirect(BUFFER_BYTES);

    /** Closing does not close the socket. */
    TlsStream(BlockingSocket socket, SslContext tls) {
        this.socket = socket;
        this.engine = tls.newEngine(ByteBufAllocator.DEFAULT);
    }

    /** Fails unless the other end has that node's certificate. */
    void handshake(String peerId) throws CopySource.Unavailable {
        socket.block();
        try {
            engine.beginHandshake();
        } catch (SSLException e) {
            throw failure(e);
        }
        for (var next = engine.getHandshakeStatus(); next != HandshakeStatus.NOT_HANDSHAKING; ) {
            if (next == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (next == HandshakeStatus.NEED_WRAP) {
                write(ByteBuffer.allocate(0));
            } else if (!decrypt()
                    && engine.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP
                    && !socket.read(incoming)) {
                throw new CopySource.Unavailable("the connection has ended during its handshake");
            }
            next = engine.getHandshakeStatus();
        }
        if (PeerIdentity.of(engine.getSession())
                .filter(peer -> peer.nodeId().equals(peerId))
                .isEmpty()) {
            throw new CopySource.Unavailable("the connection is not from node " + peerId);
        }
    }

    /** Sends all of the stream, and then its end. */
    void send(InputStream from) throws IOException {
        var bytes = new byte[CHUNK_BYTES];
        var plain = ByteBuffer.allocateDirect(CHUNK_BYTES);
        for (int count = from.read(bytes); count >= 0; count = from.read(bytes)) {
            write(plain.clear().put(bytes, 0, count).flip());
        }
        socket.shutdownOutput();
    }

    /** Passes on all that the peer sends. */
    void receive(OutputStream to) throws IOException {
        var bytes = new byte[BUFFER_BYTES];
        do {
            boolean more = true;
            while (more) {
                more = decrypt();
            }
            int count = decrypted.position();
            decrypted.get(0, bytes, 0, count).clear();
            to.write(bytes, 0, count);
            to.flush();
        } while (socket.read(incoming));
    }

    private void write(ByteBuffer plain) throws CopySource.Unavailable {
        try {
            do {
                requireOpen(engine.wrap(plain, outgoing));
            } while (plain.hasRemaining());
        } catch (SSLException e) {
            throw failure(e);
        }
        socket.write(outgoing.flip());
        outgoing.clear();
    }

    /** Takes the next record; false if it has not arrived. */
    private boolean decrypt() throws CopySource.Unavailable {
        try {
            var result = requireOpen(engine.unwrap(incoming.flip(), decrypted));
            incoming.compact();
            return result.bytesConsumed() + result.bytesProduced() > 0;
        } catch (SSLException e) {
            throw failure(e);
        }
    }

    private static SSLEngineResult requireOpen(SSLEngineResult result) throws SSLException {
        if (result.getStatus() == Status.CLOSED || result.getStatus() == Status.BUFFER_OVERFLOW) {
            throw new SSLException(result.getStatus().name());
        }
        return result;
    }

    private static CopySource.Unavailable failure(SSLException cause) {
        return new CopySource.Unavailable("TLS has failed: " + cause.getMessage());
    }

    @Override
    public void close() {
        ReferenceCountUtil.release(engine);
    }
}
