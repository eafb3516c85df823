package dev.muster.manager.dashboard.view.settings;

import com.google.protobuf.Timestamp;
import dev.muster.api.BackupTarget;
import dev.muster.api.Cluster;
import dev.muster.api.HealthProblem;
import dev.muster.api.StorageFailure;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Set;

/**
 * The backup target, without its passwords and credentials. Pure.
 *
 * @param address empty if there is no target
 * @param stored the keys of its credentials
 * @param volumes how many have a schedule for backups
 */
public record TargetView(
        Status status, String address, String fingerprint, Set<String> stored, long volumes, List<Facts.Fact> facts) {

    static TargetView of(PageModel model, Cluster cluster) {
        var target = cluster.getBackupTarget();
        long volumes = model.state().volumes().values().stream()
                .filter(Volume::hasBackupDueAt)
                .count();
        var facts = new Facts();
        if (cluster.hasBackupTarget()) {
            facts.add("Address", target.getAddress())
                    .add("State sent", outcome(model, target.getStateSentAt(), target.getStateFailure()))
                    .add("Pruned", outcome(model, target.getPrunedAt(), target.getPruneFailure()))
                    .add("Checked", outcome(model, target.getCheckedAt(), StorageFailure.getDefaultInstance()))
                    .add("Volumes", volumes == 0 ? "none has a schedule" : volumes + " with a schedule");
        }
        return new TargetView(
                status(model, cluster, volumes),
                target.getAddress(),
                fingerprint(target),
                Set.copyOf(target.getState().getVariablesMap().keySet()),
                volumes,
                facts.list());
    }

    /** Changes whenever the target is set or removed. */
    public static String fingerprint(BackupTarget target) {
        return SettingsForm.digest(target.getAddress() + " " + Timestamps.instant(target.getSetAt()));
    }

    public boolean isSet() {
        return !address.isEmpty();
    }

    public TargetKind kind() {
        return TargetKind.of(address).orElse(TargetKind.S3);
    }

    private static Status status(PageModel model, Cluster cluster, long volumes) {
        var target = cluster.getBackupTarget();
        if (!cluster.hasBackupTarget()) {
            return volumes == 0
                    ? new Status(Mark.OFF, "No target: everything is lost if all hosts are lost")
                    : new Status(
                            Mark.WARN,
                            "No target: " + Words.count(volumes, "volume is", "volumes are") + " not backed up");
        }
        var where = " · " + target.getAddress();
        if (target.hasStateFailure() || target.hasPruneFailure()) {
            return new Status(
                    Mark.WARN,
                    (target.hasStateFailure() ? "The state could not be sent" : "Old backups could not be pruned")
                            + where);
        }
        var sent = target.hasStateSentAt()
                ? "State sent " + model.age(target.getStateSentAt()).text() + " ago"
                : "The state has not been sent yet";
        return model.problems(HealthProblem.Topic.BACKUP).isEmpty()
                ? new Status(target.hasStateSentAt() ? Mark.OK : Mark.RUN, sent + where)
                : new Status(Mark.WARN, "Not all volumes are backed up · " + sent + where);
    }

    private static String outcome(PageModel model, Timestamp done, StorageFailure failure) {
        return (done.getSeconds() == 0 ? "not yet" : model.age(done).text() + " ago")
                + (failure.hasAt()
                        ? "; failed " + model.age(failure.getAt()).text() + " ago on " + failure.getNode() + ": "
                                + failure.getMessage()
                        : "");
    }
}
