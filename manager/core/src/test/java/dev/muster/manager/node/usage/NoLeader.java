package dev.muster.manager.node.usage;

import dev.muster.api.LatestUsageRequest;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.ServiceUsageRequest;
import dev.muster.api.ServiceUsageResponse;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryResponse;
import java.util.Optional;

/** For a manager that has no other manager to ask. */
public final class NoLeader implements LeaderUsage {
    @Override
    public Optional<LatestUsageResponse> latest(LatestUsageRequest request) {
        return Optional.empty();
    }

    @Override
    public Optional<UsageHistoryResponse> history(String nodeId) {
        return Optional.empty();
    }

    @Override
    public Optional<ServiceUsageResponse> history(ServiceUsageRequest request) {
        return Optional.empty();
    }

    @Override
    public Optional<TaskUsageHistoryResponse> history(TaskUsageHistoryRequest request) {
        return Optional.empty();
    }
}
