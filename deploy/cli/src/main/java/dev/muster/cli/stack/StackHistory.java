package dev.muster.cli.stack;

import dev.muster.api.DeployRecord;
import dev.muster.api.RollBackStackRequest;
import dev.muster.api.StackAction;
import dev.muster.api.StackHistoryRequest;
import dev.muster.api.call.FollowCalls;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.progress.StackProgress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** {@code stack history} and {@code stack rollback}. */
final class StackHistory {
    private static final Listing LISTING =
            Listing.columns("Number=DEPLOY", "CreatedAt=CREATED", "User", "Commit", "Result", "Changes");

    private StackHistory() {}

    static void list(Invocation invocation) {
        String stack = StackDeploy.checkedName(invocation.first());
        var request = StackHistoryRequest.newBuilder().setName(stack).build();
        var deploys = invocation.call(ReleaseCalls.stackHistory(), request).getDeploysList();
        if (deploys.isEmpty()) {
            throw new CommandFailure("stack " + stack
                    + " has no recorded deploys: only deploys from `muster stack deploy`, the dashboard or a"
                    + " followed repository are recorded");
        }
        LISTING.print(invocation, deploys, deploy -> row(deploy, invocation.now()));
        if (invocation.text("format").isEmpty()) {
            deploys.stream()
                    .filter(deploy -> !deploy.getDetail().isEmpty())
                    .forEach(deploy -> invocation.print(
                            ShownText.line("Deploy " + deploy.getNumber() + ": " + deploy.getDetail())));
        }
    }

    private static Row row(DeployRecord deploy, Instant now) {
        return Row.of(
                        "Number",
                        Long.toString(deploy.getNumber()),
                        "CreatedAt",
                        RelativeTime.ago(deploy.getMeta().getCreatedAt(), now),
                        "User",
                        deploy.getActor().getName(),
                        "Commit",
                        FollowCalls.shortCommit(deploy.getCommit()),
                        "Result",
                        ReleaseText.result(deploy),
                        "Detail",
                        deploy.getDetail(),
                        "Changes",
                        ReleaseText.changes(deploy))
                .number("Number", deploy.getNumber())
                .time("CreatedAt", deploy.getMeta().getCreatedAt());
    }

    static Flags rollbackFlags() {
        return Acceptance.addTo(new Flags())
                .text("to", "The number of a deploy in `stack history` (default: the previous successful deploy)")
                .bool("current-content", "Use what the names of images and external secrets and configs mean today")
                .bool("dry-run", "Show the plan, and change nothing")
                .bool("detach", 'd', "Return immediately: do not wait until the tasks run")
                .quiet("Do not show progress");
    }

    /** Does exactly what the plan has shown, or nothing. */
    static void rollBack(Invocation invocation) {
        String stack = StackDeploy.checkedName(invocation.first());
        var request = RollBackStackRequest.newBuilder()
                .setName(stack)
                .setShowsConsequences(true)
                .addAllAccepted(Acceptance.names(invocation))
                .setCurrentContent(invocation.is("current-content"));
        if (invocation.has("to")) {
            if (!invocation.text("to").matches("[1-9][0-9]{0,17}")) {
                throw new CommandFailure("--to takes the number of a deploy: see `muster stack history " + stack + "`");
            }
            request.setTo(Long.parseLong(invocation.text("to")));
        }
        var shown = invocation.call(
                ReleaseCalls.rollBackStack(), request.clone().setDryRun(true).build());
        invocation.print("Rollback to deploy " + shown.getTo() + ", from "
                + LetterCase.lower(RelativeTime.ago(shown.getDeployedAt(), invocation.now())) + ":");
        var changes = shown.getPlan().getActionsList().stream()
                .filter(action -> action.getAction() != StackAction.Action.UNCHANGED)
                .toList();
        (changes.isEmpty()
                        ? List.of("No services, secrets or configs change")
                        : StackChanges.text(shown.getPlan().getConsequencesList(), changes))
                .forEach(invocation::print);
        shown.getPlan().getWarningsList().forEach(invocation::warn);
        Acceptance.noteUnused(invocation, shown.getPlan().getConsequencesList());
        if (invocation.is("dry-run")) {
            Acceptance.requireAll(shown.getPlan().getConsequencesList(), request.getAcceptedList());
            return;
        }
        request.setTo(shown.getTo()).setPlanId(shown.getPlan().getPlanId());
        var done =
                invocation.call(ReleaseCalls.rollBackStack(), request.build()).getPlan();
        if (!invocation.is("detach")) {
            new StackProgress(invocation, invocation.is("quiet"), "muster stack ps " + stack)
                    .await(StackDeploy.services(done, true), StackDeploy.services(done, false), Optional.empty());
        } else if (!changes.isEmpty()) {
            invocation.print("The rollback has started. `muster stack history " + stack + "` shows its result");
        }
    }
}
