package dev.muster.worker.container;

import dev.muster.api.ContainerSpec;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.container.NameRules;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** The changes that users make to a stand-alone container, whether it runs or not. Any thread. */
public record StandaloneChanges(Standalone container) {
    /** Applies the limits and the restart policy that are set in the spec. */
    public void update(StandaloneSpec wanted) throws InterruptedException {
        try (var _ = container.turn()) {
            var next = container.now().toBuilder();
            var spec = next.getSpecBuilder().mergeLimits(wanted.getLimits());
            if (!wanted.getRestart().getName().isEmpty()) {
                spec.setRestart(wanted.getRestart());
            }
            StandaloneRules.check(spec.build());
            var work = container.work();
            if (runs() && !spec.getLimits().equals(work.now().getSpec().getLimits())) {
                work.parts().kept().limit(work.id(), spec.getLimits());
            }
            container.save(next);
            work.events().tell("update");
        }
    }

    public void connect(NetworkAttachmentConfig network) throws InterruptedException {
        try (var _ = container.turn()) {
            var next = container.now().toBuilder();
            if (position(network.getTarget()).isPresent()) {
                throw new ContainerFailure(
                        ContainerFailure.Kind.FORBIDDEN,
                        "endpoint with name " + next.getSpec().getName() + " already exists in network "
                                + network.getTarget());
            }
            NameRules.problems(ContainerSpec.getDefaultInstance(), List.of(network)).stream()
                    .findFirst()
                    .ifPresent(problem -> {
                        throw ContainerFailure.invalid(problem);
                    });
            StandaloneRules.check(next.getSpecBuilder().addNetworks(network).build());
            try {
                apply(runs() ? next.addPlaces(container.work().join(network)) : next);
            } finally {
                container.work().holdPlaces();
            }
        }
    }

    public void disconnect(String network) throws InterruptedException {
        try (var _ = container.turn()) {
            var next = container.now().toBuilder();
            int position = position(network)
                    .orElseThrow(() -> ContainerFailure.conflict(
                            "container " + next.getSpec().getName() + " is not connected to network " + network));
            if (runs() && !StandaloneRules.hasOwnNetwork(next.getSpec())) {
                throw ContainerFailure.conflict("a container cannot leave network " + network + " while it runs");
            }
            next.getSpecBuilder().removeNetworks(position);
            apply(runs() ? next.removePlaces(position) : next);
            container.work().holdPlaces();
        }
    }

    private void apply(StandaloneContainer.Builder next) {
        if (runs()) {
            if (!StandaloneRules.hasOwnNetwork(next.getSpec())) {
                throw ContainerFailure.conflict("a container cannot enter network host or none while it runs");
            }
            new StandaloneWork(container.work().parts(), next.build()).steps().relink();
        }
        container.save(next);
    }

    private boolean runs() {
        return container.now().getPhase() == StandaloneContainer.Phase.RUNNING;
    }

    /** The index of a network, given by name or id, among the container's networks. */
    private OptionalInt position(String reference) {
        var assigned = container.work().assigned();
        return IntStream.range(0, assigned.task().getNetworksCount())
                .filter(i -> {
                    var id = assigned.task().getNetworks(i).getNetworkId();
                    return id.equals(reference)
                            || assigned.network(id)
                                    .filter(known -> known.getSpec()
                                            .getAnnotations()
                                            .getName()
                                            .equals(reference))
                                    .isPresent();
                })
                .findFirst();
    }
}
