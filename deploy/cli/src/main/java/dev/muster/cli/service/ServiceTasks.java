package dev.muster.cli.service;

import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.node.NodeNames;
import dev.muster.cli.output.Listing;
import dev.muster.cli.route.RouteNotes;
import dev.muster.cli.task.TaskTable;
import dev.muster.cli.transport.DaemonFailure;
import java.util.ArrayList;
import java.util.List;

/** {@code service ps}. Missing services are reported below the table of the existing ones. */
final class ServiceTasks {

    private ServiceTasks() {}

    static int run(Invocation invocation) {
        List<String> ids = new ArrayList<>();
        List<ServiceSpec> specs = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String name : invocation.operands()) {
            try {
                Service service = ServiceCommands.get(invocation, name);
                ids.add(service.getId());
                specs.add(service.getSpec());
            } catch (DaemonFailure failure) {
                problems.add(
                        failure.isNotFound()
                                ? "no such service: " + name + LikelyService.hint(invocation, name)
                                : failure.getMessage());
            }
        }
        if (!ids.isEmpty()) {
            TaskTable.print(invocation, TaskTable.fetch(invocation, NodeNames.taskFilters(invocation, ids)));
            if (!Listing.isQuiet(invocation)) {
                RouteNotes.problems(invocation, specs);
            }
        }
        if (!problems.isEmpty()) {
            throw new CommandFailure(String.join("\n", problems));
        }
        return 0;
    }
}
