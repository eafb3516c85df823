package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.SERVICE;
import static dev.muster.rpc.ObjectType.STACK;
import static dev.muster.rpc.UserRole.DEPLOYER;
import static dev.muster.rpc.UserRole.OPERATOR;
import static dev.muster.rpc.UserRole.RESPONDER;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.RebalanceServiceRequest;
import dev.muster.api.RollBackStackRequest;
import dev.muster.api.RollBackStackResponse;
import dev.muster.api.RunJobRequest;
import dev.muster.api.StackHistoryRequest;
import dev.muster.api.StackHistoryResponse;
import dev.muster.api.UpdateServiceResponse;
import dev.muster.rpc.Call;

/** The calls of the control API about releases. Their settings are changed with their services' labels. */
public final class ReleaseCalls {
    private ReleaseCalls() {}

    public static Call<RunJobRequest, UpdateServiceResponse> runJob() {
        return call("RunJob", RESPONDER, SERVICE, RunJobRequest.parser(), UpdateServiceResponse.parser());
    }

    public static Call<RebalanceServiceRequest, UpdateServiceResponse> rebalanceService() {
        return call(
                "RebalanceService",
                RESPONDER,
                SERVICE,
                RebalanceServiceRequest.parser(),
                UpdateServiceResponse.parser());
    }

    public static Call<PromoteServiceRequest, UpdateServiceResponse> promoteService() {
        return call(
                "PromoteService", DEPLOYER, SERVICE, PromoteServiceRequest.parser(), UpdateServiceResponse.parser());
    }

    public static Call<StackHistoryRequest, StackHistoryResponse> stackHistory() {
        return call("StackHistory", VIEWER, STACK, StackHistoryRequest.parser(), StackHistoryResponse.parser());
    }

    public static Call<RollBackStackRequest, RollBackStackResponse> rollBackStack() {
        return call("RollbackStack", OPERATOR, STACK, RollBackStackRequest.parser(), RollBackStackResponse.parser());
    }
}
