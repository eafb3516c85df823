package dev.muster.manager.simulation.faults;

import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

/** A job with a planted bug that changes its work. */
record RewritingJob(LeaderJob job, UnaryOperator<Work> rewrite) implements LeaderJob {
    /** The work of these lanes is never due. */
    static LeaderJob without(LeaderJob job, String... lanes) {
        return new RewritingJob(
                job,
                work -> List.of(lanes).contains(work.lane().name())
                        ? new Work(work.key(), work.lane(), Instant.MAX, work.pause(), work.body())
                        : work);
    }

    /** The runner never recognizes a key. */
    static LeaderJob withNewKeys(LeaderJob job) {
        return new RewritingJob(
                job, work -> new Work(new Object(), work.lane(), work.due(), work.pause(), work.body()));
    }

    @Override
    public String name() {
        return job.name();
    }

    @Override
    public List<Work> plan(ClusterState state, Instant now, Runs runs) {
        return job.plan(state, now, runs).stream().map(rewrite).toList();
    }
}
