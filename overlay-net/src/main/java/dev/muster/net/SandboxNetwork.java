package dev.muster.net;

import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeProblem;
import dev.muster.api.PortProtocol;
import dev.muster.net.plan.HostRoutes;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.LeaseTables;
import dev.muster.net.repair.OverlayException;
import dev.muster.net.repair.PreflightFinding;
import dev.muster.net.sandbox.Sandbox;
import dev.muster.net.sandbox.SandboxSpec;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The networks of this node's containers. Boundary: the overlay is one implementation, the tests' fake the other. Any
 * thread. All methods throw {@link OverlayException}.
 */
public interface SandboxNetwork extends AutoCloseable {

    /**
     * Applies {@code tables} to the kernel and the resolver, and returns when they are in force. The cost depends on
     * the changes since the last call, not on the size of the tables.
     *
     * @throws OverlayException if the kernel refuses a part; the rest is in force, and the next call tries again
     */
    void program(OverlayTables tables);

    /**
     * Applies this node's part in leases. On return, it answers at no other address than the granted ones. Call it
     * before the first {@link #program}, which would otherwise close the tunnel port to the leases' hosts.
     *
     * @return the pin of the namespace in which guards run; empty if the node takes no part
     */
    Optional<Path> programLeases(LeaseTables tables);

    /**
     * Gives a container its network; for an id that has one already, returns it without touching it.
     *
     * @throws OverlayException if a network is not programmed, or a host port is taken
     */
    Sandbox attach(SandboxSpec spec);

    /** Moves a sandbox from its current networks to the networks of this spec. Empty if there is no such sandbox. */
    Optional<Sandbox> relink(SandboxSpec spec);

    /** Sets all bridge and macvlan networks of this host. Fails if a new one cannot be made, or one that goes is in use. */
    void define(List<Network> local);

    /** The routes of the host, to choose subnets. */
    HostRoutes routes();

    /** Removes everything of a sandbox; nothing happens if there is none. After a failure it can be called again. */
    void detach(String id);

    Set<String> sandboxes();

    /** The host's address on the egress bridge. */
    InterfaceAddress egressGateway();

    /** A sandbox's addresses in the networks of this host, by their ids. The egress bridge is the network "bridge". */
    Map<String, NetworkAttachment> addresses(String id);

    /** Whether a sandbox's host-mode ports that are bound to no address are open over IPv6 too. */
    boolean publishesOverIpv6(String id);

    /** The status for managers and users. Does not wait for changes. */
    NodeNetwork describe();

    /** The data path addresses of the hosts that do not answer. */
    Set<String> silentHosts();

    /** The proxy's TCP ports, which the next check opens in other firewalls if that is permitted. */
    void admit(List<Integer> tcpPorts);

    /** What is not in force at the moment. The log has named each problem. Does not wait for changes. */
    List<NodeProblem> problems();

    /** The other firewalls that drop the containers' packets at the moment. Does not wait for changes. */
    List<PreflightFinding> closedFirewalls();

    /** The TCP or UDP ports on which a container listens for others; empty if that is unknown. */
    Optional<Set<Integer>> openPorts(String id, PortProtocol protocol);

    /**
     * Reserves the TCP ports on which other nodes reach this daemon, whatever services publish. So the cluster stays
     * connected, and a mistake can be undone. If the kernel refuses the change, the periodic checks retry it.
     */
    void reserve(Set<Integer> tcpPorts);

    /** Blocks these TCP endpoints (IPv4 addresses with ports, on any host) for the containers of this node. */
    void closeToContainers(Set<InetSocketAddress> endpoints);

    /**
     * Registers a listener for sandboxes that have permanently lost their network, and whose containers should be
     * replaced. Earlier losses are reported immediately.
     *
     * @param listener gets the sandbox's id and the reason; it must return quickly and must not call the overlay
     */
    void whenLost(BiConsumer<String, String> listener);

    /** Closes this object; containers keep their networks. */
    @Override
    void close();
}
