package dev.muster.manager.dashboard.view;

import dev.muster.api.FollowedStack;
import dev.muster.manager.control.follow.StackDrift;
import dev.muster.manager.control.request.UndoneChanges;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.FollowedStacks;
import java.util.List;
import java.util.Optional;

/** What pages show of the repository that a stack follows: never its variables or its webhook. Pure. */
final class Repository {
    private static final int MAX_PROBLEMS = 50;

    private Repository() {}

    /** @param seesValues whether the reader may see texts that can quote the stack's files and variables */
    static List<Facts.Fact> facts(PageModel model, FollowedStack stack, boolean seesValues) {
        var source = stack.getSource();
        var deployed = stack.getDeployed();
        var failure = stack.getFailure();
        return new Facts()
                .add("Address", source.getUrl())
                .add("Branch", source.getBranch())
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
    static String undone(ClusterState state, String stack) {
        return UndoneChanges.ofStack(state, stack).map(Words::sentence).orElse("");
    }

    static Optional<Problem> problem(PageModel model, String name) {
        return FollowedStacks.named(model.state(), name)
                .filter(FollowedStack::hasFailure)
                .map(stack -> new Problem(
                        model.age(stack.getMeta().getUpdatedAt()),
                        Mark.WARN,
                        name,
                        "/stacks/" + name,
                        "cannot follow its repository",
                        Words.sentence(stack.getFailure().getError()),
                        List.of(),
                        ""));
    }

    static List<Problem> problems(PageModel model) {
        return FollowedStacks.all(model.state()).stream()
                .flatMap(stack -> problem(model, stack.getId()).stream())
                .limit(MAX_PROBLEMS)
                .toList();
    }

    static Summary added(Summary summary, List<Problem> problems) {
        return summary.with(problems, "Several stacks cannot follow their repositories.");
    }
}
