package dev.muster.worker.task;

import dev.muster.api.ContainerAttachment;
import dev.muster.api.Ipam;
import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeProblem;
import dev.muster.api.PortProtocol;
import dev.muster.api.Reason.Code;
import dev.muster.host.DurationText;
import dev.muster.host.StateLock;
import dev.muster.net.OverlayTables;
import dev.muster.net.SandboxNetwork;
import dev.muster.net.plan.HostRoutes;
import dev.muster.net.plan.LeaseTables;
import dev.muster.net.repair.OverlayException;
import dev.muster.net.repair.PreflightFinding;
import dev.muster.net.sandbox.Sandbox;
import dev.muster.net.sandbox.SandboxSpec;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The node's networks as tasks use them. A task's attachment waits until its networks are in force, so that tasks can
 * be prepared while tables are being programmed. Thread-safe.
 */
public final class TaskNetworks {
    private static final Logger LOG = System.getLogger(TaskNetworks.class.getName());

    /** As long as swarm waits for a node's attachments. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final StateLock lock = new StateLock();

    @Nullable
    private SandboxNetwork network;

    /** Sandboxes to remove that belong to an earlier process's network. The next network that is opened finds them. */
    private final Set<String> departed = new TreeSet<>();

    /** How many threads need the current network to stay. */
    private int users;

    private Set<String> inForce = Set.of();
    private Optional<OverlayTables> programmed = Optional.empty();
    private final RequiredAttachments attachments = new RequiredAttachments();
    private final LocalNetworks local = new LocalNetworks();
    private Set<Integer> reserved = Set.of();
    private Set<InetSocketAddress> closed = Set.of();
    private LeaseTables leases = LeaseTables.NONE;
    private volatile Optional<Path> leaseNamespace = Optional.empty();
    private volatile String dataPathAddress = "";
    private volatile BiConsumer<String, String> lost = (id, why) -> {};

    /** Sets or replaces the network, and closes the previous one. */
    public void use(SandboxNetwork next) {
        next.reserve(lock.read(() -> reserved));
        next.whenLost((id, why) -> lost.accept(id, why));
        next.define(LocalNetworks.usable(local.all()));
        try {
            leaseNamespace = next.programLeases(lock.read(() -> leases));
        } catch (OverlayException e) {
            // The network's own checks try again, and report it. Tasks need their networks now.
            LOG.log(Level.DEBUG, "the leases are not in force: {0}", e.getMessage());
        }
        swap(next);
        next.closeToContainers(lock.read(() -> closed));
        List<String> left;
        try (var _ = lock.hold()) {
            left = List.copyOf(departed);
            departed.clear();
        }
        for (var id : left) {
            try {
                next.detach(id);
            } catch (RuntimeException e) {
                // The removal is retried when the task is erased. Other tasks need their networks now.
                LOG.log(Level.WARNING, "could not remove the network of task " + id + ": " + e.getMessage());
            }
        }
    }

    /** Notes the address of this host that the current network uses. */
    public void openedOn(String address) {
        dataPathAddress = address;
    }

    /** Empty until a network was opened. */
    public String dataPathAddress() {
        return dataPathAddress;
    }

    /** Sets the listener that learns which tasks have permanently lost their network, and why. */
    void whenLost(BiConsumer<String, String> listener) {
        lost = listener;
    }

    /** Reserves the TCP ports on which other nodes reach this daemon, in this network and in later ones. */
    public void reserve(Set<Integer> tcpPorts) {
        try (var _ = lock.hold()) {
            reserved = Set.copyOf(tcpPorts);
        }
        current().ifPresent(network -> network.reserve(tcpPorts));
    }

    /** Blocks containers from reaching these TCP endpoints of hosts, in this network and in later ones. */
    public void closeToContainers(Set<InetSocketAddress> endpoints) {
        try (var _ = lock.hold()) {
            if (closed.equals(endpoints)) {
                return;
            }
            closed = Set.copyOf(endpoints);
        }
        current().ifPresent(network -> network.closeToContainers(endpoints));
    }

    /**
     * Applies this node's part in leases, in this network and in later ones. Call it from one thread only.
     *
     * @return false if no network is in place
     * @throws OverlayException if the kernel refuses
     */
    public boolean programLeases(LeaseTables tables) {
        lock.update(() -> leases = tables);
        var target = current();
        target.ifPresent(network -> leaseNamespace = network.programLeases(tables));
        return target.isPresent();
    }

    /** The pin of the network namespace in which guards run. It comes a moment after a guarded task is assigned. */
    public Optional<Path> leaseNamespace() {
        return leaseNamespace;
    }

    /** Closes the current network. Attachments wait for the next one. */
    public void close() {
        swap(null);
    }

    private void swap(@Nullable SandboxNetwork next) {
        SandboxNetwork former;
        try (var _ = lock.hold()) {
            awaitUsers();
            former = network;
            network = next;
            inForce = Set.of();
            programmed = Optional.empty();
            lock.signalAll();
        }
        if (former != null) {
            former.close();
        }
    }

    private void awaitUsers() {
        try {
            if (!lock.await(() -> users == 0, TIMEOUT)) {
                LOG.log(Level.WARNING, "closing the node's networks while they are being changed");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits until the first tables are in force, and keeps the network from being closed until the result is. The network is
     * replaced when the node enters or leaves a cluster.
     */
    public StateLock.Held keepOpen() throws InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            awaitTables();
            users++;
        }
        return () -> lock.update(() -> users--);
    }

    private Optional<SandboxNetwork> current() {
        return lock.read(() -> Optional.ofNullable(network));
    }

    /**
     * Programs the tables, then wakes the tasks that wait for their networks. Call it from one thread only.
     *
     * @throws OverlayException if part of it is refused; the rest is in force
     */
    public void program(OverlayTables tables) {
        var target = current();
        if (target.isEmpty()) {
            throw TaskFailure.temporary(
                    Code.NETWORK_FAILED, "no networks yet: the node has not received its cluster's settings");
        }
        try {
            target.get().program(tables);
        } finally {
            try (var _ = lock.hold()) {
                // Also after a refusal: most networks are in force, and attaching to the others reports its own error.
                inForce = tables.networks().keySet();
                programmed = Optional.of(tables);
                lock.signalAll();
            }
        }
    }

    public RequiredAttachments attachments() {
        return attachments;
    }

    public LocalNetworks local() {
        return local;
    }

    /** Makes these the networks of this host, in the kernel too. Changes must not overlap. */
    public void define(List<Network> all) {
        required().define(LocalNetworks.usable(all));
        local.set(all);
    }

    /** The routes of the host, without the one to the egress bridge. */
    public HostRoutes routes() {
        return required().routes();
    }

    private SandboxNetwork required() {
        return current()
                .orElseThrow(() -> TaskFailure.temporary(Code.NETWORK_FAILED, "the node's networks are being closed"));
    }

    /** The overlay networks that this node takes part in, by id. */
    public Map<String, NetworkAssignment> assigned() {
        return lock.read(() -> programmed.map(OverlayTables::networks).orElse(Map.of()));
    }

    /** Requests a stand-alone container's attachment from managers, and waits until its address is in force here. */
    public NetworkAttachment join(ContainerAttachment request) throws InterruptedException {
        var answer = attachments.acquire(request, TIMEOUT.dividedBy(2));
        var endpoint = await(tables -> tables.endpoints().stream()
                        .filter(one -> one.getTaskId().equals(answer.getEndpointId())
                                && one.getNetworkId().equals(answer.getNetworkId()))
                        .findFirst())
                .orElseThrow(() -> TaskFailure.temporary(
                        Code.NO_ADDRESS,
                        "no address in network " + request.getPlace().getNetworkId() + " within "
                                + DurationText.exact(TIMEOUT) + ": all of them may be in use"));
        return request.getPlace().toBuilder()
                .setNetworkId(endpoint.getNetworkId())
                .setAddress(endpoint.getAddress())
                .build();
    }

    /** Waits until the first tables are in force: before that, nothing can be attached. */
    public void awaitTables() throws InterruptedException {
        var _ = await(Optional::of)
                .orElseThrow(() -> TaskFailure.temporary(
                        Code.NETWORK_FAILED, "this node's networks are not ready: see the log of musterd"));
    }

    private <T> Optional<T> await(Function<OverlayTables, Optional<T>> find) throws InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            lock.await(() -> programmed.flatMap(find).isPresent(), TIMEOUT);
            return programmed.flatMap(find);
        }
    }

    public Sandbox attach(SandboxSpec spec, CpuGate gate) throws InterruptedException {
        if (!lock.await(() -> network != null && inForce.containsAll(ids(spec)), TIMEOUT)) {
            throw TaskFailure.fatal(
                    Code.NO_ADDRESS,
                    "node is missing network attachments, ip addresses may be exhausted: networks "
                            + String.join(", ", ids(spec)) + " did not become ready on this node within "
                            + DurationText.exact(TIMEOUT));
        }
        try (var _ = keepOpen()) {
            var target = required();
            return gate.pass(() -> target.attach(spec));
        }
    }

    Optional<Sandbox> relink(SandboxSpec spec) throws InterruptedException {
        try (var _ = keepOpen()) {
            return required().relink(spec);
        }
    }

    private static Set<String> ids(SandboxSpec spec) {
        return spec.attachments().stream()
                .map(NetworkAttachment::getNetworkId)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Removes a sandbox immediately, or as soon as a network is in place. */
    public void detach(String id) {
        SandboxNetwork target;
        try (var _ = lock.hold()) {
            target = network;
            if (target == null) {
                departed.add(id);
                return;
            }
        }
        target.detach(id);
    }

    /** The subnet of the network "bridge"; empty while no network is in place. */
    public Ipam egress() {
        var ipam = Ipam.newBuilder();
        current()
                .map(SandboxNetwork::egressGateway)
                .ifPresent(gateway -> ipam.addConfigsBuilder()
                        .setSubnet(gateway.subnet().toString())
                        .setGateway(gateway.address().toString()));
        return ipam.build();
    }

    /** A container's addresses in the networks of this host, by their ids. */
    public Map<String, NetworkAttachment> addresses(String id) {
        return current().map(network -> network.addresses(id)).orElse(Map.of());
    }

    /** See {@link SandboxNetwork#publishesOverIpv6}. */
    public boolean publishesOverIpv6(String id) {
        return current().filter(network -> network.publishesOverIpv6(id)).isPresent();
    }

    Set<String> sandboxes() {
        return current().map(SandboxNetwork::sandboxes).orElse(Set.of());
    }

    Optional<Set<Integer>> openPorts(String id, PortProtocol protocol) {
        return current().flatMap(network -> network.openPorts(id, protocol));
    }

    /** The data path addresses of the hosts that do not answer. */
    public Set<String> silentHosts() {
        return current().map(SandboxNetwork::silentHosts).orElse(Set.of());
    }

    /** Names the proxy's TCP ports to the current network. */
    public void admit(List<Integer> tcpPorts) {
        current().ifPresent(network -> network.admit(tcpPorts));
    }

    /** The network's description for managers and users. */
    public NodeNetwork describe() {
        return current().map(SandboxNetwork::describe).orElse(NodeNetwork.getDefaultInstance());
    }

    /** The other firewalls that drop the containers' packets at the moment; empty while the network is not open. */
    public Optional<List<PreflightFinding>> closedFirewalls() {
        return current().map(SandboxNetwork::closedFirewalls);
    }

    /** What the network cannot apply at the moment. */
    public List<NodeProblem> problems() {
        return current().map(SandboxNetwork::problems).orElse(List.of());
    }
}
