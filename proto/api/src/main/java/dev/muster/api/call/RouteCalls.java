package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.SERVICE;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.api.ListRoutesRequest;
import dev.muster.api.ListRoutesResponse;
import dev.muster.rpc.Call;

/** The calls of the control API about routes. Routes are changed with their services' labels. */
public final class RouteCalls {
    private RouteCalls() {}

    public static Call<ListRoutesRequest, ListRoutesResponse> listRoutes() {
        return call("ListRoutes", VIEWER, SERVICE, ListRoutesRequest.parser(), ListRoutesResponse.parser());
    }
}
