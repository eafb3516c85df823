package dev.muster.worker.task;

import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeProblem;
import dev.muster.api.PortProtocol;
import dev.muster.net.OverlayTables;
import dev.muster.net.plan.HostRoutes;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.repair.PreflightFinding;
import dev.muster.net.sandbox.Sandbox;
import dev.muster.net.sandbox.SandboxSpec;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The networks of this node's containers. Boundary: the overlay is one implementation, the tests' fake the other. Any
 * thread. All methods throw {@link dev.muster.net.repair.OverlayException}.
 */
public interface SandboxNetwork extends AutoCloseable {

    /** Applies the tables; returns when they are in force. */
    void program(OverlayTables tables);

    /** Gives a container its network. Returns the existing sandbox if the id already has one. */
    Sandbox attach(SandboxSpec spec);

    /** Moves an attached container to the spec's networks. Connections in the networks that it keeps stay open. */
    Optional<Sandbox> relink(SandboxSpec spec);

    /** Sets all bridge and macvlan networks of this host. Fails if a new one cannot be made, or one that goes is in use. */
    void define(List<Network> local);

    HostRoutes routes();

    /** Removes a container's network; does nothing if it has none. */
    void detach(String id);

    Set<String> sandboxes();

    /** The host's address in the network through which containers reach the outside. */
    InterfaceAddress egressGateway();

    /** A container's addresses in the networks of this host, by their ids. */
    Map<String, NetworkAttachment> addresses(String id);

    /** The network's description for managers and users. */
    NodeNetwork describe();

    /** The data path addresses of the hosts that do not answer. */
    Set<String> silentHosts();

    /** Names the proxy's TCP ports, for other firewalls. */
    void admit(List<Integer> tcpPorts);

    /** What is not in force at the moment. The log has named each problem. */
    List<NodeProblem> problems();

    /** The other firewalls that drop the containers' packets at the moment. */
    List<PreflightFinding> closedFirewalls();

    /** The TCP or UDP ports on which a container listens for others; empty if that is unknown. */
    Optional<Set<Integer>> openPorts(String id, PortProtocol protocol);

    /** Reserves the TCP ports on which other nodes reach this daemon, so that no service can take them over. */
    void reserve(Set<Integer> tcpPorts);

    /** Blocks this node's containers from reaching these TCP endpoints of hosts. */
    void closeToContainers(Set<InetSocketAddress> endpoints);

    /**
     * Reports the containers that have permanently lost their network.
     *
     * @param listener receives the id and the reason as a sentence
     */
    void whenLost(BiConsumer<String, String> listener);

    /** Closes this object; containers keep their networks. */
    @Override
    void close();
}
