package dev.muster.manager.control.stack;

import dev.muster.api.Config;
import dev.muster.api.Consequence;
import dev.muster.api.Dependency;
import dev.muster.api.DeployRecord;
import dev.muster.api.DeployRecord.Result;
import dev.muster.api.DeployedPayload;
import dev.muster.api.DeployedService;
import dev.muster.api.Names;
import dev.muster.api.RollBackStackRequest;
import dev.muster.api.RollBackStackResponse;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.label.ScheduleOptions;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.UndoneChanges;
import dev.muster.manager.control.service.EarlierContent;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.revision.PreStarts;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.StackDeploys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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

    /** A user who has not chosen the deploy may not know that it had other data. */
    private void requireSameData(ChangeSetBuilder changes) {
        for (var consequence : Consequences.of(state, changes)) {
            if (consequence.getType() == Consequence.Type.OTHER_DATA) {
                throw ControlFailure.precondition("nothing was rolled back: with deploy " + target.getNumber() + ", "
                        + consequence.getText() + ". If you want that, add --to " + target.getNumber());
            }
        }
    }

    static boolean hasFailed(DeployRecord deploy) {
        return deploy.getResult() == Result.FAILED || deploy.getResult() == Result.ROLLED_BACK;
    }

    private static String choose(String stack) {
        return ": see `muster stack history " + stack + "`, and choose one with --to";
    }

    /** Whether every change runs it again, as it does a job that migrates a database. */
    static boolean runsOnce(ClusterState state, Service service) {
        var spec = service.getSpec();
        return (Replicas.isJob(spec) || Dependencies.isToComplete(state, service)) && !JobRuns.isScheduled(service);
    }

    /** Puts the rollback into the change set. Refuses it if a plan is named, and it would now do something else. */
    RollBackStackResponse decide(ChangeSetBuilder changes, RollBackStackRequest request, RandomGenerator random) {
        var stack = target.getStack();
        var restored = spec().toBuilder();
        var gone = new ArrayList<String>();
        var notes = new ArrayList<String>();
        for (int i = 0; i < restored.getServicesCount(); i++) {
            var deployed = new DeployedContent(state, target, restored.getServices(i));
            var content = deployed.content(request.getCurrentContent());
            gone.addAll(deployed.gone());
            notes.addAll(content.notes());
            restored.setServices(i, content.target());
        }
        if (!request.getCurrentContent()) {
            EarlierContent.requireNoneGone(
                    gone, "muster stack rollback --current-content --to " + target.getNumber() + " " + stack);
        }
        var spec = restored.build();
        var plan = new StackPlan(state, changes, spec, false, Optional.of(this), changes.at(), random)
                .decide(spec.getServicesList(), true);
        if (request.getTo() == 0) {
            requireSameData(changes);
        }
        PlanIds.require(state, request.getPlanId(), spec.getNamespace(), plan.actions(), spec.getServicesList());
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
                .addAllWarnings(new RollbackWarnings(this).of(plan.actions()))
                .addAllWarnings(gone)
                .addAllWarnings(notes)
                .addAllWarnings(plan.notes())
                .addAllWarnings(UndoneChanges.ofStack(state, stack).stream().toList())
                .setPlanId(PlanIds.of(state, stack, plan.actions(), spec.getServicesList()));
        return response.build();
    }

    /** What to deploy. Refuses if a part of it is gone. */
    StackSpec spec() {
        var spec = target.getSpec().toBuilder().clearServices();
        target.getSpec().getServicesList().stream()
                .filter(service -> !leaves(Names.of(service)))
                .map(this::withoutEndlessWaits)
                .forEach(spec::addServices);
        for (var part : target.getServicesList()) {
            if (part.getSharedImage()
                    && !leaves(part.getName())
                    && spec(part.getName()).stream()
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

    /** A service would wait for ever for a job that has failed or does not come back, so it gets {@code required: false}. */
    private ServiceSpec withoutEndlessWaits(ServiceSpec spec) {
        var next = spec.toBuilder();
        next.getDependenciesBuilderList().stream()
                .filter(dependency -> leaves(dependency.getService()) && isUnfinished(dependency.getService()))
                .forEach(dependency -> dependency.setOptional(true).setUnlessFailed(true));
        return next.build();
    }

    /** Whether a job is gone, or has not completed its last run. */
    boolean isUnfinished(String job) {
        return state.serviceNamed(job)
                .filter(service -> JobRuns.isScheduled(service) || Dependencies.hasCompleted(state, service))
                .isEmpty();
    }

    /** If the target is a rollback itself, this also has the jobs that it left alone, which have no {@link #part}. */
    private Optional<ServiceSpec> spec(String name) {
        return target.getSpec().getServicesList().stream()
                .filter(service -> Names.of(service).equals(name))
                .findFirst();
    }

    private ControlFailure gone(String what) {
        return ControlFailure.precondition("nothing was rolled back: " + what + " of deploy " + target.getNumber()
                + " has been removed. Deploy the stack's files of that time instead");
    }

    /** Whether the service stays as it is, or stays away, because going back would run it. */
    boolean leaves(String service) {
        return spec(service)
                .map(this::runsOnce)
                .orElseGet(() -> state.serviceNamed(service)
                        .filter(one -> runsOnce(state, one))
                        .isPresent());
    }

    private boolean runsOnce(ServiceSpec spec) {
        boolean awaited = target.getSpec().getServicesList().stream()
                .flatMap(other -> other.getDependenciesList().stream())
                .anyMatch(dependency -> dependency.getCondition() == Dependency.Condition.COMPLETED
                        && dependency.getService().equals(Names.of(spec)));
        return (Replicas.isJob(spec) || awaited) && !ScheduleOptions.TIMES.isIn(spec);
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
                && spec(name).isEmpty()
                && part(name).isEmpty();
    }

    Optional<DeployedService> part(String name) {
        return target.getServicesList().stream()
                .filter(part -> part.getName().equals(name))
                .findFirst();
    }

    /** Empty for a service of another stack, which only follows a secret or a dependency. */
    Optional<SpecChange> change(Service stored, ServiceSpec spec, Instant now) {
        return part(Names.of(spec))
                .map(part -> SpecChange.rolledBackTo(
                        stored,
                        part.getId().equals(stored.getId()) ? part.getRevision() : 0,
                        part.getResult() != Result.SUCCEEDED,
                        spec,
                        now));
    }

    /** A service that comes back after its removal. Its steps have run before, if it has succeeded. */
    SpecChange created(SpecChange change) {
        return part(Names.of(change.service()))
                .filter(part -> part.getResult() == Result.SUCCEEDED)
                .map(_ -> new SpecChange(
                        change.service().toBuilder().clearPreStart().build(), change.revision()))
                .orElse(change);
    }

    boolean hasChanged(DeployedService part) {
        return state.serviceNamed(part.getName())
                .filter(service -> state.revision(part.getId(), part.getRevision())
                        .filter(revision -> PreStarts.runsTheSame(
                                revision.getTask(), service.getSpec().getTask()))
                        .isEmpty())
                .isPresent();
    }
}
