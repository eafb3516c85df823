package dev.muster.manager.control.stack;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.Config;
import dev.muster.api.Dependency;
import dev.muster.api.DeployRecord;
import dev.muster.api.DeployRecord.Result;
import dev.muster.api.DeployedPayload;
import dev.muster.api.DeployedService;
import dev.muster.api.Hooks;
import dev.muster.api.JobRuns;
import dev.muster.api.Kind;
import dev.muster.api.RollBackStackResponse;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.VolumeLabels;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.UndoneChanges;
import dev.muster.manager.dependency.Dependencies;
import dev.muster.manager.revision.PreStarts;
import dev.muster.manager.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ObjectKey;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.StackDeploys;
import dev.muster.manager.text.Words;
import dev.muster.stack.label.ScheduleOptions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The return of a stack to an earlier deploy. It is a deploy of what that one had, which touches no data: it runs no
 * pre_start step and no job. Pure.
 *
 * @param later the deploys that it undoes
 */
record StackRollback(ClusterState state, DeployRecord target, List<DeployRecord> later) {
    /** @param number 0 for the last success before the deploy that is in force */
    static StackRollback to(ClusterState state, String stack, long number) {
        var all = StackDeploys.of(state, stack);
        if (all.isEmpty()) {
            throw ControlFailure.precondition("stack " + stack + " has no recorded deploys: only those of"
                    + " `muster stack deploy`, the dashboard and a followed repository are recorded");
        }
        var newest = all.getFirst();
        // A second rollback goes further back, and not to what the first one has left.
        long current = newest.getRestores() > 0 && !hasFailed(newest) ? newest.getRestores() : newest.getNumber();
        var target = all.stream()
                .filter(one -> number > 0 ? one.getNumber() == number : one.getNumber() < current && !hasFailed(one))
                .findFirst()
                .orElseThrow(() -> ControlFailure.precondition("stack " + stack + " has no "
                        + (number > 0 ? "deploy " + number : "earlier deploy that has succeeded") + choose(stack)));
        if (number == 0 && target.getResult() != Result.SUCCEEDED) {
            throw ControlFailure.precondition(
                    "deploy " + target.getNumber() + " was replaced before its result was known,"
                            + " so it may or may not be the one to return to" + choose(stack));
        }
        var rollback = new StackRollback(
                state,
                target,
                all.stream().filter(one -> one.getNumber() > target.getNumber()).toList());
        if (number == 0
                && newest.getResult() == Result.SUCCEEDED
                && newest.getServicesList().stream().anyMatch(rollback::hasChanged)) {
            throw ControlFailure.precondition("stack " + stack + " was changed by other means after deploy "
                    + newest.getNumber() + ": --to " + newest.getNumber() + " undoes only that, and --to "
                    + target.getNumber() + " also the deploy");
        }
        return rollback;
    }

    private static boolean hasFailed(DeployRecord deploy) {
        return deploy.getResult() == Result.FAILED || deploy.getResult() == Result.ROLLED_BACK;
    }

    private static String choose(String stack) {
        return ": see `muster stack history " + stack + "`, and choose one with --to";
    }

    /** Whether every change runs it again, as it does a job that migrates a database. */
    static boolean runsOnce(ClusterState state, Service service) {
        var spec = service.getSpec();
        return (spec.hasReplicatedJob() || spec.hasGlobalJob() || Dependencies.isToComplete(state, service))
                && !JobRuns.isScheduled(service);
    }

    /** Puts the rollback into the change set. Refuses it if a plan is named, and it would now do something else. */
    RollBackStackResponse decide(ChangeSetBuilder changes, String planId, RandomGenerator random) {
        var spec = spec();
        var stack = target.getStack();
        var plan = new StackPlan(state, changes, spec, false, Optional.of(this), changes.at(), random)
                .decide(spec.getServicesList(), true);
        PlanIds.require(
                state,
                ApplyStackRequest.newBuilder().setStack(spec).setPlanId(planId).build(),
                plan.actions(),
                spec.getServicesList());
        StackRecords.restore(state, changes, stack, target.getSources());
        var deploy = DeployRecord.newBuilder()
                .setSpec(target.getSpec())
                .setSources(target.getSources())
                .setCommit(target.getCommit())
                .setRestores(target.getNumber());
        new DeployHistory(state, changes, stack).add(deploy, plan);
        var response = RollBackStackResponse.newBuilder()
                .setTo(target.getNumber())
                .setDeployedAt(target.getMeta().getCreatedAt());
        response.getPlanBuilder()
                .addAllActions(plan.actions())
                .addAllWarnings(warnings(plan.actions()))
                .addAllWarnings(plan.notes())
                .addAllWarnings(UndoneChanges.ofStack(state, stack).stream().toList())
                .setPlanId(PlanIds.of(state, stack, plan.actions(), spec.getServicesList()));
        return response.build();
    }

    /** What to deploy. Refuses if a part of it is gone. */
    private StackSpec spec() {
        var spec = target.getSpec().toBuilder().clearServices();
        target.getSpec().getServicesList().stream()
                .filter(service -> !leaves(service.getAnnotations().getName()))
                .forEach(spec::addServices);
        for (var part : target.getServicesList()) {
            if (part.getSharedImage()
                    && !leaves(part.getName())
                    && spec(part)
                            .allMatch(service -> SharedImages.usedBy(
                                            state, service.getTask().getContainer())
                                    .isEmpty())) {
                throw gone("the shared image of " + part.getName());
            }
        }
        for (var payload : target.getPayloadsList()) {
            var stored = state.object(new ObjectKey(payload.getKind(), payload.getId()))
                    .orElseThrow(() -> gone(ObjectKey.word(payload.getKind()) + " " + payload.getName()));
            if (stored instanceof Secret secret) {
                spec.addSecretsBuilder()
                        .mergeFrom(secret.getSpec())
                        .getAnnotationsBuilder()
                        .setName(payload.getName());
            } else if (stored instanceof Config config) {
                spec.addConfigsBuilder()
                        .mergeFrom(config.getSpec())
                        .getAnnotationsBuilder()
                        .setName(payload.getName());
            }
        }
        return spec.build();
    }

    private Stream<ServiceSpec> spec(DeployedService part) {
        return target.getSpec().getServicesList().stream()
                .filter(service -> service.getAnnotations().getName().equals(part.getName()));
    }

    private ControlFailure gone(String what) {
        return ControlFailure.precondition("nothing was rolled back: " + what + " of deploy " + target.getNumber()
                + " has been removed. Deploy the stack's files of that time instead");
    }

    /** Whether the service stays as it is, or stays away, because going back would run it. */
    boolean leaves(String service) {
        return part(service).stream()
                .flatMap(this::spec)
                .findFirst()
                .map(this::runsOnce)
                .orElseGet(() -> state.serviceNamed(service)
                        .filter(one -> runsOnce(state, one))
                        .isPresent());
    }

    private boolean runsOnce(ServiceSpec spec) {
        boolean awaited = target.getSpec().getServicesList().stream()
                .flatMap(other -> other.getDependenciesList().stream())
                .anyMatch(dependency -> dependency.getCondition() == Dependency.Condition.COMPLETED
                        && dependency.getService().equals(spec.getAnnotations().getName()));
        return (spec.hasReplicatedJob() || spec.hasGlobalJob() || awaited) && !ScheduleOptions.TIMES.isIn(spec);
    }

    /** Whether an object that the target lacks was added by a later deploy, and not by other means. */
    boolean removes(String name) {
        return later.stream()
                        .flatMap(deploy -> Stream.of(
                                        deploy.getServicesList().stream().map(DeployedService::getName),
                                        deploy.getPayloadsList().stream().map(DeployedPayload::getName),
                                        deploy.getSpec().getNetworksList().stream()
                                                .map(network ->
                                                        network.getAnnotations().getName()))
                                .flatMap(names -> names))
                        .anyMatch(name::equals)
                && part(name).isEmpty();
    }

    private Optional<DeployedService> part(String name) {
        return target.getServicesList().stream()
                .filter(part -> part.getName().equals(name))
                .findFirst();
    }

    /** Empty for a service of another stack, which only follows a secret or a dependency. */
    Optional<SpecChange> change(Service stored, ServiceSpec spec, Instant now) {
        return part(spec.getAnnotations().getName())
                .map(part -> SpecChange.rolledBackTo(
                        stored,
                        part.getId().equals(stored.getId()) ? part.getRevision() : 0,
                        part.getResult() != Result.SUCCEEDED,
                        spec,
                        now));
    }

    /** A service that comes back after its removal. Its steps have run before, if it has succeeded. */
    SpecChange created(SpecChange change) {
        return part(change.service().getSpec().getAnnotations().getName())
                .filter(part -> part.getResult() == Result.SUCCEEDED)
                .map(_ -> new SpecChange(
                        change.service().toBuilder().clearPreStart().build(), change.revision()))
                .orElse(change);
    }

    /** What users have to know before they go back. */
    private List<String> warnings(List<StackAction> actions) {
        var warnings = new ArrayList<String>();
        var migrated = Stream.concat(
                        later.stream()
                                .flatMap(deploy -> deploy.getServicesList().stream())
                                .filter(DeployedService::getMigrates)
                                .map(DeployedService::getName),
                        target.getServicesList().stream()
                                .filter(this::hasMigratedByHand)
                                .map(DeployedService::getName))
                .distinct()
                .toList();
        if (!migrated.isEmpty()) {
            warnings.add(
                    "a migration may have changed data since deploy " + target.getNumber() + ": " + Words.few(migrated)
                            + " ran pre_start, or as a job. A rollback does not undo that: the earlier version gets the data as it is now");
        }
        for (var part : target.getServicesList()) {
            if (leaves(part.getName()) && state.serviceNamed(part.getName()).isEmpty()) {
                warnings.add(part.getName() + " does not come back, since it would run again");
            } else if (leaves(part.getName())
                    && (hasChanged(part)
                            || state.serviceNamed(part.getName())
                                    .filter(JobRuns::isScheduled)
                                    .isPresent())) {
                warnings.add(part.getName() + " stays as it is, since going back would run it again");
            }
        }
        actions.stream()
                .filter(action ->
                        action.getKind() == Kind.KIND_SECRET && action.getAction() == StackAction.Action.UPDATE)
                .forEach(action -> warnings.add(
                        "secret " + action.getName() + " gets its earlier value, which must still be valid"));
        unprotected().forEach(warnings::add);
        if (hasFailed(target)) {
            warnings.add("deploy " + target.getNumber() + " has not succeeded: " + target.getDetail());
        }
        return warnings;
    }

    /** The volumes whose backups or standby copies were asked for only after the target. */
    private Stream<String> unprotected() {
        var kept = protections(target.getSpec().getServicesList().stream()).toList();
        return protections(later.stream().limit(1).flatMap(deploy -> deploy.getSpec().getServicesList().stream()))
                .filter(protection -> !kept.contains(protection))
                .distinct()
                .map(protection -> "volume " + protection.getKey() + " had no label " + protection.getValue()
                        + " then, so it may no longer get those copies: check `muster volume status` afterwards");
    }

    private static Stream<Map.Entry<String, String>> protections(Stream<ServiceSpec> services) {
        return services.flatMap(spec -> spec.getTask().getContainer().getMountsList().stream())
                .flatMap(mount -> Stream.of(VolumeLabels.BACKUP, VolumeLabels.STANDBY)
                        .filter(mount.getVolume()::containsLabels)
                        .map(label -> Map.entry(mount.getSource(), label)));
    }

    private boolean hasChanged(DeployedService part) {
        return state.serviceNamed(part.getName())
                .filter(service -> state.revision(part.getId(), part.getRevision())
                        .filter(revision -> PreStarts.runsTheSame(
                                revision.getTask(), service.getSpec().getTask()))
                        .isEmpty())
                .isPresent();
    }

    private boolean hasMigratedByHand(DeployedService part) {
        return hasChanged(part)
                && state.serviceNamed(part.getName())
                        .filter(service -> service.getRevision() > part.getRevision()
                                && Hooks.nextOnce(Hooks.of(service.getSpec()), 0)
                                        .isPresent())
                        .isPresent();
    }
}
