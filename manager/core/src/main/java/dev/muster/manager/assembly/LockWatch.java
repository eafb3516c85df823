package dev.muster.manager.assembly;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.Cluster;
import dev.muster.manager.assembly.recovery.SavedStates;
import dev.muster.manager.consensus.raft.KeyRing;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps this manager's disk in line with the cluster's lock setting: while managers are locked, the key-encryption key
 * is not on the disk, and the node's TLS key and the saved states are sealed. Retries until it succeeds. One virtual thread, which acts from
 * the first state on.
 */
final class LockWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LockWatch.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofDays(1);

    private final KeyRing keys;
    private final SavedStates saved;
    private final Consumer<Optional<byte[]>> identitySeal;
    private final ClusterStates.Subscription updates;
    private final Thread thread;
    private long followed = -1;

    LockWatch(KeyRing keys, SavedStates saved, ClusterStates states, Consumer<Optional<byte[]>> identitySeal) {
        this.keys = keys;
        this.saved = saved;
        this.identitySeal = identitySeal;
        this.updates = states.subscribe();
        this.thread = Thread.ofVirtual().name("lock-watch").unstarted(() -> run(states));
    }

    void start() {
        thread.start();
    }

    private void run(ClusterStates states) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                var state = states.current();
                boolean done =
                        state.cluster().map(cluster -> follow(state, cluster)).orElse(true);
                var _ = updates.await(done ? IDLE : RETRY);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** False if it has to be tried again. */
    private boolean follow(ClusterState state, Cluster cluster) {
        long version = cluster.getMeta().getVersion();
        if (version == followed) {
            return true;
        }
        try {
            var unlockKey = Optional.of(cluster.getUnlockKey().toByteArray()).filter(key -> key.length > 0);
            saved.follow(state);
            keys.follow(unlockKey, version);
            identitySeal.accept(keys.locked() ? Optional.of(keys.identityKey()) : Optional.empty());
            followed = version;
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.log(WARNING, "this manager''s disk does not match the autolock setting yet: {0}", e.getMessage());
            return false;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        updates.close();
    }
}
