package dev.muster.manager.simulation.faults;

import dev.muster.api.TimeAndRandomness;
import dev.muster.manager.control.git.FakeRepositories;
import dev.muster.manager.control.loop.Follower;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.image.loop.LoginRenewer;
import dev.muster.manager.image.registry.LoginCheck;
import dev.muster.manager.loop.JobRunner;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.loop.Notifier;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.route.certificates.FakeCa;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.Proposer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The real jobs of one term in their real runners, with a fiber for each run. Stands in for {@code JobRunner.begin}. */
final class SimulatedJobs {
    /** As in the product. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration AFTER_RUN = Duration.ofMillis(50);

    private final Host host;
    private final Coverage coverage;
    private final List<JobRunner> runners = new ArrayList<>();
    private final Set<Object> running = new HashSet<>();
    private boolean closed;

    SimulatedJobs(
            Host host,
            ClusterStates states,
            Proposer proposer,
            OutsideServers servers,
            Plant plant,
            Coverage coverage) {
        this.host = host;
        this.coverage = coverage;
        var time = new TimeAndRandomness(
                host::wallClock, host::nanoTime, host.random().split(), new SecureRandom());
        var clock = time.clock();
        var health = new HealthCache(() -> UsageView.NOTHING, clock);
        var jobs = List.of(
                new LoginRenewer(states, proposer, new LoginCheck(servers, clock)),
                FakeCa.renewer(states, proposer, time, this::awaitClosed, servers::answers),
                new Follower(
                        proposer,
                        states,
                        servers,
                        new FakeRepositories(servers::answers, servers::commit),
                        new Sops(Map.of()),
                        clock,
                        time.random()),
                new Notifier(states, proposer, health, plant.webhook(servers), clock));
        for (var job : jobs) {
            int index = runners.size();
            runners.add(new JobRunner(
                    plant.job(new Watched(job)),
                    states,
                    time,
                    run -> host.fork(job.name(), () -> {
                        run.run();
                        host.after(AFTER_RUN, runners.get(index)::pass);
                    }),
                    new CompositeMeterRegistry()));
        }
        pass();
    }

    private void pass() {
        if (!closed) {
            runners.forEach(JobRunner::pass);
            host.after(INTERVAL, this::pass);
        }
    }

    private boolean awaitClosed(Duration time) {
        return host.fibers().promise(time, true).await() && closed;
    }

    void close() {
        closed = true;
        if (!running.isEmpty()) {
            coverage.count(Coverage.Seen.INTERRUPTED_RUN);
        }
        runners.forEach(JobRunner::close);
    }

    /** Checks the runs of a job, and ends the simulation at a failure that the runner would only log. */
    private final class Watched implements LeaderJob {
        private final LeaderJob job;

        Watched(LeaderJob job) {
            this.job = job;
        }

        @Override
        public String name() {
            return job.name();
        }

        @Override
        public Collection<Work> plan(ClusterState state, Instant now, Runs runs) {
            try {
                return job.plan(state, now, runs).stream()
                        .map(work -> new Work(work.key(), work.lane(), work.due(), work.pause(), () -> run(work)))
                        .toList();
            } catch (RuntimeException e) {
                fail(e);
                throw e;
            }
        }

        private void run(Work work) {
            var key = List.of(name(), work.key());
            if (!running.add(key)) {
                fail(new Violation(Rule.ONE_RUN, key + " runs twice on " + host.name()));
            }
            try {
                work.body().run();
            } catch (NotStored e) {
                throw e;
            } catch (RuntimeException e) {
                fail(e);
            } finally {
                running.remove(key);
            }
        }

        private void fail(RuntimeException e) {
            host.after(Duration.ZERO, () -> {
                throw e;
            });
        }
    }
}
