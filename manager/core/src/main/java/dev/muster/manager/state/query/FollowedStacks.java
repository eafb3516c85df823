package dev.muster.manager.state.query;

import dev.muster.api.FollowedStack;
import dev.muster.api.Kind;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.List;
import java.util.Optional;

/** Finds the stacks that follow a repository. Pure. */
public final class FollowedStacks {
    private FollowedStacks() {}

    public static List<FollowedStack> all(ClusterState state) {
        return state.objects(Kind.KIND_FOLLOWED_STACK).values().stream()
                .map(FollowedStack.class::cast)
                .toList();
    }

    public static Optional<FollowedStack> named(ClusterState state, String stack) {
        return stack.isEmpty()
                ? Optional.empty()
                : state.object(new ObjectKey(Kind.KIND_FOLLOWED_STACK, stack)).map(FollowedStack.class::cast);
    }
}
