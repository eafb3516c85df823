package dev.muster.manager.assembly;

import dev.muster.manager.consensus.raft.GroupMembers;
import dev.muster.manager.consensus.raft.MemberId;
import dev.muster.manager.consensus.raft.RaftNode;
import dev.muster.manager.loop.LeaderTerms;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.metrics.AddressMetrics;
import dev.muster.manager.monitoring.metrics.ClusterMetrics;
import dev.muster.manager.monitoring.metrics.HealthMetrics;
import dev.muster.manager.monitoring.metrics.ImageMetrics;
import dev.muster.manager.monitoring.metrics.RouteMetrics;
import dev.muster.manager.monitoring.metrics.ServiceMetrics;
import dev.muster.manager.monitoring.metrics.StorageMetrics;
import dev.muster.manager.monitoring.metrics.SwarmMetrics;
import dev.muster.manager.monitoring.metrics.TaskWatch;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.StateBounds;
import dev.muster.metrics.Families;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * A manager's Prometheus metrics, read at the time of the scrape. Any thread.
 *
 * @param terms this manager's terms: only the leader reports cluster-wide metrics
 * @param sessions agents that are connected here
 */
public record ManagerMetrics(
        RaftNode raft,
        ClusterStates states,
        LeaderTerms terms,
        TaskWatch tasks,
        ServiceMetrics services,
        HealthCache health,
        IntSupplier sessions,
        InstantSource clock) {
    private static final double NANOS_PER_SECOND = 1e9;

    /** Adds all metrics that this manager has. */
    public void add(Families to) {
        var state = states.current();
        addRaft(to);
        addState(state, to);
        boolean leader = terms.current().isPresent();
        SwarmMetrics.add(leader ? Optional.of(state) : Optional.empty(), to);
        if (leader) {
            ClusterMetrics.add(state, to);
            StorageMetrics.add(state, clock.instant(), to);
            RouteMetrics.add(state, clock.instant(), to);
            AddressMetrics.add(state, to);
            ImageMetrics.add(state, to);
            services.add(state, to);
            HealthMetrics.add(health.of(state), to);
            tasks.add(state, to);
            to.gauge("muster_agent_sessions", "Agents that are connected to the leader")
                    .add(sessions.getAsInt());
        }
    }

    private void addRaft(Families to) {
        var members = raft.group().all();
        to.gauge("muster_raft_has_leader", "1 if this manager knows a leader")
                .add(raft.leader().isPresent() ? 1 : 0);
        to.gauge("muster_raft_voters", "Managers that vote").add(members.size());
        to.gauge("muster_raft_term", "Raft's current term").add(raft.term());
        to.gauge("muster_raft_commit_index", "Last entry of the log that a majority has")
                .add(raft.log().committedIndex());
        to.gauge("muster_raft_applied_index", "Last entry of the log that is in this manager's state")
                .add(raft.appliedIndex());
        Map<MemberId, String> addresses =
                members.stream().collect(Collectors.toMap(GroupMembers.Member::id, GroupMembers.Member::address));
        var lags = to.gauge("muster_raft_peer_lag_entries", "Entries still missing from another manager's log", "peer");
        raft.group().lags().forEach((peer, lag) -> lags.add(lag, addresses.getOrDefault(peer, "joining")));
        var silences = to.gauge(
                "muster_raft_peer_silence_seconds", "Time since the leader last heard from another manager", "peer");
        raft.group()
                .silence()
                .forEach((peer, silence) -> silences.add(seconds(silence), addresses.getOrDefault(peer, "joining")));
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / NANOS_PER_SECOND;
    }

    private void addState(ClusterState state, Families to) {
        to.gauge("muster_raft_disk_free_bytes", "Free space for the log; below 96 MB changes are refused")
                .add(raft.disk().freeBytes());
        to.gauge("muster_state_bytes", "Memory that the cluster's state uses").add(state.heapBytes());
        StateBounds.limit(state)
                .ifPresent(limit -> to.gauge(
                                "muster_state_limit_bytes", "Memory for the state on the manager that has the least")
                        .add(limit));
    }
}
