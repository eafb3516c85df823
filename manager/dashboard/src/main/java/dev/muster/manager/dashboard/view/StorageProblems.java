package dev.muster.manager.dashboard.view;

import dev.muster.api.Cluster;
import dev.muster.api.StorageFailure;
import dev.muster.api.Volume;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.VolumePolicies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What is wrong with backups, standby copies and the saved state of the cluster. Pure. */
final class StorageProblems {
    private static final int MAX_VOLUMES = 50;

    private StorageProblems() {}

    /** Those of the cluster, and of the first volumes that have any. */
    static List<Problem> of(PageModel model) {
        var problems = new ArrayList<Problem>();
        var cluster = model.state().cluster().orElse(Cluster.getDefaultInstance());
        new TreeMap<>(cluster.getSavedStatesMap()).forEach((id, saved) -> {
            if (saved.hasFailure() && model.state().managers().containsKey(id)) {
                problems.add(failed(model, "The state", "/health", "could not be saved", saved.getFailure()));
            }
        });
        var target = cluster.getBackupTarget();
        if (target.hasStateFailure()) {
            problems.add(failed(
                    model, "The state", "/health", "could not be sent to the backup target", target.getStateFailure()));
        }
        if (target.hasPruneFailure()) {
            problems.add(failed(model, "Old backups", "/health", "could not be pruned", target.getPruneFailure()));
        }
        model.state().volumes().values().stream()
                .map(volume -> of(model, volume))
                .filter(some -> !some.isEmpty())
                .limit(MAX_VOLUMES)
                .forEach(problems::addAll);
        return problems;
    }

    static List<Problem> of(PageModel model, Volume volume) {
        return Stream.concat(backup(model, volume).stream(), standby(model, volume).stream())
                .toList();
    }

    private static Optional<Problem> backup(PageModel model, Volume volume) {
        if (volume.getHome().isEmpty()) {
            return Optional.empty();
        }
        if (volume.hasBackupDueAt() && !hasTarget(model.state())) {
            return Optional.of(problem(
                    model.age(volume.getPolicy().getSince()),
                    volume,
                    "is not backed up",
                    "The cluster has no backup target. Set one with: muster backup target ADDRESS"));
        }
        String failure = volume.hasBackupFailure() ? reason(volume.getBackupFailure()) : "";
        if (VolumePolicies.overdue(volume, model.now())) {
            Age due = model.age(volume.getBackupDueAt());
            return Optional.of(problem(
                    due, volume, "has an overdue backup", ("It was due at " + due.clock() + ". " + failure).strip()));
        }
        return Optional.of(volume)
                .filter(Volume::hasBackupFailure)
                .map(_ -> problem(
                        model.age(volume.getBackupFailure().getAt()),
                        volume,
                        "could not be backed up",
                        failure + " It is tried again every 5 minutes."));
    }

    private static Optional<Problem> standby(PageModel model, Volume volume) {
        if (volume.hasStandbyFailure()) {
            var failure = volume.getStandbyFailure();
            return Optional.of(
                    problem(model.age(failure.getAt()), volume, "could not be copied to its standby", reason(failure)));
        }
        var since = new Age(VolumePolicies.standbyAwaitedSince(volume), model.now());
        return VolumePolicies.standbyLate(volume, model.now())
                ? Optional.of(problem(
                        since, volume, "has no recent standby copy", "None was completed since " + since.clock() + "."))
                : Optional.empty();
    }

    static boolean hasTarget(ClusterState state) {
        return state.cluster().filter(Cluster::hasBackupTarget).isPresent();
    }

    private static Problem problem(Age since, Volume volume, String text, String reason) {
        String where = volume.getId().equals(volume.getName()) ? "" : "on " + volume.getHomeName() + " ";
        return new Problem(
                since,
                Mark.WARN,
                volume.getName(),
                "/volumes/" + volume.getName(),
                where + text,
                reason,
                List.of(),
                "");
    }

    private static Problem failed(PageModel model, String name, String link, String text, StorageFailure failure) {
        return new Problem(model.age(failure.getAt()), Mark.WARN, name, link, text, reason(failure), List.of(), "");
    }

    private static String reason(StorageFailure failure) {
        return Words.sentence("the last attempt failed"
                + (failure.getNode().isEmpty() ? "" : " on " + failure.getNode()) + ": " + failure.getMessage());
    }

    static Summary added(Summary summary, List<Problem> problems) {
        return summary.with(problems, "Backups and copies have " + problems.size() + " problems.");
    }
}
