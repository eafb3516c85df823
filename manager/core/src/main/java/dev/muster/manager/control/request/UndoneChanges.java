package dev.muster.manager.control.request;

import dev.muster.api.Annotations;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.label.FollowSpec;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.Replicas;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Warnings for changes by hand that the managers will undo by themselves. Pure. */
public final class UndoneChanges {
    private UndoneChanges() {}

    /** For a change of what the stack's files describe; empty if the stack follows no repository. */
    public static Optional<String> ofStack(ClusterState state, String stack) {
        return FollowedStacks.named(state, stack)
                .map(followed ->
                        "stack " + stack + " follows " + followed.getSource().getUrl()
                                + ": the next commit that changes the stack undoes manual changes. Change the files"
                                + " there, or stop following: muster stack unfollow "
                                + stack);
    }

    /** The same for the stack to which an object belongs. */
    public static Optional<String> ofObject(ClusterState state, Annotations object) {
        return ofStack(state, stack(object));
    }

    public static List<String> ofService(ClusterState state, Service before, Service after) {
        return Stream.concat(
                        ofSpec(state, before.getSpec(), after.getSpec()).stream(), ofScaling(before, after).stream())
                .toList();
    }

    /** A restart is not undone, nor is a return to what the commit has. */
    private static Optional<String> ofSpec(ClusterState state, ServiceSpec before, ServiceSpec after) {
        var stack = stack(after.getAnnotations());
        var deployed = FollowedStacks.named(state, stack)
                .map(followed -> followed.getDeployed().getSpecHashesOrDefault(Names.of(after), ""))
                .orElse("");
        if (deployed.isEmpty()
                || SpecHashes.of(state, stack, after).equals(deployed)
                || SpecHashes.of(state, stack, after).equals(SpecHashes.of(state, stack, before))) {
            return Optional.empty();
        }
        return ofStack(state, stack);
    }

    /** An automatic rollback restores the whole spec from before the update. */
    private static Optional<String> ofScaling(Service before, Service after) {
        var spec = after.getSpec();
        long restored = Replicas.of(after.getPreviousSpec());
        boolean undone = Hooks.isUnfinished(before)
                && Hooks.isUnfinished(after)
                && after.hasPreviousSpec()
                && spec.getUpdate().getFailureAction() == UpdateConfig.FailureAction.ROLLBACK
                && !AutoscaleSpec.LABEL.isIn(spec)
                && Replicas.of(spec) != Replicas.of(before.getSpec())
                && Replicas.of(spec) != restored;
        return undone
                ? Optional.of("service " + Names.of(spec)
                        + " waits for pre_start: if that fails, the rollback also sets the number of replicas back to "
                        + restored)
                : Optional.empty();
    }

    /** For a request that gives a service which follows a tag another digest. */
    public static Optional<String> ofImage(ClusterState state, ServiceSpec requested) {
        var name = Names.of(requested);
        var digest = FollowSpec.digest(requested);
        return state.serviceNamed(name)
                .filter(stored -> digest.isPresent() && !digest.equals(FollowSpec.digest(stored.getSpec())))
                .flatMap(_ -> FollowSpec.of(requested))
                .map(follow -> "service " + name + " follows " + follow.tag()
                        + ": if that tag has another digest, the next check replaces this image. To keep it: muster service update --follow '' "
                        + name);
    }

    private static String stack(Annotations object) {
        return object.getLabelsOrDefault(StackCheck.NAMESPACE_LABEL, "");
    }
}
