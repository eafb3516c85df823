package dev.muster.node.host;

import java.net.InetSocketAddress;

/** An address and a port as users write them. */
public record HostPort(String host, int port) {
    public HostPort {
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " is not between 0 and 65535");
        }
    }

    /**
     * Parses user input.
     *
     * @param text {@code HOST}, {@code HOST:PORT} or {@code :PORT}
     * @throws IllegalArgumentException when the port is not a number
     */
    public static HostPort parse(String text, int defaultPort) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            return new HostPort(text, defaultPort);
        }
        String port = text.substring(colon + 1);
        if (!port.matches("\\d{1,5}")) {
            throw new IllegalArgumentException("'" + text + "' is not HOST:PORT");
        }
        return new HostPort(text.substring(0, colon), Integer.parseInt(port));
    }

    /**
     * The address to listen on; all addresses if no host is given.
     *
     * @param option the option and its value, for the message
     * @throws IllegalArgumentException if the host is unknown
     */
    public InetSocketAddress resolve(String option) {
        var address = new InetSocketAddress(host.isEmpty() ? "0.0.0.0" : host, port);
        if (address.isUnresolved()) {
            throw new IllegalArgumentException(option + ": cannot resolve the host " + host);
        }
        return address;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
