package dev.muster.manager.control.service;

import dev.muster.api.Consequence;
import dev.muster.api.FieldChange;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskTurnover;
import dev.muster.api.container.DockerDirectory;
import dev.muster.api.image.ImageBuilds;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.Hooks;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.consequence.TaskTurnovers;
import dev.muster.manager.control.request.ChangeReport;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.request.UndoneChanges;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.write.Writer;
import dev.muster.manager.storage.FailoverWarnings;
import dev.muster.manager.storage.VolumePolicies;
import dev.muster.manager.text.difference.Differences;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The creation, update or rollback of a service, after its image has been looked up. The call and its dry run make the same
 * decision. Its public methods give no values of variables. One thread.
 */
public final class PreparedChange {
    /**
     * What the change would do now.
     *
     * @param tasks if nothing fails meanwhile
     * @param dependents the names of the other services that get new tasks
     * @param resolved what the manager has filled in: the image's digest or id, and the ids of the objects used
     * @param followed whether the service belongs to a stack that follows a repository
     */
    public record Plan(
            List<Consequence> consequences,
            List<FieldChange> changes,
            TaskTurnover tasks,
            List<String> dependents,
            List<String> warnings,
            List<String> resolved,
            boolean followed) {}

    private final Transactions transactions;
    private final ChangeReport report;
    private final InstantSource clock;
    private final String origin;
    private final ClusterState read;
    private final List<String> requestWarnings;
    private final Writer.Decision<Service> decision;

    PreparedChange(
            Transactions transactions,
            ChangeReport report,
            InstantSource clock,
            String origin,
            ClusterState read,
            List<String> requestWarnings,
            Writer.Decision<Service> decision) {
        this.report = report;
        this.transactions = transactions.reportingTo(report);
        this.clock = clock;
        this.origin = origin;
        this.read = read;
        this.requestWarnings = requestWarnings;
        this.decision = decision;
    }

    Service write() {
        return transactions.writeAfterRead(origin, Service.class, decision);
    }

    /** Those of the change that was written. */
    List<Consequence> consequences() {
        return report.consequences();
    }

    /** Makes the change as an act of the managers themselves. */
    public Service writeAutomatic(String action, String reason) {
        return transactions.write(origin, Service.class, (state, changes) -> {
            var service = decision.decide(state, changes);
            changes.automatic(action, service, reason);
            return service;
        });
    }

    /** Changes nothing, and fails as the call would, except for what the call would have to accept. */
    public Plan plan() {
        return transactions.dryRun(
                transactions.read(),
                () -> new ChangeSetBuilder(clock.instant(), origin),
                (state, changes) -> plan(state, changes, decision.decide(state, changes)));
    }

    /** What the changes mean together. Each alone may end no backups, because the other services still ask for them. */
    public static List<Consequence> consequences(List<PreparedChange> all) {
        var before = all.getFirst().transactions.read();
        var after = before;
        for (var one : all) {
            var changes = new ChangeSetBuilder(one.clock.instant(), one.origin);
            one.decision.decide(after, changes);
            after = changes.appliedTo(after);
        }
        return Consequences.between(before, after, all.getFirst().clock.instant());
    }

    /** Makes the change, unless it no longer has the plan that the user saw. */
    public void apply(Predicate<Plan> seen) {
        transactions.commit(origin, (state, changes) -> {
            var service = decision.decide(state, changes);
            if (!seen.test(plan(state, changes, service))) {
                throw ControlFailure.precondition("The plan is out of date. Nothing was changed: show the plan again.");
            }
            return service;
        });
    }

    private Plan plan(ClusterState state, ChangeSetBuilder changes, Service after) {
        var before = state.service(after.getId()).map(Service::getSpec).orElse(ServiceSpec.getDefaultInstance());
        var differences = new Differences(
                id -> state.network(id)
                        .map(network -> network.getSpec().getAnnotations().getName())
                        .or(() -> PredefinedNetwork.of(id).map(PredefinedNetwork::word))
                        .orElse(id),
                id -> UsedPayload.version(state, id),
                false);
        var dependents = changes.build().getChangesList().stream()
                .filter(change -> change.getObject().hasService())
                .map(change -> change.getObject().getService())
                .filter(service -> !service.getId().equals(after.getId()))
                .map(service -> service.getSpec().getAnnotations().getName())
                .toList();
        var warnings = advice(state, after);
        StoppedServices.note(after).ifPresent(warnings::add);
        if (Hooks.hasFailed(after)) {
            warnings.add(after.getPreStart().getErr());
        }
        return new Plan(
                Consequences.of(state, changes),
                differences.between(before, after.getSpec()),
                TaskTurnovers.of(state, after).orElse(TaskTurnover.getDefaultInstance()),
                dependents,
                warnings,
                resolved(after.getSpec()),
                UndoneChanges.ofObject(state, after.getSpec().getAnnotations()).isPresent());
    }

    private static List<String> resolved(ServiceSpec spec) {
        var container = spec.getTask().getContainer();
        var ids = new ArrayList<>(List.of(container.getImage()));
        ImageBuilds.id(spec).ifPresent(ids::add);
        container.getSecretsList().forEach(secret -> ids.add(secret.getSecretId()));
        container.getConfigsList().forEach(config -> ids.add(config.getConfigId()));
        spec.getTask().getNetworksList().forEach(network -> ids.add(network.getTarget()));
        return List.copyOf(ids);
    }

    /** The warnings that depend on what was asked for, which the stored spec no longer shows. */
    static List<String> requestWarnings(ClusterState state, ServiceSpec requested, Optional<String> ofImage) {
        return Stream.of(
                        ofImage.stream(),
                        UndoneChanges.ofImage(state, requested).stream(),
                        AutoscaledCount.warning(state, requested).stream(),
                        MigratedMounts.warnings(state, requested).stream(),
                        NewSharers.warnings(state, requested).stream())
                .flatMap(Function.identity())
                .toList();
    }

    /** For the answer to the change that was written. */
    List<String> warnings(ClusterState state, Service after) {
        return Stream.concat(report.warnings().stream(), advice(state, after).stream())
                .toList();
    }

    private List<String> advice(ClusterState state, Service after) {
        var spec = after.getSpec();
        var warnings = new ArrayList<>(requestWarnings);
        read.service(after.getId()).ifPresent(before -> warnings.addAll(UndoneChanges.ofService(state, before, after)));
        read.service(after.getId()).ifPresent(before -> warnings.addAll(EarlierContent.rejected(read, before, spec)));
        spec.getTask()
                .getContainer()
                .getMountsList()
                .forEach(mount -> DockerDirectory.warning(mount.getSource()).ifPresent(warnings::add));
        var placement = spec.getTask().getPlacement();
        warnings.addAll(ConstraintCheck.withoutEffect(placement));
        warnings.addAll(ConstraintCheck.unmet(state, placement));
        warnings.addAll(ConstraintCheck.unsupported(state, spec));
        warnings.addAll(VolumePolicies.warnings(state, spec));
        warnings.addAll(FailoverWarnings.of(read, spec));
        warnings.addAll(LabelPlace.warnings(spec));
        warnings.addAll(EncryptedContents.warnings(state, spec));
        var given = read.service(after.getId())
                .map(before -> ServiceAdvice.of(state, before.getSpec(), List.of()))
                .orElse(List.of());
        ServiceAdvice.of(state, spec, List.of()).stream()
                .filter(advice -> !given.contains(advice))
                .forEach(warnings::add);
        AutoscaledCount.unreachableAim(state, spec).ifPresent(warnings::add);
        return warnings;
    }
}
