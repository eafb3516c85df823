package dev.muster.manager.consensus.membership;

import static java.lang.System.Logger.Level.INFO;

import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.pki.TlsContexts;
import io.grpc.StatusRuntimeException;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Raises the cluster's feature level when every manager knows a greater one: after the last of them was upgraded. A
 * manager that does not answer keeps it down, since it may be of the older version. A thread of the leader's term.
 */
public final class FeatureLevelRaiser {
    private static final System.Logger LOG = System.getLogger(FeatureLevelRaiser.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final LeaderTerm term;
    private final String nodeId;
    private final int ownLevel;
    private final TlsContexts tls;
    private final EventLoopGroup loops;
    private final InstantSource clock;

    /**
     *
     * @param nodeId this manager's node id
     * @param ownLevel the highest level that this manager knows
     */
    public FeatureLevelRaiser(
            LeaderTerm term, String nodeId, int ownLevel, TlsContexts tls, EventLoopGroup loops, InstantSource clock) {
        this.term = term;
        this.nodeId = nodeId;
        this.ownLevel = ownLevel;
        this.tls = tls;
        this.loops = loops;
        this.clock = clock;
    }

    /** Begins; ends with the term, or when there is nothing left to raise. */
    public void begin() {
        term.repeat("feature-level", PAUSE, () -> {
            pass(term.states().current());
            return !done(term.states().current());
        });
    }

    private boolean done(ClusterState state) {
        return state.cluster().isPresent() && state.featureLevel() >= ownLevel;
    }

    private void pass(ClusterState state) {
        if (state.cluster().isEmpty() || done(state)) {
            return;
        }
        var managers = state.managers().values().stream()
                .filter(node -> !node.getId().equals(nodeId))
                .toList();
        int level = managers.stream().mapToInt(this::levelOf).reduce(ownLevel, Math::min);
        if (level > state.featureLevel()) {
            raise(state, managers, level);
        }
    }

    private void raise(ClusterState state, List<Node> managers, int level) {
        var changes = new ChangeSetBuilder(clock.instant(), "feature-level");
        changes.update(
                state.cluster().orElseThrow().toBuilder().setFeatureLevel(level).build());
        // If a manager has joined since the managers were asked, the cluster object (its key holders) has changed: then
        // this change is rejected, and all are asked again. A manager that joins later knows the level, or is turned
        // away.
        managers.forEach(node -> changes.requireExists(new ObjectKey(Kind.KIND_NODE, node.getId())));
        if (term.proposer().propose(changes.build()).accepted()) {
            LOG.log(INFO, "the cluster now has feature level {0}, because all managers support it", level);
        }
    }

    /** The highest level that the manager knows; 0 if it does not say. */
    private int levelOf(Node manager) {
        var address = manager.getManagerStatus().getAddress();
        if (address.isEmpty()) {
            return 0;
        }
        try {
            return EpochCall.ask(address, tls.client(manager.getId()), loops).getFeatureLevel();
        } catch (StatusRuntimeException e) {
            return 0;
        }
    }
}
