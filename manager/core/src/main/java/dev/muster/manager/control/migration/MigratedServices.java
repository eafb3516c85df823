package dev.muster.manager.control.migration;

import dev.muster.api.Consequence;
import dev.muster.api.Ids;
import dev.muster.api.MigratedService;
import dev.muster.api.MigratedVolume;
import dev.muster.api.Migration;
import dev.muster.api.MigrationOrBuilder;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.Stopped;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.check.ServiceSpecCheck;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.control.payload.PayloadUse;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.service.MigratedMounts;
import dev.muster.manager.control.service.ServiceAdmission;
import dev.muster.manager.control.service.Services;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.schedule.ScheduledJobs;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import java.util.Collections;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The changes that a migration makes to this cluster's services. One thread, for one change set. */
record MigratedServices(ClusterState state, ChangeSetBuilder changes, RandomGenerator random) {
    /** Creates the service, stopped and with held ports, or refuses it by throwing. */
    MigratedService create(MigratedService migrated) {
        var spec = migrated.getSpec();
        if (state.serviceNamed(Names.of(spec)).isPresent()) {
            throw ControlFailure.exists("Muster has a service of that name. Remove it");
        }
        ControlFailure.check(() -> ServiceSpecCheck.check(spec));
        var admission = ServiceAdmission.beside(state);
        var resolved = admission.references().resolve(spec);
        var numbered = resolved.toBuilder();
        if (migrated.getPortsCount() > 0) {
            numbered.getEndpointBuilder().clearPorts().addAllPorts(migrated.getPortsList());
        }
        // Docker listens on these ports until the switch.
        admission.requireExceptListeners(numbered.build(), Optional.empty());
        var service = SpecChange.created(state, Ids.create(random), resolved, changes.at()).service().toBuilder()
                .setFromSwarm(true)
                .setPortsHeld(true)
                .setStopped(stop());
        if (migrated.getPortsCount() > 0) {
            service.getEndpointBuilder().addAllPorts(migrated.getPortsList());
        }
        Services.put(
                state, changes, new SpecChange(service.build(), Optional.of(SpecChange.revision(service.build()))));
        return migrated.toBuilder()
                .setServiceId(service.getId())
                .setSpec(resolved)
                .build();
    }

    private Stopped stop() {
        return Stopped.newBuilder()
                .setAt(Timestamps.of(changes.at()))
                .setBy("muster migrate")
                .build();
    }

    /** Starts each task on the host of the swarm's task. A service that has ended gets its ended tasks. */
    void start(Migration migration) {
        for (var migrated : migration.getServicesList()) {
            var service = required(migrated).toBuilder().clearStopped().setPortsHeld(!migration.getPause());
            if (JobRuns.isScheduled(service.build())) {
                ScheduledJobs.plan(service, changes.at());
            }
            changes.update(service.build());
            for (var former : migrated.getTasksList()) {
                boolean placed = state.node(former.getNodeId()).isPresent();
                if (migrated.getEnded() && (placed || !Replicas.isGlobal(service.getSpec()))) {
                    changes.create(ended(service.build(), former));
                } else if (placed
                        && Replicas.isReplicated(service.getSpec())
                        && otherHome(migration, migrated, former).isEmpty()) {
                    changes.create(like(service.build(), former).build());
                }
            }
        }
        migration.getVolumesList().forEach(volume -> record(migration, volume));
    }

    /** From now on, the swarm's stack files lack these volumes. */
    void rememberKeptVolumes(Migration migration) {
        var before = Lookup.cluster(changes.appliedTo(state));
        var cluster = before.toBuilder();
        for (var migrated : migration.getServicesList()) {
            migrated.getKeptVolumesMap()
                    .forEach((target, volume) ->
                            cluster.putKeptVolumes(MigratedMounts.key(Names.of(migrated.getSpec()), target), volume));
        }
        if (!cluster.build().equals(before)) {
            changes.update(cluster.build());
        }
    }

    /** A single task that has run on an old copy of a volume goes to the newest data. */
    static Optional<MigratedVolume> otherHome(MigrationOrBuilder migration, MigratedService service, Task former) {
        return migration.getVolumesList().stream()
                .filter(volume -> volume.getSingle()
                        && SwarmGroups.isSingle(service.getSpec())
                        && SwarmGroups.volumes(service.getSpec()).anyMatch(volume.getName()::equals)
                        && !volume.getNodeIdsList().contains(former.getNodeId()))
                .findFirst();
    }

    private Task.Builder like(Service service, Task former) {
        return NewTasks.of(service, random, changes.at())
                .setSlot(former.getSlot())
                .setNodeId(former.getNodeId());
    }

    private Task ended(Service service, Task former) {
        boolean complete = former.getStatus().getState() == TaskState.TASK_COMPLETE;
        var task = like(service, former)
                .setDesiredState(
                        complete && Replicas.isJob(service.getSpec())
                                ? TaskState.TASK_COMPLETE
                                : TaskState.TASK_SHUTDOWN)
                .setStatus(former.getStatus().toBuilder().clearContainer().setMessage("ended in Docker Swarm"));
        // Its attempts are used up, also within the policy's window.
        long attempts = service.getSpec().getTask().getRestart().getMaxAttempts();
        task.getRestartsBuilder()
                .setTotal(attempts)
                .addAllRecent(Collections.nCopies(
                        Math.clamp(attempts, 0, 1000), former.getStatus().getTimestamp()));
        return task.build();
    }

    /** Its node reports a volume only after some seconds, and a task that fails at once must not start elsewhere. */
    private void record(Migration migration, MigratedVolume volume) {
        var name = volume.getName();
        boolean local = migration.getServicesList().stream()
                .flatMap(service -> service.getSpec().getTask().getContainer().getMountsList().stream())
                .anyMatch(mount -> mount.getSource().equals(name) && HomeVolumes.staysWhereItIs(mount));
        if (local && volume.getSingle()) {
            var record = state.volumes()
                    .getOrDefault(
                            name, Volume.newBuilder().setId(name).setName(name).build());
            changes.createOrUpdate(VolumeRecords.homed(state, record.toBuilder(), volume.getNodeIds(0), changes.at())
                    .build());
        }
    }

    Service required(MigratedService migrated) {
        return Migrations.service(state, migrated)
                .orElseThrow(() -> ControlFailure.precondition(
                        "service " + Names.of(migrated.getSpec()) + " was removed in Muster"));
    }

    void holdPorts(Migration migration, boolean held) {
        each(migration, service -> service.setPortsHeld(held));
    }

    /** For a forced finish. The ports of a stopped service stay held, because they would refuse Docker's clients. */
    void leave(Migration migration) {
        each(migration, service -> service.setPortsHeld(service.getPortsHeld() && service.hasStopped()));
        if (!migration.getServices(0).getServiceId().isEmpty()) {
            rememberKeptVolumes(migration);
            var left = Migrations.live(migration).stream()
                    .map(migrated -> Consequence.newBuilder()
                            .setType(Consequence.Type.LEFT_BY_MIGRATION)
                            .setObject(Names.of(migrated.getSpec()))
                            .setLoss(true)
                            .build());
            UnseenLosses.update(changes.appliedTo(state), changes, left.toList(), _ -> "a forced finish");
        }
    }

    void remove(Migration migration) {
        each(migration, service -> service.setPendingDelete(true));
    }

    /** They would be in the way of the swarm's in the next move. Those that something else uses stay. */
    void discardRotated(Migration migration) {
        var leaving = migration.getServicesList().stream()
                .map(MigratedService::getServiceId)
                .collect(Collectors.toSet());
        new ReturnToSwarm(state, migration)
                .rotated().stream()
                        .filter(payload ->
                                PayloadUse.users(state, payload, leaving).isEmpty())
                        .forEach(payload -> changes.delete(payload.object()));
    }

    private void each(Migration migration, UnaryOperator<Service.Builder> change) {
        migration.getServicesList().stream()
                .flatMap(migrated -> Migrations.service(state, migrated).stream())
                .forEach(service ->
                        changes.update(change.apply(service.toBuilder()).build()));
    }
}
