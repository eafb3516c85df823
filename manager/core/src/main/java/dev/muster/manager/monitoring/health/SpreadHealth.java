package dev.muster.manager.monitoring.health;

import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Services that would lose most of their members with one host. Pure. */
final class SpreadHealth {
    private SpreadHealth() {}

    static Optional<HealthProblem> of(ClusterState state, Service service) {
        var tasks = Members.crowded(state, service);
        return tasks.isEmpty() ? Optional.empty() : Optional.of(problem(state, service, tasks));
    }

    /** Empty if the problem has ended only because no other node can take a member now. */
    static Optional<String> recovery(ClusterState state, Service service) {
        boolean crowded =
                Members.byNode(state, service).values().stream().anyMatch(tasks -> Members.areMost(service, tasks));
        return crowded ? Optional.empty() : Optional.of("no longer has most of its members on one host");
    }

    private static HealthProblem problem(ClusterState state, Service service, List<Task> tasks) {
        var name = Names.of(service);
        var host = NodeName.of(state, tasks.getFirst().getNodeId());
        var since = tasks.stream()
                .map(TaskTimes::created)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        var text = "has " + tasks.size() + " of its " + Replicas.of(service.getSpec()) + " members on " + host;
        return Problems.of(Topic.SPREAD, service.getId(), Mark.WARN, Timestamps.of(since), name, text)
                .setWhy("If that host fails or is drained, the others are no majority.")
                .setFix(
                        Members.haveLocalVolumes(service)
                                ? "Spread them: muster service rebalance --move-volumes " + name
                                : "If their data is on shared storage, spread them: muster service rebalance " + name)
                .build();
    }
}
