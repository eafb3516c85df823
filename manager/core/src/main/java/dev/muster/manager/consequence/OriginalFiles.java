package dev.muster.manager.consequence;

import dev.muster.api.Annotations;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Volume;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Words;
import dev.muster.stack.convert.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The files of a stack from the dashboard, which no user's directory or repository need have. Pure. */
public final class OriginalFiles {
    private OriginalFiles() {}

    public static boolean areStored(ClusterState state, String stack) {
        var record = state.stacks().get(stack);
        return record != null
                && record.getFromEditor()
                && FollowedStacks.named(state, stack).isEmpty();
    }

    /**
     * Why the stack's removal keeps them, with its secrets and configs; empty if it does not. A database opens only with
     * its first password, which the dashboard has generated.
     */
    public static Optional<String> keptByRemoval(ClusterState state, String stack) {
        return (areStored(state, stack) ? volumes(state, stack).findFirst() : Optional.<String>empty())
                .map(
                        volume -> "The file, secrets and configs of " + stack + " are kept while its volume " + volume
                                + " exists, so that you can deploy it again in the dashboard. To delete them, remove its volumes, and then the stack again.");
    }

    /** The existing volumes that are named after the stack, or belong to its services, which may be gone. */
    private static Stream<String> volumes(ClusterState state, String stack) {
        Predicate<String> ofStack = name -> name.startsWith(stack + "_");
        var recorded = state.volumes().values().stream()
                .filter(volume -> VolumeRecords.hasHome(volume)
                        && (ofStack.test(volume.getName())
                                || volume.getOwnersList().stream().anyMatch(ofStack)))
                .map(Volume::getName);
        var reported = state.volumeIndex().reporters().stream()
                .flatMap(node -> state.volumeIndex().reportedBy(node).keySet().stream())
                .filter(name ->
                        ofStack.test(name) && !state.nodesWithVolume(name).isEmpty());
        // The name of another stack may begin in the same way.
        return Stream.of(
                        recorded,
                        reported,
                        state.clusterVolumes().keySet().stream().filter(ofStack))
                .flatMap(names -> names)
                .filter(name -> {
                    var users = state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, name))
                            .values();
                    return users.isEmpty()
                            || users.stream().map(StackDeploys::stackOf).anyMatch(stack::equals);
                });
    }

    /** What the stack's removal deletes of them, as sentences. */
    public static List<String> lostByRemoval(ClusterState state, String stack) {
        if (!areStored(state, stack) || keptByRemoval(state, stack).isPresent()) {
            return List.of();
        }
        var lost = new ArrayList<String>();
        lost.add(stack + " was made in the dashboard, so this may delete the only copy of its stack file.");
        var secrets = state.secrets().values().stream()
                .map(secret -> secret.getSpec().getAnnotations())
                .filter(secret -> secret.getLabelsOrDefault(Namespace.LABEL, "").equals(stack))
                .map(Annotations::getName)
                .filter(name -> !Names.isEarlierVersion(name))
                .toList();
        if (!secrets.isEmpty()) {
            lost.add("It also deletes " + Words.few(secrets)
                    + ". A database keeps its password, so save it first if you want to use its backups again.");
        }
        return lost;
    }
}
