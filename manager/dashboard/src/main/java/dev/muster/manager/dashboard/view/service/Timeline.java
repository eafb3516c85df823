package dev.muster.manager.dashboard.view.service;

import com.google.protobuf.Timestamp;
import dev.muster.api.Actor;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditText;
import dev.muster.api.Kind;
import dev.muster.api.Scaling;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events of a service and its tasks, as far as the cluster has them, newest first. A line is drawn under each
 * revision, so that its consequences appear above the line. Pure.
 */
public record Timeline(List<Event> events) {
    private static final int MAX = 50;
    private static final int MAX_NAMES = 4;
    private static final long OF_SERVICE = -1;

    /**
     * An event, or several equal events.
     *
     * @param revision whether the event is a change of the service
     */
    public record Event(Age at, Mark mark, String text, String more, boolean revision) {}

    /**
     * A single event, before equal events are merged.
     *
     * @param slot 0 for a task without one; {@link #OF_SERVICE} for the service
     * @param what the verb in the singular, and {@code several} in the plural: {@code runs}, {@code run}; for a failure, its cause
     * @param times how often it happened, if more than one occurrence is known
     */
    private record Occurrence(
            Instant at, Mark mark, long slot, String what, String several, String more, boolean revision, long times) {
        /** An event of the service itself. */
        Occurrence(Timestamp at, Mark mark, String what, boolean revision) {
            this(Timestamps.instant(at), mark, OF_SERVICE, what, "", "", revision, 1);
        }

        String who() {
            if (slot == OF_SERVICE) {
                return "";
            }
            return slot == 0 ? "the task" : "slot " + slot;
        }

        /** The key for merging: failures are merged per slot, other events across slots. */
        String alike() {
            return mark == Mark.BAD ? who() + " " + what : what;
        }
    }

    static Timeline of(PageModel model, Service service) {
        ClusterState state = model.state();
        List<Occurrence> all = new ArrayList<>();
        state.slots(service.getId()).values().forEach(slot -> {
            long failures = slot.values().stream()
                    .mapToLong(task -> task.getRestarts().getTotal())
                    .max()
                    .orElse(0);
            slot.values().forEach(task -> all.add(occurrence(state, task, failures)));
        });
        all.removeIf(event -> event.what().isEmpty());
        Set<Instant> described = Stream.concat(
                        state.revisions(service.getId()).values().stream()
                                .map(revision -> revision.getMeta().getCreatedAt()),
                        service.getScalingsList().stream().map(Scaling::getAt))
                .map(Timestamps::instant)
                .collect(Collectors.toSet());
        List<AuditEntry> entries = state.audit().values().stream()
                .filter(entry -> isAbout(service, entry))
                .toList();
        Set<Timestamp> explained = entries.stream()
                .filter(Timeline::isAutomatic)
                .map(entry -> entry.getMeta().getCreatedAt())
                .collect(Collectors.toSet());
        service.getScalingsList().stream()
                .filter(scaling -> !explained.contains(scaling.getAt()))
                .forEach(scaling -> all.add(occurrence(scaling)));
        state.revisions(service.getId()).values().forEach(revision -> all.add(occurrence(revision)));
        entries.stream()
                .filter(entry -> isAutomatic(entry)
                        || !described.contains(
                                Timestamps.instant(entry.getMeta().getCreatedAt())))
                .forEach(entry -> all.add(occurrence(entry)));
        update(service, all);
        all.sort(Comparator.comparing(Occurrence::at).reversed());
        return new Timeline(merged(all).stream()
                .limit(MAX)
                .map(events -> event(events, model.now()))
                .toList());
    }

    private static Occurrence occurrence(ClusterState state, Task task, long failures) {
        Instant at = Timestamps.instant(task.getStatus().getTimestamp());
        long slot = task.getSlot();
        String node = Nodes.hostname(state, task.getNodeId());
        String where = node.isEmpty() ? "" : "on " + node;
        String image = Images.name(state.revision(task).getTask().getContainer().getImage());
        if (task.getStatus().getState() != TaskState.TASK_COMPLETE && ExitTexts.isFailure(state, task)) {
            return new Occurrence(
                    at, Mark.BAD, slot, ExitTexts.afterFailed(state, task), "", where, false, Math.max(1, failures));
        }
        if (TaskStates.active(task)) {
            boolean runs = task.getStatus().getState() == TaskState.TASK_RUNNING;
            return new Occurrence(at, Mark.OK, slot, runs ? "runs " + image : "", "run " + image, where, false, 1);
        }
        return switch (task.getStatus().getState()) {
            case TASK_ORPHANED ->
                new Occurrence(at, Mark.OFF, slot, "lost with " + node, "lost with " + node, "", false, 1);
            case TASK_COMPLETE ->
                new Occurrence(at, Mark.OFF, slot, "exited without an error", "ended", where, false, 1);
            case TASK_SHUTDOWN -> new Occurrence(at, Mark.OFF, slot, "stopped", "stopped", where, false, 1);
            default -> new Occurrence(at, Mark.OFF, slot, "", "", "", false, 1);
        };
    }

    private static Occurrence occurrence(ServiceRevision revision) {
        String what = "Revision " + revision.getRevision() + by(revision.getActor());
        return new Occurrence(revision.getMeta().getCreatedAt(), Mark.NEUTRAL, what, true);
    }

    private static Occurrence occurrence(Scaling scaling) {
        String what = "Scaled from " + scaling.getBefore() + " to " + scaling.getAfter() + by(scaling.getActor());
        return new Occurrence(scaling.getAt(), Mark.NEUTRAL, what, false);
    }

    private static String by(Actor actor) {
        return actor.getName().isEmpty() ? "" : ", by " + actor.getName();
    }

    private static boolean isAutomatic(AuditEntry entry) {
        return entry.getCategory() == AuditEntry.Category.AUTOMATIC;
    }

    private static boolean isAbout(Service service, AuditEntry entry) {
        return entry.getSubjectsList().stream()
                .anyMatch(subject -> subject.getKind() == Kind.KIND_SERVICE
                        && subject.getId().equals(service.getId()));
    }

    private static Occurrence occurrence(AuditEntry entry) {
        String what = switch (entry.getAction()) {
            case "UpdateService" -> "Settings changed";
            case "RollbackService" -> "Rolled back";
            case "StopService" -> "Stopped";
            case "StartService" -> "Started";
            case "PauseUpdate" -> "Update paused";
            case "PromoteService" -> "Promoted";
            case "PreStart" -> "Hook";
            case "FollowTag" -> "Image updated";
            case "CheckTag" -> "Tag checked";
            case "StopStandby" -> "Standby tasks stopped";
            case "Autoscale" -> "Scaled";
            case "Rebalance", "RebalanceService" -> "Rebalancing";
            case "RunJob" -> "Run started";
            case "EndRun" -> "Run ended";
            case "SkipRun" -> "Run skipped";
            case "ApplyStack" -> "Deployed with its stack";
            // An entry has the name either as its detail or as its result.
            case "ShowValue" -> "The value of " + entry.getDetail() + entry.getResult() + " was shown";
            default -> isAutomatic(entry) ? Words.capitalized(AuditText.actionWords(entry)) : entry.getAction();
        };
        return new Occurrence(
                entry.getMeta().getCreatedAt(),
                Mark.NEUTRAL,
                what
                        + (isAutomatic(entry)
                                ? " (automatic): " + Words.shortDigests(entry.getDetail())
                                : by(entry.getActor())),
                false);
    }

    private static void update(Service service, List<Occurrence> all) {
        UpdateStatus status = service.getUpdateStatus();
        switch (status.getState()) {
            case COMPLETED, ROLLBACK_COMPLETED ->
                all.add(new Occurrence(
                        status.getCompletedAt(), Mark.OK, Words.capitalized(status.getMessage()), false));
            case ROLLBACK_STARTED -> all.add(new Occurrence(status.getStartedAt(), Mark.RUN, "Rollback began", false));
            case UNKNOWN, UPDATING, PAUSED, ROLLBACK_PAUSED, UNRECOGNIZED -> {}
        }
    }

    /** Merges equal events between two revisions. */
    private static List<List<Occurrence>> merged(List<Occurrence> newestFirst) {
        List<List<Occurrence>> all = new ArrayList<>();
        Map<String, List<Occurrence>> open = new LinkedHashMap<>();
        for (Occurrence one : newestFirst) {
            if (one.revision()) {
                all.addAll(open.values());
                open.clear();
                all.add(List.of(one));
            } else {
                open.computeIfAbsent(one.mark() + one.alike(), _ -> new ArrayList<>())
                        .add(one);
            }
        }
        all.addAll(open.values());
        return all;
    }

    private static Event event(List<Occurrence> alike, Instant now) {
        Occurrence newest = alike.getFirst();
        Age at = new Age(newest.at(), now);
        if (newest.mark() == Mark.BAD) {
            long times = Math.max(alike.size(), newest.times());

            return new Event(
                    at,
                    Mark.BAD,
                    newest.who() + " failed" + (times > 1 ? " " + Words.times(times) : "") + newest.what(),
                    alike.size() == 1
                            ? newest.more()
                            : newest.more() + ", also at "
                                    + new Age(alike.getLast().at(), now).clock(),
                    false);
        }
        if (newest.slot() == OF_SERVICE || alike.size() == 1) {
            return new Event(
                    at, newest.mark(), (newest.who() + " " + newest.what()).strip(), newest.more(), newest.revision());
        }
        List<String> names = alike.stream()
                .map(one -> one.slot() > 0 ? Long.toString(one.slot()) : one.who())
                .distinct()
                .toList();
        String who = names.size() > MAX_NAMES || newest.slot() == 0
                ? alike.size() + " tasks"
                : names.size() == 1
                        ? newest.who()
                        : "slots " + Words.list(names.stream().sorted().toList());
        return new Event(at, newest.mark(), who + " " + newest.several(), "", false);
    }
}
