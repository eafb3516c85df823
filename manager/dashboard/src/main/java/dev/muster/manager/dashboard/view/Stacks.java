package dev.muster.manager.dashboard.view;

import dev.muster.api.Annotations;
import dev.muster.manager.control.request.UndoneChanges;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import dev.muster.stack.convert.Namespace;

/** To which stack objects belong, and what follows from that. Pure. */
public final class Stacks {

    private Stacks() {}

    /** Empty if it belongs to none. */
    public static String of(Annotations annotations) {
        return annotations.getLabelsOrDefault(Namespace.LABEL, "");
    }

    /** The warning for changes by hand; empty if the stack follows no repository. */
    public static String undone(ClusterState state, String stack) {
        return UndoneChanges.ofStack(state, stack).map(Words::sentence).orElse("");
    }
}
