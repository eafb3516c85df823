package dev.muster.manager.control.migration;

import dev.muster.api.FinishMigrationRequest;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.MigrationHost;
import dev.muster.api.MigrationsResponse;
import dev.muster.api.MountSecretsRequest;
import dev.muster.api.Names;
import dev.muster.api.Replicas;
import dev.muster.api.ReturnMigrationRequest;
import dev.muster.api.SwarmOrder;
import dev.muster.api.channel.NodeCall;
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
import java.util.stream.Collectors;

/** Lists migrations, sends groups back, and ends a migration. Any thread. */
public record MigrationRequests(Transactions transactions, NodeChannel nodes, RandomGenerator random) {
    public MigrationsResponse list() {
        return Migrations.shown(Migrations.all(transactions.read()), List.of());
    }

    /** Also interrupts a move. */
    public MigrationsResponse back(ReturnMigrationRequest request) {
        var state = transactions.read();
        var groups = request.getGroupsCount() == 0
                ? Migrations.all(state).stream()
                        .filter(one -> one.getStep() != Step.RETURNED
                                || !one.getFailure().isEmpty())
                        .toList()
                : request.getGroupsList().stream()
                        .distinct()
                        .map(name -> Migrations.named(state, name)
                                .orElseThrow(() -> ControlFailure.notFound("migrated group", name)))
                        .toList();
        var notes = new ArrayList<String>();
        for (var group :
                groups.stream().filter(one -> !StepOrder.isReturning(one)).toList()) {
            StackCheck.within(
                    "group " + group.getId(), () -> notes.addAll(discarded(state, group, request.getDiscardChanges())));
        }
        if (request.getDryRun()) {
            return Migrations.shown(groups, notes);
        }
        return transactions.commit(
                "ReturnMigration",
                (now, changes) -> Migrations.shown(
                        groups.stream()
                                .flatMap(group -> Migrations.named(now, group.getId()).stream())
                                .map(group -> sendBack(group, request, new MigratedServices(now, changes, random)))
                                .toList(),
                        notes));
    }

    private static Migration sendBack(Migration group, ReturnMigrationRequest request, MigratedServices services) {
        var asked = group.toBuilder()
                .clearFailure()
                .setTimeout(request.getTimeout())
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
        var way = new WayBack(state, group);
        var changes = new ArrayList<>(way.changes());
        if (group.getStarted()) {
            way.requirePossible();
        }
        if (group.getStep() == Step.MOVED) {
            var hosts = new SwarmHosts(nodes, state, group.getHostsList());
            hosts.order(SwarmOrder.Form.ANY, Migrations.live(group), false).forEach((service, report) -> {
                var name = Names.of(service.getSpec());
                if (report.getForm() == SwarmOrder.Form.REMOVED) {
                    throw ControlFailure.precondition(
                            "service " + name
                                    + " was removed in the swarm, so only the way by hand is left: remove the stack in Muster, copy its volumes into Docker's, and deploy it with `docker stack deploy`");
                } else if (report.getForm() == SwarmOrder.Form.ANY) {
                    changes.add("service " + name + " was changed in the swarm");
                }
            });
            new DockerCheck(hosts, way.placed()).require();
        }
        if (!changes.isEmpty() && !allowed) {
            throw ControlFailure.precondition(
                    String.join("; ", changes)
                            + ". To return to the services as they were before the move, with their newest data, add --discard-changes");
        }
        return changes;
    }

    /** What a user needs to start the group by hand. */
    private static String leftBehind(Migration group) {
        var services = Migrations.live(group).stream()
                .map(service -> Names.of(service.getSpec())
                        + (Replicas.isGlobal(service.getSpec())
                                ? " (global, stopped by a node.id constraint)"
                                : "=" + Replicas.of(service.getSpec())))
                .toList();
        var volumes = group.getVolumesList().stream()
                .map(volume -> "; volume " + volume.getName() + " is in Docker's or Muster's directory on "
                        + Words.join(
                                group.getHostsList().stream()
                                        .filter(host -> volume.getNodeIdsList().contains(host.getNodeId()))
                                        .toList(),
                                MigrationHost::getHostname));
        return "group " + group.getId()
                + " is left in the middle of its switch, and may run in neither cluster. The swarm had "
                + Words.list(services) + volumes.collect(Collectors.joining());
    }

    /** Removes the swarm's services of the groups that have moved, and forgets all groups. */
    public MigrationsResponse finish(FinishMigrationRequest request) {
        var state = transactions.read();
        var all = Migrations.all(state);
        var notes = new ArrayList<String>();
        for (var group : all) {
            if (Migrations.isUnderWay(group) && !request.getForce()) {
                throw ControlFailure.precondition(
                        "group " + group.getId() + " is on its way. Wait for it: muster migrate status");
            } else if (Migrations.isUnderWay(group)) {
                notes.add(leftBehind(group));
            } else if (!group.getWarning().isEmpty()) {
                notes.add(group.getWarning());
            }
        }
        if (!request.getDryRun()) {
            // The swarm first: a repetition after a crash needs the groups.
            all.stream()
                    .filter(group -> group.getStep() == Step.MOVED && !request.getForce())
                    .forEach(group -> {
                        var hosts = new SwarmHosts(nodes, state, group.getHostsList());
                        try {
                            hosts.order(SwarmOrder.Form.REMOVED, group.getServicesList(), true);
                            hosts.askManager(NodeCall.MOUNT_SWARM_SECRETS, MountSecretsRequest.getDefaultInstance());
                        } catch (ControlFailure e) {
                            throw new ControlFailure(
                                    e.code(),
                                    e.text() + ". Repeat the command, with --force if the swarm is gone for good");
                        }
                    });
            transactions.commit("FinishMigration", (now, changes) -> {
                for (var group : all.stream()
                        .flatMap(one -> Migrations.named(now, one.getId()).stream())
                        .toList()) {
                    if (Migrations.isUnderWay(group)) {
                        new MigratedServices(now, changes, random).holdPorts(group, false);
                    }
                    changes.delete(group);
                }
                return changes;
            });
        }
        return Migrations.shown(all, notes);
    }
}
