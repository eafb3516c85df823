package dev.muster.cli.route;

import dev.muster.api.ListRoutesRequest;
import dev.muster.api.ListRoutesResponse;
import dev.muster.api.Route;
import dev.muster.api.RouteStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.call.RouteCalls;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import java.util.List;

/** The commands of {@code muster route}. They only read: a route is a label of its service. */
public final class RouteCommands {
    private static final Listing LISTING = Listing.columns("Route", "Service", "Tasks", "Certificate");

    private RouteCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of(
                                "ls",
                                "[OPTIONS] [SERVICE...]",
                                "List routes and their status",
                                () -> new Flags().format().quiet("Show hosts and paths only"),
                                RouteCommands::list)
                        .alias("list"),
                Command.of(
                        "root",
                        "",
                        "Print the root certificate that clients need for tls=internal",
                        Flags::none,
                        RouteCommands::root));
    }

    /** The routes of these services, or all routes if none is given. */
    public static ListRoutesResponse fetch(Invocation invocation, List<String> services) {
        return invocation.call(
                RouteCalls.listRoutes(),
                ListRoutesRequest.newBuilder().addAllServices(services).build());
    }

    private static void list(Invocation invocation) {
        var routes = fetch(invocation, invocation.operands()).getRoutesList();
        LISTING.list(invocation, "", routes, RouteCommands::address, RouteCommands::row);
        if (!Listing.isQuiet(invocation)) {
            routes.forEach(status -> warn(invocation, status));
        }
    }

    static void warn(Invocation invocation, RouteStatus status) {
        for (String problem : status.getProblemsList()) {
            invocation.warn(ShownText.line(
                    "route " + address(status) + " (" + status.getRoute().getServiceName() + "): " + problem));
        }
    }

    private static String address(RouteStatus status) {
        return status.getRoute().getHost() + status.getRoute().getPath();
    }

    private static Row row(RouteStatus status) {
        var route = status.getRoute();
        return Row.of(
                        "Route", address(status),
                        "Service", service(route),
                        "Tasks",
                                route.getRedirect().isEmpty()
                                        ? status.getReadyTasks() + "/" + status.getDesiredTasks()
                                        : "-",
                        "Certificate", status.getCertificate(),
                        "URL", status.getUrl(),
                        "Expires",
                                status.hasExpiresAt()
                                        ? Timestamps.instant(status.getExpiresAt())
                                                .toString()
                                        : "",
                        "Works", status.getWorks(),
                        "Problems", String.join("; ", status.getProblemsList()))
                .number("Tasks", route.getRedirect().isEmpty(), status.getReadyTasks())
                .number("DesiredTasks", route.getRedirect().isEmpty(), status.getDesiredTasks())
                .time("Expires", status.getExpiresAt());
    }

    private static String service(Route route) {
        if (!route.getRedirect().isEmpty()) {
            return route.getServiceName() + " -> " + route.getRedirect();
        }
        return route.getServiceName() + ":" + route.getPort()
                + (route.getPreview() ? " (preview)" : "")
                + (route.hasWeight() ? " (weight " + route.getWeight() + ")" : "");
    }

    private static void root(Invocation invocation) {
        String root = fetch(invocation, List.of()).getInternalRootPem();
        if (root.isEmpty()) {
            throw new CommandFailure(
                    "there is no internal root certificate yet: it is created for the first route with tls=internal");
        }
        invocation.print(root.strip());
    }
}
