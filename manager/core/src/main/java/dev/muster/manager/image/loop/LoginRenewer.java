package dev.muster.manager.image.loop;

import dev.muster.api.ClusterLogin;
import dev.muster.manager.image.registry.LoginCheck;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.Proposer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Checks and renews the logins that are due, on the leader. */
public record LoginRenewer(ClusterStates states, Proposer proposer, LoginCheck check) implements LeaderJob {
    private static final System.Logger LOG = System.getLogger(LoginRenewer.class.getName());

    /** No limit, so that a registry or helper that hangs delays no other. */
    private static final Lane CHECKS = new Lane("checks", Integer.MAX_VALUE);

    @Override
    public String name() {
        return "registry-logins";
    }

    @Override
    public List<Work> plan(ClusterState state, Instant now, Runs runs) {
        return LoginSchedule.due(state, now).stream()
                .map(login -> new Work(login.getId(), CHECKS, now, Duration.ZERO, () -> renew(login, now)))
                .toList();
    }

    private void renew(ClusterLogin login, Instant now) {
        var next = check.run(login, true).login().toBuilder();
        next.getStatusBuilder().setRetries(LoginSchedule.retries(login.getStatus(), now));
        var current = states.current().logins().get(login.getId());
        if (current == null
                || current.getSerial() != login.getSerial()
                || Thread.currentThread().isInterrupted()) {
            return;
        }
        var error = next.getStatus().getError();
        if (!error.isEmpty() && !error.equals(login.getStatus().getError())) {
            LOG.log(Level.WARNING, "cannot log in to the registry {0}: {1}", login.getId(), error);
        }
        var change = new ChangeSetBuilder(check.clock().instant(), name())
                .update(next.setMeta(current.getMeta()).build());
        var result = proposer.propose(change.build());
        if (!result.accepted()) {
            throw new NotStored(result.message());
        }
    }
}
