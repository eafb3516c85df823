package dev.muster.net.overlay;

import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkPeer;
import dev.muster.api.NodeNetwork;
import dev.muster.api.PeerReport;
import dev.muster.api.network.ProbeRing;
import dev.muster.net.link.ArpProbes;
import dev.muster.net.link.EchoSocket;
import dev.muster.net.link.KernelException;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.OverlayBridge;
import dev.muster.net.plan.HostLiveness;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.PeerWatch;
import dev.muster.net.plan.ServicePlan;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Detects within a second which other hosts are unreachable. Probes go to the hosts' addresses in the ingress network,
 * so they take the same path as connections. The kernels of the hosts answer even while their daemons are down. A host
 * that does not answer a ping is also asked by ARP, because its settings or a firewall may drop pings.
 * The nodes that this one watches ({@link ProbeRing}) are always asked by ARP. Thread-safe.
 */
public final class HostProbes implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(HostProbes.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int MAX_NAMED_HOSTS = 100;

    /** With many hosts the pause grows: at most 2,500 probes leave each second. */
    private static final Duration PAUSE_PER_HOST = Duration.ofNanos(400_000);

    private final NetworkNamespace host;
    private final String link;
    private final Runnable changed;
    private final CountDownLatch closed = new CountDownLatch(1);
    private boolean started;
    private @Nullable ArpProbes arp;

    /** Address in the ingress network → data path address. */
    private volatile Map<Ipv4, String> targets = Map.of();

    /** By their addresses in the ingress network. */
    private volatile Map<Ipv4, NetworkPeer> watched = Map.of();

    private volatile Optional<PeerReport> peers = Optional.empty();
    private volatile Set<String> silent = Set.of();

    /** Runs {@code changed} on the probes' thread when {@link #silent} has changed. */
    public HostProbes(NetworkNamespace host, String link, Runnable changed) {
        this.host = host;
        this.link = link;
        this.changed = changed;
    }

    /** From now on, probes the other hosts that have serving tasks in these networks, and the watched nodes. */
    public synchronized void follow(Collection<NetworkTables> networks, Optional<OverlayBridge> ingressBridge) {
        var serving = networks.stream()
                .flatMap(network -> network.endpoints().values().stream())
                .filter(ServicePlan::takesClients)
                .map(NetworkEndpoint::getUnderlayAddress)
                .collect(Collectors.toSet());
        var next = new HashMap<Ipv4, String>();
        networks.stream().filter(NetworkTables::ingress).forEach(ingress -> {
            for (var peer : ingress.peers().values()) {
                if (serving.contains(peer.getUnderlayAddress())) {
                    next.put(InterfaceAddress.parse(peer.getAddress()).address(), peer.getUnderlayAddress());
                }
            }
            var own = next.remove(ingress.nodeAddress().address());
            next.values().removeIf(underlay -> underlay.equals(own));
        });
        boolean wasIdle = isIdle();
        targets = next;
        watched = ingressBridge.isEmpty() ? Map.of() : watched(networks);
        boolean begins = wasIdle && !isIdle();
        if (begins && !started) {
            var socket = EchoSocket.open(host, link);
            Thread.ofPlatform().daemon().name("host-probes").start(() -> run(socket));
            started = true;
        } else if (begins) {
            notifyAll();
        }
        if (arp != null && ingressBridge.filter(arp::uses).isEmpty()) {
            closeArp();
        }
        if (arp == null && !isIdle() && ingressBridge.isPresent()) {
            arp = new ArpProbes(host, ingressBridge.get());
        }
    }

    private static Map<Ipv4, NetworkPeer> watched(Collection<NetworkTables> networks) {
        var found = new TreeMap<Ipv4, NetworkPeer>();
        for (var network : networks) {
            if (network.ingress()) {
                var self = network.self().map(NetworkPeer::getNodeId).orElse("");
                ProbeRing.watched(network.peers(), self)
                        .forEach(peer -> found.put(
                                InterfaceAddress.parse(peer.getAddress()).address(), peer));
            }
        }
        return found;
    }

    private synchronized boolean isIdle() {
        return targets.isEmpty() && watched.isEmpty();
    }

    private synchronized void askByArp(Set<Ipv4> addresses) {
        if (arp != null) {
            arp.ask(addresses);
        }
    }

    private synchronized List<Ipv4> arpAnswers() {
        return arp == null ? List.of() : arp.answers();
    }

    private synchronized void closeArp() {
        if (arp != null) {
            arp.close();
            arp = null;
        }
    }

    /** The data path addresses of the hosts that do not answer. */
    public Set<String> silent() {
        return silent;
    }

    /** The probes' part of the node's description. */
    public NodeNetwork describe() {
        var network = NodeNetwork.newBuilder()
                .addAllSilentHosts(
                        silent.stream().sorted().limit(MAX_NAMED_HOSTS).toList());
        peers.ifPresent(network::setPeers);
        return network.build();
    }

    private void run(EchoSocket socket) {
        var liveness = new HostLiveness();
        var watch = new PeerWatch();
        var unanswered = new HashSet<Ipv4>();
        try (socket) {
            while (isOpen()) {
                var round = targets;
                var asked = socket.ask(round.keySet());
                var ring = watched;
                unanswered.addAll(ring.keySet());
                askByArp(unanswered);
                long pause = Math.max(PAUSE.toNanos(), PAUSE_PER_HOST.toNanos() * round.size());
                if (closed.await(pause, TimeUnit.NANOSECONDS)) {
                    return;
                }
                var answered = new HashSet<>(socket.answers());
                unanswered.clear();
                unanswered.addAll(round.keySet());
                unanswered.removeAll(answered);
                var byArp = arpAnswers();
                answered.addAll(byArp);
                var found = watch.round(ring, byArp, answered);
                peers = ring.isEmpty() ? Optional.empty() : Optional.of(found);
                report(hosts(round, liveness.round(asked, answered)));
                awaitWork();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (KernelException e) {
            LOG.log(System.Logger.Level.WARNING, "other hosts cannot be probed: " + e.getMessage());
            peers = Optional.empty();
            report(Set.of());
        }
    }

    private synchronized void awaitWork() throws InterruptedException {
        while (isIdle() && peers.isEmpty() && silent.isEmpty() && isOpen()) {
            wait();
        }
    }

    private boolean isOpen() {
        return closed.getCount() > 0;
    }

    /** A host that has joined again also has the address of its former node, which never answers. */
    private static Set<String> hosts(Map<Ipv4, String> targets, Set<Ipv4> silentAddresses) {
        var hosts = silentAddresses.stream().map(targets::get).collect(Collectors.toCollection(HashSet::new));
        if (!hosts.isEmpty()) {
            targets.forEach((address, underlay) -> {
                if (!silentAddresses.contains(address)) {
                    hosts.remove(underlay);
                }
            });
        }
        return Set.copyOf(hosts);
    }

    private void report(Set<String> now) {
        if (isOpen() && !now.equals(silent)) {
            silent = now;
            changed.run();
            LOG.log(
                    System.Logger.Level.INFO,
                    "hosts that do not respond, and get no new connections: {0}",
                    now.isEmpty() ? "none" : now);
        }
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        closeArp();
        notifyAll();
    }
}
