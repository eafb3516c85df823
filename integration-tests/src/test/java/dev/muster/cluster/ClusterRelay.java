package dev.muster.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes a cluster from one test class to the next, reset to its initial state. Holds at most one cluster. Not
 * thread-safe.
 */
final class ClusterRelay implements AutoCloseable {
    private static final Duration SOON = Duration.ofSeconds(60);

    private static final String REMOVE = """
        set -e
        for kind in service config secret; do
            ids=$(docker $kind ls -q)
            [ -z "$ids" ] || docker $kind rm $ids
        done
        for node in $(docker node ls --format '{{.Status}} {{.ID}}' | sed -n 's/^Down //p'); do docker node rm $node; done
        muster swarm update --dispatcher-heartbeat 5s --max-snapshots 0 --snapshot-interval 10000
        """;

    /** With force, because a network that a stack has given up disappears by itself. */
    private static final String REMOVE_NETWORKS = """
        networks=$(docker network ls --filter driver=overlay --format '{{.Name}}' | grep -vx ingress) || exit 0
        docker network rm --force $networks
        """;

    private @Nullable Waiting waiting;

    private record Waiting(TestCluster cluster, OnCluster shape) {
        private boolean fits(OnCluster other) {
            return shape.managers() == other.managers()
                    && shape.workers() == other.workers()
                    && shape.images() == other.images()
                    && shape.vpn() == other.vpn()
                    && shape.small() == other.small()
                    && other.swarm()
                    && !other.empty()
                    && !other.docker()
                    && other.daemons().isEmpty();
        }
    }

    /** The cluster of the class before, if it fits; else a new one. */
    TestCluster take(OnCluster shape) {
        var former = waiting;
        waiting = null;
        if (former != null && former.fits(shape)) {
            return former.cluster();
        }
        if (former != null) {
            former.cluster().close();
        }
        return TestCluster.up(shape);
    }

    /**
     * Removes what this class has created and keeps the cluster for the next class; throws if it is not healthy then.
     */
    void leave(TestCluster cluster, OnCluster shape) {
        try {
            cluster.type(1, REMOVE).ok();
            cluster.type(1, REMOVE_NETWORKS).ok();
            Eventually.within(SOON, () -> assertThat(standings(cluster)).isEqualTo(standings(shape)));
            cluster.requireCleanLogs();
        } catch (AssertionError e) {
            e.addSuppressed(new AssertionError(cluster.logs()));
            cluster.remove();
            throw e;
        }
        waiting = new Waiting(cluster, shape);
    }

    private static List<String> standings(TestCluster cluster) {
        return new SwarmView(cluster)
                .nodes(1).stream()
                        .map(node -> node.replaceFirst("Leader$", "Reachable"))
                        .toList();
    }

    private static List<String> standings(OnCluster shape) {
        List<String> all = new ArrayList<>();
        for (int host = 1; host <= shape.managers() + shape.workers(); host++) {
            all.add("node-" + host + (host <= shape.managers() ? " Ready Reachable" : " Ready"));
        }
        return all;
    }

    @Override
    public void close() {
        var last = waiting;
        waiting = null;
        if (last != null) {
            last.cluster().close();
        }
    }
}
