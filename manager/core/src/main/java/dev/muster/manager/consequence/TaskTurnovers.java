package dev.muster.manager.consequence;

import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskTurnover;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Predicts which tasks a change of a service replaces, starts and stops, if nothing fails meanwhile. Pure. */
public final class TaskTurnovers {
    /** A longer list of names would not be read. */
    private static final int MAX_NAMES = 100;

    private TaskTurnovers() {}

    /**
     * Compares the existing tasks with the tasks that the service will need.
     *
     * @param service the service after the change; with a new revision if its tasks change
     * @return empty if all tasks stay as they are
     */
    public static Optional<TaskTurnover> of(ClusterState state, Service service) {
        List<Task> living = state.slots(service.getId()).values().stream()
                .flatMap(slot -> slot.values().stream().filter(TaskStates::active).findFirst().stream())
                .toList();
        var turnover = service.getPendingDelete() || service.hasStopped()
                ? TaskTurnover.newBuilder().setStopped(living.size())
                : switch (service.getSpec().getModeCase()) {
                    case REPLICATED, MODE_NOT_SET -> replicated(state, service, living);
                    case GLOBAL -> global(state, service, living);
                    case REPLICATED_JOB, GLOBAL_JOB ->
                        JobRuns.isScheduled(service) ? TaskTurnover.newBuilder() : job(state, service, living);
                };
        if (turnover.getReplacedTotal() + turnover.getStarted() > 0) {
            service.getSpec().getDependenciesList().forEach(other -> turnover.addWaitsFor(other.getService()));
            turnover.setPreStart(Hooks.isUnfinished(service));
        }
        if (Canaries.isOpen(service) && turnover.getReplacedTotal() > 0) {
            turnover.setCanaries(service.getCanary().getTasks());
        }
        return turnover.getReplacedTotal() + turnover.getStarted() + turnover.getStopped() == 0
                ? Optional.empty()
                : Optional.of(turnover.build());
    }

    private static TaskTurnover.Builder replicated(ClusterState state, Service service, List<Task> living) {
        long wanted = Replicas.of(service.getSpec());
        long surplus = Math.max(0, living.size() - wanted);
        var outdated = living.stream()
                .filter(task -> Dirtiness.dirty(state, service, task))
                .sorted(Comparator.comparingLong(Task::getSlot))
                .toList();
        // The orchestrator chooses which tasks to stop, so it is not yet known which tasks remain to be replaced.
        var turnover = surplus > 0
                ? TaskTurnover.newBuilder().setReplacedTotal(Math.min(outdated.size(), wanted))
                : replaced(outdated.stream().map(task -> "" + task.getSlot()).toList(), service);
        long started = Math.max(0, wanted - beyondLimit(state, service) - living.size());
        return update(turnover, service).setStopped(surplus).setStarted(started);
    }

    /** How many replicas the limit per node leaves without a place. 0 if no node is suitable, which is another problem. */
    static long beyondLimit(ClusterState state, Service service) {
        var spec = service.getSpec();
        long limit = spec.getTask().getPlacement().getMaxReplicas();
        if (limit <= 0 || !Replicas.isReplicated(spec) || service.hasStopped() || limit >= Replicas.of(spec)) {
            return 0;
        }
        var fits = fitting(spec);
        long usable = usableNodes(state, spec).count();
        long onPausedNodes = state.tasksByService(service.getId()).stream()
                .filter(TaskStates::active)
                .map(task -> state.node(task.getNodeId()))
                .filter(node -> !NodeEligibility.evicts(node))
                .flatMap(Optional::stream)
                .filter(fits.and(node -> !NodeEligibility.takesTasks(node)))
                .count();
        return usable == 0 ? 0 : Math.max(0, Replicas.of(spec) - limit * usable - onPausedNodes);
    }

    private static TaskTurnover.Builder global(ClusterState state, Service service, List<Task> living) {
        var fits = fitting(service.getSpec());
        var staying = living.stream()
                .filter(task -> state.node(task.getNodeId()).filter(fits).isPresent())
                .toList();
        var outdated = staying.stream()
                .filter(task ->
                        state.node(task.getNodeId()).orElseThrow().getSpec().getAvailability()
                                == Availability.AVAILABILITY_ACTIVE)
                .filter(task -> Dirtiness.dirty(state, service, task))
                .sorted(Comparator.comparing(Task::getNodeId))
                .map(task -> state.node(task.getNodeId())
                        .orElseThrow()
                        .getDescription()
                        .getHostname())
                .toList();
        long empty = usableNodes(state, service.getSpec())
                .filter(node ->
                        staying.stream().noneMatch(task -> task.getNodeId().equals(node.getId())))
                .count();
        return update(replaced(outdated, service), service)
                .setStopped(living.size() - staying.size())
                .setStarted(empty);
    }

    /** A changed job starts again from the beginning. */
    private static TaskTurnover.Builder job(ClusterState state, Service service, List<Task> living) {
        var job = service.getSpec().getReplicatedJob();

        long started = service.getSpec().hasReplicatedJob()
                ? Math.min(Replicas.maxConcurrent(job), Replicas.totalCompletions(job))
                : usableNodes(state, service.getSpec()).count();
        return TaskTurnover.newBuilder().setStarted(started).setStopped(living.size());
    }

    private static Stream<Node> usableNodes(ClusterState state, ServiceSpec spec) {
        return state.nodes().values().stream()
                .filter(NodeEligibility::takesTasks)
                .filter(fitting(spec));
    }

    private static Predicate<Node> fitting(ServiceSpec spec) {
        var placement = spec.getTask().getPlacement();
        var constraints = Constraints.of(placement.getConstraintsList());
        return node -> constraints.matches(node) && Platforms.fits(placement.getPlatformsList(), node);
    }

    /** @param places slots, or hosts, in the order in which updates take them */
    private static TaskTurnover.Builder replaced(List<String> places, Service service) {
        var name = service.getSpec().getAnnotations().getName();
        return TaskTurnover.newBuilder()
                .setReplacedTotal(places.size())
                .addAllReplaced(places.stream()
                        .limit(MAX_NAMES)
                        .map(place -> name + "." + place)
                        .toList());
    }

    private static TaskTurnover.Builder update(TaskTurnover.Builder turnover, Service service) {
        var spec = service.getSpec();
        boolean back = service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED;
        var config = (back ? spec.hasRollback() : spec.hasUpdate())
                ? (back ? spec.getRollback() : spec.getUpdate())
                : UpdateConfig.newBuilder().setParallelism(1).build();
        return turnover.getReplacedTotal() == 0 ? turnover : turnover.setUpdate(config);
    }
}
