package dev.muster.manager.dashboard.view.stack;

import dev.muster.api.Route;
import dev.muster.api.Service;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageText;
import dev.muster.manager.dashboard.view.service.Definition;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.RouteHealth;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A route or a published port, as a stack's page shows it. Pure.
 *
 * @param link empty if a browser cannot open it
 * @param details such as {@code port 80 · HTTPS · public}
 * @param note its problem, or its tasks; may be empty
 * @param traffic empty if its requests are not counted
 */
public record Address(
        String title,
        String link,
        String service,
        String details,
        Mark mark,
        String state,
        String note,
        String traffic,
        Optional<Route> route) {
    /** The most that a page shows. */
    public static final int MAX_SHOWN = 24;

    private static final MathContext DIGITS = new MathContext(3);

    /** The id of the service among whose requests its own are counted; empty if they are not counted. */
    public Optional<String> countedFor() {
        return route.filter(one -> !one.getPreview() && one.getRedirect().isEmpty())
                .map(Route::getServiceId);
    }

    /** The routes, the worst first, and then the ports. */
    static List<Address> of(PageModel model, List<ServiceHealth> services) {
        var state = model.state();
        var ids = services.stream().map(ServiceHealth::id).collect(Collectors.toSet());
        return Stream.concat(
                        model.routes().stream()
                                .filter(route -> ids.contains(route.route().getServiceId()))
                                .map(route -> of(model, route)),
                        services.stream().flatMap(health -> ports(state, health)))
                .toList();
    }

    private static Address of(PageModel model, RouteHealth health) {
        var route = health.route();
        boolean open = route.getAllowCount() == 0 && route.getUsersSecret().isEmpty();
        return new Address(
                health.address(),
                route.getHost().startsWith("*") ? "" : health.status().getUrl(),
                route.getServiceName(),
                String.join(
                        " · ",
                        health.target(),
                        route.getTls() == Route.Tls.OFF ? "HTTP" : "HTTPS",
                        open ? "public" : "restricted"),
                health.mark(),
                Words.capitalized(health.predicate().replaceFirst("^is ", "")),
                PageText.of(health.reason()),
                traffic(model, route),
                Optional.of(route));
    }

    /** Requests are counted for each service, and not for each route. */
    private static String traffic(PageModel model, Route route) {
        if (route.getPreview() || !route.getRedirect().isEmpty()) {
            return "";
        }
        var traffic = model.usage().traffic().get(route.getServiceId());
        if (traffic == null || traffic.getRequestsPerSecond() == 0) {
            return "No recent requests reported";
        }
        double requests = traffic.getRequestsPerSecond();
        double errors = traffic.getErrorsPerSecond();
        return (requests < 1 ? rounded(requests * 60) + " req/min" : rounded(requests) + " req/s")
                + (errors == 0 ? " · no errors" : " · " + rounded(100 * errors / requests) + "% errors")
                + (model.state().routes().ofService(route.getServiceId()).size() > 1 ? ", on all its routes" : "");
    }

    private static String rounded(double value) {
        return new BigDecimal(value, DIGITS).stripTrailingZeros().toPlainString();
    }

    private static Stream<Address> ports(ClusterState state, ServiceHealth health) {
        Service service = state.service(health.id()).orElseThrow();
        var ports = service.getEndpoint().getPortsList();
        if (ports.isEmpty()) {
            return Stream.empty();
        }
        return Definition.ports(state, ports).stream()
                .map(port -> new Address(
                        "Port " + port.text(),
                        port.link(),
                        health.name(),
                        "published port",
                        health.mark(),
                        Words.capitalized(health.status()),
                        health.counts(),
                        "",
                        Optional.empty()));
    }
}
