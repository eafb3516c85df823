package dev.muster.cli.transport;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Where the daemon is, as {@code -H} names it. */
public sealed interface DaemonAddress {

    /** The default address of {@code musterd}. */
    String DEFAULT = "unix:///run/muster/muster.sock";

    /** A daemon on this host, with the path of its unix socket. */
    record Local(String socket) implements DaemonAddress {
        @Override
        public String toString() {
            return UNIX + socket;
        }
    }

    /** A daemon that is reached over TCP. TLS is required. */
    record Remote(String host, int port, TlsFiles tls) implements DaemonAddress {
        @Override
        public String toString() {
            return TCP + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /**
     * A daemon on a host that is reached with ssh.
     *
     * @param user empty for ssh's default
     * @param port empty for ssh's default
     * @param socket empty for the default of {@code muster} on that host
     */
    record Ssh(String user, String host, String port, String socket) implements DaemonAddress {
        @Override
        public String toString() {
            String at = user.isEmpty() ? "" : user + "@";
            String name = host.contains(":") ? "[" + host + "]" : host;
            return SSH + at + name + (port.isEmpty() ? "" : ":" + port) + socket;
        }
    }

    /**
     * A daemon behind the standard input and output of a program, which ends in {@code muster system dial-stdio}.
     *
     * @param name its host, for messages
     */
    record Piped(String name, List<String> command) implements DaemonAddress {
        @Override
        public String toString() {
            return name;
        }
    }

    String UNIX = "unix://";
    String TCP = "tcp://";
    String SSH = "ssh://";

    /** Docker's port for TLS. */
    int TLS_PORT = 2376;

    /**
     * Parses an address that a user wrote.
     *
     * @param tls the files for a TCP address, if the user wants TLS
     */
    static DaemonAddress parse(String host, Optional<TlsFiles> tls) {
        if (host.startsWith(UNIX) && host.length() > UNIX.length()) {
            return new Local(
                    URLDecoder.decode(host.substring(UNIX.length()).replace("+", "%2B"), StandardCharsets.UTF_8));
        }
        if (host.startsWith("/")) {
            return new Local(host);
        }
        if (host.startsWith(SSH)) {
            return ssh(host, Authority.parse(host, host.substring(SSH.length())));
        }
        if (host.startsWith(TCP) || host.matches("[^/]*:[0-9]+")) {
            return remote(host, Authority.parse(host, host.startsWith(TCP) ? host.substring(TCP.length()) : host), tls);
        }
        throw new UnreachableFailure("unable to parse docker host `" + host
                + "`: expected unix:///PATH, tcp://HOST:PORT or ssh://[USER@]HOST");
    }

    private static DaemonAddress remote(String text, Authority authority, Optional<TlsFiles> tls) {
        if (!authority.path().isEmpty() || !authority.user().isEmpty()) {
            throw new UnreachableFailure("unable to parse docker host `" + text + "`: expected tcp://HOST:PORT");
        }
        TlsFiles files = tls.orElseThrow(() -> new UnreachableFailure(
                "host " + text + ": use --tlsverify, with your certificates in ~/.docker. Without TLS, anyone who can"
                        + " reach the port would control the host"));
        String host = authority.host().isEmpty() ? "localhost" : authority.host();
        return new Remote(host, authority.port().isEmpty() ? TLS_PORT : Integer.parseInt(authority.port()), files);
    }

    private static DaemonAddress ssh(String text, Authority authority) {
        if (authority.host().isEmpty() || authority.user().contains(":")) {
            throw new UnreachableFailure("unable to parse docker host `" + text
                    + "`: expected ssh://[USER@]HOST[:PORT][/SOCKET], without a password");
        }
        String path = authority.path().equals("/") ? "" : authority.path();
        return new Ssh(authority.user(), authority.host(), authority.port(), path);
    }
}
