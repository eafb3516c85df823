package dev.muster.net.preflight;

import dev.muster.api.PortFault;
import dev.muster.api.PortProbeSpec;
import dev.muster.api.PortReport;
import dev.muster.host.Sleep;
import dev.muster.net.lb.HostTable.Target;
import dev.muster.net.lb.NftablesException;
import dev.muster.net.lb.PortProbeTable;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.Channel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * One host's side of the port check before a join. It sends datagrams to its peers' tunnel ports in rounds, records
 * theirs, and connects to TCP ports without sending anything. The module's {@code docs/port-check.md} explains why. Used
 * by one thread at a time.
 */
public final class PortProbe implements AutoCloseable {
    private static final Duration ROUND = Duration.ofMillis(100);

    /** A port counts as closed only if this many datagrams in a row are lost. */
    private static final int MIN_ROUNDS = 10;

    /** TCP repeats its first packet after one second, and after three. */
    private static final int PATIENT_ROUNDS = 40;

    /** Longer than a manager waits for its nodes. */
    private static final int MAX_ROUNDS = 900;

    private final PortProbePlan plan;
    private final PortProbeTable table;
    private final DatagramChannel sender;
    private final List<Channel> sockets;
    private final Map<Target, SocketChannel> connecting = new HashMap<>();
    private final Map<Target, String> connectErrors = new HashMap<>();
    private final Map<Target, String> sendErrors = new HashMap<>();
    private final Set<Target> sent = new HashSet<>();
    private int rounds;

    private PortProbe(PortProbePlan plan, PortProbeTable table, DatagramChannel sender, List<Channel> sockets) {
        this.plan = plan;
        this.table = table;
        this.sender = sender;
        this.sockets = sockets;
    }

    /**
     * Starts to record and to connect, in the namespace of the calling thread.
     *
     * @param listen TCP endpoints of this host that accept connections until the end
     * @throws RpcFailure if the spec is invalid, an address or a port cannot be used, or nftables lacks a feature
     */
    public static PortProbe open(PortProbeSpec spec, List<InetSocketAddress> listen) {
        var plan = PortProbePlan.of(spec);
        var sockets = new ArrayList<Channel>();
        String step = "send from " + plan.own();
        try {
            var sender = DatagramChannel.open(StandardProtocolFamily.INET);
            sockets.add(sender);
            // From an ephemeral port, as in VXLAN: no firewall can take the peer's datagrams for replies to these.
            sender.bind(socketAddress(new Target(plan.own(), 0))).configureBlocking(false);
            for (var endpoint : listen) {
                step = "listen on " + endpoint.getPort() + "/tcp";
                var listener = ServerSocketChannel.open(StandardProtocolFamily.INET);
                sockets.add(listener);
                listener.bind(endpoint);
            }
            var table = PortProbeTable.open(plan.marker(), plan.own(), plan.peers(), plan.ports());
            var probe = new PortProbe(plan, table, sender, sockets);
            plan.endpoints().forEach(probe::connect);
            return probe;
        } catch (IOException e) {
            sockets.forEach(PortProbe::close);
            throw new RpcFailure(RpcCode.FAILED_PRECONDITION, "the host cannot " + step + ": " + e.getMessage());
        } catch (NftablesException e) {
            sockets.forEach(PortProbe::close);
            throw new RpcFailure(RpcCode.UNIMPLEMENTED, "the host cannot record datagrams: " + e.getMessage());
        }
    }

    private void connect(Target endpoint) {
        try {
            var socket = SocketChannel.open(StandardProtocolFamily.INET);
            sockets.add(socket);
            socket.configureBlocking(false);
            socket.connect(socketAddress(endpoint));
            connecting.put(endpoint, socket);
        } catch (IOException e) {
            connectErrors.put(endpoint, String.valueOf(e.getMessage()));
        }
    }

    /** Sends until the condition holds. Returns false if the time limit comes first. */
    public boolean sendUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (rounds == MAX_ROUNDS) {
                return false;
            }
            round();
        }
        return true;
    }

    /** Sends for one more second, or up to four while something is missing. The peers must have begun to send. */
    public PortReport finish() {
        do {
            for (int i = 0; i < MIN_ROUNDS; i++) {
                round();
            }
        } while (rounds < PATIENT_ROUNDS
                && !(connecting.isEmpty() && table.passed().containsAll(plan.tunnels())));
        // In this order, a datagram that comes between the two lists cannot look dropped.
        var arrived = table.arrived();
        var passed = table.passed();
        var report = PortReport.newBuilder();
        for (var tunnel : plan.tunnels()) {
            if (!passed.contains(tunnel)) {
                var kind = arrived.contains(tunnel) ? PortFault.Kind.DROPPED_HERE : PortFault.Kind.NOT_ARRIVED;
                report.addFaults(fault(kind, tunnel, ""));
            }
            if (!sent.contains(tunnel)) {
                report.addFaults(fault(PortFault.Kind.NOT_SENT, tunnel, sendErrors.getOrDefault(tunnel, "no buffer")));
            }
        }
        for (var endpoint : plan.endpoints()) {
            if (connecting.containsKey(endpoint) || connectErrors.containsKey(endpoint)) {
                var reason = connectErrors.getOrDefault(endpoint, "no answer");
                report.addFaults(fault(PortFault.Kind.NOT_CONNECTED, endpoint, reason));
            }
        }
        return report.build();
    }

    private void round() {
        for (var tunnel : plan.tunnels()) {
            try {
                if (sender.send(PortProbeTable.payload(plan.marker()), socketAddress(tunnel)) > 0) {
                    sent.add(tunnel);
                }
            } catch (IOException e) {
                sendErrors.put(tunnel, String.valueOf(e.getMessage()));
            }
        }
        if (!Sleep.trySleep(ROUND)) {
            throw new RpcFailure(RpcCode.CANCELED, "the port check was interrupted");
        }
        connecting.entrySet().removeIf(attempt -> hasEnded(attempt.getKey(), attempt.getValue()));
        rounds++;
    }

    private boolean hasEnded(Target endpoint, SocketChannel socket) {
        try {
            if (!socket.finishConnect()) {
                return false;
            }
            socket.close();
        } catch (IOException e) {
            connectErrors.put(endpoint, String.valueOf(e.getMessage()));
        }
        return true;
    }

    private static PortFault.Builder fault(PortFault.Kind kind, Target target, String reason) {
        return PortFault.newBuilder()
                .setKind(kind)
                .setPeer(target.address().toString())
                .setPort(target.port())
                .setReason(reason);
    }

    private static InetSocketAddress socketAddress(Target target) {
        return new InetSocketAddress(Inet4Address.ofLiteral(target.address().toString()), target.port());
    }

    private static void close(Channel socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try (table) {
            sockets.forEach(PortProbe::close);
        }
    }
}
