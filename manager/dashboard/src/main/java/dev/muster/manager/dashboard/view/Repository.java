package dev.muster.manager.dashboard.view;

import dev.muster.api.FollowedStack;
import dev.muster.manager.control.follow.StackDrift;
import dev.muster.manager.control.request.UndoneChanges;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.List;

/** What pages show of the repository that a stack follows: never its variables or its webhook. Pure. */
public final class Repository {

    private Repository() {}

    /** The facts for a reader. Only one who {@code seesValues} gets texts that can quote the stack's files and variables. */
    public static List<Facts.Fact> facts(PageModel model, FollowedStack stack, boolean seesValues) {
        var source = stack.getSource();
        var deployed = stack.getDeployed();
        var failure = stack.getFailure();
        return new Facts()
                .add("Address", source.getUrl())
                .add("Branch or tag", source.getBranch())
                .add("Files", String.join(", ", source.getFilesList()))
                .add(
                        "Commit",
                        stack.hasDeployed()
                                ? deployed.getCommit() + ", deployed at "
                                        + model.age(deployed.getAt()).clock()
                                : "none is deployed")
                .add("Differs from it", Words.few(StackDrift.of(model.state(), stack)))
                .add("Set up by", stack.getOwner())
                .add("Warnings", seesValues ? String.join("; ", deployed.getWarningsList()) : "")
                .add("Error", failure.getError())
                .add("Detail", seesValues ? failure.getDetail() : "")
                .add(
                        "Next attempt",
                        failure.hasRetryAt() ? model.age(failure.getRetryAt()).clock() : "")
                .list();
    }

    /** The warning for changes by hand; empty if the stack follows no repository. */
    public static String undone(ClusterState state, String stack) {
        return UndoneChanges.ofStack(state, stack).map(Words::sentence).orElse("");
    }
}
