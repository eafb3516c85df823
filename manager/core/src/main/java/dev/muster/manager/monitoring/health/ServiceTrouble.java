package dev.muster.manager.monitoring.health;

import com.google.protobuf.Timestamp;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.label.FollowSpec;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.monitoring.health.SlotHealth.Kind;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.disruption.Disruptions;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.volume.GlobalWriters;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.query.SlotNames;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The most important thing that is wrong with a service. Pure.
 *
 * @param headline follows the service's name while it has all its tasks: {@code has a paused update}
 * @param reason a clause
 * @param cause the error behind the reason; {@link Cause#NONE} if there is none
 */
record ServiceTrouble(Instant since, String headline, String reason, Cause cause) {
    private static final String GIVEN_UP =
            "Its restart policy allows no more attempts until the next deploy or forced update";
    private static final String NO_NEW_TASKS = "cannot start new tasks";
    private static final String ATTENTION = "needs attention";

    ServiceTrouble(Instant since, String headline, String reason) {
        this(since, headline, reason, Cause.NONE);
    }

    /** @param subject what the cause is said of: {@code 2 tasks wait} */
    private static ServiceTrouble of(Timestamp since, String headline, String subject, Cause cause) {
        boolean waits = cause.is(Code.WAITS_FOR_SERVICE, Code.SERVICE_FAILED, Code.SERVICE_UNAVAILABLE);
        var prefix = waits ? "it " : subject.isEmpty() ? "" : subject + ": ";
        return new ServiceTrouble(Timestamps.instant(since), headline, prefix + cause.text(), cause);
    }

    static Optional<ServiceTrouble> of(ClusterState state, Service service, List<SlotHealth> slots, Instant now) {
        if (!service.getEndpoint().getErr().isEmpty()) {
            var cause = Cause.of(Explained.of(service.getEndpoint()));
            return Optional.of(of(service.getMeta().getUpdatedAt(), NO_NEW_TASKS, "", cause));
        }
        var failing = SlotHealth.failing(slots);
        if (failing.isPresent()) {
            var slot = failing.get();
            return Optional.of(new ServiceTrouble(
                    slot.since(),
                    "keeps restarting",
                    slot.failure(state, now) + (slot.isGivenUp(state, service) ? ". " + GIVEN_UP : ""),
                    slot.last().map(task -> ExitTexts.cause(state, task)).orElse(Cause.NONE)));
        }
        return release(state, service)
                .or(() -> waiting(SlotHealth.of(slots, Kind.WAITING).toList()))
                .or(() -> unhealthy(state, service))
                .or(() -> failingCanary(service))
                .or(() -> paused(state, service, slots))
                .or(() -> blocked(service))
                .or(() -> Hooks.isUnfinished(service) ? Optional.empty() : stalled(state, service, slots))
                .or(() -> outdated(state, Canaries.stable(service), slots))
                .or(() -> FailedChecks.trouble(state, slots))
                .or(() -> warning(slots))
                .or(() -> nodeProblem(state, slots))
                .or(() -> drainedWithData(state, service))
                .or(() -> following(service));
    }

    /** A global service wants no task on a drained node, but if it has no other node, its data is served nowhere. */
    private static Optional<ServiceTrouble> drainedWithData(ClusterState state, Service service) {
        if (!service.getSpec().hasGlobal() || ServiceMounts.of(service).stream().noneMatch(ServiceMounts::holdsData)) {
            return Optional.empty();
        }
        var nodes = GlobalWriters.nodes(state, service).limit(2).toList();
        return nodes.stream()
                .filter(node -> nodes.size() == 1 && NodeEligibility.isDrained(node))
                .findFirst()
                .map(node -> new ServiceTrouble(
                        Timestamps.instant(node.getMeta().getUpdatedAt()),
                        "runs nowhere",
                        "its only node, " + NodeName.of(state, node.getId())
                                + ", is drained, and a global service's data does not move"));
    }

    /** Why a hook or a canary keeps new tasks from starting. It explains more than the replicas that wait for it. */
    private static Optional<ServiceTrouble> release(ClusterState state, Service service) {
        if (Hooks.hasFailed(service)) {
            var error = Explained.of(
                    Code.PRE_START_FAILED, "its " + service.getPreStart().getErr());
            return Optional.of(of(service.getMeta().getUpdatedAt(), NO_NEW_TASKS, "", Cause.of(error)));
        }
        return state.taskQueries().extraTasks(service.getId()).stream()
                .filter(task -> TaskStates.active(task) && hasError(task))
                .filter(task -> Hooks.isPreStart(task) || !Hooks.isUnfinished(service))
                .findFirst()
                .map(task -> of(
                        task.getStatus().getTimestamp(),
                        TaskStates.up(task) ? ATTENTION : NO_NEW_TASKS,
                        "a " + ReleaseText.purpose(task) + " task" + (TaskStates.up(task) ? "" : " waits"),
                        Cause.of(task)));
    }

    private static boolean hasError(Task task) {
        return !task.getStatus().getErr().isEmpty() && !Cause.of(task).isExpected();
    }

    private static Optional<ServiceTrouble> waiting(List<SlotHealth> slots) {
        return slots.stream()
                .min(Comparator.comparing(SlotHealth::since))
                .map(slot -> of(
                        Timestamps.of(slot.since()),
                        NO_NEW_TASKS,
                        Words.count(slots.size(), "task waits", "tasks wait"),
                        Cause.of(slot.task())));
    }

    /** Also of a new task beside an old one that runs. */
    private static Optional<ServiceTrouble> unhealthy(ClusterState state, Service service) {
        var kept = state.taskQueries()
                .inSlots(service.getId())
                .filter(task -> TaskStates.active(task) && TaskStates.unhealthy(task))
                .toList();
        return kept.stream()
                .min(Comparator.comparing(RestartRule::ended))
                .map(task -> of(
                        Timestamps.of(RestartRule.ended(task)),
                        "has an unhealthy task",
                        Words.count(kept.size(), "task gets", "tasks get") + " no new connections",
                        Cause.of(task)));
    }

    private static Optional<ServiceTrouble> failingCanary(Service service) {
        var since = Timestamps.instant(service.getUpdateStatus().getStartedAt());
        return CanarySpec.failing(service)
                .map(text -> new ServiceTrouble(
                        since, "has a failing canary", text, Cause.of(Explained.of(Code.CANARY_ERRORS, text))));
    }

    private static Optional<ServiceTrouble> paused(ClusterState state, Service service, List<SlotHealth> slots) {
        var status = service.getUpdateStatus();
        if (!UpdateMessages.isPaused(status) || hasOnlyCompleted(state, service, slots)) {
            return Optional.empty();
        }
        var pause = Explained.of(status);
        var text = UpdateTexts.message(state, pause);
        return Optional.of(new ServiceTrouble(
                Timestamps.instant(service.getMeta().getUpdatedAt()),
                UpdateMessages.isRollback(status) ? "has a paused rollback" : "has a paused update",
                text,
                pause.is(Code.ON_REQUEST) ? Cause.of(pause) : Cause.NONE));
    }

    /**
     * As in Swarm, a task that completes early pauses its update. That is no trouble if it is not meant to restart, and
     * no slot is left to update: schedulers such as swarm-cronjob start each run by an update.
     */
    private static boolean hasOnlyCompleted(ClusterState state, Service service, List<SlotHealth> slots) {
        return Explained.of(service.getUpdateStatus()).is(Code.TASK_FAILED)
                && service.getUpdateProgress().getFailedTasksList().stream()
                        .allMatch(id -> SlotHealth.of(slots, Kind.ENDED)
                                .anyMatch(slot -> slot.task().getId().equals(id)))
                && slots.stream().noneMatch(slot -> Dirtiness.dirty(state, service, slot.task()));
    }

    /** An update keeps the old tasks while it waits, so no task tells that its dependency will not come. */
    private static Optional<ServiceTrouble> blocked(Service service) {
        return Optional.of(Explained.of(service.getUpdateStatus()))
                .filter(update -> update.is(Code.SERVICE_FAILED, Code.SERVICE_UNAVAILABLE))
                .map(update -> new ServiceTrouble(
                        Timestamps.instant(service.getMeta().getUpdatedAt()),
                        NO_NEW_TASKS,
                        update.text(),
                        Cause.of(update)));
    }

    /** A task runs on because the task that is to replace it has no node, or has a rival. */
    private static Optional<ServiceTrouble> stalled(ClusterState state, Service service, List<SlotHealth> slots) {
        return slots.stream()
                .filter(slot -> !slot.task().getSuccessor().isEmpty())
                .flatMap(slot -> SlotTasks.around(state, service, slot.task()).living().stream())
                .filter(next -> (SlotTasks.isPlaceless(next) && hasError(next))
                        || Cause.of(next).is(Code.SECOND_WRITER))
                .findFirst()
                .map(next -> of(next.getMeta().getCreatedAt(), NO_NEW_TASKS, "a new task waits", Cause.of(next)));
    }

    /** A task of an earlier revision runs on because those that are to replace it fail, which the update allows. */
    private static Optional<ServiceTrouble> outdated(ClusterState state, Service service, List<SlotHealth> slots) {
        return SlotHealth.of(slots, Kind.RUNNING)
                .filter(slot -> Dirtiness.dirty(state, service, slot.task()))
                .flatMap(slot -> SlotTasks.around(state, service, slot.task()).tasks().stream())
                .filter(next -> next.getRevision() == service.getRevision() && ExitTexts.isFailure(state, next))
                .findFirst()
                .map(next -> of(
                        service.getUpdateStatus().getStartedAt(),
                        NO_NEW_TASKS,
                        "a new task fails",
                        ExitTexts.cause(state, next)));
    }

    /** A warning from a running task, for example that its log server is unreachable. */
    private static Optional<ServiceTrouble> warning(List<SlotHealth> slots) {
        return SlotHealth.of(slots, Kind.RUNNING)
                .map(SlotHealth::task)
                .filter(ServiceTrouble::hasError)
                .min(Comparator.comparing((Task task) -> !Explained.of(task).is(Code.PORT_CLOSED)))
                .map(task -> of(
                        // The time in the status is that of the start.
                        task.getStatus().getHealthUnknown()
                                ? task.getMeta().getUpdatedAt()
                                : task.getStatus().getTimestamp(),
                        Explained.of(task).is(Code.PORT_CLOSED) ? "has a closed port" : ATTENTION,
                        "",
                        Cause.of(task)));
    }

    /** A task runs, but its node says that something it needs does not work, such as a network. */
    private static Optional<ServiceTrouble> nodeProblem(ClusterState state, List<SlotHealth> slots) {
        return SlotHealth.of(slots, Kind.RUNNING)
                .flatMap(slot -> state.node(slot.task().getNodeId()).stream()
                        .filter(node -> node.getDescription().getProblemsCount() > 0)
                        .flatMap(node -> NodeProblems.of(node, slot.task()).stream()
                                .map(problem -> new ServiceTrouble(
                                        Timestamps.instant(node.getMeta().getUpdatedAt()),
                                        ATTENTION,
                                        "on " + NodeName.of(state, node.getId()) + ": " + problem))))
                .findFirst();
    }

    private static Optional<ServiceTrouble> following(Service service) {
        return Optional.of(service.getFollow().getError())
                .filter(error -> !error.isEmpty() && FollowSpec.LABEL.isIn(service.getSpec()))
                .map(error -> new ServiceTrouble(
                        Timestamps.instant(service.getMeta().getUpdatedAt()),
                        "cannot follow its tag",
                        "it cannot follow its tag: " + error));
    }

    /** Further sentences about members: one that fails may only lack the others, and one that runs may be kept for them. */
    static String ofMembers(ClusterState state, Service service, List<SlotHealth> slots, Instant now) {
        if (!Members.areIn(service)) {
            return "";
        }
        var absent = SlotHealth.failing(slots).isEmpty()
                ? ""
                : waiting(SlotHealth.of(slots, Kind.WAITING).toList())
                        .map(one -> " " + Words.sentence(one.reason()))
                        .orElse("");
        var disruptions = new Disruptions(state, now);
        var held = slots.stream()
                .flatMap(slot -> disruptions.holding(slot.task()).filter(Disruptions.Wait::unlimited).stream()
                        .map(wait -> " The stop of " + SlotNames.of(state, slot.task()) + " "
                                + wait.reason().text()))
                .findFirst();
        return absent + held.orElse("");
    }

    /** No task runs, and the one that is on its way takes too long. */
    static ServiceTrouble slowStart(SlotHealth slot) {
        var task = slot.task();
        var cause = Cause.of(task);
        return cause.is(Code.NONE)
                ? new ServiceTrouble(
                        slot.emptySince(),
                        ATTENTION,
                        "its new task is still "
                                + TaskStates.display(task.getStatus().getState()))
                : of(Timestamps.of(slot.emptySince()), ATTENTION, "its new task waits", cause);
    }

    /** Fewer tasks run than desired, and none says why. */
    static ServiceTrouble unexplained(ClusterState state, Service service) {
        var since = Stream.concat(
                        Stream.of(service.getMeta()),
                        state.tasksByService(service.getId()).stream().map(Task::getMeta))
                .map(meta -> Timestamps.instant(meta.getUpdatedAt()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return new ServiceTrouble(since, ATTENTION, "fewer tasks run than desired");
    }
}
