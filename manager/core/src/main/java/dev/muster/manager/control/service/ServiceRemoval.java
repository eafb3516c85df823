package dev.muster.manager.control.service;

import dev.muster.api.Service;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.query.StackDeploys;

/** The removal of one service. Pure. */
final class ServiceRemoval {
    private ServiceRemoval() {}

    static ChangeSetBuilder decide(ClusterState state, ChangeSetBuilder changes, Service service) {
        changes.update(service.toBuilder().setPendingDelete(true).build());
        unfollowIfLast(state, changes, service);
        return changes;
    }

    /** Docker's client removes a stack service by service, and no commit may bring it back. */
    private static void unfollowIfLast(ClusterState state, ChangeSetBuilder changes, Service removed) {
        var stack = StackDeploys.stackOf(removed);
        if (stack.isEmpty()) {
            return;
        }
        // Requiring the other service keeps two removals at once from each counting on the other to stay.
        FollowedStacks.named(state, stack)
                .ifPresent(followed -> state.services().values().stream()
                        .filter(other ->
                                !other.getPendingDelete() && !other.getId().equals(removed.getId()))
                        .filter(other -> StackCheck.in(stack, other.getSpec().getAnnotations()))
                        .findFirst()
                        .ifPresentOrElse(changes::require, () -> changes.delete(followed)));
    }
}
