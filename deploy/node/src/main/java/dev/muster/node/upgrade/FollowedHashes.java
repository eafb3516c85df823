package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.api.FollowedStack;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.control.request.SpecHashes;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Renews the hashes by which a followed stack knows what it has deployed. Version 0.1.0 included the ids of external
 * secrets and configs in them, and had an image's id in a label. A hash can only be renewed from the spec that it was
 * made of. If that is neither the service's spec nor its previous one, the service rightly still counts as changed.
 * Runs after {@link ImageIdLabels}.
 */
final class FollowedHashes implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_3_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return Rewrites.of(FollowedStacks.all(state).stream(), stack -> convert(state, stack));
    }

    private static FollowedStack convert(ClusterState state, FollowedStack stack) {
        var converted = stack.toBuilder();
        stack.getDeployed()
                .getSpecHashesMap()
                .forEach((name, hash) -> state.serviceNamed(name).stream()
                        .flatMap(service -> Stream.of(service.getSpec(), service.getPreviousSpec()))
                        .filter(spec -> hashes(state, stack.getId(), spec).anyMatch(hash::equals))
                        .findFirst()
                        .ifPresent(spec -> converted
                                .getDeployedBuilder()
                                .putSpecHashes(name, SpecHashes.of(state, stack.getId(), spec))));
        return converted.build();
    }

    /** Those that any release may have stored. In an empty state no secret is external, so all ids are included. */
    private static Stream<String> hashes(ClusterState state, String stack, ServiceSpec spec) {
        return Stream.of(spec, ImageIdLabels.withIdInLabel(spec))
                .flatMap(form ->
                        Stream.of(SpecHashes.of(state, stack, form), SpecHashes.of(ClusterState.EMPTY, stack, form)));
    }
}
