package dev.muster.manager.control.migration;

import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.MigrationsResponse;
import dev.muster.api.Names;
import dev.muster.api.ReturnMigrationRequest;
import dev.muster.api.SwarmOrder;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Lists migrations, and sends groups back. Any thread. */
public record MigrationRequests(Transactions transactions, NodeChannel nodes, RandomGenerator random) {
    /** Has the finished groups only while their watch has something to report. */
    public MigrationsResponse list() {
        var groups = Migrations.all(transactions.read()).stream()
                .filter(group -> !group.getId().equals(Migrations.FINISHED)
                        || !(group.getWarning() + group.getUnwatched()).isEmpty());
        return Migrations.shown(groups.toList(), List.of());
    }

    /** Also interrupts a move. */
    public MigrationsResponse back(ReturnMigrationRequest request) {
        var state = transactions.read();
        var groups = request.getGroupsCount() == 0
                ? Migrations.open(state).stream()
                        .filter(one -> one.getStep() != Step.RETURNED
                                || !one.getFailure().isEmpty())
                        .toList()
                : request.getGroupsList().stream()
                        .distinct()
                        .map(name -> Migrations.named(state, name)
                                .filter(group -> !group.getId().equals(Migrations.FINISHED))
                                .orElseThrow(() -> ControlFailure.notFound("migrated group", name)))
                        .toList();
        var notes = new ArrayList<String>();
        for (var group :
                groups.stream().filter(one -> !StepOrder.isReturning(one)).toList()) {
            StackCheck.within(
                    "group " + group.getId(),
                    () -> notes.addAll(discarded(
                            state, new ReturnToSwarm(state, group).withRecreated(), request.getDiscardChanges())));
        }
        if (request.getDryRun()) {
            return Migrations.shown(groups, notes);
        }
        return transactions
                .withoutRefusals()
                .commit(
                        "ReturnMigration",
                        (now, changes) -> Migrations.shown(
                                groups.stream()
                                        .flatMap(group -> Migrations.named(now, group.getId()).stream())
                                        .map(group -> sendBack(
                                                new ReturnToSwarm(now, group).withRecreated(),
                                                request,
                                                new MigratedServices(now, changes, random)))
                                        .toList(),
                                notes));
    }

    private static Migration sendBack(Migration group, ReturnMigrationRequest request, MigratedServices services) {
        var asked = group.toBuilder()
                .clearFailure()
                .setTimeout(Migrations.timeout(request.hasTimeout(), request.getTimeout()))
                .build();
        if (!StepOrder.isReturning(group)) {
            return StepOrder.begin(
                    StepOrder.undoing(group).orElseThrow(),
                    asked.toBuilder().setBackRequested(true).build(),
                    services);
        }
        // The user accepts that a failed group stays in the swarm.
        services.changes().update(asked);
        return asked;
    }

    /** What the return undoes. Refuses a return that cannot work. */
    private List<String> discarded(ClusterState state, Migration group, boolean allowed) {
        var toSwarm = new ReturnToSwarm(state, group);
        var changes = new ArrayList<>(toSwarm.changes());
        if (group.getStarted()) {
            toSwarm.requirePossible();
        }
        if (group.getStep() == Step.MOVED) {
            var hosts = new SwarmHosts(nodes, state, group.getHostsList());
            hosts.order(SwarmOrder.Form.ANY, group.getServicesList(), false).forEach((service, report) -> {
                var name = Names.of(service.getSpec());
                if (report.getForm() == SwarmOrder.Form.REMOVED && service.getEnded()) {
                    changes.add("service " + name + " was removed in the swarm, and would be in neither cluster");
                } else if (report.getForm() == SwarmOrder.Form.REMOVED) {
                    throw ControlFailure.precondition(
                            "service " + name
                                    + " was removed in the swarm, so only the way by hand is left: remove the stack in Muster, copy its volumes into Docker's, and deploy it with `docker stack deploy`");
                } else if (report.getForm() == SwarmOrder.Form.ANY && !service.getEnded()) {
                    changes.add("service " + name + " was changed in the swarm");
                }
            });
            new DockerCheck(hosts, toSwarm.placed()).require();
        }
        if (group.getStarted()) {
            group.getServicesList().stream()
                    .filter(service -> service.getAnonymousPathsCount() > 0)
                    .forEach(service -> changes.add("the files of " + Names.of(service.getSpec()) + " in "
                            + Words.list(service.getAnonymousPathsList())
                            + " are deleted, because those volumes are anonymous"));
        }
        if (!changes.isEmpty() && !allowed) {
            throw ControlFailure.precondition(
                    String.join("; ", changes)
                            + ". To return to the services as they were before the move, with the newest data of their named volumes, add --discard-changes");
        }
        return changes;
    }
}
