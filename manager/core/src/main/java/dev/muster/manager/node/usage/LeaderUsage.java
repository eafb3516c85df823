package dev.muster.manager.node.usage;

import dev.muster.api.LatestUsageRequest;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryResponse;
import java.util.Optional;

/**
 * The usage that the leader reports, if another manager leads. A boundary: a connection is behind it. Any thread;
 * blocks for a moment.
 */
public interface LeaderUsage {
    /** For a manager that has no other manager to ask. */
    LeaderUsage NOBODY = new LeaderUsage() {
        @Override
        public Optional<LatestUsageResponse> latest(LatestUsageRequest request) {
            return Optional.empty();
        }

        @Override
        public Optional<UsageHistoryResponse> history(String nodeId) {
            return Optional.empty();
        }

        @Override
        public Optional<TaskUsageHistoryResponse> history(TaskUsageHistoryRequest request) {
            return Optional.empty();
        }
    };

    /** Empty if this manager leads itself, none does, or it does not answer in time. */
    Optional<LatestUsageResponse> latest(LatestUsageRequest request);

    /** The history of one node; empty in the same cases. */
    Optional<UsageHistoryResponse> history(String nodeId);

    /** The history of some tasks; empty in the same cases. */
    Optional<TaskUsageHistoryResponse> history(TaskUsageHistoryRequest request);
}
