package dev.muster.manager.dashboard.view;

import dev.muster.manager.control.request.UndoneChanges;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;

/** What pages say about changes to a stack that follows a repository. Pure. */
public final class Repository {

    private Repository() {}

    /** The warning for changes by hand; empty if the stack follows no repository. */
    public static String undone(ClusterState state, String stack) {
        return UndoneChanges.ofStack(state, stack).map(Words::sentence).orElse("");
    }
}
