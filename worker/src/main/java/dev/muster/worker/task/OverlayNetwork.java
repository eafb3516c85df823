package dev.muster.worker.task;

import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeProblem;
import dev.muster.api.PortProtocol;
import dev.muster.net.Overlay;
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

/** The overlay as the network of containers. */
public record OverlayNetwork(Overlay overlay) implements SandboxNetwork {
    @Override
    public void program(OverlayTables tables) {
        overlay.program(tables);
    }

    @Override
    public Sandbox attach(SandboxSpec spec) {
        return overlay.attach(spec);
    }

    @Override
    public Optional<Sandbox> relink(SandboxSpec spec) {
        return overlay.relink(spec);
    }

    @Override
    public void define(List<Network> local) {
        overlay.define(local);
    }

    @Override
    public HostRoutes routes() {
        return overlay.routes();
    }

    @Override
    public void detach(String id) {
        overlay.detach(id);
    }

    @Override
    public Set<String> sandboxes() {
        return overlay.sandboxes();
    }

    @Override
    public InterfaceAddress egressGateway() {
        return overlay.egressGateway();
    }

    @Override
    public Map<String, NetworkAttachment> addresses(String id) {
        return overlay.addresses(id);
    }

    @Override
    public Set<String> silentHosts() {
        return overlay.silentHosts();
    }

    @Override
    public void admit(List<Integer> tcpPorts) {
        overlay.admit(tcpPorts);
    }

    @Override
    public void reserve(Set<Integer> tcpPorts) {
        overlay.reserve(tcpPorts);
    }

    @Override
    public void closeToContainers(Set<InetSocketAddress> endpoints) {
        overlay.closeToContainers(endpoints);
    }

    @Override
    public void whenLost(BiConsumer<String, String> listener) {
        overlay.whenLost(listener);
    }

    @Override
    public void close() {
        overlay.close();
    }

    @Override
    public Optional<Set<Integer>> openPorts(String id, PortProtocol protocol) {
        return overlay.openPorts(id, protocol);
    }

    @Override
    public NodeNetwork describe() {
        return overlay.describe();
    }

    @Override
    public List<PreflightFinding> closedFirewalls() {
        return overlay.closedFirewalls();
    }

    @Override
    public List<NodeProblem> problems() {
        return overlay.problems();
    }
}
