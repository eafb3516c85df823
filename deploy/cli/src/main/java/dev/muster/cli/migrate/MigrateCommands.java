package dev.muster.cli.migrate;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.muster.api.FinishMigrationRequest;
import dev.muster.api.Migration;
import dev.muster.api.PlanMigrationRequest;
import dev.muster.api.PlanMigrationResponse;
import dev.muster.api.ReturnMigrationRequest;
import dev.muster.api.call.MigrationCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ExitCodes;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Question;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.object.Payload;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Table;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.rpc.Call;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The commands of {@code muster migrate}. */
public final class MigrateCommands {
    private MigrateCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.withExitCode(
                                "plan",
                                "[OPTIONS] [GROUP...]",
                                "Show how this host's Docker Swarm would move, and change nothing",
                                () -> withPlan(
                                        new Flags().bool("routes", "Also suggest routes that could replace Traefik")),
                                MigrateCommands::plan)
                        .exits(ExitCodes.of(1).with(1, "Something is blocked, or an error occurred")),
                Command.withExitCode(
                                "run",
                                "[OPTIONS] [GROUP...]",
                                "Move groups of services from Docker Swarm to this cluster",
                                () -> withPlan(moveFlags()).sort(),
                                MigrateRun::run)
                        .exits(ExitCodes.of(1).with(1, "A group has not moved, or an error occurred")),
                Command.of(
                        "back",
                        "[OPTIONS] [GROUP...]",
                        "Return groups to Docker Swarm, with their newest data",
                        () -> moveFlags()
                                .bool(
                                        "discard-changes",
                                        "Also return services that were changed in Muster, without those changes")
                                .sort(),
                        MigrateCommands::back),
                Command.of(
                        "finish",
                        "[OPTIONS]",
                        "Remove the moved services from Docker Swarm. This cannot be undone",
                        () -> withYes(
                                new Flags()
                                        .list("accept", "A moved service that need not work in Muster")
                                        .bool(
                                                "force",
                                                "Only forget the migration, even in the middle of a step, and leave Docker as it is")),
                        MigrateCommands::finish),
                Command.withExitCode(
                                "status",
                                "[OPTIONS]",
                                "Show the step of each group",
                                () -> new Flags().format(),
                                MigrateCommands::status)
                        .exits(ExitCodes.of(1).with(1, "A group has a failure or a warning, or an error occurred")));
    }

    private static Flags moveFlags() {
        return withYes(new Flags()
                .bool("detach", 'd', "Do not wait for the move")
                .duration("timeout", "5m", "How long each step may wait; 0 for no limit"));
    }

    private static Flags withYes(Flags flags) {
        return flags.bool("yes", 'y', "Do not ask for confirmation");
    }

    private static Flags withPlan(Flags flags) {
        return flags.list("accept", "The name of a difference that the plan shows, to move in spite of it")
                .list("secret", "The value of a secret that cannot be read from the swarm: NAME=FILE");
    }

    /** The values of {@code --secret}, by name. */
    static Map<String, ByteString> secrets(Invocation invocation) {
        Map<String, ByteString> secrets = new TreeMap<>();
        for (String given : invocation.list("secret")) {
            String[] parts = given.split("=", 2);
            if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
                throw new CommandFailure("invalid --secret: expected NAME=FILE");
            }
            secrets.put(parts[0], Payload.read(parts[1], invocation.console()));
        }
        return secrets;
    }

    static PlanMigrationResponse plan(Invocation invocation, Set<String> secrets) {
        return call(
                invocation,
                NodeCalls.planMigration(),
                PlanMigrationRequest.newBuilder()
                        .addAllGivenSecrets(secrets)
                        .addAllAccepted(invocation.list("accept"))
                        .build());
    }

    /** Here a {@code docker} command in backticks is meant for the real Docker, so it must not become one of muster. */
    static <Q extends MessageLite, R extends MessageLite> R call(Invocation invocation, Call<Q, R> call, Q request) {
        try {
            return invocation.call(call, request);
        } catch (DaemonFailure failure) {
            throw failure.quotesDocker() ? new CommandFailure(failure.daemonMessage()) : failure;
        }
    }

    static void confirm(Invocation invocation, String question) {
        if (!invocation.is("yes") && !Question.ask(invocation.console(), question + " [y/N] ")) {
            throw new CommandFailure("cancelled: nothing has changed. To skip the question, use --yes");
        }
    }

    /** Prints lines with text from the swarm, which its users have written. */
    static void print(Invocation invocation, List<String> lines) {
        lines.forEach(line -> invocation.print(ShownText.line(line)));
        invocation.console().out().flush();
    }

    private static int plan(Invocation invocation) {
        var plan = plan(invocation, secrets(invocation).keySet());
        var chosen = MigrateRun.choose(plan, invocation.operands());
        print(invocation, PlanText.of(plan, chosen));
        if (invocation.is("routes")) {
            invocation.print("");
            print(
                    invocation,
                    RouteAdvice.of(plan.getGroupsList().stream()
                            .flatMap(group -> group.getServicesList().stream())
                            .toList()));
        }
        return plan.getBlockersCount() > 0 || chosen.stream().anyMatch(PlanText::isBlocked) ? 1 : 0;
    }

    private static void back(Invocation invocation) {
        var request = ReturnMigrationRequest.newBuilder()
                .addAllGroups(invocation.operands())
                .setDiscardChanges(invocation.is("discard-changes"));
        invocation.arguments().findDuration("timeout").ifPresent(request::setTimeout);
        var planned =
                call(invocation, MigrationCalls.back(), request.setDryRun(true).build());
        var groups = planned.getMigrationsList().stream()
                .filter(group -> group.getStep() != Migration.Step.RETURNED)
                .toList();
        var failed = planned.getMigrationsList().stream()
                .filter(group -> !group.getFailure().isEmpty())
                .map(Migration::getId)
                .toList();
        if (groups.isEmpty()) {
            if (!failed.isEmpty()) {
                call(
                        invocation,
                        MigrationCalls.back(),
                        request.clearGroups()
                                .addAllGroups(failed)
                                .setDryRun(false)
                                .build());
            }
            invocation.print("Nothing has to go back to the swarm."
                    + (failed.isEmpty() ? "" : " The failed moves are no longer reported."));
            return;
        }
        var table = new Table().row(List.of("GROUP", "SERVICES", "VOLUMES", "SWITCH"));
        for (Migration group : groups) {
            table.row(List.of(
                    ShownText.line(group.getId()),
                    String.valueOf(group.getServicesCount()),
                    String.valueOf(group.getVolumesCount()),
                    group.getPause() ? "with a pause" : "without a pause"));
        }
        invocation.console().out().print(table.render());
        print(invocation, planned.getNotesList());
        invocation.print("Muster deletes the logs of these services, and their files outside named volumes.");
        confirm(invocation, "Return these groups to Docker Swarm?");
        // Only those that the user has seen.
        List<String> names = groups.stream().map(Migration::getId).toList();
        request.clearGroups().addAllGroups(names);
        call(invocation, MigrationCalls.back(), request.setDryRun(false).build());
        if (Steps.follow(invocation, names, Migration.Step.RETURNED)) {
            invocation.print("The groups are in Docker Swarm again. Deploy them with docker from now on.");
        }
    }

    private static void finish(Invocation invocation) {
        boolean force = invocation.is("force");
        var request = FinishMigrationRequest.newBuilder().setForce(force).addAllAccepted(invocation.list("accept"));
        var planned = call(
                invocation, MigrationCalls.finish(), request.setDryRun(true).build());
        if (planned.getMigrationsCount() == 0) {
            print(invocation, planned.getNotesList());
            invocation.print("There is no migration to finish.");
            return;
        }
        for (Migration group : planned.getMigrationsList()) {
            String services = group.getServicesList().stream()
                    .map(service -> service.getSpec().getAnnotations().getName())
                    .collect(Collectors.joining(", "));
            print(
                    invocation,
                    List.of(group.getId() + ": "
                            + (!force && group.getStep() == Migration.Step.MOVED
                                    ? "stays in Muster, and is removed from Docker Swarm unless noted below: "
                                            + services
                                    : "is only forgotten, and nothing is removed from Docker Swarm ("
                                            + Steps.words(group.getStep()) + ")")));
        }
        print(invocation, planned.getNotesList());
        if (planned.getLeftInDockerCount() > 0) {
            invocation.print("These stay in Docker, and would be lost with it:");
            print(
                    invocation,
                    planned.getLeftInDockerList().stream()
                            .map(line -> "  " + line)
                            .toList());
        }
        invocation.print("This cannot be undone: `muster migrate back` will no longer work.");
        confirm(invocation, "Finish the migration?");
        if (!invocation.is("yes")) {
            planned.getMigrationsList().forEach(group -> request.putSeen(group.getId(), group.getStep()));
        }
        var done = call(
                invocation, MigrationCalls.finish(), request.setDryRun(false).build());
        print(
                invocation,
                done.getNotesList().stream()
                        .filter(note -> !planned.getNotesList().contains(note))
                        .toList());
        if (planned.getMigrationsList().stream().anyMatch(group -> group.getStep() != Migration.Step.MOVED)) {
            invocation.print(
                    "The migration is finished. Not all groups have moved, so keep Docker, and check that they run.");
            return;
        }
        invocation.print("The migration is finished. "
                + (done.getLeftInDockerCount() > 0
                        ? "Keep Docker until you have moved or given up what is listed above. Then"
                        : "On the hosts of this swarm, Docker has nothing else, so you can")
                + " replace it on each host:\n"
                + "  docker swarm leave --force\n  apt install ./muster-docker_*.deb");
    }

    private static int status(Invocation invocation) {
        List<Migration> groups = Steps.list(invocation);
        Listing.columns("Group", "Step", "Since")
                .print(
                        invocation,
                        groups,
                        group -> Row.of(
                                        "Group",
                                        group.getId(),
                                        "Step",
                                        Steps.words(group.getStep()),
                                        "Since",
                                        RelativeTime.ago(group.getSince(), invocation.now()))
                                .with("Waiting", group.getWaiting())
                                .with("Failure", group.getFailure())
                                .with("Warning", group.getWarning())
                                .with("Unwatched", group.getUnwatched())
                                .time("Since", group.getSince()));
        if (invocation.text("format").isEmpty()) {
            groups.stream().flatMap(Steps::details).forEach(detail -> invocation.print("\n" + detail));
        }
        return groups.stream()
                        .allMatch(group -> group.getFailure().isEmpty()
                                && group.getWarning().isEmpty()
                                && group.getUnwatched().isEmpty())
                ? 0
                : 1;
    }
}
