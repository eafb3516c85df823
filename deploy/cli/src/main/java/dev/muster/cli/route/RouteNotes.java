package dev.muster.cli.route;

import dev.muster.api.RouteStatus;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import java.util.List;

/**
 * What other commands say about the routes of their services. The notes go to standard error, and never change the
 * exit code. Services without routes cost no call.
 */
public final class RouteNotes {
    private RouteNotes() {}

    /** Says why routes do not work. */
    public static void problems(Invocation invocation, List<ServiceSpec> services) {
        routes(invocation, services).forEach(status -> RouteCommands.warn(invocation, status));
    }

    /** Names the address of each route, with what it still waits for. */
    public static void addresses(Invocation invocation, List<ServiceSpec> services) {
        for (var status : routes(invocation, services)) {
            invocation.warn((status.getRoute().getPreview() ? "Preview of " : "Route of ")
                    + status.getRoute().getServiceName() + ": " + status.getUrl()
                    + (status.getWorks() ? "" : " (not ready yet; see `muster route ls`)"));
            status.getProblemsList().forEach(problem -> invocation.warn("  " + ShownText.line(problem)));
        }
    }

    /** After a change that concerns all routes, says why the first of them does not work. */
    public static void firstFailure(Invocation invocation) {
        RouteCommands.fetch(invocation, List.of()).getRoutesList().stream()
                .filter(status -> !status.getWorks())
                .findFirst()
                .ifPresent(status -> RouteCommands.warn(invocation, status));
    }

    private static List<RouteStatus> routes(Invocation invocation, List<ServiceSpec> services) {
        var names = services.stream()
                .map(ServiceSpec::getAnnotations)
                .filter(service -> service.getLabelsMap().keySet().stream().anyMatch(RouteLabels::isKey))
                .map(service -> service.getName())
                .toList();
        try {
            return names.isEmpty()
                    ? List.of()
                    : RouteCommands.fetch(invocation, names).getRoutesList();
        } catch (DaemonFailure | UnreachableFailure failure) {
            invocation.warn("warning: cannot show the routes: " + failure.getMessage());
            return List.of();
        }
    }
}
