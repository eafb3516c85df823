package dev.muster.manager.dashboard.view.service;

import dev.muster.api.ServiceTraffic;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.RouteHealth;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;

/**
 * The routes on a service's page. Pure.
 *
 * @param traffic of all its routes together; empty if no requests were reported
 */
public record ServiceRoutes(List<RouteHealth> routes, List<Facts.Fact> traffic) {
    private static final MathContext DIGITS = new MathContext(3);

    static ServiceRoutes of(PageModel model, String serviceId) {
        return new ServiceRoutes(
                model.routes().stream()
                        .filter(one -> one.route().getServiceId().equals(serviceId))
                        .toList(),
                Optional.ofNullable(model.usage().traffic().get(serviceId))
                        .map(ServiceRoutes::facts)
                        .orElse(List.of()));
    }

    private static List<Facts.Fact> facts(ServiceTraffic traffic) {
        double requests = traffic.getRequestsPerSecond();
        double errors = traffic.getErrorsPerSecond();
        return new Facts()
                .add(
                        "requests",
                        requests < 1 ? rounded(requests * 60) + " a minute" : rounded(requests) + " per second")
                .add(
                        "errors",
                        errors == 0 ? "none" : rounded(100 * errors / requests) + "% with a status of 500 or more")
                .add(
                        "latency",
                        (traffic.getLatencyMs() < 1 ? "under 1" : rounded(traffic.getLatencyMs())) + " ms on average")
                .list();
    }

    private static String rounded(double value) {
        return new BigDecimal(value, DIGITS).stripTrailingZeros().toPlainString();
    }
}
