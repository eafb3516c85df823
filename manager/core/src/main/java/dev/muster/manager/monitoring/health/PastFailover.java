package dev.muster.manager.monitoring.health;

import dev.muster.api.Failover;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.FailoverTexts;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A failover that has happened. It is a warning for as long as the old data is kept, or until it is dismissed. Pure. */
public record PastFailover(ClusterState state, Service service, Failover failover) {
    private static final Duration WARNS = Duration.ofDays(7);

    /** Newest first. */
    public static List<PastFailover> all(ClusterState state, Service service) {
        return service.getFailoversList().reversed().stream()
                .map(failover -> new PastFailover(state, service, failover))
                .toList();
    }

    static List<HealthProblem> problems(ClusterState state, Collection<String> serviceIds, Instant now) {
        return serviceIds.stream()
                .flatMap(id -> state.service(id).stream())
                .filter(service -> service.getFailoversCount() > 0 && !service.getPendingDelete())
                .flatMap(service -> all(state, service).stream())
                .filter(past -> !past.failover.getDismissed()
                        && now.isBefore(
                                Timestamps.instant(past.failover.getAt()).plus(WARNS)))
                .map(PastFailover::problem)
                .toList();
    }

    /** The id of the service of a problem. */
    public static String serviceId(HealthProblem problem) {
        return problem.getId().split("/", 2)[0];
    }

    public static Service dismissed(Service service) {
        var next = service.toBuilder();
        next.getFailoversBuilderList().forEach(failover -> failover.setDismissed(true));
        return next.build();
    }

    /** Follows the service's name. */
    public String text() {
        return FailoverHealth.replica(service, failover.getSlot()) + move();
    }

    private String move() {
        return "failed over from " + failover.getFromName()
                + destination().map(name -> " to " + name).orElse("");
    }

    /** On shared storage, the scheduler has chosen it afterwards. */
    private Optional<String> destination() {
        if (!failover.getToName().isEmpty()) {
            return Optional.of(failover.getToName());
        }
        var at = Timestamps.instant(failover.getAt());
        return state.tasksBySlot(service.getId(), failover.getSlot()).stream()
                .filter(task -> !task.getNodeId().isEmpty()
                        && !task.getNodeId().equals(failover.getFrom())
                        && Duration.between(at, TaskTimes.created(task)).abs().toMinutes() == 0)
                .findFirst()
                .map(task -> NodeName.of(state, task.getNodeId()));
    }

    /** A sentence. */
    public String loss() {
        return failover.hasLostSince()
                ? "The writes to " + Words.list(failover.getVolumesList()) + " between "
                        + StorageOperations.time(failover.getLostSince()) + " and "
                        + StorageOperations.time(failover.getAt()) + " are lost."
                : "The old task was frozen or dead by " + StorageOperations.time(failover.getAt()) + ".";
    }

    String line() {
        return Words.sentence("it " + move()) + " " + loss();
    }

    private HealthProblem problem() {
        var id = service.getId() + "/" + failover.getSlot() + "/"
                + failover.getAt().getSeconds();
        return Problems.of(Topic.FAILED_OVER, id, Mark.WARN, failover.getAt(), Names.of(service), text())
                .setWhy(loss())
                .setFix((FailoverTexts.laterBackups(state, failover) + FailoverTexts.oldData(state, failover)
                                + "\nTo end this warning: muster status --dismiss " + Names.of(service))
                        .strip())
                .build();
    }
}
