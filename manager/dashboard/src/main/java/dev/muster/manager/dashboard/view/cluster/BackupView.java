package dev.muster.manager.dashboard.view.cluster;

import dev.muster.api.Cluster;
import dev.muster.api.LastBackup;
import dev.muster.api.Timestamps;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Age;
import java.time.Duration;

/** The last backup of the cluster, for the health page. Pure. */
public record BackupView(Mark mark, String text) {
    /** A daily backup may fail a few times before that needs attention. */
    private static final Duration OLD = Duration.ofDays(7);

    static BackupView of(PageModel model, Cluster cluster) {
        Age sent = model.age(cluster.getBackupTarget().getStateSentAt());
        if (sent.at().isAfter(Timestamps.instant(cluster.getLastBackup().getAt()))) {
            return of(sent, "was sent to the backup target at " + sent.clock());
        }
        if (!cluster.hasLastBackup()) {
            return new BackupView(Mark.WARN, "No backup is recorded.");
        }
        LastBackup last = cluster.getLastBackup();
        Age age = model.age(last.getAt());
        String made =
                age.clock() + (last.getUser().isEmpty() ? "" : " by " + last.getUser()) + " on " + last.getManager();
        return of(age, "was made at " + made);
    }

    private static BackupView of(Age age, String how) {
        boolean old = Duration.between(age.at(), age.now()).compareTo(OLD) >= 0;
        return new BackupView(old ? Mark.WARN : Mark.OK, "The last backup is " + age.text() + " old. It " + how + ".");
    }
}
