package dev.muster.cli.migrate;

import com.google.protobuf.ByteString;
import dev.muster.api.GroupPlan;
import dev.muster.api.Migration;
import dev.muster.api.PlanMigrationResponse;
import dev.muster.api.RunMigrationRequest;
import dev.muster.api.SetRegistryLoginRequest;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** {@code muster migrate run}: starts the groups that are in the swarm, and watches all that are on their way. */
final class MigrateRun {
    private MigrateRun() {}

    static int run(Invocation invocation) {
        Map<String, ByteString> secrets = MigrateCommands.secrets(invocation);
        var plan = MigrateCommands.plan(invocation, secrets.keySet());
        List<GroupPlan> chosen = choose(plan, invocation.operands());
        List<GroupPlan> blocked = chosen.stream().filter(PlanText::isBlocked).toList();
        List<GroupPlan> ready = chosen.stream()
                .filter(group -> PlanText.isInSwarm(group) && !PlanText.isBlocked(group))
                .toList();
        List<GroupPlan> watched = chosen.stream()
                .filter(group -> !PlanText.isBlocked(group) && group.getStep() != Migration.Step.MOVED)
                .toList();
        if (!ready.isEmpty() || !blocked.isEmpty() || !plan.getHasCluster()) {
            MigrateCommands.print(invocation, PlanText.of(plan, chosen));
            invocation.print("");
        }
        if (!plan.getHasCluster()) {
            throw new CommandFailure("nothing has changed: create the cluster first");
        }
        if ((!ready.isEmpty() && plan.getBlockersCount() > 0)
                || (!blocked.isEmpty() && !invocation.operands().isEmpty())) {
            throw new CommandFailure("nothing has changed: the move is blocked, as shown above");
        }
        if (!ready.isEmpty()) {
            if (!blocked.isEmpty()) {
                invocation.print("Blocked, and left out: " + text(blocked));
            }
            start(invocation, ready, secrets);
        }
        if (watched.isEmpty() && blocked.isEmpty()) {
            invocation.print(chosen.isEmpty() ? "The swarm has no services." : "Already moved: " + text(chosen));
        } else if (!watched.isEmpty()
                && Steps.follow(
                        invocation, watched.stream().map(GroupPlan::getName).toList(), Migration.Step.MOVED)) {
            invocation.print("Moved: " + text(watched)
                    + ". Deploy these services with muster from now on, and leave them alone in Docker.\n"
                    + "`muster migrate back` returns them. When you are sure, run `muster migrate finish`.");
        }
        if (!blocked.isEmpty()) {
            invocation.warn("Blocked, and still in the swarm: " + text(blocked));
        }
        return blocked.isEmpty() ? 0 : 1;
    }

    static List<GroupPlan> choose(PlanMigrationResponse plan, List<String> names) {
        for (String name : names) {
            if (plan.getGroupsList().stream().noneMatch(group -> group.getName().equals(name))) {
                throw new CommandFailure("there is no group " + name + ". "
                        + (plan.getGroupsCount() == 0
                                ? "The swarm has no services"
                                : "The groups are: " + text(plan.getGroupsList())));
            }
        }
        return plan.getGroupsList().stream()
                .filter(group -> names.isEmpty() || names.contains(group.getName()))
                .toList();
    }

    private static void start(Invocation invocation, List<GroupPlan> groups, Map<String, ByteString> secrets) {
        var request = RunMigrationRequest.newBuilder().putAllSecrets(secrets).addAllAccepted(invocation.list("accept"));
        groups.forEach(group -> request.putPlanIds(group.getName(), group.getPlanId()));
        invocation.arguments().findDuration("timeout").ifPresent(request::setTimeout);
        var images = new SwarmImages(invocation);
        var logins = images.missingLogins(groups);
        MigrateCommands.confirm(
                invocation,
                "Move " + text(groups) + " to Muster"
                        + (logins.isEmpty()
                                ? ""
                                : ", and store your `docker login` for "
                                        + logins.stream()
                                                .map(SetRegistryLoginRequest::getName)
                                                .collect(Collectors.joining(", "))
                                        + " in the cluster")
                        + "?");
        logins.forEach(images::store);
        // A login may have made images pullable. The ids remain those of the plan that the user has seen.
        images.share(
                logins.isEmpty()
                        ? groups
                        : MigrateCommands.plan(invocation, secrets.keySet()).getGroupsList().stream()
                                .filter(group -> request.containsPlanIds(group.getName()))
                                .toList());
        MigrateCommands.print(
                invocation,
                MigrateCommands.call(invocation, NodeCalls.runMigration(), request.build())
                        .getNotesList());
    }

    private static String text(List<GroupPlan> groups) {
        return ShownText.line(groups.stream().map(GroupPlan::getName).collect(Collectors.joining(", ")));
    }
}
