package dev.muster.cli.stack;

import dev.muster.api.FollowStackRequest;
import dev.muster.api.GitSource;
import dev.muster.api.UnfollowStackRequest;
import dev.muster.api.call.FollowCalls;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.value.EnvFile;
import dev.muster.cli.value.Pairs;
import java.util.List;

/** {@code stack follow} and {@code stack unfollow}. */
final class StackFollow {
    private StackFollow() {}

    static Flags flags() {
        return Acceptance.addTo(new Flags())
                .text("git", "url", "", "Address of the repository: https://HOST/PATH or USER@HOST:PATH")
                .text("branch", "Branch or tag to follow, instead of the repository's default")
                .list("compose-file", 'c', "strings", "Stack file, as a path in the repository", _ -> {})
                .text("credentials", "secret", "", "Secret with USER:TOKEN, or with an SSH key and the host keys")
                .list("env", 'e', "Variable for the stack files: NAME=VALUE, or NAME to take it from your shell")
                .bool("no-resolve-image", "Do not ask registries for digests")
                .bool("prune", "Remove the stack's objects that are no longer in the files, except volumes");
    }

    static void follow(Invocation invocation) {
        String stack = StackDeploy.checkedName(invocation.first());
        var request = FollowStackRequest.newBuilder()
                .setName(stack)
                .setShowsConsequences(true)
                .addAllAccepted(Acceptance.names(invocation))
                .setSource(source(invocation));
        var response = invocation.call(FollowCalls.follow(), request.build());
        ConsequenceLines.warn(invocation, response.getConsequencesList());
        Acceptance.noteUnused(invocation, response.getConsequencesList());
        response.getWarningsList().forEach(invocation::warn);
        invocation.print("Stack " + stack + " follows " + invocation.text("git") + ": deploying commit "
                + FollowCalls.shortCommit(response.getCommit()));
        boolean served = !response.getDashboard().isEmpty();
        invocation.print(
                "Webhook: https://" + (served ? response.getDashboard() : "DASHBOARD") + response.getWebhookPath());
        if (!served) {
            invocation.warn(
                    "The webhook needs the dashboard. To enable it and get its address, run `muster" + " dashboard`.");
        }
    }

    private static GitSource.Builder source(Invocation invocation) {
        List<String> files = StackSources.names(invocation.arguments());
        if (invocation.text("git").isEmpty() || files.isEmpty()) {
            throw new CommandFailure("specify a repository (with --git), and a stack file in it (with --compose-file)");
        }
        return GitSource.newBuilder()
                .setUrl(invocation.text("git"))
                .setBranch(invocation.text("branch"))
                .addAllFiles(files)
                .setCredentials(invocation.text("credentials"))
                .putAllVariables(Pairs.map(invocation.list("env").stream()
                        .map(given -> variable(invocation, given))
                        .toList()))
                .setNoResolveImage(invocation.is("no-resolve-image"))
                .setPrune(invocation.is("prune"));
    }

    private static String variable(Invocation invocation, String given) {
        String variable = EnvFile.expand(given, invocation.console());
        if (variable.indexOf('=') < 1) {
            throw new CommandFailure(
                    "--env " + Pairs.key(given) + ": use NAME=VALUE, or the name of a variable that is set");
        }
        return variable;
    }

    static void unfollow(Invocation invocation) {
        String stack = StackDeploy.checkedName(invocation.first());
        invocation.call(
                FollowCalls.unfollow(),
                UnfollowStackRequest.newBuilder().setName(stack).build());
        invocation.print(stack);
    }
}
