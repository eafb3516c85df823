package dev.muster.manager.consensus.membership;

import dev.muster.pki.ManagerAddress;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.TlsContexts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * Checks that a manager is reachable before the group relies on its address: an unreachable member would raise the size of the majority
 * without helping to form it. Any thread; blocks for seconds at most.
 */
public final class ManagerProbe {
    private static final int TIMEOUT_MILLIS = 5_000;

    private final TlsContexts tls;

    public ManagerProbe(TlsContexts tls) {
        this.tls = tls;
    }

    /** Why the node does not answer at the address, as a manager of this cluster; empty if it does. */
    Optional<String> problem(String nodeId, String address) {
        try {
            var found = identify(address, Optional.empty());
            return found.equals(nodeId) ? Optional.empty() : Optional.of(address + " is node " + found);
        } catch (IOException e) {
            return Optional.of(address + " does not respond: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * The node id of the manager of this cluster at HOST:PORT.
     *
     * @param from the IP address of this host to connect from; empty for any
     * @throws IOException if no such manager answers
     */
    public String identify(String address, Optional<String> from) throws IOException {
        var manager = ManagerAddress.parse(address);
        try (var plain = new Socket()) {
            var context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {tls.keyManager()}, new TrustManager[] {tls.managersOnly()}, null);
            if (from.isPresent()) {
                plain.bind(new InetSocketAddress(from.get(), 0));
            }
            plain.connect(new InetSocketAddress(manager.host(), manager.port()), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            return answering(context, plain, manager)
                    .orElseThrow(() -> new IOException("its certificate names no node"))
                    .nodeId();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }

    private static Optional<PeerIdentity> answering(SSLContext context, Socket plain, ManagerAddress manager)
            throws IOException {
        try (var socket =
                (SSLSocket) context.getSocketFactory().createSocket(plain, manager.host(), manager.port(), false)) {
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return PeerIdentity.of(socket.getSession());
        }
    }
}
