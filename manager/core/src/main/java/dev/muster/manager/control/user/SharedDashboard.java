package dev.muster.manager.control.user;

import dev.muster.api.Cluster;
import dev.muster.api.DashboardState;
import dev.muster.api.ListedSession;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.security.login.SessionEnds;
import dev.muster.manager.security.login.SessionLists;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The dashboard state that all managers share: whether the dashboard is open, and which sessions have begun and ended. Any
 * thread; blocks.
 */
public final class SharedDashboard {
    private final Transactions transactions;
    private final InstantSource clock;

    public SharedDashboard(Transactions transactions, InstantSource clock) {
        this.transactions = transactions;
        this.clock = clock;
    }

    /** From now on every manager serves the dashboard. */
    public void open() {
        change("OpenDashboard", state -> state.toBuilder().setOpened(true).build());
    }

    /**
     * Ends a session on all managers.
     *
     * @param name the user's name, as stored in the session
     */
    public void end(String name, Instant began) {
        change("Logout", state -> SessionEnds.end(state, name, began, clock.instant()));
    }

    /** Ends all current sessions of somebody without an account: root, or a person of an identity provider. */
    void endAll(String name) {
        String stored = name.equals(HttpCaller.ROOT.name()) ? SessionEnds.OF_LINK : name;
        change("EndSessions", state -> SessionEnds.endAll(state, stored, clock.instant()));
    }

    /** Records that the caller has signed in with a link or an identity provider. */
    public void noteLogin(ListedSession session) {
        change(
                "Login",
                state -> state.toBuilder()
                        .clearSessions()
                        .addAllSessions(SessionLists.with(
                                state.getSessionsList(), session, state, SessionLists.MAX_WITHOUT_ACCOUNT))
                        .build());
    }

    /**
     * Ends a session of the lists on all managers.
     *
     * @param own whether it is one of the caller's, which the audit log records as a logout
     */
    public void endListed(String name, Instant began, boolean own) {
        var state = transactions.read();
        var shared = Lookup.cluster(state).getDashboard();
        boolean listed = Stream.concat(
                        shared.getSessionsList().stream(),
                        state.userNamed(name).stream().flatMap(user -> user.getSessionsList().stream()))
                .anyMatch(one -> one.getName().equals(name) && one.getBeganMs() == began.toEpochMilli());
        if (!listed || SessionEnds.ended(shared, name, began)) {
            throw ControlFailure.precondition("This sign-in is no longer in the list. Nothing was done.");
        }
        change(own ? "Logout" : "EndSession", ends -> SessionEnds.end(ends, name, began, clock.instant()));
    }

    private void change(String origin, UnaryOperator<DashboardState> change) {
        transactions.commit(origin, (state, changes) -> {
            Cluster cluster = state.cluster()
                    .orElseThrow(
                            () -> ControlFailure.unavailable("this manager has not loaded the cluster's state yet"));
            DashboardState next = change.apply(cluster.getDashboard());
            if (!next.equals(cluster.getDashboard())) {
                changes.update(cluster.toBuilder().setDashboard(next).build());
            }
            return next;
        });
    }
}
