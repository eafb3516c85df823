package dev.muster.api;

import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.UserRole;

/** The calls of the control API about what is wrong in the cluster. */
public final class HealthCalls {
    private HealthCalls() {}

    public static Call<GetHealthRequest, GetHealthResponse> getHealth() {
        return ControlCalls.call(
                "GetHealth",
                UserRole.VIEWER,
                ObjectType.CLUSTER,
                GetHealthRequest.parser(),
                GetHealthResponse.parser());
    }

    public static Call<DismissProblemRequest, DismissProblemResponse> dismissProblem() {
        return ControlCalls.call(
                "DismissProblem",
                UserRole.RESPONDER,
                ObjectType.OBJECT,
                DismissProblemRequest.parser(),
                DismissProblemResponse.parser());
    }
}
