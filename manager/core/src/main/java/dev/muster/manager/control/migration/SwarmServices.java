package dev.muster.manager.control.migration;

import dev.muster.api.ContainerOrder;
import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.SwarmOrder.Form;
import dev.muster.api.SwarmReport;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stops and starts a group's services in the swarm. A method that has to be called again throws UNAVAILABLE. */
record SwarmServices(SwarmHosts hosts, Migration migration) {
    /** Refuses if the group is no longer what the user has agreed to move. */
    void requireAsPlanned() {
        requireAsPlanned(hosts.order(Form.ANY, migration.getServicesList(), false));
    }

    private void requireAsPlanned(Map<MigratedService, SwarmReport.Entry> reports) {
        reports.forEach((service, report) -> {
            var name = Names.of(service.getSpec());
            if (report.getForm() == Form.ANY || report.getForm() == Form.REMOVED) {
                throw ControlFailure.precondition(
                        "service " + name + " was changed in the swarm after the plan. Run the command again");
            }
            var planned = Migrations.nodeIds(service.getTasksList().stream());
            if (SwarmGroups.hasData(service.getSpec())
                    && SwarmGroups.isSingle(service.getSpec())
                    && report.getTasksList().stream()
                            .filter(TaskStates::holds)
                            .anyMatch(task -> !planned.contains(hosts.nodeId(task.getNodeId())))) {
                throw ControlFailure.precondition(
                        "the swarm has moved " + name + " to another host after the plan. Run the command again");
            }
            var tasks = service.getTasksList().stream().map(Task::getId).toList();
            if (service.getKeptVolumesCount() > 0
                    && report.getTasksList().stream()
                            .anyMatch(task -> TaskStates.runs(task) && !tasks.contains(task.getId()))) {
                throw ControlFailure.precondition("the swarm has restarted " + name
                        + " with a new anonymous volume after the plan. Run the command again");
            }
        });
    }

    /** @param overwrite also stop services that somebody has changed */
    void stop(boolean overwrite) {
        hosts.order(ContainerOrder.Action.KEEP_VOLUMES, migration.getServicesList());
        var reports = hosts.order(Form.STOPPED, Migrations.live(migration), overwrite);
        if (!overwrite) {
            requireAsPlanned(reports);
        }
        // A task that is yet to start has no container that its host could report. Of the others, the hosts know first.
        await(
                "stop",
                where(
                        reports,
                        (_, report) -> report.getTasksList().stream()
                                .filter(task -> !hosts.nodeId(task.getNodeId()).isEmpty())
                                .anyMatch(task -> TaskStates.active(task)
                                        || (TaskStates.holds(task)
                                                && !TaskStates.reached(task, TaskState.TASK_RUNNING))))
                        .stream());
        var running = inspect().values().stream()
                .flatMap(docker -> docker.getActiveServicesList().stream())
                .toList();
        await("stop", reports.keySet().stream().filter(service -> running.contains(service.getSwarmId())));
    }

    /** For a move that has ended before the stop: the tasks that still run get their anonymous volumes back. */
    void putVolumesBack() {
        var running = hosts.order(Form.ANY, migration.getServicesList(), false).values().stream()
                .filter(report -> report.getForm() != Form.STOPPED)
                .flatMap(report -> report.getTasksList().stream())
                .filter(task -> TaskStates.runs(task) && TaskStates.active(task))
                .map(Task::getId);
        hosts.order(ContainerOrder.newBuilder()
                .setAction(ContainerOrder.Action.PUT_BACK_VOLUMES)
                .addAllTaskIds(running.toList())
                .build());
    }

    /** Asks each host's Docker, so it also shows that all can be reached. */
    Map<MigrationHost, DockerHost> inspect() {
        var request = inspection(migration.getServicesList());
        return hosts.each(host -> hosts.ask(host, NodeCall.INSPECT_DOCKER, request, SwarmHosts.QUICK));
    }

    /**
     * Starts the services, and returns those that do not run yet. The swarm would start a task on any host, also on one
     * without its data. So it gets constraints, until the task runs.
     */
    List<MigratedService> start() {
        var placed = Migrations.live(migration).stream()
                .collect(Collectors.partitioningBy(service -> service.getReturnToCount() > 0));
        var reports = new LinkedHashMap<>(hosts.order(Form.STORED, placed.getOrDefault(false, List.of()), false));
        reports.putAll(hosts.order(Form.ANY, placed.getOrDefault(true, List.of()), false));
        hosts.order(
                Form.PLACED, withoutContainers(where(reports, (_, report) -> report.getForm() == Form.STOPPED)), false);
        // One that had ended is stopped only if something has started it again.
        hosts.order(
                Form.STORED,
                migration.getServicesList().stream()
                        .filter(MigratedService::getEnded)
                        .toList(),
                false);
        var missing = where(
                reports,
                (service, report) -> report.getForm() != Form.ANY
                        && report.getForm() != Form.REMOVED
                        && report.getTasksList().stream()
                                        .filter(TaskStates::runs)
                                        .count()
                                < Migrations.expected(service));
        hosts.order(
                Form.STORED,
                where(reports, (service, report) -> report.getForm() == Form.PLACED && !missing.contains(service)),
                false);
        return where(reports, (service, report) -> report.getForm() == Form.STOPPED || missing.contains(service));
    }

    /** A swarm does not wait for a container that it is still stopping. A host that cannot be asked holds nothing up. */
    private List<MigratedService> withoutContainers(List<MigratedService> services) {
        var request = inspection(services);
        var stopping = hosts
                .only(id ->
                        services.stream().anyMatch(one -> one.getReturnToList().contains(id)))
                .each(host -> hosts.tryInspect(host, request, SwarmHosts.QUICK))
                .values()
                .stream()
                .flatMap(docker -> docker.getActiveServicesList().stream())
                .toList();
        return services.stream()
                .filter(one -> !stopping.contains(one.getSwarmId()))
                .toList();
    }

    private static DockerHostRequest inspection(List<MigratedService> services) {
        var ids = services.stream().map(MigratedService::getSwarmId).toList();
        return DockerHostRequest.newBuilder().addAllServices(ids).build();
    }

    private static List<MigratedService> where(
            Map<MigratedService, SwarmReport.Entry> reports, BiPredicate<MigratedService, SwarmReport.Entry> test) {
        return reports.entrySet().stream()
                .filter(entry -> test.test(entry.getKey(), entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    static void await(String verb, Stream<MigratedService> services) {
        var names = services.map(service -> Names.of(service.getSpec())).toList();
        if (!names.isEmpty()) {
            throw ControlFailure.unavailable("the swarm has yet to " + verb + " " + Words.few(names));
        }
    }
}
