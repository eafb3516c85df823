package dev.muster.manager.control.migration;

import dev.muster.api.ContainerOrder;
import dev.muster.api.FinishMigrationRequest;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.MigrationsResponse;
import dev.muster.api.MountSecretsRequest;
import dev.muster.api.Names;
import dev.muster.api.SwarmOrder;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Ends a migration: removes the swarm's services of the groups that have moved, and forgets all groups. Any thread. */
public record MigrationFinish(
        Transactions transactions, NodeChannel nodes, InstantSource clock, RandomGenerator random) {
    public MigrationsResponse finish(FinishMigrationRequest request) {
        var state = transactions.read();
        var all =
                request.getForce() && Migrations.open(state).isEmpty() ? Migrations.all(state) : Migrations.open(state);
        var moved = all.stream()
                .filter(group -> group.getStep() == Step.MOVED && !request.getForce())
                .toList();
        var notes = new ArrayList<String>();
        if (all.isEmpty() && Migrations.named(state, Migrations.FINISHED).isPresent()) {
            notes.add(
                    "Muster still watches Docker for second writers of a finished migration. To end that, add --force");
        }
        for (var group : all) {
            if (request.getSeenOrDefault(group.getId(), group.getStep()) != group.getStep()) {
                throw ControlFailure.precondition("nothing has changed: group " + group.getId()
                        + " has moved on meanwhile. Run the command again");
            } else if (!request.getForce()) {
                requireSettled(group);
            }
            if (Migrations.isUnderWay(group)) {
                notes.addAll(new BrokenSwitch(new SwarmHosts(nodes, state, group.getHostsList()), group).advice());
            } else if (!group.getWarning().isEmpty()) {
                notes.add(group.getWarning());
            }
            if (request.getForce()
                    && group.getStep() == Step.MOVED
                    && !SwarmWatch.writers(group).isEmpty()) {
                notes.add("Muster stops watching for a second writer of "
                        + Words.join(SwarmWatch.writers(group), one -> Names.of(one.getSpec())));
            }
        }
        moved.forEach(group -> notes.addAll(notes(state, group, request.getAcceptedList())));
        var hosts = new SwarmHosts(
                nodes,
                state,
                all.stream().flatMap(group -> group.getHostsList().stream()).toList());
        var left = new DockerLeftovers(hosts, moved).lines();
        if (!request.getDryRun()) {
            // The swarm first: a repetition after a crash needs the groups.
            moved.forEach(group -> removeFromSwarm(new SwarmHosts(nodes, state, group.getHostsList()), group));
            transactions.withoutRefusals().commit("FinishMigration", (now, changes) -> {
                if (Migrations.hasReplacedDocker(now) && !Lookup.cluster(now).getFromSwarm()) {
                    changes.update(
                            Lookup.cluster(now).toBuilder().setFromSwarm(true).build());
                }
                for (var group : all.stream()
                        .flatMap(one -> Migrations.named(now, one.getId()).stream())
                        .toList()) {
                    if (Migrations.isUnderWay(group)) {
                        new MigratedServices(now, changes, random).leave(group);
                    }
                    changes.delete(group);
                }
                SwarmWatch.continued(now, moved).ifPresent(changes::createOrUpdate);
                return changes;
            });
        }
        return Migrations.shown(all, notes).toBuilder().addAllLeftInDocker(left).build();
    }

    private static void requireSettled(Migration group) {
        if (Migrations.isUnderWay(group)) {
            throw ControlFailure.precondition(
                    "group " + group.getId() + " is on its way. Wait for it: muster migrate status");
        } else if (group.getSecondWriter()) {
            throw ControlFailure.precondition(group.getWarning()
                    + ". Check the data first, and then run: muster status --dismiss " + group.getId());
        }
    }

    /** Refuses while a service does not work, because the way back may be needed for it. */
    private List<String> notes(ClusterState state, Migration group, List<String> accepted) {
        var notes = new ArrayList<String>();
        var readiness = new GroupReadiness(state, group, clock.instant());
        for (var service : Migrations.live(group)) {
            var name = Names.of(service.getSpec());
            var now = state.serviceNamed(name).filter(own -> !own.getPendingDelete());
            if (now.isEmpty() || now.get().hasStopped()) {
                notes.add("service " + name + " was " + (now.isEmpty() ? "removed" : "stopped")
                        + " in Muster, so it runs in neither cluster");
            }
            now.flatMap(own -> readiness.trouble(service, own)).ifPresent(trouble -> {
                if (!accepted.contains(name)) {
                    throw ControlFailure.precondition(trouble + ". Repair it, or return with `muster migrate back "
                            + group.getId() + "`. To finish anyway, add --accept " + name);
                }
                notes.add(trouble);
            });
        }
        var guards = SwarmWatch.writers(group);
        if (!guards.isEmpty()) {
            notes.add("Docker can still reach the data of " + Words.join(guards, one -> Names.of(one.getSpec()))
                    + ". So each stays in the swarm, stopped, and makes a forgotten deploy there fail, which may have created other services by then. Muster keeps"
                    + " watching for a second writer until the swarm is gone");
        }
        return notes;
    }

    private static void removeFromSwarm(SwarmHosts hosts, Migration group) {
        var guards = SwarmWatch.writers(group);
        try {
            hosts.only(hosts::isReady).order(ContainerOrder.Action.KEEP_VOLUMES, group.getServicesList());
            hosts.order(SwarmOrder.newBuilder().setForm(SwarmOrder.Form.STOPPED).setByName(true), guards);
            hosts.order(
                    SwarmOrder.Form.REMOVED,
                    group.getServicesList().stream()
                            .filter(one -> !guards.contains(one))
                            .toList(),
                    true);
            hosts.askManager(NodeCall.MOUNT_SWARM_SECRETS, MountSecretsRequest.getDefaultInstance());
        } catch (ControlFailure e) {
            throw new ControlFailure(
                    e.code(), e.text() + ". Repeat the command, with --force if the swarm is gone for good");
        }
    }
}
