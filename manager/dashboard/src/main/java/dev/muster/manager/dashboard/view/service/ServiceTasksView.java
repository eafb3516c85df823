package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.task.TaskMark;
import dev.muster.manager.dashboard.view.task.TaskRow;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The tab with a service's tasks. Pure.
 *
 * @param current those that have not ended: in trouble first, then hooks and canaries, then the others by slot
 * @param ended newest first
 * @param failed how many of the ended tasks have failed
 */
public record ServiceTasksView(ServiceHead head, Page<TaskRow> current, Page<TaskRow> ended, long failed, Query query)
        implements ServiceTab {

    private record Ranked(Task task, Collection<Task> slot, int rank) {}

    public static ServiceTasksView of(PageModel model, Service service, Query query) {
        ClusterState state = model.state();
        List<Ranked> current = new ArrayList<>();
        List<Task> ended = new ArrayList<>();
        BiConsumer<Task, Collection<Task>> add = (task, slot) -> {
            if (TaskStates.ended(task)) {
                ended.add(task);
            } else {
                current.add(new Ranked(task, slot, rank(state, task, slot)));
            }
        };
        state.slots(service.getId())
                .values()
                .forEach(slot -> slot.values().forEach(task -> add.accept(task, slot.values())));
        state.taskQueries().extraTasks(service.getId()).forEach(task -> add.accept(task, List.of()));
        current.sort(Comparator.comparingInt(Ranked::rank).thenComparingLong(one -> one.task.getSlot()));
        ended.sort(Comparator.comparing(
                        (Task task) -> Timestamps.instant(task.getStatus().getTimestamp()))
                .reversed());
        return new ServiceTasksView(
                ServiceHead.of(model, service),
                Page.of(current, "", query.page()).map(one -> TaskRow.of(model, service, one.task, one.slot)),
                Page.of(ended, "", 1).map(task -> TaskRow.of(model, service, task, List.of())),
                ended.stream().filter(task -> ExitTexts.isFailure(state, task)).count(),
                query);
    }

    private static int rank(ClusterState state, Task task, Collection<Task> slot) {
        if (TaskStates.stopRequested(task) || task.getPurpose() == Task.Purpose.STANDBY) {
            return 3;
        }
        if (TaskMark.inSlot(state, task, slot).mark().isTrouble()) {
            return 0;
        }
        return TaskStates.extra(task) ? 1 : 2;
    }
}
