package dev.muster.net.preflight;

import dev.muster.api.Digests;
import dev.muster.api.PortProbeSpec;
import dev.muster.net.lb.HostTable.Target;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.tunnel.Tunnels;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * A checked {@link PortProbeSpec}. Pure.
 *
 * @param marker a hash of the seed, so that a caller cannot choose the bytes that are sent
 * @param ports the UDP ports of the tunnels
 */
record PortProbePlan(long marker, Ipv4 own, List<Ipv4> peers, List<Integer> ports, List<Target> endpoints) {
    private static final int MAX_PEERS = 32;

    /** Throws {@link RpcFailure} if the spec is invalid. */
    static PortProbePlan of(PortProbeSpec spec) {
        int port = spec.getDataPathPort();
        if (port < 1024 || port > 49151) {
            throw invalid("data path port " + port + " must be within 1024-49151");
        }
        if (spec.getPeersCount() == 0 || spec.getPeersCount() > MAX_PEERS || spec.getEndpointsCount() > 2 * MAX_PEERS) {
            throw invalid("a port check needs 1 to " + MAX_PEERS + " hosts, with up to two TCP ports each");
        }
        return new PortProbePlan(
                hash(spec.getSeed()),
                address(spec.getAddress()),
                spec.getPeersList().stream()
                        .map(PortProbePlan::address)
                        .distinct()
                        .toList(),
                Stream.concat(Stream.of(port), Tunnels.ports(port).stream()).toList(),
                spec.getEndpointsList().stream()
                        .map(PortProbePlan::endpoint)
                        .distinct()
                        .toList());
    }

    /** Each port of each peer. */
    List<Target> tunnels() {
        return peers.stream()
                .flatMap(peer -> ports.stream().map(port -> new Target(peer, port)))
                .toList();
    }

    private static Target endpoint(String text) {
        int colon = text.lastIndexOf(':');
        int port = text.matches(".*:[0-9]{1,5}") ? Integer.parseInt(text.substring(colon + 1)) : 0;
        if (port < 1 || port > 65535) {
            throw invalid("\"" + text + "\" is not IP:PORT");
        }
        return new Target(address(text.substring(0, colon)), port);
    }

    private static Ipv4 address(String text) {
        try {
            var address = Ipv4.parse(text);
            var inet = Inet4Address.ofLiteral(address.toString());
            if (inet.isAnyLocalAddress()
                    || inet.isLoopbackAddress()
                    || inet.isLinkLocalAddress()
                    || inet.isMulticastAddress()) {
                throw invalid(text + " is not an address by which the hosts of a cluster reach each other");
            }
            return address;
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static long hash(long seed) {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(seed).array();
        return ByteBuffer.wrap(Digests.sha256().digest(bytes)).getLong();
    }

    private static RpcFailure invalid(String message) {
        return new RpcFailure(RpcCode.INVALID_ARGUMENT, message);
    }
}
