package dev.muster.manager.control.stack;

import dev.muster.api.DeployedService;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.JobRuns;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a stack's rollback cannot undo, which no comparison of two states shows. Pure. */
record RollbackWarnings(StackRollback rollback) {
    List<String> of(List<StackAction> actions) {
        var warnings = new ArrayList<String>();
        migrations().ifPresent(warnings::add);
        specs().flatMap(spec -> job(Names.of(spec)).stream()).forEach(warnings::add);
        actions.stream()
                .filter(action ->
                        action.getKind() == Kind.KIND_SECRET && action.getAction() == StackAction.Action.UPDATE)
                .forEach(action -> warnings.add(
                        "secret " + action.getName() + " gets its earlier value, which must still be valid"));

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

    private Optional<String> migrations() {
        var services = Stream.concat(
                        rollback.later().stream()
                                .flatMap(deploy -> deploy.getServicesList().stream())
                                .filter(DeployedService::getMigrates)
                                .map(DeployedService::getName),
                        specs().map(Names::of).filter(this::hasMigratedByHand))
                .distinct()
                .toList();
        if (services.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("a migration may have changed data since deploy "
                + rollback.target().getNumber()
                + ": pre_start or a job had to run in " + Words.few(services)
                + ". A rollback does not undo that: the earlier version gets the data as it is now");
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
        boolean differs =
                JobRuns.isScheduled(job.get()) || rollback.part(name).stream().allMatch(rollback::hasChanged);
        return differs ? Optional.of(stays) : Optional.empty();
    }
}
