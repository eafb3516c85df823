package dev.muster.manager.image.loop;

import dev.muster.api.ClusterLogin;
import dev.muster.manager.image.registry.LoginCheck;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Proposer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Checks and renews the logins that are due, on the leader. Each check has its own thread, so that a registry or helper
 * that hangs delays no other.
 */
public final class LoginRenewer {
    private static final System.Logger LOG = System.getLogger(LoginRenewer.class.getName());
    private static final Duration PASS_INTERVAL = Duration.ofSeconds(1);

    /** The pause after a result that could not be stored, as when the managers' disks are full. */
    private static final Duration AFTER_FAILED_WRITE = Duration.ofSeconds(30);

    private final ClusterStates states;
    private final Proposer proposer;
    private final LoginCheck check;
    private final Executor threads;

    /** The registries that are not to be checked before a time: a check runs, or its result was lost. */
    private final Map<String, Instant> notBefore = new ConcurrentHashMap<>();

    LoginRenewer(ClusterStates states, Proposer proposer, LoginCheck check, Executor threads) {
        this.states = states;
        this.proposer = proposer;
        this.check = check;
        this.threads = threads;
    }

    /** Runs until the term closes. */
    public static void begin(LeaderTerm term, LoginCheck check) {
        term.fork("registry-logins", () -> {
            var threads = Executors.newVirtualThreadPerTaskExecutor();
            var renewer = new LoginRenewer(term.states(), term.proposer(), check, threads);
            try {
                while (!term.awaitClosed(PASS_INTERVAL)) {
                    renewer.pass();
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                threads.shutdownNow();
            }
        });
    }

    void pass() {
        var now = check.clock().instant();
        notBefore.values().removeIf(now::isAfter);
        for (var login : LoginSchedule.due(states.current(), now)) {
            if (notBefore.putIfAbsent(login.getId(), Instant.MAX) == null) {
                threads.execute(() -> {
                    boolean done = false;
                    try {
                        done = renew(login, now);
                    } finally {
                        notBefore.put(
                                login.getId(),
                                done ? now : check.clock().instant().plus(AFTER_FAILED_WRITE));
                    }
                });
            }
        }
    }

    /** False if the result could not be stored. */
    private boolean renew(ClusterLogin login, Instant now) {
        var next = check.run(login, true).login().toBuilder();
        next.getStatusBuilder().setRetries(LoginSchedule.retries(login.getStatus(), now));
        var current = states.current().logins().get(login.getId());
        if (current == null
                || current.getSerial() != login.getSerial()
                || Thread.currentThread().isInterrupted()) {
            return true;
        }
        var error = next.getStatus().getError();
        if (!error.isEmpty() && !error.equals(login.getStatus().getError())) {
            LOG.log(Level.WARNING, "the login to the registry {0} fails: {1}", login.getId(), error);
        }
        var change = new ChangeSetBuilder(check.clock().instant(), "registry-logins")
                .update(next.setMeta(current.getMeta()).build());
        return proposer.propose(change.build()).accepted();
    }
}
