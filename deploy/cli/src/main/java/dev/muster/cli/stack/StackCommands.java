package dev.muster.cli.stack;

import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.Filter;
import dev.muster.api.ListServicesResponse;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.Service;
import dev.muster.api.StackAction;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.service.TaskStates;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.node.NodeNames;
import dev.muster.cli.output.Listing;
import dev.muster.cli.route.RouteNotes;
import dev.muster.cli.service.ServiceList;
import dev.muster.cli.task.TaskTable;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.host.Sleep;
import dev.muster.stack.StackResult;
import dev.muster.stack.document.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The commands of {@code muster stack}. */
public final class StackCommands {

    /** The label on every object of a stack. */
    static final String NAMESPACE = "com.docker.stack.namespace";

    private static final Duration POLL = Duration.ofMillis(200);

    private StackCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of(
                        "config",
                        "[OPTIONS]",
                        "Validate and merge stack files, and print the result",
                        StackCommands::configFlags,
                        StackCommands::config),
                Command.of(
                                "deploy",
                                "[OPTIONS] STACK",
                                "Deploy or update a stack",
                                StackDeploy::flags,
                                StackDeploy::run)
                        .alias("up")
                        .exits(StackDeploy.EXIT_CODES),
                Command.withExitCode(
                                "diff",
                                "[OPTIONS] STACK",
                                "Show what a deploy would change, and which tasks would restart",
                                StackDiff::flags,
                                StackDiff::run)
                        .exits(StackDiff.EXIT_CODES),
                Command.of(
                        "follow",
                        "[OPTIONS] STACK",
                        "Deploy a stack from a git repository, now and after each commit",
                        StackFollow::flags,
                        StackFollow::follow),
                Command.of(
                        "history",
                        "[OPTIONS] STACK",
                        "List a stack's deploys and their results",
                        () -> new Flags().format(),
                        StackHistory::list),
                Command.of(
                        "key",
                        "[OPTIONS] [STACK]",
                        "Print the public key for a stack's encrypted files, or rotate the keys",
                        StackKey::flags,
                        StackKey::run),
                Command.of("ls", "[OPTIONS]", "List stacks", () -> new Flags().format(), StackList::run)
                        .alias("list"),
                Command.of(
                        "ps", "[OPTIONS] STACK", "List the tasks of a stack", TaskTable::flags, StackCommands::tasks),
                Command.of(
                                "rm",
                                "[OPTIONS] STACK [STACK...]",
                                "Remove stacks",
                                StackCommands::removeFlags,
                                StackCommands::remove)
                        .alias("remove", "down"),
                Command.of(
                        "rollback",
                        "[OPTIONS] STACK",
                        "Roll back a stack's services, secrets and configs to an earlier deploy",
                        StackHistory::rollbackFlags,
                        StackHistory::rollBack),
                Command.of(
                        "services",
                        "[OPTIONS] STACK",
                        "List the services of a stack",
                        ServiceList::flags,
                        StackCommands::services),
                Command.of(
                        "unfollow",
                        "STACK",
                        "Stop following a repository, and leave the stack running",
                        Flags::none,
                        StackFollow::unfollow));
    }

    private static Flags configFlags() {
        return StackSources.flags().bool("skip-interpolation", "Do not substitute variables");
    }

    private static void config(Invocation invocation) {
        switch (StackSources.read(invocation).config(!invocation.is("skip-interpolation"))) {
            case StackResult.Rendered(String yaml, List<String> warnings, List<Problem> refused) -> {
                warnings.forEach(invocation::warn);
                invocation.console().out().print(yaml);
                if (!refused.isEmpty()) {
                    throw StackSources.failure(refused);
                }
            }
            case StackResult.Invalid(List<Problem> problems) -> throw StackSources.failure(problems);
            case StackResult.Parsed _ -> throw new IllegalStateException("a text was asked for");
        }
    }

    static ListServicesResponse servicesOf(Invocation invocation, String stack) {
        return ServiceList.fetch(invocation, inStack(stack, List.of()), false);
    }

    private static List<Filter> inStack(String stack, List<String> filters) {
        List<String> all = new ArrayList<>(filters);
        all.add("label=" + NAMESPACE + "=" + StackDeploy.checkedName(stack));
        return Filters.of(all);
    }

    private static List<String> serviceIds(Invocation invocation, String stack) {
        return servicesOf(invocation, stack).getServicesList().stream()
                .map(Service::getId)
                .toList();
    }

    private static void services(Invocation invocation) {
        String stack = invocation.first();
        var found = ServiceList.fetch(invocation, inStack(stack, invocation.list("filter")), true);
        if (found.getServicesCount() == 0) {
            invocation.warn("Nothing found in stack: " + stack);
        } else {
            ServiceList.print(invocation, found);
        }
    }

    private static void tasks(Invocation invocation) {
        String stack = invocation.first();
        List<Service> services = servicesOf(invocation, stack).getServicesList();
        List<String> ids = services.stream().map(Service::getId).toList();
        if (ids.isEmpty()) {
            throw new CommandFailure("nothing found in stack: " + stack);
        }
        var found = TaskTable.fetch(invocation, NodeNames.taskFilters(invocation, ids));
        if (found.getTasksCount() == 0) {
            throw new CommandFailure("nothing found in stack: " + stack);
        }
        TaskTable.print(invocation, found);
        if (!Listing.isQuiet(invocation)) {
            RouteNotes.problems(
                    invocation, services.stream().map(Service::getSpec).toList());
        }
    }

    private static Flags removeFlags() {
        return Consent.addTo(new Flags().boolTrue("detach", 'd', "Do not wait for the tasks to stop"));
    }

    private static void remove(Invocation invocation) {
        List<String> failed = new ArrayList<>();
        for (String stack : invocation.operands()) {
            List<String> services = invocation.is("detach") ? List.of() : serviceIds(invocation, stack);
            try {
                remove(invocation, StackDeploy.checkedName(stack));
                awaitEnd(invocation, services);
            } catch (DaemonFailure failure) {
                invocation.warn(String.valueOf(failure.getMessage()));
                failed.add("stack " + stack + " was not removed");
            }
        }
        CommandFailure.throwIfAny(failed);
    }

    private static void remove(Invocation invocation, String stack) {
        var request = RemoveStackRequest.newBuilder()
                .setShowsConsequences(true)
                .setAskFirst(Consent.isNeeded(invocation))
                .setNamespace(stack);
        var response = invocation.call(ControlCalls.removeStack(), request.build());
        if (request.getAskFirst() && response.getOnlyCopiesCount() > 0) {
            Consent.require(invocation, response.getOnlyCopiesList(), "Remove " + stack + "?");
            response = invocation.call(
                    ControlCalls.removeStack(), request.clearAskFirst().build());
        }
        if (response.getActionsCount() == 0 && response.getKept().isEmpty()) {
            invocation.warn("Nothing found in stack: " + stack);
        }
        for (StackAction action : response.getActionsList()) {
            StackDeploy.print(invocation, action);
        }
        if (!response.getKept().isEmpty()) {
            invocation.warn(response.getKept());
        }
        ConsequenceLines.warn(
                invocation, ConsequenceLists.without(Consequence.Type.SERVICE_REMOVED, response.getConsequencesList()));
    }

    /** Waits until no task of the services runs. Ctrl-C only stops the wait. */
    private static void awaitEnd(Invocation invocation, List<String> services) {
        if (services.isEmpty()) {
            return;
        }
        while (!Queries.tasksOf(invocation, services).stream().allMatch(TaskStates::ended)) {
            Sleep.sleep(POLL);
        }
    }
}
