package dev.muster.manager.node.usage;

import dev.muster.api.LatestUsageRequest;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.ServiceUsageRequest;
import dev.muster.api.ServiceUsageResponse;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryResponse;
import java.util.Optional;

/**
 * The usage that the leader reports, if another manager leads. A boundary: a connection is behind it. Any thread;
 * blocks for a moment.
 */
public interface LeaderUsage {

    /** Empty if this manager leads itself, none does, or it does not answer in time. */
    Optional<LatestUsageResponse> latest(LatestUsageRequest request);

    /** The history of one node; empty in the same cases. */
    Optional<UsageHistoryResponse> history(String nodeId);

    /** The history of some tasks; empty in the same cases. */
    Optional<TaskUsageHistoryResponse> history(TaskUsageHistoryRequest request);

    /** The history of services; empty in the same cases. */
    Optional<ServiceUsageResponse> history(ServiceUsageRequest request);
}
