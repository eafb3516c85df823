package dev.muster.worker.task;

import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeProblem;
import dev.muster.api.PortProtocol;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.net.OverlayTables;
import dev.muster.net.SandboxNetwork;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/** Sandboxes in memory. Host port 0 becomes 32768. */
public final class FakeNetwork implements SandboxNetwork {
    private final Map<String, SandboxSpec> attached = new ConcurrentHashMap<>();
    private final List<OverlayTables> programmed = new CopyOnWriteArrayList<>();
    private volatile LeaseTables leases = LeaseTables.NONE;
    private volatile Runnable afterProgram = () -> {};
    private volatile Optional<OverlayException> refusal = Optional.empty();
    private volatile BiConsumer<String, String> lost = (id, why) -> {};

    public Map<String, SandboxSpec> attached() {
        return Map.copyOf(attached);
    }

    /** Every table that was programmed, in order. */
    public List<OverlayTables> programmed() {
        return List.copyOf(programmed);
    }

    /** Programming fails until told otherwise. */
    public void refuse(Optional<OverlayException> failure) {
        refusal = failure;
    }

    @Override
    public InterfaceAddress egressGateway() {
        return InterfaceAddress.parse("172.18.0.1/16");
    }

    @Override
    public boolean publishesOverIpv6(String id) {
        return false;
    }

    @Override
    public Map<String, NetworkAttachment> addresses(String id) {
        return sandboxes().contains(id)
                ? Map.of(
                        PredefinedNetwork.BRIDGE.id(),
                        NetworkAttachment.newBuilder()
                                .setAddress("172.18.0.2/16")
                                .build())
                : Map.of();
    }

    @Override
    public void define(List<Network> local) {}

    @Override
    public HostRoutes routes() {
        return new HostRoutes(List.of());
    }

    public void afterProgram(Runnable step) {
        afterProgram = step;
    }

    @Override
    public void program(OverlayTables tables) {
        refusal.ifPresent(failure -> {
            throw failure;
        });
        programmed.add(tables);
        afterProgram.run();
    }

    @Override
    public Optional<Path> programLeases(LeaseTables tables) {
        refusal.ifPresent(failure -> {
            throw failure;
        });
        leases = tables;
        return tables.takesPart() ? Optional.of(Path.of("/proc/self/ns/net")) : Optional.empty();
    }

    public LeaseTables leases() {
        return leases;
    }

    @Override
    public Sandbox attach(SandboxSpec spec) {
        attached.putIfAbsent(spec.id(), spec);
        var ports = spec.hostPorts().stream()
                .map(port -> port.getPublishedPort() == 0
                        ? port.toBuilder().setPublishedPort(32768).build()
                        : port)
                .toList();
        return new Sandbox(
                spec.id(),
                Path.of("/run/netns/" + spec.id()),
                List.of("nameserver 127.0.0.11"),
                List.of("127.0.0.1 localhost", "10.0.1.5 " + spec.hostname()),
                Optional.empty(),
                "172.18.0.1",
                ports);
    }

    @Override
    public void detach(String id) {
        attached.remove(id);
    }

    @Override
    public Set<String> sandboxes() {
        return attached.keySet();
    }

    @Override
    public Set<String> silentHosts() {
        return Set.of();
    }

    @Override
    public void admit(List<Integer> tcpPorts) {}

    @Override
    public void reserve(Set<Integer> tcpPorts) {}

    @Override
    public void closeToContainers(Set<InetSocketAddress> endpoints) {}

    @Override
    public void whenLost(BiConsumer<String, String> listener) {
        lost = listener;
    }

    /** A container's network is gone for good. */
    public void lose(String id, String why) {
        lost.accept(id, why);
    }

    @Override
    public void close() {}

    @Override
    public Optional<Sandbox> relink(SandboxSpec spec) {
        return Optional.ofNullable(attached.replace(spec.id(), spec)).map(_ -> attach(spec));
    }

    @Override
    public Optional<Set<Integer>> openPorts(String id, PortProtocol protocol) {
        return Optional.empty();
    }

    @Override
    public NodeNetwork describe() {
        return NodeNetwork.getDefaultInstance();
    }

    @Override
    public List<PreflightFinding> closedFirewalls() {
        return List.of();
    }

    @Override
    public List<NodeProblem> problems() {
        return List.of();
    }
}
