package dev.muster.http;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of connections from a network, or of requests through a proxy: in total and for each address.
 * Thread-safe.
 */
public final class ConnectionLimits {
    static final int MAX = 1000;

    /** The limit for one address. All containers of a host share its address. */
    static final int MAX_OF_AN_ADDRESS = 200;

    private final Map<InetAddress, Integer> addresses = new HashMap<>();
    private int all;

    /** Counts a connection from this address. False if a limit has been reached. */
    public synchronized boolean enter(InetAddress from) {
        return addresses.getOrDefault(from, 0) < MAX_OF_AN_ADDRESS && enterByProxy(from);
    }

    /** Counts a connection from an address that many users share, so only the total limit applies. */
    synchronized boolean enterByProxy(InetAddress from) {
        if (all >= MAX) {
            return false;
        }
        all++;
        addresses.merge(from, 1, Integer::sum);
        return true;
    }

    public synchronized void leave(InetAddress from) {
        all--;
        addresses.computeIfPresent(from, (_, count) -> count > 1 ? count - 1 : null);
    }
}
