package dev.muster.cli.transport;

import dev.muster.api.text.LetterCase;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A TLS connection over the network. No TLS class is loaded before the first such connection. */
final class TlsConnection implements Connection {

    /** The connect timeout. A daemon that does not answer in this time is down, or a firewall drops the packets. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final DaemonAddress.Remote address;
    private final SSLSocket socket;
    private final InputStream input;
    private boolean answered;

    private TlsConnection(DaemonAddress.Remote address, SSLSocket socket) throws IOException {
        this.address = address;
        this.socket = socket;
        this.input = new BufferedInputStream(new Explained(socket.getInputStream()), 16 << 10);
    }

    static TlsConnection connect(DaemonAddress.Remote address, Duration timeout) throws IOException {
        var factory = TlsCredentials.context(address.tls()).getSocketFactory();
        Duration first = timeout.compareTo(CONNECT_TIMEOUT) < 0 ? timeout : CONNECT_TIMEOUT;
        Socket plain = dial(address, first);
        try {
            plain.setSoTimeout((int) first.toMillis());
            SSLSocket socket = (SSLSocket) factory.createSocket(plain, address.host(), address.port(), true);
            if (address.tls().verified()) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
            }
            socket.startHandshake();
            socket.setSoTimeout((int) timeout.toMillis());
            return new TlsConnection(address, socket);
        } catch (IOException failure) {
            plain.close();
            throw explain(address, failure);
        }
    }

    /** Connects to the first address of the host that answers. */
    private static Socket dial(DaemonAddress.Remote address, Duration timeout) throws IOException {
        try {
            return dial(List.of(InetAddress.getAllByName(address.host())), address.port(), timeout);
        } catch (IOException failure) {
            throw explain(address, failure);
        }
    }

    static Socket dial(List<InetAddress> hosts, int port, Duration timeout) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(hosts.getFirst(), port), (int) timeout.toMillis());
            return socket;
        } catch (IOException failure) {
            socket.close();
            if (hosts.size() == 1) {
                throw failure;
            }
            return dial(hosts.subList(1, hosts.size()), port, timeout);
        }
    }

    /** Says what to do about known failures, which the JDK tells apart only by their text. Others stay unchanged. */
    private static IOException explain(DaemonAddress.Remote address, IOException failure) {
        String reason = String.valueOf(failure.getMessage());
        String to = "Cannot connect to the Muster daemon at " + address;
        if (failure instanceof UnknownHostException) {
            throw new UnreachableFailure(to + ": cannot resolve the host name " + address.host());
        }
        boolean silent = reason.equals("Read timed out");
        if (silent || reason.contains("Unsupported or unrecognized SSL message")) {
            throw new UnreachableFailure(to + ": the server there does not use TLS; it may use plain HTTP");
        }
        if (failure instanceof ConnectException || failure instanceof SocketTimeoutException) {
            throw new UnreachableFailure(
                    to + ": " + LetterCase.lower(reason)
                            + ". Does musterd there listen on this port (--docker-addr), and is the port open in the firewall?");
        }
        if (failure.getCause() instanceof CertificateException certificate) {
            throw new UnreachableFailure(to + ": " + certificate.getMessage());
        }
        if (failure instanceof SSLException && reason.contains("fatal alert")) {
            throw new UnreachableFailure(to + ": it rejects " + shown(address) + " (" + reason + ")");
        }
        return failure;
    }

    private static String shown(DaemonAddress.Remote address) {
        return address.tls()
                .certificate()
                .map(file -> "the client's certificate, " + file)
                .orElse("clients without a certificate: specify yours with --tlscert and --tlskey");
    }

    /**
     * Reports a connection that ends before the first response as a probable refusal whose reason was lost. Other
     * failures stay unchanged.
     */
    private IOException end(IOException failure) {
        if (answered) {
            return failure;
        }
        throw new UnreachableFailure("The Muster daemon at " + address
                + " closed the connection without a response. It may be rejecting " + shown(address));
    }

    /**
     * Explains read failures: a daemon refuses the client's certificate only after the client has finished its
     * handshake.
     */
    private final class Explained extends BlockInput {
        private final InputStream encrypted;

        private Explained(InputStream encrypted) {
            this.encrypted = encrypted;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                int number = encrypted.read(target, offset, length);
                if (number < 0 && !answered) {
                    throw end(new EOFException());
                }
                answered = true;
                return number;
            } catch (SSLException failure) {
                throw explain(address, failure);
            } catch (SocketException failure) {
                throw end(failure);
            } catch (SocketTimeoutException _) {
                throw new IOException("no response within " + socket.getSoTimeout() / 1000 + " s");
            }
        }
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        try {
            socket.getOutputStream().write(bytes);
        } catch (SocketException failure) {
            throw end(failure);
        }
    }

    @Override
    public void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public void waitForever() {
        try {
            socket.setSoTimeout(0);
        } catch (IOException _) {
            // The connection is closed: the next read reports that.
        }
    }

    @Override
    public boolean isReusable() {
        return true;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // Nothing can be done about a failure to close.
        }
    }
}
