package dev.muster.worker.container;

import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.check.LocalNetworkCheck;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.TaskStates;
import dev.muster.net.plan.AddressPool;
import dev.muster.net.repair.OverlayException;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.journal.JournalFailure;
import dev.muster.worker.journal.Records;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.LocalNetworks;
import dev.muster.worker.task.TaskFailure;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Creates and removes the networks of this host, and keeps them on disk. They stay when the node leaves its cluster.
 * Any thread. A request that cannot be carried out throws {@link RpcFailure}.
 */
public final class UserNetworks {
    /** Ids have Docker's form. */
    private static final int ID_BYTES = 32;

    private final Standalones containers;
    private final Supplier<List<AssignedTask>> tasks;
    private final StandaloneParts parts;
    private final Records<Network> records;
    private final List<AddressPool> pools;
    private final RandomGenerator random;

    /** Takes over the networks that an earlier process has left. */
    public UserNetworks(
            Standalones containers,
            Supplier<List<AssignedTask>> tasks,
            Path directory,
            List<AddressPool> pools,
            RandomGenerator random) {
        this.containers = containers;
        this.tasks = tasks;
        this.parts = containers.parts();
        this.records = new Records<>(directory, Network.parser(), Network::getId);
        this.pools = List.copyOf(pools);
        this.random = random;
        known().set(records.all());
        known().respect(() -> containers.all().stream().flatMap(one -> one.now().getSpec().getNetworksList().stream()));
    }

    public LocalNetworks known() {
        return parts.node().networks().local();
    }

    /** Has the bridges made, if there are any: after a start of the daemon, and after the node has left its cluster. */
    public void start() {
        if (!known().all().isEmpty()) {
            parts.needNetwork().run();
        }
    }

    public synchronized Network create(NetworkSpec asked) {
        LocalNetworkCheck.check(asked);
        var name = asked.getAnnotations().getName();
        if (known().named(name).isPresent()) {
            throw new RpcFailure(RpcCode.ALREADY_EXISTS, "network with name " + name + " already exists");
        }
        var spec = (asked.getConfigFrom().isEmpty() ? asked : known().configured(asked))
                .toBuilder().setScope(NetworkDriver.LOCAL);
        if (spec.getConfigOnly()) {
            spec.getDriverBuilder().setName("null");
        }
        var id = new byte[ID_BYTES];
        random.nextBytes(id);
        var before = known().all();
        var network = Network.newBuilder().setId(HexFormat.of().formatHex(id)).setSpec(spec);
        network.getMetaBuilder().setCreatedAt(Timestamps.of(parts.node().clock().instant()));
        change(() -> {
            var bridge = PredefinedNetwork.BRIDGE.network().toBuilder()
                    .setIpam(parts.node().networks().egress())
                    .build();
            var others = Stream.concat(Stream.of(bridge), before.stream()).toList();
            network.setIpam(new LocalSubnets(others, parts.node().networks().routes(), pools).of(spec.build(), random));
            records.save(network.build());
            try {
                parts.node()
                        .networks()
                        .define(Stream.concat(before.stream(), Stream.of(network.build()))
                                .toList());
            } catch (RuntimeException e) {
                records.delete(network.build());
                parts.node().networks().define(before);
                throw e;
            }
        });
        publish("create", network.build());
        return network.build();
    }

    /** Containers that do not run do not keep a network, as in Docker. */
    public synchronized void remove(Network network) {
        user(network).ifPresent(user -> {
            throw new RpcFailure(
                    RpcCode.PERMISSION_DENIED,
                    "error while removing network: network "
                            + network.getSpec().getAnnotations().getName() + " has active endpoints: it is in use by "
                            + user);
        });
        if (!known().all().contains(network)) {
            throw new RpcFailure(RpcCode.NOT_FOUND, "network " + network.getId() + " not found");
        }
        change(() -> {
            parts.node()
                    .networks()
                    .define(known().all().stream()
                            .filter(other -> !other.equals(network))
                            .toList());
            records.delete(network);
        });
        publish("destroy", network);
    }

    /** A running container in the network, or a network that has its configuration from it here. */
    public Optional<String> user(Network network) {
        var name = network.getSpec().getAnnotations().getName();
        return Stream.concat(
                        containers.all().stream()
                                .map(Standalone::now)
                                .filter(one -> one.getPlacesList().stream()
                                        .anyMatch(place -> place.getNetworkId().equals(network.getId())))
                                .map(one -> "container " + one.getSpec().getName()),
                        Stream.concat(known().all().stream(), networksOfTasks())
                                .map(Network::getSpec)
                                .filter(other -> other.getConfigFrom().equals(name))
                                .map(other ->
                                        "network " + other.getAnnotations().getName()))
                .findFirst();
    }

    private Stream<Network> networksOfTasks() {
        return tasks.get().stream()
                .filter(task -> !TaskStates.ended(task.task()) && !TaskStates.stopRequested(task.task()))
                .flatMap(task -> task.networks().values().stream())
                .map(NetworkAssignment::getNetwork);
    }

    private void change(Runnable change) {
        try {
            parts.needNetwork().run();
            try (var _ = parts.node().networks().keepOpen()) {
                change.run();
            }
        } catch (TaskFailure | OverlayException | JournalFailure e) {
            throw new RpcFailure(
                    TaskFailure.of(e).temporary() ? RpcCode.INTERNAL : RpcCode.INVALID_ARGUMENT,
                    String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcFailure(RpcCode.UNAVAILABLE, "the daemon is stopping");
        }
    }

    private void publish(String action, Network network) {
        var spec = network.getSpec();
        parts.node()
                .events()
                .network(
                        action,
                        network.getId(),
                        Map.of("name", spec.getAnnotations().getName(), "type", NetworkDriver.word(spec)));
    }
}
