package dev.muster.manager.loop;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.TimeAndRandomness;
import dev.muster.host.Backoff;
import dev.muster.manager.loop.LeaderJob.Work;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.metrics.Histograms;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the work of one {@link LeaderJob} during one term. A pass never waits for a run. Any thread. */
public final class JobRunner implements LeaderJob.Runs, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(JobRunner.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(50);

    /** A write that was not accepted is retried after the work's own pause, or else after the first of these. */
    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(5));

    private final LeaderJob job;
    private final ClusterStates states;
    private final TimeAndRandomness time;
    private final Executor threads;
    private final MeterRegistry meters;
    private final Gauge gauge;
    private final Map<Object, Run> running = new ConcurrentHashMap<>();
    private final Map<Object, Run> last = new HashMap<>();
    private long plannedVersion;
    private boolean planFailed;
    private volatile boolean closed;

    public JobRunner(
            LeaderJob job, ClusterStates states, TimeAndRandomness time, Executor threads, MeterRegistry meters) {
        this.job = job;
        this.states = states;
        this.time = time;
        this.threads = threads;
        this.meters = meters;
        this.gauge = Gauge.builder("muster.leader.job.running", running::size)
                .description("Runs of a background job of the leader that are in progress")
                .tag("leader_job", job.name())
                .register(meters);
    }

    /** Runs the jobs until the term closes. They get platform threads, because a DNS lookup blocks in native code. */
    public static void begin(LeaderTerm term, List<LeaderJob> jobs, TimeAndRandomness time, MeterRegistry meters) {
        var pool = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name("job-run").factory());
        term.<AutoCloseable>own(() -> {
            pool.shutdownNow();
            try {
                // Time to remove temporary files.
                var _ = pool.awaitTermination(3, TimeUnit.SECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        for (var job : jobs) {
            var runner = term.own(new JobRunner(job, term.states(), time, pool, meters));
            term.fork("job-" + job.name(), () -> runner.repeat(term));
        }
    }

    private void repeat(LeaderTerm term) {
        try {
            while (!term.isClosed()) {
                boolean busy = pass();
                long start = nanos();
                if (busy) {
                    awaitRuns(term, start);
                } else if (!job.watchesState()) {
                    var _ = term.awaitClosed(INTERVAL);
                } else if (states.await(this::hasNews, INTERVAL).isPresent()) {
                    var _ = term.awaitClosed(MIN_INTERVAL.minusNanos(nanos() - start));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitRuns(LeaderTerm term, long startNanos) throws InterruptedException {
        boolean due;
        do {
            due = term.awaitClosed(MIN_INTERVAL) || hasNews(states.current()) || passed(INTERVAL, startNanos);
        } while (!due);
    }

    private boolean hasNews(ClusterState state) {
        return (job.watchesState() && state.version() != plannedVersion)
                || running.values().stream().anyMatch(run -> run.ended);
    }

    /** Starts the work that is due. False if nothing is in progress. */
    public synchronized boolean pass() {
        if (closed) {
            return false;
        }
        // Before the state is read, so that no work is planned from a state that lacks the result of its last run.
        for (var run : List.copyOf(running.values())) {
            if (run.ended) {
                running.remove(run.work.key());
                last.put(run.work.key(), run);
            } else if (passed(run.work.lane().timeout(), run.startNanos)) {
                run.interrupt();
            }
        }
        var state = states.current();
        plannedVersion = state.version();
        try {
            start(job.plan(state, time.clock().instant(), this));
            planFailed = false;
        } catch (RuntimeException e) {
            if (!planFailed) {
                LOG.log(ERROR, "job " + job.name() + " failed to plan its work, and will try again", e);
            }
            planFailed = true;
        }
        return !running.isEmpty();
    }

    private void start(Collection<Work> planned) {
        last.keySet().retainAll(planned.stream().map(Work::key).collect(Collectors.toSet()));
        var now = time.clock().instant();
        long nanos = nanos();
        var taken = new HashMap<String, Integer>();
        running.values().forEach(run -> taken.merge(run.work.lane().name(), 1, Integer::sum));
        var due = planned.stream()
                .filter(work -> !work.due().isAfter(now) && isRested(work))
                // Keys take turns if a lane is full.
                .sorted(Comparator.comparing(Work::due).thenComparingLong(work -> {
                    var run = last.get(work.key());
                    return run == null ? Long.MIN_VALUE : run.endNanos - nanos;
                }))
                .toList();
        for (var work : due) {
            if (!isRunning(work.key())
                    && taken.merge(work.lane().name(), 1, Integer::sum)
                            <= work.lane().limit()) {
                var run = new Run(work, last.get(work.key()));
                threads.execute(run);
                running.put(work.key(), run);
            }
        }
    }

    private boolean isRested(Work work) {
        var run = last.get(work.key());
        return run == null || (passed(work.pause(), run.endNanos) && passed(RETRIES.after(run.failures), run.endNanos));
    }

    private boolean passed(Duration duration, long sinceNanos) {
        return Duration.ofNanos(nanos() - sinceNanos).compareTo(duration) >= 0;
    }

    private long nanos() {
        return time.nanoTime().getAsLong();
    }

    @Override
    public boolean isRunning(Object key) {
        return running.containsKey(key);
    }

    @Override
    public void interrupt(Predicate<Work> which) {
        running.values().stream().filter(run -> which.test(run.work)).forEach(Run::interrupt);
    }

    /** Interrupts the runs, and starts no more. */
    @Override
    public synchronized void close() {
        closed = true;
        interrupt(_ -> true);
        meters.remove(gauge);
    }

    /** Its thread writes the result before {@code ended}, and passes read it after. */
    private final class Run implements Runnable {
        private final Work work;
        private final long startNanos = nanos();
        private long endNanos;
        private int failures;
        private volatile boolean ended;
        private @Nullable Thread thread;
        private boolean interrupted;

        Run(Work work, @Nullable Run previous) {
            this.work = work;
            this.failures = previous == null ? 0 : previous.failures;
        }

        @Override
        public void run() {
            var outcome = "failed";
            failures++;
            try {
                if (runsOn(Thread.currentThread())) {
                    work.body().run();
                }
                outcome = "ok";
                failures = 0;
            } catch (LeaderJob.NotStored e) {
                outcome = "not_stored";
                failures = work.pause().isZero() ? 1 : 0;
                if (!closed) {
                    LOG.log(WARNING, "job {0} could not store {1}: {2}", job.name(), work.key(), e.getMessage());
                }
            } catch (RuntimeException e) {
                if (!closed) {
                    LOG.log(ERROR, "job " + job.name() + " failed for " + work.key() + ", and will try again", e);
                }
            } finally {
                var _ = runsOn(null);
                endNanos = nanos();
                var help = "One run of a background job of the leader";
                Histograms.SLOW
                        .of(meters, "muster.leader.job.duration", help, "leader_job", job.name(), "outcome", outcome)
                        .record(endNanos - startNanos, TimeUnit.NANOSECONDS);
                ended = true;
            }
        }

        /** False if the run has been interrupted. */
        private synchronized boolean runsOn(@Nullable Thread current) {
            thread = current;
            return !interrupted;
        }

        /** Only once, so that a run can still store that it has timed out. */
        synchronized void interrupt() {
            if (thread != null && !interrupted) {
                thread.interrupt();
            }
            interrupted = true;
        }
    }
}
