package dev.muster.manager.control.stack;

import dev.muster.api.DeployedService;
import dev.muster.api.Hooks;
import dev.muster.api.JobRuns;
import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.Timestamps;
import dev.muster.api.label.VolumeLabels;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What users have to know before a stack goes back. Pure. */
record RollbackWarnings(StackRollback rollback) {
    List<String> of(List<StackAction> actions) {
        var warnings = new ArrayList<>(otherData());
        migrations().ifPresent(warnings::add);
        specs().flatMap(spec -> job(Names.of(spec)).stream()).forEach(warnings::add);
        actions.stream()
                .filter(action ->
                        action.getKind() == Kind.KIND_SECRET && action.getAction() == StackAction.Action.UPDATE)
                .forEach(action -> warnings.add(
                        "secret " + action.getName() + " gets its earlier value, which must still be valid"));
        unprotected().forEach(warnings::add);
        var target = rollback.target();
        if (StackRollback.hasFailed(target)) {
            warnings.add("deploy " + target.getNumber() + " has not succeeded: " + target.getDetail());
        }
        return warnings;
    }

    private Stream<ServiceSpec> specs() {
        return rollback.target().getSpec().getServicesList().stream();
    }

    private Optional<Service> service(String name) {
        return rollback.state().serviceNamed(name);
    }

    /** The services that would find other data in a directory to which they write. */
    List<String> otherData() {
        return specs().filter(spec -> !rollback.leaves(Names.of(spec)))
                .flatMap(spec -> service(Names.of(spec)).stream()
                        .flatMap(service -> written(service.getSpec()))
                        .flatMap(now -> otherData(spec, now).stream()))
                .toList();
    }

    private Optional<String> otherData(ServiceSpec earlier, Mount now) {
        var then = mounts(earlier)
                .filter(mount -> mount.getTarget().equals(now.getTarget()))
                .map(Mount::getSource)
                .filter(source -> !source.isEmpty())
                .findFirst();
        boolean differs =
                then.map(source -> !source.equals(now.getSource())).orElse(now.getType() == Mount.Type.VOLUME);
        return Optional.of(Names.of(earlier) + " goes back to " + then.orElse("no volume") + " at " + now.getTarget()
                        + ", and no longer sees the data in " + now.getSource()
                        + then.flatMap(this::lostHome).orElse(""))
                .filter(_ -> differs);
    }

    private Optional<String> lostHome(String name) {
        var state = rollback.state();
        return Optional.ofNullable(state.volumes().get(name))
                .filter(volume ->
                        VolumeRecords.hasHome(volume) && NodeEligibility.unreachable(state.node(volume.getHome())))
                .map(volume -> "; its new tasks cannot start, since " + volume.getHomeName() + ", the node of " + name
                        + ", is down or removed");
    }

    private static Stream<Mount> mounts(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream();
    }

    private static Stream<Mount> written(ServiceSpec spec) {
        return mounts(spec)
                .filter(mount -> !mount.getReadOnly() && !mount.getSource().isEmpty());
    }

    private Optional<String> migrations() {
        var services = Stream.concat(
                        rollback.later().stream()
                                .flatMap(deploy -> deploy.getServicesList().stream())
                                .filter(DeployedService::getMigrates)
                                .map(DeployedService::getName),
                        specs().map(Names::of).filter(this::hasMigratedByHand))
                .distinct()
                .toList();
        return Optional.of("a migration may have changed data since deploy "
                        + rollback.target().getNumber()
                        + ": pre_start or a job had to run in " + Words.few(services)
                        + ". A rollback does not undo that: the earlier version gets the data as it is now")
                .filter(_ -> !services.isEmpty());
    }

    private boolean hasMigratedByHand(String name) {
        return service(name)
                .filter(service -> hasRunAgain(service)
                        || rollback.part(name)
                                .filter(part -> rollback.hasChanged(part)
                                        && service.getRevision() > part.getRevision()
                                        && Hooks.nextOnce(Hooks.of(service.getSpec()), 0)
                                                .isPresent())
                                .isPresent())
                .isPresent();
    }

    private boolean hasRunAgain(Service job) {
        return StackRollback.runsOnce(rollback.state(), job)
                && Timestamps.instant(job.getJobStatus().getLastExecution())
                        .isAfter(Timestamps.instant(rollback.target().getMeta().getCreatedAt()));
    }

    private Optional<String> job(String name) {
        if (!rollback.leaves(name)) {
            return Optional.empty();
        }
        var job = service(name);
        if (job.isEmpty()) {
            return Optional.of(name + " is not restored, because it would run again");
        }
        var stays = name + " is not changed, because a rollback would run it again";
        if (rollback.isUnfinished(name)) {
            return Optional.of(
                    stays + ". It has not completed: if it has failed, the other services start without it, and it"
                            + " stays a problem until a deploy corrects it or you remove it");
        }
        return Optional.of(stays)
                .filter(_ -> JobRuns.isScheduled(job.get())
                        || rollback.part(name).stream().allMatch(rollback::hasChanged));
    }

    /** The volumes whose backups or standby copies were asked for only after the target. */
    private Stream<String> unprotected() {
        var kept = protections(specs()).toList();
        return protections(rollback.later().stream()
                        .limit(1)
                        .flatMap(deploy -> deploy.getSpec().getServicesList().stream()))
                .filter(protection -> !kept.contains(protection))
                .distinct()
                .map(protection -> "volume " + protection.getKey()
                        + (specs().flatMap(RollbackWarnings::mounts)
                                        .anyMatch(mount -> mount.getSource().equals(protection.getKey()))
                                ? " had no label " + protection.getValue()
                                        + " then, so it may no longer get those copies"
                                : " was not in use then, so its label " + protection.getValue()
                                        + " may no longer apply")
                        + ": check `muster volume status` afterwards");
    }

    private static Stream<Map.Entry<String, String>> protections(Stream<ServiceSpec> services) {
        return services.flatMap(RollbackWarnings::mounts)
                .flatMap(mount -> Stream.of(VolumeLabels.BACKUP.key(), VolumeLabels.STANDBY.key())
                        .filter(mount.getVolume()::containsLabels)
                        .map(label -> Map.entry(mount.getSource(), label)));
    }
}
