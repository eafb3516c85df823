package dev.muster.manager.dashboard.view;

import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.label.FailoverLabel;
import dev.muster.host.DurationText;
import dev.muster.manager.monitoring.health.FailoverHealth;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.PastFailover;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.List;

/**
 * Whether a service would fail over now, and when it has. Pure.
 *
 * @param slots none if it is stopped, or no longer has the label
 * @param past newest first
 */
public record FailoverRow(String service, List<Entry> slots, List<Entry> past) {
    private static final int MAX_ENTRIES = 10;

    public record Entry(Mark mark, String text, String detail) {}

    public static List<FailoverRow> of(PageModel model, List<Service> services) {
        var concerned = services.stream()
                .filter(service -> FailoverLabel.LABEL.isIn(service.getSpec()) || service.getFailoversCount() > 0)
                .toList();
        var all = concerned.isEmpty() ? List.<FailoverHealth>of() : FailoverHealth.all(model.state(), model.now());
        return concerned.stream()
                .map(service -> new FailoverRow(
                        Names.of(service),
                        all.stream()
                                .filter(one -> one.serviceName().equals(Names.of(service)))
                                .sorted(Comparator.comparing(one -> one.mark() == Mark.OK))
                                .limit(MAX_ENTRIES)
                                .map(FailoverRow::slot)
                                .toList(),
                        PastFailover.all(model.state(), service).stream()
                                .limit(MAX_ENTRIES)
                                .map(past -> new Entry(
                                        Mark.NEUTRAL, Words.capitalized(past.text()), PageText.of(past.loss())))
                                .toList()))
                .toList();
    }

    private static Entry slot(FailoverHealth health) {
        var limit = health.plan().volumes().isEmpty()
                ? ""
                : "The limit is " + DurationText.exact(health.plan().maxLoss()) + ".";
        return new Entry(
                health.mark(),
                Words.capitalized(health.text()),
                health.why().isEmpty() ? limit : PageText.of(health.why()));
    }
}
