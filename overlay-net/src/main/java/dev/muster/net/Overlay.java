package dev.muster.net;

import static dev.muster.net.repair.KernelErrors.attempt;
import static dev.muster.net.repair.KernelErrors.tolerate;
import static dev.muster.net.repair.KernelErrors.translated;

import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeProblem;
import dev.muster.api.PortProtocol;
import dev.muster.net.bridge.BridgeNetwork;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.host.HostSide;
import dev.muster.net.lease.LeaseLink;
import dev.muster.net.link.KernelException;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.overlay.HostProbes;
import dev.muster.net.overlay.LocalNetwork;
import dev.muster.net.overlay.LocalNetworks;
import dev.muster.net.plan.HostRoutes;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.LeaseTables;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.preflight.Preflight;
import dev.muster.net.repair.OverlayException;
import dev.muster.net.repair.Part;
import dev.muster.net.repair.PreflightFinding;
import dev.muster.net.repair.Problems;
import dev.muster.net.repair.RepairLoop;
import dev.muster.net.sandbox.LostSandboxes;
import dev.muster.net.sandbox.Sandbox;
import dev.muster.net.sandbox.SandboxListeners;
import dev.muster.net.sandbox.SandboxResolver;
import dev.muster.net.sandbox.SandboxSpec;
import dev.muster.net.sandbox.Sandboxes;
import dev.muster.net.tunnel.Tunnels;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * This node's part of all overlay networks; there is one per daemon. Everything that it creates lives in the kernel and
 * outlives the daemon, and {@link #open} adopts it again. Thread-safe: changes run one at a time.
 */
public final class Overlay implements SandboxNetwork {
    private static final System.Logger LOG = System.getLogger(Overlay.class.getName());

    private final ReentrantLock lock = new ReentrantLock();
    private final LostSandboxes losses = new LostSandboxes();
    private final Problems problems = new Problems();
    private final NetworkNamespace hostNamespace;
    private final HostSide host;
    private final Tunnels tunnels;
    private final LocalNetworks networks;
    private final Sandboxes sandboxes;
    private final SandboxListeners listeners;
    private final LeaseLink leases;
    private final PeriodicChecks checks;
    private final RepairLoop repairLoop;
    private final HostProbes probes;
    private OverlayTables desiredTables = OverlayTables.EMPTY;
    private boolean programmed;
    private boolean closed;

    private Overlay(
            OverlayConfig config,
            NetworkNamespace hostNamespace,
            HostSide host,
            SandboxResolver resolver,
            InstantSource clock,
            LongSupplier nanoClock,
            RandomGenerator random) {
        this.hostNamespace = hostNamespace;
        this.host = host;
        var pins = new NamespacePins(config.pins());
        var hostEnd = new Tunnels.HostEnd(
                config.runDir(),
                config.prefix(),
                hostNamespace,
                host.links().socket(),
                config.underlay(),
                host.path()::mtu);
        this.tunnels = new Tunnels(hostEnd, pins, clock, random);
        this.networks = new LocalNetworks(config, pins, hostEnd, tunnels);
        this.listeners = new SandboxListeners(pins);
        this.leases = new LeaseLink(pins, host, config.underlay());
        this.repairLoop = new RepairLoop(lock, nanoClock, this::round, problems);
        this.probes = new HostProbes(hostNamespace, host.links().ingressLink(), this::hostsChanged);
        this.sandboxes = new Sandboxes(config, host, networks, resolver, losses);
        this.checks = new PeriodicChecks(host, tunnels, networks, sandboxes, leases);
    }

    /**
     * Adopts what an earlier daemon left.
     *
     * @param resolver keeps its names until the first {@link #program}, and is not closed with the overlay
     * @param nanoClock monotonic, nanoseconds
     * @param random for keys: must not be guessable
     * @throws OverlayException if the host lacks what is needed; {@link #preflight} tells all of it in one report
     */
    public static Overlay open(
            OverlayConfig config,
            SandboxResolver resolver,
            InstantSource clock,
            LongSupplier nanoClock,
            RandomGenerator random) {
        return translated(() -> {
            var namespace = config.openHost();
            HostSide host;
            try {
                host = HostSide.open(config, namespace);
            } catch (RuntimeException e) {
                namespace.close();
                throw e;
            }
            var overlay = new Overlay(config, namespace, host, resolver, clock, nanoClock, random);
            try {
                overlay.sandboxes.adopt();
                overlay.tunnels.start();
                overlay.repairLoop.start();
                return overlay;
            } catch (RuntimeException e) {
                overlay.close();
                throw e;
            }
        });
    }

    @Override
    public void program(OverlayTables tables) {
        locked(() -> {
            desiredTables = tables;
            var found = enforce().stream().map(NodeProblem::getMessage).toList();
            if (!found.isEmpty()) {
                throw OverlayException.temporary("not all networks are set up: " + String.join("; ", found));
            }
        });
    }

    @Override
    public Optional<Path> programLeases(LeaseTables tables) {
        return underLock(() -> translated(() -> leases.program(tables)));
    }

    private List<NodeProblem> enforce() {
        var found = new ArrayList<NodeProblem>();
        var silent = probes.silent();
        var indexed = desiredTables.avoiding(silent).index();
        indexed.problems()
                .forEach(why -> found.add(Part.of("the managers' tables").failed(why)));
        var desired = indexed.byId();
        var attached = sandboxes.attachments();
        networks.drop(desired, attached, found);
        attempt(found, PeriodicChecks.LEASES, () -> leases.yieldTo(desired.values()));
        attempt(found, LocalNetworks.encryption(desired.values()), () -> networks.encrypt(desired));
        for (var network : desired.values()) {
            attempt(found, Part.ofNetwork(network), () -> networks.program(network, attached));
        }
        attempt(
                found,
                Part.ofNetworks(
                        "published ports",
                        desired.values().stream().filter(NetworkTables::ingress).toList()),
                () -> host.program(networks.ingress(), networks.peers(), networks.anyEncrypted()));
        networks.endLostStreams(silent, found);
        if (networks.takeNeedCheck() || !programmed) {
            checks.run(found);
        }
        sandboxes.updateEntries(found);
        programmed = true;
        sandboxes.updateNames();
        tolerate(
                "probes of other hosts",
                () -> probes.follow(desired.values(), networks.ingress().map(LocalNetwork::bridge)));
        problems.found(Problems.Source.TABLES, found);
        problems.found(Problems.Source.MTU, networks.mtuProblems());
        return found;
    }

    private void hostsChanged() {
        locked(() -> {
            if (!closed) {
                enforce();
            }
        });
    }

    @Override
    public List<NodeProblem> problems() {
        return Stream.concat(problems.all().stream(), host.unservedPorts().stream())
                .toList();
    }

    @Override
    public List<PreflightFinding> closedFirewalls() {
        return host.closedFirewalls();
    }

    @Override
    public NodeNetwork describe() {
        return tunnels.describe().toBuilder()
                .mergeFrom(host.describe())
                .mergeFrom(probes.describe())
                .build();
    }

    @Override
    public Set<String> silentHosts() {
        return probes.silent();
    }

    @Override
    public void admit(List<Integer> tcpPorts) {
        host.admit(tcpPorts);
    }

    /** The checks of the next round. They include another attempt at the tables, if the last one was incomplete. */
    private List<RepairLoop.Check> round() {
        var round = checks.all();
        round.addFirst(new RepairLoop.Check(Part.of("the link to the other hosts"), () -> {
            followLink();
            return false;
        }));
        if (programmed
                && !(sandboxes.entriesUpdated()
                        && problems.of(Problems.Source.TABLES).isEmpty())) {
            round.add(new RepairLoop.Check(Part.ofHost("networks"), () -> {
                enforce();
                return false;
            }));
        }
        return round;
    }

    private void followLink() {
        if (host.path().check() && programmed) {
            enforce();
        }
    }

    /** Runs all checks now. Failed repairs are retried later. */
    void check() {
        locked(() -> {
            followLink();
            checks.run(new ArrayList<>());
        });
    }

    @Override
    public void whenLost(BiConsumer<String, String> listener) {
        losses.listen(listener);
    }

    @Override
    public Sandbox attach(SandboxSpec spec) {
        return underLock(() -> {
            var present = sandboxes.find(spec.id());
            if (present.isPresent()) {
                return present.get();
            }
            if (!programmed) {
                throw OverlayException.temporary("no tables have been programmed yet");
            }
            return translated(() -> {
                try {
                    return sandboxes.build(spec);
                } catch (KernelException e) {
                    LOG.log(System.Logger.Level.WARNING, "checking the networks before retrying: " + e.getMessage());
                    check();
                    return sandboxes.build(spec);
                }
            });
        });
    }

    @Override
    public void detach(String id) {
        change(() -> sandboxes.detach(id));
        listeners.forget(id);
    }

    @Override
    public Optional<Sandbox> relink(SandboxSpec spec) {
        return underLock(() -> translated(() -> sandboxes.relink(spec)));
    }

    @Override
    public void define(List<Network> local) {
        change(() -> host.define(local.stream().map(BridgeNetwork::new).toList()));
    }

    @Override
    public HostRoutes routes() {
        return underLock(() -> translated(host.links()::routes));
    }

    @Override
    public InterfaceAddress egressGateway() {
        return host.egress().gateway();
    }

    @Override
    public Map<String, NetworkAttachment> addresses(String id) {
        return underLock(() -> sandboxes.addresses(id));
    }

    @Override
    public boolean publishesOverIpv6(String id) {
        return underLock(() -> sandboxes.publishesOverIpv6(id));
    }

    private void change(Runnable change) {
        locked(() -> translated(() -> {
            change.run();
            return true;
        }));
    }

    private void locked(Runnable work) {
        underLock(() -> {
            work.run();
            return true;
        });
    }

    private <T> T underLock(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void reserve(Set<Integer> tcpPorts) {
        locked(() -> tolerate("the daemon's own ports", () -> host.reserve(tcpPorts)));
    }

    @Override
    public void closeToContainers(Set<InetSocketAddress> endpoints) {
        locked(() -> tolerate("endpoints closed to containers", () -> host.close(endpoints)));
    }

    @Override
    public Optional<Set<Integer>> openPorts(String id, PortProtocol protocol) {
        return listeners.of(id, protocol);
    }

    @Override
    public Set<String> sandboxes() {
        return underLock(sandboxes::ids);
    }

    /** Containers keep their networks. */
    @Override
    public void close() {
        locked(() -> {
            closed = true;
            probes.close();
            repairLoop.close();
            leases.close();
            listeners.close();
            networks.close();
            tunnels.close();
            host.close();
            hostNamespace.close();
        });
    }

    /** Lists what the host lacks, after trying to load kernel modules. Empty if the host is ready. */
    public static List<PreflightFinding> preflight(OverlayConfig config) {
        return Preflight.of(config);
    }

    /** Throws {@link OverlayException} if another program, such as Docker's swarm, uses the data path port. */
    public static void requireFreePort(OverlayConfig config) {
        Preflight.requireFreePort(config);
    }

    /** Removes everything that any overlay with this configuration has made. None may be open. */
    public static void destroyAll(OverlayConfig config) {
        Removal.all(config);
    }
}
