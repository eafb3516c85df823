package dev.muster.manager.control.migration;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.Ids;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.SwarmSnapshot;
import dev.muster.api.check.NetworkSpecCheck;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.manager.control.network.Networks;
import dev.muster.manager.control.payload.Payload;
import dev.muster.manager.control.payload.PayloadVersions;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.write.Writer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;

/** The networks, secrets and configs that move with a group, and their copies in this cluster. Pure. */
record SwarmObjects(SwarmSnapshot swarm, List<Network> networks, List<Secret> secrets, List<Config> configs) {
    /** Those that the services use, or that belong to their stacks. */
    static SwarmObjects of(SwarmSnapshot swarm, List<Service> services) {
        var keys = keys(services);
        return select(swarm, (id, annotations) -> isIn(keys, id, annotations));
    }

    /** Those that move with no group. Stack files may name them as external. */
    static SwarmObjects unused(SwarmSnapshot swarm) {
        var keys = keys(swarm.getServicesList());
        return select(swarm, (id, annotations) -> !isIn(keys, id, annotations));
    }

    private static Set<String> keys(List<Service> services) {
        var keys = new HashSet<String>();
        for (var service : services) {
            var task = service.getSpec().getTask();
            keys.add("stack " + SwarmGroups.stack(service.getSpec()));
            task.getNetworksList().forEach(network -> keys.add(network.getTarget()));
            task.getContainer().getSecretsList().forEach(secret -> keys.add(secret.getSecretId()));
            task.getContainer().getConfigsList().forEach(config -> keys.add(config.getConfigId()));
        }
        return keys;
    }

    private static boolean isIn(Set<String> keys, String id, Annotations annotations) {
        return keys.contains(id)
                || keys.contains("stack " + annotations.getLabelsOrDefault(StackCheck.NAMESPACE_LABEL, ""));
    }

    private static SwarmObjects select(SwarmSnapshot swarm, BiPredicate<String, Annotations> which) {
        return new SwarmObjects(
                swarm,
                swarm.getNetworksList().stream()
                        .filter(one -> !one.getSpec().getIngress()
                                && PredefinedNetwork.of(Names.of(one)).isEmpty())
                        .filter(one -> which.test(one.getId(), one.getSpec().getAnnotations()))
                        .toList(),
                swarm.getSecretsList().stream()
                        .filter(one -> which.test(one.getId(), one.getSpec().getAnnotations()))
                        .toList(),
                swarm.getConfigsList().stream()
                        .filter(one -> which.test(one.getId(), one.getSpec().getAnnotations()))
                        .toList());
    }

    /** The secrets whose values a task has to read. */
    List<Secret> toRead(Set<String> given) {
        return secrets.stream()
                .filter(secret -> isReadable(secret) && !given.contains(Names.of(secret)))
                .toList();
    }

    /** A task gets a template filled in, and a driver's value is made for that task. */
    private static boolean isReadable(Secret secret) {
        return secret.getSpec().getTemplating().getName().isEmpty()
                && secret.getSpec().getDriver().getName().isEmpty();
    }

    /**
     * One change for each object, except secrets that have to be read. A change refuses by throwing.
     *
     * @param given the values of secrets, by name
     */
    List<Writer.Decision<?>> copies(Map<String, ByteString> given, RandomGenerator random) {
        var copies = new ArrayList<Writer.Decision<?>>();
        BiConsumer<String, BiConsumer<ClusterState, ChangeSetBuilder>> add =
                (name, change) -> copies.add((state, changes) -> {
                    StackCheck.within(name, () -> change.accept(state, changes));
                    return name;
                });
        for (var network : networks) {
            add.accept("network " + Names.of(network), (state, changes) -> copy(state, changes, network, random));
        }
        for (var config : configs) {
            add.accept("config " + Names.of(config), (state, changes) -> {
                requireWhole(config.getId());
                put(state, changes, config.getSpec(), random);
            });
        }
        for (var secret : secrets) {
            var name = Names.of(secret);
            add.accept("secret " + name, (state, changes) -> {
                requireWhole(secret.getId());
                if (given.containsKey(name)) {
                    put(
                            state,
                            changes,
                            secret.getSpec().toBuilder()
                                    .clearDriver()
                                    .setData(given.get(name))
                                    .build(),
                            random);
                } else if (!isReadable(secret) && state.secretNamed(name).isEmpty()) {
                    throw ControlFailure.precondition(
                            "Docker does not reveal a template or a driver's value. Add --secret " + name + "=FILE");
                }
            });
        }
        return copies;
    }

    private void requireWhole(String id) {
        if (swarm.containsRefusals(id)) {
            throw ControlFailure.precondition(swarm.getRefusalsOrThrow(id));
        }
    }

    private void copy(ClusterState state, ChangeSetBuilder changes, Network network, RandomGenerator random) {
        var spec = network.getSpec();
        var own = state.networkNamed(Names.of(network)).map(Network::getSpec);
        if (own.isPresent()) {
            if (own.get().getInternal() != spec.getInternal()
                    || NetworkFeatures.encrypted(own.get()) != NetworkFeatures.encrypted(spec)) {
                throw ControlFailure.exists("Muster has a network of that name with other settings. Remove it");
            }
            return;
        }
        requireWhole(network.getId());
        if (!NetworkDriver.OVERLAY.drives(spec)) {
            throw ControlFailure.precondition(
                    "it has the driver " + NetworkDriver.word(spec) + ". Create it in Muster by hand first");
        }
        ControlFailure.check(() -> NetworkSpecCheck.check(spec));
        var created = Networks.created(state, Ids.create(random), spec).toBuilder();
        if (!getsNewSubnet(state, network)) {
            network.getIpam().getConfigsList().stream()
                    .filter(config -> !DualStack.isIpv6(config))
                    .forEach(created.getIpamBuilder()::addConfigs);
        }
        changes.create(created.build());
    }

    /** Whether the swarm has chosen a subnet that is taken here. */
    static boolean getsNewSubnet(ClusterState state, Network network) {
        return state.networkNamed(Names.of(network)).isEmpty()
                && network.getSpec().getIpam().getConfigsCount() == 0
                && Networks.overlap(state, network.getIpam()).isPresent();
    }

    /** Creates a secret or config, unless the cluster has it with the same content. */
    static void put(ClusterState state, ChangeSetBuilder changes, Message spec, RandomGenerator random) {
        Payload.check(spec);
        var wanted = Payload.of(Ids.create(random), spec);
        var kind = wanted.key().kind();
        var own = state.idNamed(kind, wanted.annotations().getName())
                .flatMap(id -> state.object(new ObjectKey(kind, id)))
                .map(Payload::new);
        if (own.isEmpty()) {
            new PayloadVersions(state, changes).create(wanted);
        } else if (!own.get().content().equals(wanted.content())) {
            throw ControlFailure.exists(
                    "Muster has one of that name with other content. Remove it, or give it the swarm's content");
        }
    }
}
