package dev.muster.cli.service;

import dev.muster.api.Service;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.ReleaseText;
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

    static void run(Invocation invocation) {

        List<Service> services = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String name : invocation.operands()) {
            try {
                services.add(ServiceCommands.get(invocation, name));
            } catch (DaemonFailure failure) {
                problems.add(
                        failure.isNotFound()
                                ? "no such service: " + name + LikelyService.hint(invocation, name)
                                : failure.getMessage());
            }
        }
        if (!services.isEmpty()) {
            List<String> ids = services.stream().map(Service::getId).toList();
            TaskTable.print(invocation, TaskTable.fetch(invocation, NodeNames.taskFilters(invocation, ids)));
            if (!Listing.isQuiet(invocation)) {
                services.forEach(service -> canaryNotes(service).forEach(invocation::warn));
                RouteNotes.problems(
                        invocation, services.stream().map(Service::getSpec).toList());
            }
        }
        CommandFailure.throwIfAny(problems);
    }

    private static List<String> canaryNotes(Service service) {
        if (!Canaries.isOpen(service) || service.hasStopped()) {
            return List.of();
        }
        String name = service.getSpec().getAnnotations().getName();
        List<String> notes = new ArrayList<>();
        notes.add(name + ": " + service.getUpdateStatus().getMessage());
        notes.addAll(ReleaseText.traffic(service));
        boolean failing = CanarySpec.failing(service).isPresent();
        if (failing || service.getCanary().getWaitsForPerson()) {
            notes.add(ReleaseText.choices(name, failing));
        }
        return notes;
    }
}
