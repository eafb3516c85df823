package dev.muster.manager.upgrade;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.UpgradeGate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Upgrades the cluster during one leadership. It converts the stored state before the leader's other work starts, raises
 * the feature level when every node has this version, and then converts once more, because managers of the last release
 * may have written in between. A thread of the leader's term.
 */
public final class ClusterUpgrade {
    private static final System.Logger LOG = System.getLogger(ClusterUpgrade.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** The change sets that are proposed together, so that each group gets its answer well within the log's timeout. */
    private static final int BATCH = 1000;

    /** Before the loops run, only a user's change can get in the way of a conversion, and never this often. */
    private static final int MAX_ROUNDS = 20;

    private final LeaderTerm term;
    private final List<Conversion> conversions;
    private final Function<ClusterState, List<Integer>> managerLevels;
    private final InstantSource clock;
    private final Consumer<Throwable> failed;
    private boolean serving;
    private String lastObstacle = "";

    /**
     * @param managerLevels asks all members of the Raft group for their levels
     * @param failed told if the state cannot be converted, so that this manager cannot lead
     */
    public ClusterUpgrade(
            LeaderTerm term,
            List<Conversion> conversions,
            Function<ClusterState, List<Integer>> managerLevels,
            InstantSource clock,
            Consumer<Throwable> failed) {
        this.term = term;
        this.conversions = conversions;
        this.managerLevels = managerLevels;
        this.clock = clock;
        this.failed = failed;
    }

    /**
     * Begins, and ends with the term or with the upgrade.
     *
     * @param serve starts the leader's other work, once the state has the form that it knows
     */
    public void begin(Runnable serve) {
        var state = state();
        if (UpgradeGate.isConverted(state)) {
            serve.run();
        }
        // A cluster that is just being created may get the level of the last release.
        if (state.cluster().isEmpty() || !UpgradeGate.isConverted(state)) {
            serving = state.cluster().isEmpty();
            term.repeat("upgrade", PAUSE, () -> pass(serve));
        }
    }

    /** False when nothing is left to do. */
    boolean pass(Runnable serve) {
        try {
            if (state().cluster().isEmpty()) {
                return true;
            }
            if (!serving && !prepare(serve)) {
                return true;
            }
            raise();
            if (UpgradeGate.isCurrent(state()) && !UpgradeGate.isConverted(state()) && convert()) {
                propose(List.of(UpgradeSteps.finish(state(), clock.instant())));
            }
            return !UpgradeGate.isConverted(state());
        } catch (RuntimeException e) {
            if (!term.isClosed()) {
                failed.accept(e);
            }
            return false;
        }
    }

    private boolean prepare(Runnable serve) {
        if (UpgradeGate.isTooOld(state())) {
            raise();
        }
        if (UpgradeGate.isTooOld(state())) {
            return waitFor(FeatureLevel.tooOld("a manager of this cluster"));
        }
        serving = convert();
        if (serving) {
            term.ifOpen(serve);
        }
        return serving;
    }

    private void raise() {
        var state = state();
        UpgradeSteps.raise(state, () -> managerLevels.apply(state), clock.instant())
                .filter(change -> term.proposer().propose(change).accepted())
                .ifPresent(_ -> LOG.log(INFO, "the cluster now has feature level {0}", state().featureLevel()));
    }

    /** False if it has to be tried again later. */
    private boolean convert() {
        return UpgradeSteps.due(state(), conversions).stream().allMatch(this::convert);
    }

    private boolean convert(Conversion conversion) {
        var name = conversion.getClass().getSimpleName();
        for (int round = 0; round < MAX_ROUNDS; round++) {
            var changes = UpgradeSteps.convert(state(), conversion, clock.instant());
            if (changes.isEmpty()) {
                return true;
            }
            LOG.log(INFO, "converting the stored state ({0}): {1} changes", name, changes.size());
            if (!propose(changes)) {
                return false;
            }
        }
        var problem = "the stored state cannot be converted (" + name + "): " + lastObstacle;
        if (!serving) {
            throw new IllegalStateException(problem);
        }
        LOG.log(WARNING, "{0}", problem);
        return false;
    }

    /** False if the log takes no changes now. Those that it rejects are decided again in the next round. */
    private boolean propose(List<ChangeSet> changes) {
        for (int from = 0; from < changes.size(); from += BATCH) {
            for (var result : term.proposer().propose(changes.subList(from, Math.min(from + BATCH, changes.size())))) {
                if (result instanceof ProposalResult.Rejected || result instanceof ProposalResult.TooLarge) {
                    lastObstacle = result.message();
                } else if (!result.accepted()) {
                    return waitFor(result.message());
                }
            }
        }
        return true;
    }

    private boolean waitFor(String obstacle) {
        if (!obstacle.equals(lastObstacle) && !term.isClosed()) {
            LOG.log(WARNING, "the upgrade waits: {0}", obstacle);
        }
        lastObstacle = obstacle;
        return false;
    }

    private ClusterState state() {
        return term.states().current();
    }
}
