package dev.muster.manager.control.service;

import dev.muster.api.ServiceSpec;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;

/**
 * Services in the networks host, bridge and none. Such a network is stored when the first service uses it, and then
 * stays. Pure.
 */
final class PredefinedUse {
    private PredefinedUse() {}

    /** Creates those of the service's networks that are not stored yet. */
    static void store(ClusterState state, ChangeSetBuilder changes, ServiceSpec spec) {
        for (var network : PredefinedNetwork.of(spec)) {
            if (state.network(network.id()).isEmpty()
                    && changes.build().getChangesList().stream()
                            .noneMatch(change ->
                                    change.getObject().getNetwork().getId().equals(network.id()))) {
                changes.create(network.network());
            }
        }
    }
}
