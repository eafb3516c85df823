package dev.muster.api;

import static dev.muster.api.ControlCalls.call;
import static dev.muster.rpc.ObjectType.CLUSTER;
import static dev.muster.rpc.ObjectType.OBJECT;
import static dev.muster.rpc.UserRole.RESPONDER;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.rpc.Call;

/** The calls of the control API about what is wrong in the cluster. */
public final class HealthCalls {
    private HealthCalls() {}

    public static Call<GetHealthRequest, GetHealthResponse> getHealth() {
        return call("GetHealth", VIEWER, CLUSTER, GetHealthRequest.parser(), GetHealthResponse.parser());
    }

    public static Call<DismissProblemRequest, DismissProblemResponse> dismissProblem() {
        return call(
                "DismissProblem", RESPONDER, OBJECT, DismissProblemRequest.parser(), DismissProblemResponse.parser());
    }
}
