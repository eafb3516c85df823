package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.task.ExtraTaskRow;
import dev.muster.manager.dashboard.view.task.SlotView;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The tab with a service's tasks. Pure.
 *
 * @param more slots that have no row
 */
public record ServiceTasksView(ServiceHead head, List<SlotView> slots, int more, List<ExtraTaskRow> extraTasks)
        implements ServiceTab {
    private static final int MAX_SLOTS = 100;

    public static ServiceTasksView of(PageModel model, Service service) {
        ClusterState state = model.state();
        List<SlotView> slots = state.slots(service.getId()).values().stream()
                .map(slot -> Map.entry(SlotView.isTrouble(state, slot.values()), slot.values()))
                .sorted(Comparator.comparing(slot -> !slot.getKey()))
                .limit(MAX_SLOTS)
                .map(slot -> SlotView.of(model, slot.getValue()))
                .toList();
        return new ServiceTasksView(
                ServiceHead.of(model, service),
                slots,
                state.slots(service.getId()).size() - slots.size(),
                ExtraTaskRow.of(model, service));
    }
}
