package dev.muster.manager.simulation.faults;

import dev.muster.manager.service.volume.Leases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Sequences of faults that each come close to two writers. They are too long to happen by chance often enough. */
final class Races {
    /** A home whose host answers is fenced after three minutes. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(4);
    /** Until a successor would have started. */
    private static final Duration AFTERMATH = Duration.ofSeconds(35);

    private final SimulatedCluster cluster;
    private final Outages outages;
    private final FailoverMishaps mishaps;
    private final Set<LeaseTrace.Moment> passed = EnumSet.noneOf(LeaseTrace.Moment.class);

    /** The last digit of a seed chooses one of them, or none. */
    enum Race {
        /** The guard stalls with an answer in its socket, and reads it long after the fence. */
        STALLED_GUARD(0),
        /** The standby witness does not hear of the fence, and goes on answering. */
        DEAF_WITNESS(1),
        /** The same, but the witness is only in an earlier list, which the guard still follows. */
        EARLIER_LIST(2),
        /** A fence is lifted just after the witnesses have confirmed it, and the task is fenced again. */
        SECOND_FENCE(3);

        final int digit;

        Race(int digit) {
            this.digit = digit;
        }

        static Optional<Race> of(long seed) {
            return Arrays.stream(values())
                    .filter(race -> race.digit == seed % 10)
                    .findFirst();
        }
    }

    Races(SimulatedCluster cluster, Outages outages, FailoverMishaps mishaps, LeaseTrace trace) {
        this.cluster = cluster;
        this.outages = outages;
        this.mishaps = mishaps;
        trace.listen(passed::add);
    }

    /** If the cluster's shape keeps a moment from coming, it goes on without. */
    void run(Race race) {
        var home = mishaps.home();
        var standby = mishaps.standby();
        var ends = new ArrayList<Runnable>();
        if (race == Race.EARLIER_LIST) {
            var back = outages.killDaemon(standby);
            await(LeaseTrace.Moment.NEW_WITNESSES);
            back.run();
        } else if (race == Race.SECOND_FENCE) {
            liftConfirmedFence(home);
        }
        ends.add(outages.killDaemon(home));
        await(LeaseTrace.Moment.FENCED);
        switch (race) {
            case STALLED_GUARD -> home.stallGuards(AFTERMATH);
            case DEAF_WITNESS, EARLIER_LIST -> ends.add(outages.killDaemon(standby));
            case SECOND_FENCE -> {}
        }
        cluster.runFor(AFTERMATH);
        ends.forEach(Runnable::run);
    }

    private void liftConfirmedFence(Machine home) {
        var back = List.of(outages.isolate(List.of(home), Outages.Traffic.ALL), outages.killDaemon(home));
        cluster.runUntil(MAX_WAIT, () -> {
            var state = cluster.history.current();
            return state.taskQueries().fencedTasks().stream().anyMatch(task -> Leases.hasEnded(state, task));
        });
        back.forEach(Runnable::run);
        // The lease is enforced again by then.
        cluster.runFor(Duration.ofSeconds(20));
    }

    private void await(LeaseTrace.Moment moment) {
        passed.clear();
        cluster.runUntil(MAX_WAIT, () -> passed.contains(moment));
    }
}
