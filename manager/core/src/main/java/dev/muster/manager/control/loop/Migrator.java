package dev.muster.manager.control.loop;

import dev.muster.api.Migration;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.control.migration.MigrationSteps;
import dev.muster.manager.control.migration.SwarmWatch;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.loop.LeaderJob.Lane;
import dev.muster.manager.loop.LeaderJob.Work;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.rpc.RpcFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Moves the groups of a migration, one at a time, on the leader. Also watches the swarm for those that have moved. */
public record Migrator(MigrationSteps steps, SwarmWatch watch, Transactions transactions) implements LeaderJob {
    private static final System.Logger LOG = System.getLogger(Migrator.class.getName());

    /** Each wait of a step adds up to this much to a pause. */
    private static final Duration RETRY = Duration.ofMillis(100);

    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(10);

    /** About what a swarm needs to start a container. */
    private static final Duration WRITERS_INTERVAL = Duration.ofSeconds(1);

    /** Also keeps a step from beginning before the last call of the previous one has ended. */
    private static final Lane STEPS = new Lane("steps", 1);

    private static final Lane WATCHES = new Lane("watches", 1);
    private static final Lane WRITERS = new Lane("writers", 4);

    private record Key(String group, Migration.Step step) {}

    @Override
    public String name() {
        return "migration";
    }

    @Override
    public boolean watchesState() {
        return true;
    }

    @Override
    public List<Work> plan(ClusterState state, Instant now, Runs runs) {
        var current = MigrationSteps.current(state);
        var key = current.map(migration -> new Key(migration.getId(), migration.getStep()));
        // A pull or a copy may take hours, and nothing depends on its end.
        runs.interrupt(work -> work.key() instanceof Key running
                && !key.equals(Optional.of(running))
                && (running.step() == Migration.Step.PREPARING || running.step() == Migration.Step.PREPARING_RETURN));
        var work = new ArrayList<Work>();
        current.ifPresent(migration ->
                work.add(new Work(key.orElseThrow(), STEPS, Instant.EPOCH, Duration.ZERO, () -> take(migration))));
        var moved = Migrations.all(state).stream()
                .filter(one -> one.getStep() == Migration.Step.MOVED)
                .toList();
        var interval = WATCH_INTERVAL.plusSeconds(moved.size());
        for (var group : moved) {
            Consumer<Migration> look =
                    group.getId().equals(Migrations.FINISHED) ? watch::endWithSwarm : watch::reportOthers;
            work.add(new Work(group.getId(), WATCHES, Instant.EPOCH, interval, quietly(() -> look.accept(group))));
            if (!SwarmWatch.writers(group).isEmpty()) {
                work.add(new Work(
                        new Key(group.getId(), group.getStep()),
                        WRITERS,
                        Instant.EPOCH,
                        WRITERS_INTERVAL,
                        quietly(() -> watch.stopWriters(group))));
            }
        }
        return work;
    }

    private void take(Migration first) {
        try {
            var next = Optional.of(first);
            while (next.isPresent() && !Thread.currentThread().isInterrupted()) {
                steps.attempt(next.get());
                transactions.await(state -> MigrationSteps.again(state, first).isEmpty(), RETRY);
                next = MigrationSteps.again(transactions.afterwards(), first);
            }
        } catch (RpcFailure _) {
            // The result was not stored, so the step is still due.
            transactions.await(_ -> false, RETRY.multipliedBy(10));
        }
        // An interrupt has ended the step. At the end of the term, no node can be called anyway.
        var _ = Thread.interrupted();
        Migrations.named(transactions.afterwards(), first.getId())
                .filter(now -> now.getStep() != first.getStep())
                .ifPresent(now -> log(first, now));
        try {
            steps.cleanUp(first);
        } catch (RpcFailure e) {
            LOG.log(System.Logger.Level.INFO, "the migration of {0} could not clean up: {1}", first.getId(), e.text());
        }
    }

    private static void log(Migration before, Migration now) {
        boolean failed = !now.getFailure().equals(before.getFailure())
                && !now.getFailure().isEmpty();
        LOG.log(
                failed ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                "group {0}: {1}{2}",
                now.getId(),
                LetterCase.lower(now.getStep().name()),
                failed ? ", because " + now.getFailure().lines().findFirst().orElseThrow() : "");
    }

    private static Runnable quietly(Runnable watch) {
        return () -> {
            try {
                watch.run();
            } catch (RpcFailure _) {
                // The last warning stays until the swarm can be asked again. The watch for writers reports that itself.
            }
        };
    }
}
