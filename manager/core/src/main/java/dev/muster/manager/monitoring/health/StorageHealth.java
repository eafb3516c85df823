package dev.muster.manager.monitoring.health;

import com.google.protobuf.Timestamp;
import dev.muster.api.Cluster;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Reason;
import dev.muster.api.Reason.Code;
import dev.muster.api.StorageFailure;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageFailures;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.ImageHealth;
import dev.muster.manager.state.query.UnconfirmedRestores;
import dev.muster.manager.storage.VolumePolicies;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What is wrong with volumes, backups, standby copies, shared images and the saved state of the cluster. Pure. */
public final class StorageHealth {
    private static final String SEE_TARGET = "Check the backup target: muster backup status";

    private StorageHealth() {}

    static List<HealthProblem> ofCluster(ClusterState state, Cluster cluster) {
        var problems = new ArrayList<HealthProblem>();
        cluster.getSavedStatesMap().forEach((id, saved) -> {
            if (saved.hasFailure() && state.managers().containsKey(id)) {
                problems.add(failed(Topic.SAVED_STATE, id, "The state", "could not be saved", saved.getFailure())
                        .setFix("Check the disk of " + saved.getManager() + ".")
                        .build());
            }
        });
        if (cluster.hasUnconfirmedRestore()) {
            var since = cluster.getUnconfirmedRestore().getAt();
            problems.add(Problems.of(
                            Topic.RESTORE,
                            cluster.getId(),
                            Mark.BAD,
                            since,
                            "The cluster",
                            "was restored, and is not confirmed yet")
                    .setWhy("It starts and stops nothing, and writes nothing to the backup target.")
                    .setFix("Unless this is a rehearsal, run: " + UnconfirmedRestores.COMMAND)
                    .build());
        }
        var target = cluster.getBackupTarget();
        if (target.hasOtherWriterAt()) {
            problems.add(Problems.of(
                            Topic.SENT_STATE,
                            cluster.getId() + "/shared",
                            Mark.BAD,
                            target.getOtherWriterAt(),
                            "The state",
                            "shares its backup target with a second cluster")
                    .setWhy("One was restored from the other, and their backups get mixed. The other one last wrote at "
                            + StorageOperations.time(target.getOtherWriterAt()) + ".")
                    .setFix(
                            "Shut one down, or give it another target. This problem ends a day after the other's last write.")
                    .build());
        }
        if (target.hasStateFailure()) {
            var text = "could not be sent to the backup target";
            problems.add(failed(Topic.SENT_STATE, cluster.getId(), "The state", text, target.getStateFailure())
                    .build());
        }
        if (target.hasPruneFailure()) {
            var text = "could not be pruned";
            problems.add(failed(Topic.PRUNING, cluster.getId(), "Old backups", text, target.getPruneFailure())
                    .build());
        }
        return problems;
    }

    /** A home that is lost is the problem of its node, and of the services that wait. */
    static Optional<HealthProblem> data(ClusterState state, Volume volume) {
        var found = VolumeState.of(state, volume);

        if ((!found.isUnusable() && !volume.hasDivergence()) || found instanceof VolumeState.Lost) {
            return Optional.empty();
        }
        var services = SlotVolumes.services(state, volume);
        var users = VolumeRecords.users(state, List.of(volume.getName()), volume.getHome());
        if (services.isEmpty()) {
            services = users.stream()
                    .filter(task -> SlotVolumes.owned(state, task).contains(volume.getName()))
                    .map(Task::getServiceName)
                    .distinct()
                    .toList();
        }
        if (services.isEmpty() && !volume.hasPolicy()) {
            return Optional.empty();
        }
        var advice = VolumeAdvice.of(state, volume).orElseThrow();
        var why = new ArrayList<String>();
        if (!services.isEmpty() && found instanceof VolumeState.Failing) {
            why.add(Words.few(services) + " may not work meanwhile, and is not moved automatically.");
        } else if (!services.isEmpty()) {
            why.add(Words.few(services)
                    + (found instanceof VolumeState.ReadOnly
                            ? " cannot write to it."
                            : users.stream().anyMatch(TaskStates::runs)
                                    ? " may be running on the wrong data."
                                    : " cannot start."));
        }
        if (volume.hasPolicy() && found.isUnusable()) {
            why.add("Its copies stay as they are.");
        }
        return Optional.of(Problems.of(
                        Topic.VOLUME,
                        volume.getId(),
                        services.isEmpty() ? Mark.WARN : Mark.BAD,
                        since(state, volume),
                        volume.getName(),
                        advice.cause())
                .setWhy(String.join(" ", why))
                .setFix(ways(advice))
                .setReason(Reason.newBuilder().setCode(Code.WRONG_DATA).addSubjects(volume.getName()))
                .build());
    }

    /** A sentence on each line. */
    static String ways(VolumeAdvice advice) {
        return advice.ways().stream()
                .map(way -> Words.capitalized(way.line()) + (way.command().isEmpty() ? "." : ""))
                .collect(Collectors.joining("\n"));
    }

    /** The last change of the home, or of what it has. */
    private static Timestamp since(ClusterState state, Volume volume) {
        var home = state.node(volume.getHome()).orElseThrow().getMeta();
        var found =
                state.volumeIndex().reported(volume.getName(), volume.getHome()).getMeta();
        return (found.getVersion() > home.getVersion() ? found : home).getUpdatedAt();
    }

    static Optional<HealthProblem> backup(ClusterState state, Volume volume, Instant now) {
        if (!VolumeRecords.hasHome(volume)) {
            return Optional.empty();
        }
        if (volume.hasBackupDueAt() && !hasTarget(state)) {
            return Optional.of(problem(Topic.BACKUP, volume, volume.getPolicy().getSince(), "is not backed up")
                    .setWhy("The cluster has no backup target.")
                    .setReason(Reason.newBuilder().setCode(Code.NO_BACKUP_TARGET))
                    .setFix("Set one: muster backup target ADDRESS")
                    .build());
        }
        var failure = volume.hasBackupFailure() ? why(volume.getBackupFailure()) : "";
        var fix = "Check its node and the backup target, and try now: muster volume backup " + volume.getName();
        if (VolumePolicies.overdue(volume, now)) {
            var due = new Age(Timestamps.instant(volume.getBackupDueAt()), now);
            return Optional.of(problem(Topic.BACKUP, volume, volume.getBackupDueAt(), "has an overdue backup")
                    .setWhy(("It was due at " + due.plainClock() + ". " + failure).strip())
                    .setFix(fix)
                    .build());
        }
        if (!volume.hasBackupFailure()) {
            return Optional.empty();
        }
        var since = StorageFailures.since(volume.getBackupFailure());
        return Optional.of(problem(Topic.BACKUP, volume, since, "could not be backed up")
                .setWhy(failure + " It is retried every 5 minutes.")
                .setFix(fix)
                .build());
    }

    static Optional<HealthProblem> standby(Volume volume, Instant now) {
        var fix = "See its copies: muster volume status";
        if (volume.hasStandbyFailure()) {
            var failure = volume.getStandbyFailure();
            return Optional.of(
                    problem(Topic.STANDBY, volume, StorageFailures.since(failure), "could not be copied to its standby")
                            .setWhy(why(failure))
                            .setFix(fix)
                            .build());
        }
        var since = VolumePolicies.standbyAwaitedSince(volume);
        return VolumePolicies.standbyLate(volume, now)
                ? Optional.of(problem(Topic.STANDBY, volume, Timestamps.of(since), "has no recent standby copy")
                        .setWhy("None was completed since " + new Age(since, now).plainClock() + ".")
                        .setFix(fix)
                        .build())
                : Optional.empty();
    }

    /** An image that a manager is about to get back, as after a restore, is not lost. */
    static List<HealthProblem> images(ClusterState state) {
        return ImageHealth.problems(state).stream()
                .filter(one -> !one.isLost()
                        || one.image().getAwaitedList().stream()
                                .noneMatch(id -> state.managers().containsKey(id)))
                .map(StorageHealth::image)
                .toList();
    }

    private static HealthProblem image(ImageHealth image) {
        var users = Words.few(image.entry().getServicesList());
        return Problems.of(
                        Topic.SHARED_IMAGE,
                        image.image().getId(),
                        image.isUnavailable() ? Mark.BAD : Mark.WARN,
                        image.image().getMeta().getUpdatedAt(),
                        "The shared image " + image.name(),
                        image.condition())
                .setWhy(
                        image.isUnavailable()
                                ? "Tasks of " + users + " start only on nodes that have it."
                                : "It is needed by " + users + ".")
                .setFix(Words.sentence(image.advice()))
                .build();
    }

    public static boolean hasTarget(ClusterState state) {
        return state.cluster().filter(Cluster::hasBackupTarget).isPresent();
    }

    private static HealthProblem.Builder problem(Topic topic, Volume volume, Timestamp since, String text) {
        var where = VolumeRecords.isSingle(volume) ? "" : "on " + volume.getHomeName() + " ";
        return Problems.of(topic, volume.getId(), Mark.WARN, since, volume.getName(), where + text);
    }

    private static HealthProblem.Builder failed(
            Topic topic, String id, String name, String text, StorageFailure failure) {
        return Problems.of(topic, id, Mark.WARN, StorageFailures.since(failure), name, text)
                .setWhy(why(failure))
                .setFix(SEE_TARGET);
    }

    private static String why(StorageFailure failure) {
        return Words.sentence("the last attempt failed"
                + (failure.getNode().isEmpty() ? "" : " on " + failure.getNode()) + ": " + failure.getMessage());
    }
}
