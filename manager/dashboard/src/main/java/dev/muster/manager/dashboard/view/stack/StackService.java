package dev.muster.manager.dashboard.view.stack;

import dev.muster.api.Service;
import dev.muster.api.service.TaskStates;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.service.ServicesView;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.monitoring.health.SlotHealth;
import dev.muster.manager.node.usage.UsageView.TaskUsage;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.text.Words;
import java.math.BigDecimal;
import java.util.List;

/**
 * A service on its stack's page, with its tasks and what they use. Pure.
 *
 * @param tasks empty if there are too many to draw
 * @param cores empty unless every task that runs on a node that is not down has reported; so is the memory
 */
public record StackService(ServicesView.Row row, List<Mark> tasks, String cores, String memory) {
    private static final int MAX_DRAWN = 8;

    /** Keeps a page of a hundred services cheap. */
    private static final int MAX_SUMMED = 200;

    static StackService of(PageModel model, ServiceHealth health) {
        var state = model.state();
        Service service = model.service(health);
        var row = ServicesView.row(model, health);
        if (Math.max(health.desired(), health.running()) > MAX_SUMMED) {
            return new StackService(row, List.of(), "", "");
        }
        var slots = health.desired() > MAX_DRAWN ? List.<SlotHealth>of() : SlotHealth.all(state, service, model.now());
        var running = state.tasksByService(health.id()).stream()
                .filter(task -> TaskStates.up(task) && !NodeEligibility.isDown(state.node(task.getNodeId())))
                .toList();
        var usage = running.stream()
                .flatMap(task -> model.usage().task(task).stream())
                .toList();
        var marks = slots.stream().limit(MAX_DRAWN).map(StackService::mark).toList();
        if (usage.isEmpty() || usage.size() != running.size()) {
            return new StackService(row, marks, "", "");
        }
        long cpuPercent = usage.stream().mapToLong(TaskUsage::cpuPercent).sum();
        long memory = usage.stream().mapToLong(TaskUsage::memoryBytes).sum();
        return new StackService(row, marks, BigDecimal.valueOf(cpuPercent, 2).toPlainString(), SizeText.of(memory));
    }

    /** In a few words: the page's problems give the reasons. */
    public String status() {
        var health = row.health();
        return Words.capitalized(
                health.mark().isTrouble()
                        ? health.brief()
                        : health.updating() ? health.status() + ": " + row.progress() : row.status());
    }

    private static Mark mark(SlotHealth slot) {
        return switch (slot.kind()) {
            case RUNNING -> Mark.OK;
            case STARTING -> Mark.RUN;
            case WAITING, UNHEALTHY, RESTARTING -> Mark.WARN;
            case FAILING -> Mark.BAD;
            case ENDED -> Mark.OFF;
        };
    }
}
