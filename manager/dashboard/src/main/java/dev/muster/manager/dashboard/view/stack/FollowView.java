package dev.muster.manager.dashboard.view.stack;

import dev.muster.api.FollowedStack;
import dev.muster.api.GitSource;
import dev.muster.api.Names;
import dev.muster.manager.control.follow.StackDrift;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.text.Words;
import java.util.List;

/**
 * The repository that a stack follows, and the form that sets it. It never has the values of variables, or the webhook.
 * Pure.
 *
 * @param stack empty in the form for a new stack
 * @param source without variables; it has no address if the stack follows nothing
 * @param variables their names; empty for a reader who may not change them
 * @param secrets some of the secrets that may hold credentials
 * @param checking whether a check was asked for, and has not begun
 */
public record FollowView(
        String stack,
        boolean follows,
        GitSource source,
        List<String> variables,
        List<String> secrets,
        boolean checking,
        List<Facts.Fact> facts) {
    private static final int MAX_SECRETS = 100;

    /** Only a reader who {@code seesValues} gets texts that can quote the stack's files and variables. */
    static FollowView of(PageModel model, String name, boolean seesValues) {
        var followed = FollowedStacks.named(model.state(), name);
        var stack = followed.orElse(FollowedStack.getDefaultInstance());
        return new FollowView(
                name,
                followed.isPresent(),
                stack.getSource().toBuilder().clearVariables().build(),
                seesValues
                        ? stack.getSource().getVariablesMap().keySet().stream()
                                .sorted()
                                .toList()
                        : List.of(),
                model.state().secrets().values().stream()
                        .map(secret -> secret.getSpec().getAnnotations())
                        .filter(secret -> Stacks.of(secret).isEmpty() && !Names.isEarlierVersion(secret.getName()))
                        .limit(MAX_SECRETS)
                        .map(secret -> secret.getName())
                        .sorted()
                        .toList(),
                stack.getCheckRequested(),
                followed.isPresent() ? facts(model, stack, seesValues) : List.of());
    }

    private static List<Facts.Fact> facts(PageModel model, FollowedStack stack, boolean seesValues) {
        var deployed = stack.getDeployed();
        var failure = stack.getFailure();
        return new Facts()
                .add("Error", failure.getError())
                .add("Detail", seesValues ? failure.getDetail() : "")
                .add(
                        "Next attempt",
                        failure.hasRetryAt() ? model.age(failure.getRetryAt()).clock() : "")
                .add(
                        "Commit",
                        stack.hasDeployed()
                                ? deployed.getCommit() + ", deployed at "
                                        + model.age(deployed.getAt()).clock()
                                : "none is deployed")
                .add("Differs from it", Words.few(StackDrift.of(model.state(), stack)))
                .add("Warnings", seesValues ? String.join("; ", deployed.getWarningsList()) : "")
                .add("Files", String.join(", ", stack.getSource().getFilesList()))
                .add("Credentials", stack.getSource().getCredentials())
                .add("Set up by", stack.getOwner())
                .list();
    }

    /** Such as {@code https://git.example.com/shop, branch main}. */
    public String origin() {
        String branch = source.getBranch();
        return source.getUrl()
                + (branch.isEmpty()
                        ? ""
                        : branch.startsWith("refs/tags/")
                                ? ", tag " + branch.replaceFirst("refs/tags/", "")
                                : ", branch " + branch);
    }
}
