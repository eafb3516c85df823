package dev.muster.manager.consequence;

import dev.muster.api.Annotations;
import dev.muster.api.Names;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.text.Words;
import dev.muster.stack.convert.Namespace;
import java.util.ArrayList;
import java.util.List;

/** The files of a stack from the dashboard, which no user's directory or repository need have. Pure. */
public final class OriginalFiles {
    private OriginalFiles() {}

    public static boolean areStored(ClusterState state, String stack) {
        var record = state.stacks().get(stack);
        return record != null
                && record.getFromEditor()
                && FollowedStacks.named(state, stack).isEmpty();
    }

    /** What the stack's removal deletes of them, as sentences. */
    public static List<String> lostByRemoval(ClusterState state, String stack) {
        if (!areStored(state, stack)) {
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
            lost.add(
                    "It also deletes " + Words.few(secrets)
                            + ". A database keeps its password, so save it first if you want to use the volume or its backups again.");
        }
        return lost;
    }
}
