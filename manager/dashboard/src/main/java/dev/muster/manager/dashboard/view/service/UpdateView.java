package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Durations;
import dev.muster.api.Explained;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.service.UpdateMessages;
import dev.muster.host.DurationText;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.task.TaskMark;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.UpdateTexts;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a service's update. Pure.
 *
 * @param noun {@code update} or {@code rollback}
 * @param since when it began, and by whom
 * @param slots in order; not all of them if there are very many
 * @param progress in numbers
 * @param rule the rule by which the update proceeds
 * @param risk the effect of one more failure; empty if there is none
 * @param paused whether the update waits for a user
 */
public record UpdateView(
        String noun,
        String since,
        List<Slot> slots,
        String progress,
        String rule,
        String risk,
        boolean paused,
        String message) {
    private static final int MAX_SLOTS = 60;
    private static final String ONE_MORE = " if one more slot fails.";
    private static final UpdateConfig DEFAULT =
            UpdateConfig.newBuilder().setParallelism(1).build();

    public record Slot(String name, Mark mark, String word) {}

    /** What the service's update is called. */
    public static String noun(Service service) {
        return UpdateMessages.isRollback(service.getUpdateStatus()) ? "rollback" : "update";
    }

    /** Empty if none is under way. */
    public static Optional<UpdateView> of(PageModel model, Service service) {
        UpdateStatus status = service.getUpdateStatus();
        boolean back = UpdateMessages.isRollback(status);
        boolean paused = UpdateMessages.isPaused(status);
        if (!back && !paused && status.getState() != UpdateStatus.State.UPDATING) {
            return Optional.empty();
        }
        ClusterState state = model.state();
        List<Slot> slots = new ArrayList<>();
        state.slots(service.getId()).values().forEach(slot -> slots.add(slot(state, service, slot.values())));
        long failed = count(slots, Mark.BAD);
        var spec = service.getSpec();
        UpdateConfig config = back
                ? (spec.hasRollback() ? spec.getRollback() : DEFAULT)
                : (spec.hasUpdate() ? spec.getUpdate() : DEFAULT);
        var age = model.age(status.getStartedAt());
        return Optional.of(new UpdateView(
                noun(service),
                "since " + age.clock() + by(state, service),
                slots.stream().limit(MAX_SLOTS).toList(),
                Canaries.isOpen(service) ? CanaryView.progress(state, service) : progress(slots),
                rule(config, slots.size(), back),
                paused ? "" : risk(config, failed, slots.size(), back),
                paused,
                paused ? Words.sentence(UpdateTexts.message(state, Explained.of(status))) : ""));
    }

    private static String by(ClusterState state, Service service) {
        return state.revision(service.getId(), service.getRevision())
                .map(revision -> revision.getActor().getName())
                .filter(name -> !name.isEmpty())
                .map(name -> ", by " + name)
                .orElse("");
    }

    private static long count(List<Slot> slots, Mark mark) {
        return slots.stream().filter(slot -> slot.mark() == mark).count();
    }

    private static Slot slot(ClusterState state, Service service, Collection<Task> tasks) {
        Task newest = tasks.stream()
                .max(Comparator.comparing((Task task) -> TaskStates.active(task))
                        .thenComparing(TaskTimes::created))
                .orElseThrow();
        String name = newest.getSlot() == 0 ? Nodes.hostname(state, newest.getNodeId()) : "slot " + newest.getSlot();
        if (Dirtiness.dirty(service, newest, state.revision(newest), state.node(newest.getNodeId()))) {
            String image = state.revision(newest).getTask().getContainer().getImage();
            boolean sameImage =
                    image.equals(service.getSpec().getTask().getContainer().getImage());
            return new Slot(name, Mark.NEUTRAL, sameImage ? "as before" : "still " + Images.version(image));
        }
        TaskMark dot = TaskMark.inSlot(state, newest, tasks);
        return new Slot(
                name,
                dot.mark(),
                switch (dot.mark()) {
                    case OK -> "done";
                    case BAD -> "failed";
                    default -> dot.word();
                });
    }

    private static String progress(List<Slot> slots) {
        long done = count(slots, Mark.OK);
        long failed = count(slots, Mark.BAD);
        long underWay = count(slots, Mark.RUN) + count(slots, Mark.WARN);
        return done + " of " + slots.size() + (slots.size() == 1 ? " slot" : " slots")
                + (underWay > 0 ? ", " + underWay + " in progress" : "")
                + (failed > 0 ? ", " + failed + " failed" : "");
    }

    private static String rule(UpdateConfig config, int slots, boolean back) {
        Duration delay = Durations.duration(config.getDelay());
        String pace = switch ((int) Math.min(config.getParallelism(), Integer.MAX_VALUE)) {
                    case 0 -> "All slots at the same time";
                    case 1 -> "One slot at a time";
                    default -> config.getParallelism() + " slots at a time";
                }
                + (delay.isZero() ? "" : ", " + DurationText.exact(delay) + " apart");
        String order = config.getOrder() == UpdateConfig.Order.START_FIRST
                ? ". Each new task runs before the old one stops"
                : "";
        long failures = maxFailures(config, slots) + 1;
        String many = failures == 1 ? "a slot fails" : failures + " slots fail";
        return pace
                + order
                + switch (config.getFailureAction()) {
                    case CONTINUE -> ". Continues even if tasks fail.";
                    case ROLLBACK -> back ? ". Pauses when " + many + "." : ". Rolls back when " + many + ".";
                    default -> ". Pauses when " + many + ".";
                };
    }

    /** How many slots may fail. */
    private static long maxFailures(UpdateConfig config, int slots) {
        return (long) Math.floor((double) config.getMaxFailureRatio() * slots);
    }

    private static String risk(UpdateConfig config, long failed, int slots, boolean back) {
        boolean last = failed > 0 && failed >= maxFailures(config, slots);
        return switch (config.getFailureAction()) {
            case CONTINUE, UNRECOGNIZED -> "";
            case ROLLBACK -> last ? (back ? "The rollback pauses" : "The update rolls back") + ONE_MORE : "";
            case PAUSE -> last ? (back ? "The rollback pauses" : "The update pauses") + ONE_MORE : "";
        };
    }
}
