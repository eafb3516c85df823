package dev.muster.manager.dashboard.view.chart;

import dev.muster.manager.node.usage.Measure;
import dev.muster.manager.node.usage.ServiceUsage;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * A service's requests in the last hour as a small line, from zero to their peak. Pure.
 *
 * @param path for an SVG image of 120 by 100 units
 */
public record Sparkline(String path, String description) {

    /** Empty if nothing is known. */
    public static Optional<Sparkline> of(ServiceUsage usage, Instant now) {
        var axis = TimeAxis.of(TimeAxis.HOUR, ServiceUsage.step(TimeAxis.HOUR), now);
        double[] values = ServiceCharts.sum(
                usage.values(Measure.REQUESTS, axis.range(), axis.end()),
                usage.values(Measure.CANARY_REQUESTS, axis.range(), axis.end()));
        if (Arrays.stream(values).allMatch(Double::isNaN)) {
            return Optional.empty();
        }
        double peak = Chart.largest(values);
        var path = new StringBuilder();
        for (int i = 0; i < values.length; i++) {
            if (!Double.isNaN(values[i])) {
                String point = i + " " + (100 - (peak == 0 ? 0 : Math.round(100 * values[i] / peak)));
                path.append(i == 0 || Double.isNaN(values[i - 1]) ? "M" + point + "h0" : "L" + point);
            }
        }
        return Optional.of(new Sparkline(
                path.toString(), "The service's requests in the last hour: up to " + Unit.RATE.withWord(peak)));
    }
}
