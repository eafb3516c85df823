package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.CLUSTER;
import static dev.muster.rpc.ObjectType.OBJECT;
import static dev.muster.rpc.UserRole.RESPONDER;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.api.DismissProblemRequest;
import dev.muster.api.DismissProblemResponse;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.GetHealthResponse;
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
