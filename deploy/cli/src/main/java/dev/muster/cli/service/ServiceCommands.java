package dev.muster.cli.service;

import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.ReplaceTaskRequest;
import dev.muster.api.Service;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.task.TaskTable;
import dev.muster.cli.transport.DaemonFailure;
import java.util.List;

/** The commands of {@code muster service}. */
public final class ServiceCommands {

    private ServiceCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of(
                                "create",
                                "[OPTIONS] IMAGE [COMMAND] [ARG...]",
                                "Create a new service",
                                ServiceFlags::create,
                                ServiceCreate::run)
                        .flagsFirst(),
                Command.of(
                        "inspect",
                        "[OPTIONS] SERVICE [SERVICE...]",
                        "Show service details",
                        Inspection::prettyFlags,
                        ServiceInspect::run),
                Command.of(
                        "logs",
                        "[OPTIONS] SERVICE|TASK",
                        "Show the logs of a service or task",
                        ServiceLogs::flags,
                        ServiceLogs::run),
                Command.of("ls", "[OPTIONS]", "List services", ServiceList::flags, ServiceList::run)
                        .alias("list"),
                Command.of(
                        "ps",
                        "[OPTIONS] SERVICE [SERVICE...]",
                        "List the tasks of services",
                        TaskTable::flags,
                        ServiceTasks::run),
                Command.of("rm", "SERVICE [SERVICE...]", "Remove services", Flags::none, ServiceCommands::remove)
                        .alias("remove"),
                ServiceHistory.command(),
                pause(),
                ServiceUpdateCommand.promoteCommand(),
                replace(),
                Command.of(
                        "rollback",
                        "[OPTIONS] SERVICE",
                        "Roll back a service to its previous spec, or an earlier revision",
                        ServiceUpdateCommand::rollbackFlags,
                        ServiceUpdateCommand::rollback),
                Command.of(
                        "scale",
                        "SERVICE=REPLICAS [SERVICE=REPLICAS...]",
                        "Set the number of tasks of services",
                        ServiceScale::flags,
                        ServiceScale::run),
                ServiceRebalance.command(),
                ServiceRuns.command(),
                ServiceStop.startCommand(),
                ServiceStop.stopCommand(),
                Command.of(
                        "update",
                        "[OPTIONS] SERVICE",
                        "Change a service",
                        ServiceFlags::update,
                        ServiceUpdateCommand::run));
    }

    private static void remove(Invocation invocation) {
        EachOf.echo(invocation, name -> {
            var request = RemoveServiceRequest.newBuilder()
                    .setId(name)
                    .setShowsConsequences(true)
                    .build();
            try {
                var response = invocation.call(ControlCalls.removeService(), request);
                ConsequenceLines.warn(
                        invocation,
                        ConsequenceLists.without(Consequence.Type.SERVICE_REMOVED, response.getConsequencesList()));
            } catch (DaemonFailure failure) {
                throw LikelyService.explained(invocation, failure, name);
            }
        });
    }

    /** As {@link #get}; if no service has that name, the error suggests a similar one. */
    static Service named(Invocation invocation, String name) {
        try {
            return get(invocation, name);
        } catch (DaemonFailure failure) {
            throw LikelyService.explained(invocation, failure, name);
        }
    }

    static Service get(Invocation invocation, String name) {
        var request = GetServiceRequest.newBuilder().setId(name).build();
        return invocation.call(ControlCalls.getService(), request).getService();
    }

    private static Command replace() {
        return Command.of(
                "replace",
                "TASK",
                "Replace one task, such as web.2, without waiting for the new one",
                Flags::none,
                invocation -> {
                    var request = ReplaceTaskRequest.newBuilder().setId(invocation.first());
                    var done = invocation.call(ControlCalls.replaceTask(), request.build());
                    invocation.print(done.getName()
                            + (done.getNewTaskId().isEmpty()
                                    ? " will get a new task"
                                    : " has the new task " + done.getNewTaskId()));
                });
    }

    private static Command pause() {
        return Command.of(
                "pause",
                "SERVICE",
                "Pause a service's update; `service update` resumes it",
                Flags::none,
                ServiceUpdateCommand::pause);
    }
}
