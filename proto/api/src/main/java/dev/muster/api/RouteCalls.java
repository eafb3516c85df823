package dev.muster.api;

import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.UserRole;

/** The calls of the control API about routes. Routes are changed with their services' labels. */
public final class RouteCalls {
    private RouteCalls() {}

    public static Call<ListRoutesRequest, ListRoutesResponse> listRoutes() {
        return ControlCalls.call(
                "ListRoutes",
                UserRole.VIEWER,
                ObjectType.SERVICE,
                ListRoutesRequest.parser(),
                ListRoutesResponse.parser());
    }
}
