package dev.muster.manager.consequence;

import dev.muster.api.Consequence;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.Stopped;
import dev.muster.api.TaskTurnover;
import dev.muster.api.service.Replicas;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The one list of what a change does. It reads only the services that differ, and what they name. Pure. */
public final class Consequences {
    private static final Comparator<Consequence> LOSSES_FIRST =
            Comparator.comparing((Consequence one) -> !one.getLoss()).thenComparing(Consequence::getType);

    /** The same change of several services, such as {@link #ofStop}. */
    public interface OfServices {
        List<Consequence> of(ClusterState state, List<Service> services);
    }

    private Consequences() {}

    /** Losses first. What several services cause is said once. */
    public static List<Consequence> between(ClusterState before, ClusterState after, Instant now) {
        var changes = before.differingIds(after, Kind.KIND_SERVICE).stream()
                .flatMap(id -> ServiceChange.of(before, after, id).stream())
                .sorted(Comparator.comparing(ServiceChange::name))
                .toList();
        var all = new ArrayList<>(new MountConsequences(before, after, changes).list());
        all.addAll(new CopyConsequences(before, after, changes).list());
        all.addAll(PortConsequences.of(changes));
        for (var change : changes) {
            all.addAll(new SecondWriters(before, after, change, now).list());
            all.addAll(new DataPaths(before, change).list());
            all.addAll(new RouteConsequences(before.routes(), after, change).list());
            if (change.removes()) {
                all.add(change.loss(
                        Consequence.Type.SERVICE_REMOVED, change.name(), "service " + change.name() + " is removed"));
            }
            lostMajority(change).ifPresent(all::add);
            withoutPlace(before, change).ifPresent(all::add);
            TaskTurnovers.of(before, change.removes() ? removed(change.before()) : change.after())
                    .ifPresent(tasks -> all.add(
                            change.note(Consequence.Type.TASKS, change.name(), change.name() + ": " + text(tasks))));
        }
        all.sort(LOSSES_FIRST);
        var said = new HashSet<String>();
        all.removeIf(one -> !said.add(one.getText()));
        return List.copyOf(all);
    }

    /** For changes that were decided on this state. */
    public static List<Consequence> of(ClusterState state, ChangeSetBuilder changes) {
        return changes.writes(Kind.KIND_SERVICE) ? between(state, changes.appliedTo(state), changes.at()) : List.of();
    }

    /** What new labels of a node do to the data of global services. */
    public static List<Consequence> ofNodeLabels(ClusterState state, ChangeSetBuilder changes) {
        var after = changes.appliedTo(state);
        return state.services().values().stream()
                .filter(service -> service.getSpec().hasGlobal() && !service.getPendingDelete())
                .map(service -> new ServiceChange(service.getId(), service, service))
                .flatMap(change -> new SecondWriters(state, after, change, changes.at()).list().stream())
                .toList();
    }

    /** What it would mean to remove these services together. */
    public static List<Consequence> ofRemoval(ClusterState state, List<Service> services) {
        return ofEach(state, services, Consequences::removed);
    }

    public static List<Consequence> ofStop(ClusterState state, List<Service> services) {
        return ofEach(
                state,
                services,
                service -> service.toBuilder()
                        .setStopped(Stopped.getDefaultInstance())
                        .build());
    }

    public static List<Consequence> ofStart(ClusterState state, List<Service> services) {
        return ofEach(
                state, services, service -> service.toBuilder().clearStopped().build());
    }

    /** Also for new content of a secret or config that they use. */
    public static List<Consequence> ofRestart(ClusterState state, List<Service> services) {
        var changes = new ChangeSetBuilder(Instant.EPOCH, "");
        for (var service : services) {
            var spec = service.getSpec().toBuilder();
            spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
            var change = SpecChange.requested(service, List::of, spec.build(), changes.at());
            change.revision().ifPresent(changes::create);
            changes.update(change.service());
        }
        return of(state, changes);
    }

    private static List<Consequence> ofEach(ClusterState state, List<Service> services, UnaryOperator<Service> change) {
        var changes = new ChangeSetBuilder(Instant.EPOCH, "");
        services.stream().map(change).forEach(changes::update);
        return of(state, changes);
    }

    private static Service removed(Service service) {
        return service.toBuilder().setPendingDelete(true).build();
    }

    /** Scaling to 0 is a stop, after which all members can return. */
    private static Optional<Consequence> lostMajority(ServiceChange change) {
        if (change.removes()
                || !Members.areIn(change.before())
                || !Replicas.isReplicated(change.after().getSpec())) {
            return Optional.empty();
        }
        long all = Replicas.of(change.before().getSpec());
        long left = Replicas.of(change.after().getSpec());
        if (left <= 0 || left > all / 2) {
            return Optional.empty();
        }
        var text = change.name() + " keeps only " + left + " of its " + all + " members, which is no majority."
                + " A database that needs one stops working, unless you first remove the others from its members";
        return Optional.of(change.loss(Consequence.Type.TASKS, change.name(), text));
    }

    /** Only for a change that makes it worse. */
    private static Optional<Consequence> withoutPlace(ClusterState state, ServiceChange change) {
        long waiting = TaskTurnovers.beyondLimit(state, change.after());
        if (waiting == 0 || waiting <= TaskTurnovers.beyondLimit(state, change.before())) {
            return Optional.empty();
        }
        long limit = change.after().getSpec().getTask().getPlacement().getMaxReplicas();
        return Optional.of(change.loss(
                Consequence.Type.TASKS,
                change.name(),
                change.name() + ": " + Words.count(waiting, "task", "tasks")
                        + " cannot start until there are more usable nodes, because max_replicas_per_node is "
                        + limit));
    }

    private static String text(TaskTurnover tasks) {
        return Words.list(Stream.of(
                                counted(tasks.getReplacedTotal(), "restart"),
                                counted(tasks.getStarted(), "start"),
                                counted(tasks.getStopped(), "stop"))
                        .flatMap(Optional::stream)
                        .toList())
                + (tasks.getCanaries() > 0 ? ", once the canaries are promoted" : "");
    }

    private static Optional<String> counted(long tasks, String verb) {
        return tasks > 0 ? Optional.of(Words.count(tasks, "task " + verb + "s", "tasks " + verb)) : Optional.empty();
    }
}
