package dev.muster.manager.consequence;

import dev.muster.api.Route;

/** Says who may use a route. Pure. */
public final class RouteAudience {
    private RouteAudience() {}

    /** Such as {@code clients in 10.0.0.0/8 with a password from users}. */
    public static String of(Route route) {
        return networks(route)
                + (route.getUsersSecret().isEmpty() ? "" : " with a password from " + route.getUsersSecret());
    }

    static String networks(Route route) {
        return route.getAllowCount() == 0
                ? "everybody"
                : "clients in "
                        + String.join(
                                ", ", route.getAllowList().stream().sorted().toList());
    }
}
