package dev.muster.worker.storage;

import dev.muster.api.StandbyCheck;
import dev.muster.api.StandbyWork;
import dev.muster.host.Backoff;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.task.StartCheck;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Does each {@link StandbyWork}, and has the last results. Thread-safe; one work for a revision at a time. */
final class StandbyChecks {
    private static final Logger LOG = System.getLogger(StandbyChecks.class.getName());

    /** After failures. The longest is also the pause between two checks that pass, which ask no registry. */
    static final Backoff PAUSES = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(1));

    /** Managers refuse a large description. */
    private static final int MAX_PROBLEM_LENGTH = 400;

    private static final int MAX_PROBLEMS = 20;

    private final NodeServices node;
    private final Backoff pauses;
    private final Map<String, StandbyCheck> results = new ConcurrentSkipListMap<>();

    StandbyChecks(NodeServices node, Backoff pauses) {
        this.node = node;
        this.pauses = pauses;
    }

    /** Ends only when it is interrupted. */
    void serve(StandbyWork work) throws InterruptedException {
        var id = work.getRevisionId();
        var images = node.images().standby();
        try {
            for (long failures = 0; ; ) {
                var result = new StartCheck(node)
                        .check(id, work.getContainer(), (name, image) -> images.keep(id, name, image));
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                boolean failed = !result.getProblem().isEmpty();
                if (!result.equals(results.put(id, result)) && failed) {
                    LOG.log(
                            Level.WARNING,
                            "this node stands by for a task that would not start here: {0}",
                            result.getProblem());
                }
                failures = failed ? failures + 1 : 0;
                var pause = failed ? pauses.after(failures) : pauses.longest();
                var _ = new CountDownLatch(1).await(pause.toNanos(), TimeUnit.NANOSECONDS);
            }
        } finally {
            results.remove(id);
            images.release(id);
        }
    }

    /** By the id of the revision. */
    Map<String, StandbyCheck> results() {
        var bounded = new TreeMap<String, StandbyCheck>();
        int problems = 0;
        for (var result : results.entrySet()) {
            var text = result.getValue().getProblem();
            if (!text.isEmpty() && ++problems > MAX_PROBLEMS) {
                text = "see its log";
            } else if (text.length() > MAX_PROBLEM_LENGTH) {
                text = text.substring(0, MAX_PROBLEM_LENGTH) + "…";
            }
            bounded.put(
                    result.getKey(),
                    result.getValue().toBuilder().setProblem(text).build());
        }
        return bounded;
    }
}
