package dev.muster.manager.consensus.peer;

import dev.muster.api.LatestUsageRequest;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.ServiceUsageRequest;
import dev.muster.api.ServiceUsageResponse;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryRequest;
import dev.muster.api.UsageHistoryResponse;
import dev.muster.api.UsagesGrpc;
import dev.muster.manager.node.usage.LeaderUsage;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Asks the leader for the nodes' resource usage. Any thread. */
public record UsageLink(LeaderLink link) implements LeaderUsage {
    /** Short, because a user is waiting for the page. */
    private static final long CALL_MILLIS = 500;

    @Override
    public Optional<LatestUsageResponse> latest(LatestUsageRequest request) {
        return ask(calls -> calls.latestUsage(request));
    }

    @Override
    public Optional<UsageHistoryResponse> history(String nodeId) {
        return ask(calls -> calls.usageHistory(
                UsageHistoryRequest.newBuilder().setNodeId(nodeId).build()));
    }

    @Override
    public Optional<ServiceUsageResponse> history(ServiceUsageRequest request) {
        return ask(calls -> calls.serviceUsage(request));
    }

    @Override
    public Optional<TaskUsageHistoryResponse> history(TaskUsageHistoryRequest request) {
        return ask(calls -> calls.taskUsageHistory(request));
    }

    private <T> Optional<T> ask(Function<UsagesGrpc.UsagesBlockingStub, T> call) {
        return link.channel().flatMap(channel -> {
            try {
                return Optional.of(call.apply(
                        UsagesGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_MILLIS, TimeUnit.MILLISECONDS)));
            } catch (StatusRuntimeException e) {
                // The leader is busy or about to be replaced. The numbers are shown as missing for a while.
                return Optional.empty();
            }
        });
    }
}
