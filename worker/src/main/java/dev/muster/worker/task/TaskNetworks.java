package dev.muster.worker.task;

import dev.muster.api.ContainerAttachment;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeProblem;
import dev.muster.api.PortProtocol;
import dev.muster.net.OverlayTables;
import dev.muster.net.PreflightFinding;
import dev.muster.net.Sandbox;
import dev.muster.net.SandboxSpec;
import dev.muster.net.plan.InterfaceAddress;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The node's networks as tasks use them. A task's attachment waits until its networks are in force, so that tasks can
 * be prepared while tables are being programmed. Thread-safe.
 */
public final class TaskNetworks {
    private static final Logger LOG = System.getLogger(TaskNetworks.class.getName());

    /** As long as swarm waits for a node's attachments. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    @Nullable
    private SandboxNetwork network;

    /** Sandboxes to remove that belong to an earlier process's network. The next network that is opened finds them. */
    private final Set<String> departed = new TreeSet<>();

    private Set<String> inForce = Set.of();
    private Optional<OverlayTables> programmed = Optional.empty();
    private final RequiredAttachments wishes = new RequiredAttachments();
    private Set<Integer> reserved = Set.of();
    private Set<InetSocketAddress> closed = Set.of();
    private volatile BiConsumer<String, String> lost = (id, why) -> {};

    /** Sets or replaces the network, and closes the previous one. */
    public void use(SandboxNetwork next) {
        next.reserve(reserved());
        next.whenLost((id, why) -> lost.accept(id, why));
        swap(next);
        next.closeToContainers(closed());
        List<String> left;
        lock.lock();
        try {
            left = List.copyOf(departed);
            departed.clear();
        } finally {
            lock.unlock();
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

    /** Sets the listener that learns which tasks have permanently lost their network, and why. */
    void whenLost(BiConsumer<String, String> listener) {
        lost = listener;
    }

    /** Reserves the TCP ports on which other nodes reach this daemon, in this network and in later ones. */
    public void reserve(Set<Integer> tcpPorts) {
        lock.lock();
        try {
            reserved = Set.copyOf(tcpPorts);
        } finally {
            lock.unlock();
        }
        current().ifPresent(network -> network.reserve(tcpPorts));
    }

    /** Blocks containers from reaching these TCP endpoints of hosts, in this network and in later ones. */
    public void closeToContainers(Set<InetSocketAddress> endpoints) {
        lock.lock();
        try {
            if (closed.equals(endpoints)) {
                return;
            }
            closed = Set.copyOf(endpoints);
        } finally {
            lock.unlock();
        }
        current().ifPresent(network -> network.closeToContainers(endpoints));
    }

    private Set<InetSocketAddress> closed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    private Set<Integer> reserved() {
        lock.lock();
        try {
            return reserved;
        } finally {
            lock.unlock();
        }
    }

    /** Closes the current network. Attachments wait for the next one. */
    public void close() {
        swap(null);
    }

    private void swap(@Nullable SandboxNetwork next) {
        SandboxNetwork former;
        lock.lock();
        try {
            former = network;
            network = next;
            inForce = Set.of();
            programmed = Optional.empty();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (former != null) {
            former.close();
        }
    }

    private Optional<SandboxNetwork> current() {
        lock.lock();
        try {
            return Optional.ofNullable(network);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Programs the tables, then wakes the tasks that wait for their networks. Call it from one thread only.
     *
     * @throws dev.muster.net.OverlayException if part of it is refused; the rest is in force
     */
    public void program(OverlayTables tables) {
        var target = current();
        if (target.isEmpty()) {
            throw TaskFailure.temporary("no networks yet: the node has not been told its cluster's settings");
        }
        try {
            target.get().program(tables);
        } finally {
            lock.lock();
            try {
                // Also after a refusal: most networks are in force, and attaching to the others reports its own error.
                inForce = tables.networks().keySet();
                programmed = Optional.of(tables);
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    public RequiredAttachments wishes() {
        return wishes;
    }

    /** The overlay networks that this node takes part in, by id. */
    public Map<String, NetworkAssignment> assigned() {
        lock.lock();
        try {
            return programmed.map(OverlayTables::networks).orElse(Map.of());
        } finally {
            lock.unlock();
        }
    }

    /** Requests a stand-alone container's attachment from managers, and waits until its address is in force here. */
    public NetworkAttachment join(ContainerAttachment wish) throws InterruptedException {
        var answer = wishes.ask(wish, TIMEOUT.dividedBy(2));
        var endpoint = await(tables -> tables.endpoints().stream()
                        .filter(one -> one.getTaskId().equals(answer.getEndpointId())
                                && one.getNetworkId().equals(answer.getNetworkId()))
                        .findFirst())
                .orElseThrow(() -> TaskFailure.temporary(
                        "no address in network " + wish.getPlace().getNetworkId() + " within " + TIMEOUT.toSeconds()
                                + " s: all of them may be in use"));
        return wish.getPlace().toBuilder()
                .setNetworkId(endpoint.getNetworkId())
                .setAddress(endpoint.getAddress())
                .build();
    }

    /** Waits until the first tables are in force: before that, nothing can be attached. */
    public void awaitTables() throws InterruptedException {
        var _ = await(Optional::of)
                .orElseThrow(() -> TaskFailure.temporary("this node's networks are not ready: see the log of musterd"));
    }

    private <T> Optional<T> await(Function<OverlayTables, Optional<T>> find) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = TIMEOUT.toNanos();
            while (left > 0 && programmed.flatMap(find).isEmpty()) {
                left = changed.awaitNanos(left);
            }
            return programmed.flatMap(find);
        } finally {
            lock.unlock();
        }
    }

    Sandbox attach(SandboxSpec spec, CpuGate gate) throws InterruptedException {
        long left = TIMEOUT.toNanos();
        lock.lockInterruptibly();
        try {
            while (network == null || !inForce.containsAll(ids(spec))) {
                if (left <= 0) {
                    throw TaskFailure.fatal(
                            "node is missing network attachments, ip addresses may be exhausted: networks "
                                    + String.join(", ", ids(spec)) + " did not become ready on this node within "
                                    + TIMEOUT.toSeconds() + " s");
                }
                left = changed.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
        var target = current().orElseThrow(() -> TaskFailure.temporary("the node's networks are being closed"));
        return gate.pass(() -> target.attach(spec));
    }

    void relink(SandboxSpec spec) {
        current()
                .orElseThrow(() -> TaskFailure.temporary("the node's networks are being closed"))
                .relink(spec);
    }

    private static Set<String> ids(SandboxSpec spec) {
        return spec.attachments().stream()
                .map(NetworkAttachment::getNetworkId)
                .collect(java.util.stream.Collectors.toCollection(TreeSet::new));
    }

    /** Removes a sandbox immediately, or as soon as a network is in place. */
    void detach(String id) {
        SandboxNetwork target;
        lock.lock();
        try {
            target = network;
            if (target == null) {
                departed.add(id);
                return;
            }
        } finally {
            lock.unlock();
        }
        target.detach(id);
    }

    /** Empty while no network is in place. */
    public Optional<InterfaceAddress> egressGateway() {
        return current().map(SandboxNetwork::egressGateway);
    }

    public Optional<InterfaceAddress> egressAddress(String id) {
        return current().flatMap(network -> network.egressAddress(id));
    }

    Set<String> sandboxes() {
        return current().map(SandboxNetwork::sandboxes).orElse(Set.of());
    }

    Optional<Set<Integer>> openPorts(String id, PortProtocol protocol) {
        return current().flatMap(network -> network.openPorts(id, protocol));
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
