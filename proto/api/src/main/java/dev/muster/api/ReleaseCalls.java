package dev.muster.api;

import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.UserRole;

/** The calls of the control API about releases. Their settings are changed with their services' labels. */
public final class ReleaseCalls {
    private ReleaseCalls() {}

    public static Call<RunJobRequest, UpdateServiceResponse> runJob() {
        return ControlCalls.call(
                "RunJob",
                UserRole.RESPONDER,
                ObjectType.SERVICE,
                RunJobRequest.parser(),
                UpdateServiceResponse.parser());
    }

    public static Call<RebalanceServiceRequest, UpdateServiceResponse> rebalanceService() {
        return ControlCalls.call(
                "RebalanceService",
                UserRole.RESPONDER,
                ObjectType.SERVICE,
                RebalanceServiceRequest.parser(),
                UpdateServiceResponse.parser());
    }

    public static Call<PromoteServiceRequest, UpdateServiceResponse> promoteService() {
        return ControlCalls.call(
                "PromoteService",
                UserRole.DEPLOYER,
                ObjectType.SERVICE,
                PromoteServiceRequest.parser(),
                UpdateServiceResponse.parser());
    }

    public static Call<StackHistoryRequest, StackHistoryResponse> stackHistory() {
        return ControlCalls.call(
                "StackHistory",
                UserRole.VIEWER,
                ObjectType.STACK,
                StackHistoryRequest.parser(),
                StackHistoryResponse.parser());
    }

    public static Call<RollBackStackRequest, RollBackStackResponse> rollBackStack() {
        return ControlCalls.call(
                "RollbackStack",
                UserRole.OPERATOR,
                ObjectType.STACK,
                RollBackStackRequest.parser(),
                RollBackStackResponse.parser());
    }
}
