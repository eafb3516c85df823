package dev.muster.worker.container;

import dev.muster.api.ContainerSpec;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.container.ContainerLink;
import dev.muster.api.container.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/** The changes that users make to a stand-alone container, whether it runs or not. Any thread. */
public record StandaloneChanges(Standalone container) {
    /** Applies the limits and the restart policy that are set in the spec. Returns warnings. */
    public List<String> update(StandaloneSpec wanted) throws InterruptedException {
        try (var _ = container.lockExisting()) {
            var next = container.now().toBuilder();
            var spec = next.getSpecBuilder().mergeLimits(wanted.getLimits());
            if (!wanted.getRestart().getName().isEmpty()) {
                spec.setRestart(wanted.getRestart());
            }
            StandaloneRules.check(spec.build());
            var work = container.work();
            if (runs() && !spec.getLimits().equals(work.now().getSpec().getLimits())) {
                work.parts().restartable().limit(work.id(), spec.getLimits());
            }
            container.save(next);
            work.events().publish("update");
            return work.parts().restartable().limitWarnings(wanted);
        }
    }

    /** The network with which a container was created. Later changes of its networks do not affect this. */
    public static String networkMode(StandaloneContainer container) {
        return container.getNetworkMode().isEmpty() && container.getSpec().getNetworksCount() > 0
                ? container.getSpec().getNetworks(0).getTarget()
                : container.getNetworkMode();
    }

    /**
     * Adds a network. If the container is in it and does not run, replaces its settings there.
     *
     * @param names the network's id and name, if a manager has told them
     */
    public void connect(NetworkAttachmentConfig network, Set<String> names) throws InterruptedException {
        try (var _ = container.lockExisting()) {
            var next = container.now().toBuilder().setNetworkMode(networkMode(container.now()));
            var spec = next.getSpecBuilder();
            var present = position(network.getTarget(), names);
            if (present.isEmpty()) {
                spec.addNetworks(network);
            } else if (runs()) {
                throw alreadyConnected(present.getAsInt(), network.getTarget());
            } else {
                int position = present.getAsInt();
                spec.setNetworks(
                        position,
                        network.toBuilder().setTarget(spec.getNetworks(position).getTarget()));
            }
            NameRules.problems(ContainerSpec.getDefaultInstance(), List.of(network)).stream()
                    .findFirst()
                    .ifPresent(problem -> {
                        throw ContainerFailure.invalid(problem);
                    });
            StandaloneRules.check(spec.build());
            container.work().networks().check(network);
            try {
                apply(runs() ? next.addPlaces(container.work().networks().join(network)) : next);
            } finally {
                container.work().networks().keepAttachments();
            }
            if (runs()) {
                container
                        .work()
                        .events()
                        .network("connect", container.now().getPlacesList().getLast());
            }
        }
    }

    /** Clients match on Docker's words, which depend on the kind of network. */
    private ContainerFailure alreadyConnected(int position, String network) {
        var name = container.now().getSpec().getName();
        return container.work().networks().isOverlay(container.now().getPlaces(position))
                ? ContainerFailure.conflict(name + " is already attached to network " + network)
                : new ContainerFailure(
                        ContainerFailure.Kind.FORBIDDEN,
                        "endpoint with name " + name + " already exists in network " + network);
    }

    /** Removes a network. Its names are as for {@link #connect}. */
    public void disconnect(String network, Set<String> names) throws InterruptedException {
        try (var _ = container.lockExisting()) {
            var before = container.now();
            var events = container.work().events();
            var next = before.toBuilder().setNetworkMode(networkMode(before));
            int position = position(network, names)
                    .orElseThrow(() -> ContainerFailure.conflict(
                            "container " + next.getSpec().getName() + " is not connected to network " + network));
            if (runs() && !StandaloneRules.hasOwnNetwork(next.getSpec())) {
                throw ContainerFailure.conflict("a container cannot leave network " + network + " while it runs");
            }
            next.getSpecBuilder().removeNetworks(position);
            apply(runs() ? next.removePlaces(position) : next);
            container.work().networks().keepAttachments();
            if (runs()) {
                events.network("disconnect", before.getPlaces(position));
            }
        }
    }

    /** Removes the link that has this alias. */
    public void unlink(String alias) throws InterruptedException {
        try (var _ = container.lockExisting()) {
            var next = container.now().toBuilder();
            for (var network : next.getSpecBuilder().getNetworksBuilderList()) {
                var others = network.getLinksList().stream()
                        .filter(link -> !ContainerLink.parse(link).alias().equals(alias))
                        .toList();
                network.clearLinks().addAllLinks(others);
            }
            if (next.build().equals(container.now())) {
                throw Containers.none(next.getSpec().getName() + "/" + alias);
            }
            apply(next);
        }
    }

    private void apply(StandaloneContainer.Builder next) throws InterruptedException {
        if (runs()) {
            if (!StandaloneRules.hasOwnNetwork(next.getSpec())) {
                throw ContainerFailure.conflict("a container cannot join the host or none network while it is running");
            }
            var ports = new StandaloneWork(container.work().parts(), next.build())
                    .steps()
                    .relink();
            next.getStatusBuilder().clearHostPorts().addAllHostPorts(ports);
        }
        container.save(next);
    }

    private boolean runs() {
        return container.now().getPhase() == StandaloneContainer.Phase.RUNNING;
    }

    /** The index of a network among the container's networks. Either may be given by name or by id. */
    private OptionalInt position(String reference, Set<String> given) {
        var assigned = container.work().assigned();
        var names = new HashSet<>(given);
        names.add(container.work().networks().id(reference));
        for (var known : container.work().parts().node().networks().assigned().values()) {
            var both = List.of(
                    known.getNetwork().getId(),
                    known.getNetwork().getSpec().getAnnotations().getName());
            if (both.contains(reference)) {
                names.addAll(both);
            }
        }
        return IntStream.range(0, assigned.task().getNetworksCount())
                .filter(i -> names.contains(assigned.task().getNetworks(i).getNetworkId()))
                .findFirst();
    }
}
