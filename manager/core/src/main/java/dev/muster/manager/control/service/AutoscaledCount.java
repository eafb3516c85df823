package dev.muster.manager.control.service;

import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.Replicas;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;

/** Requests do not set the number of replicas of an autoscaled service, except the first. Pure. */
public final class AutoscaledCount {
    private AutoscaledCount() {}

    /** The requested spec with the number that is to be stored. */
    public static ServiceSpec kept(ClusterState state, ServiceSpec requested) {
        return AutoscaleSpec.keepingCount(requested, stored(state, requested).orElse(requested));
    }

    /** Empty if the request names no number, or gets it. For a new service, clients send 1 by default. */
    public static Optional<String> warning(ClusterState state, ServiceSpec requested) {
        long asked = Replicas.of(requested);
        long kept = Replicas.of(kept(state, requested));
        if (asked == kept
                || !requested.getReplicated().hasReplicas()
                || (asked == 1 && stored(state, requested).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of("service " + Names.of(requested) + " is autoscaled, so its number of replicas is "
                + kept + ", not " + asked + ": "
                + (asked == 0
                        ? "'muster service stop' stops it"
                        : "set min and max in the label " + AutoscaleSpec.LABEL.key()));
    }

    /** A warning if no task can exceed the aim, which is then probably meant as percent. A larger node may still join. */
    public static Optional<String> unreachableAim(ClusterState state, ServiceSpec spec) {
        return AutoscaleSpec.LABEL
                .of(spec)
                .flatMap(AutoscaleSpec::cpu)
                .filter(cores -> {
                    long largest = state.nodes().values().stream()
                            .mapToLong(
                                    node -> node.getDescription().getResources().getNanoCpus())
                            .max()
                            .orElse(0);
                    return largest > 0 && cores * 1e9 >= largest;
                })
                .map(_ -> "service " + Names.of(spec)
                        + " cannot scale up by CPU usage: cpu in the label " + AutoscaleSpec.LABEL.key()
                        + " counts cores, and no node has more. For 70% of a core, write cpu=0.7");
    }

    /** With the count kept, a request to scale becomes the same spec, which would ask for another try of the hook. */
    static boolean wouldRepeatPreStart(Service stored, ServiceSpec requested, ServiceSpec kept) {
        return Hooks.hasFailed(stored)
                && requested.getReplicated().hasReplicas()
                && Replicas.of(requested) != Replicas.of(kept)
                && Replicas.sameSpec(kept, stored.getSpec());
    }

    private static Optional<ServiceSpec> stored(ClusterState state, ServiceSpec requested) {
        return state.serviceNamed(Names.of(requested)).map(Service::getSpec);
    }
}
