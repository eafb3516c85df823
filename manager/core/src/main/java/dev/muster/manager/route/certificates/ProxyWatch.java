package dev.muster.manager.route.certificates;

import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.state.ClusterStates;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/** Waits until the nodes that serve routes answer challenges. Any thread. */
final class ProxyWatch {
    /** Enough for a busy node to start its proxy. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    private static final Duration INTERVAL = Duration.ofMillis(50);

    /** Waits like {@code LeaderTerm.awaitClosed}. */
    interface Sleep {
        boolean awaitClosed(Duration atMost) throws InterruptedException;
    }

    private final ClusterStates states;
    private final Sleep sleep;
    private final LongSupplier nanoTime;

    /** Nodes that let a wait run out. They do not delay each further order. */
    private volatile Set<String> silent = Set.of();

    ProxyWatch(ClusterStates states, Sleep sleep, LongSupplier nanoTime) {
        this.states = states;
        this.sleep = sleep;
        this.nanoTime = nanoTime;
    }

    /** False if no node answers them. */
    boolean await(String thumbprint) throws InterruptedException {
        long start = nanoTime.getAsLong();
        do {
            boolean any = false;
            var awaited = new HashSet<String>();
            for (var node : RouteNodes.serving(states.current())) {
                var proxy = node.getDescription().getProxy();
                if (proxy.getRunning() && proxy.getAcmeThumbprint().equals(thumbprint)) {
                    any = true;
                } else if (proxy.getProblem().isEmpty()) {
                    awaited.add(node.getId());
                }
            }
            if (silent.containsAll(awaited) || nanoTime.getAsLong() - start > MAX_WAIT.toNanos()) {
                silent = awaited;
                return any;
            }
        } while (!sleep.awaitClosed(INTERVAL));
        throw new InterruptedException();
    }
}
