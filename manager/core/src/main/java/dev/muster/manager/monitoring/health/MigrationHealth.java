package dev.muster.manager.monitoring.health;

import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.Timestamps;
import dev.muster.api.UnseenLoss;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The groups whose move from Docker Swarm has failed or is stuck, or that run in both clusters. Pure. */
final class MigrationHealth {
    /** Most steps take seconds. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private MigrationHealth() {}

    static List<HealthProblem> all(ClusterState state, Instant now) {
        return Stream.concat(
                        Migrations.all(state).stream()
                                .flatMap(group -> of(state, group, now).stream())
                                .map(HealthProblem.Builder::build),
                        UnseenLosses.leftByMigration(state).stream().map(loss -> left(state, loss)))
                .toList();
    }

    private static HealthProblem left(ClusterState state, UnseenLoss loss) {
        var name = loss.getConsequence().getObject();
        var id = UnseenLosses.id(loss.getConsequence());
        boolean exists =
                state.serviceNamed(name).filter(own -> !own.getPendingDelete()).isPresent();
        return Problems.of(Topic.MIGRATION, id, Mark.WARN, loss.getAt(), name, "may run in neither cluster")
                .setWhy(
                        "Its migration was ended with --force. It does not run in Muster, and Docker is not watched. Once this is dismissed, a deploy can start it empty, or as a second writer.")
                .setFix("If it runs in Docker, or is no longer needed: muster status --dismiss " + name
                        + ". Otherwise, "
                        + (exists
                                ? "to run it in Muster: muster service start " + name
                                : "deploy it to run it in Muster."))
                .build();
    }

    private static Optional<HealthProblem.Builder> of(ClusterState state, Migration group, Instant now) {
        boolean down = Migrations.isPaused(group);
        if (!group.getSecondWriter()
                && !group.getUnwatched().isEmpty()
                && now.isAfter(Timestamps.instant(group.getUnwatchedSince()).plus(PATIENCE))) {
            return Optional.of(unwatched(group));
        }
        if (!group.getWarning().isEmpty() && !down) {
            return Optional.of(ranAgain(group));
        }
        if ((down || !group.getWaiting().isEmpty())
                && Migrations.isUnderWay(group)
                && group.getStep() != Step.QUEUED
                && now.isAfter(Timestamps.instant(group.getSince()).plus(PATIENCE))) {

            return Optional.of(problem(
                    group,
                    down ? Mark.BAD : Mark.WARN,
                    down ? "is waiting, and its services are paused" : "is waiting",
                    group.getWaiting(),
                    Migrations.waitsForLostNode(state, group)
                            ? "Start that node. If it is gone for good, remove it with muster node rm: the group then returns without its data."
                            : "Follow it with: muster migrate status"));
        }
        if (group.getFailure().isEmpty()) {
            return Optional.empty();
        }
        // The other lines come from a task's log, which does not belong in a notification.
        String reason = group.getFailure().lines().findFirst().orElseThrow();
        return Optional.of(problem(
                group,
                down ? Mark.BAD : Mark.WARN,
                down ? "has failed, and its services are paused" : "has failed",
                reason,
                switch (group.getStep()) {
                    case MOVED -> "Repeat muster migrate back, or keep the group here with muster migrate finish.";
                    case RETURNED ->
                        "Repeat muster migrate run, or leave the group in the swarm with: muster migrate back "
                                + group.getId();
                    default -> "Follow it with: muster migrate status";
                }));
    }

    private static HealthProblem.Builder unwatched(Migration group) {
        var fix =
                "Make sure that Docker and Muster run on a manager of the swarm. If the swarm is gone for good: muster"
                        + " migrate finish --force";
        return problem(group, Mark.WARN, "cannot watch Docker for a second writer", group.getUnwatched(), fix)
                .setSince(group.getUnwatchedSince());
    }

    private static HealthProblem.Builder ranAgain(Migration group) {
        var problem = group.getSecondWriter()
                ? problem(
                        group,
                        Mark.BAD,
                        "has had a second writer on its data",
                        group.getWarning(),
                        "Turn off what has started it in Docker. Check the data, and restore a backup if it is damaged."
                                + " Then run: muster status --dismiss " + group.getId())
                : problem(
                        group,
                        Mark.WARN,
                        "has services that run in Docker Swarm again",
                        group.getWarning(),
                        "Scale them to 0 in Docker, and deploy only with Muster.");
        return problem.setSince(group.hasWarnedAt() ? group.getWarnedAt() : group.getSince());
    }

    private static HealthProblem.Builder problem(Migration group, Mark mark, String text, String why, String fix) {
        return Problems.of(
                        Topic.MIGRATION,
                        group.getId(),
                        mark,
                        group.getSince(),
                        group.getId().equals(Migrations.FINISHED)
                                ? "The finished migration"
                                : "The migration of " + group.getId(),
                        text)
                .setWhy(why.isEmpty() || why.endsWith(".") ? why : why + ".")
                .setFix(fix);
    }
}
