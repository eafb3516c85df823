package dev.muster.manager.monitoring.health;

import com.google.protobuf.Timestamp;
import dev.muster.api.JobRun;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.api.service.JobRuns;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.Comparator;

/** The dismissal of a job that has failed for good. It names the failure by its time, so the next one is a problem again. Pure. */
public final class FailedJobs {
    private FailedJobs() {}

    public static Service dismissed(ClusterState state, Service job, Instant now) {
        return job.toBuilder().setDismissedFailure(lastFailure(state, job, now)).build();
    }

    static boolean isDismissed(ClusterState state, Service job, Instant now) {
        return job.hasDismissedFailure() && job.getDismissedFailure().equals(lastFailure(state, job, now));
    }

    private static Timestamp lastFailure(ClusterState state, Service job, Instant now) {
        if (JobRuns.isIdle(job)) {
            return JobRuns.lastOutcome(job).map(JobRun::getEndedAt).orElseThrow();
        }
        return SlotHealth.of(SlotHealth.all(state, job, now), SlotHealth.Kind.FAILING)
                .map(slot -> slot.task().getStatus().getTimestamp())
                .max(Comparator.comparing(Timestamps::instant))
                .orElse(job.getJobStatus().getLastExecution());
    }
}
