package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.User;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.dashboard.session.Sessions;
import dev.muster.manager.simulation.Simulation;
import dev.muster.rpc.UserRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Sessions of named users: the user's role is checked at each request. */
class SessionsOfUsersTest {
    private final Simulation cluster = new Simulation(1);
    private final User ann =
            User.newBuilder().setId("u1").setName("ann").setRole("operator").build();
    private Instant now = Simulation.START;
    private final Sessions sessions = new Sessions(() -> new byte[32], cluster::state, () -> now);

    private AskedExchange signedIn() {
        cluster.put(ann);
        Sessions.Credentials credentials = sessions.start(ann, now);
        String cookie = credentials.cookie().substring(0, credentials.cookie().indexOf(';'));
        return new AskedExchange("GET", "/view/", Map.of("Cookie", cookie, "Muster-Key", credentials.key()), "");
    }

    private UserRole role(AskedExchange asked) {
        return sessions.caller(asked, "").orElseThrow().role();
    }

    private void change(User.Builder next) {
        cluster.replace(
                next.setMeta(cluster.state().userNamed("ann").orElseThrow().getMeta())
                        .build());
    }

    @Test
    void theRoleIsTheOneOfNow() {
        AskedExchange asked = signedIn();
        assertThat(role(asked)).isEqualTo(UserRole.OPERATOR);
        change(ann.toBuilder().setRole("viewer"));
        assertThat(role(asked)).isEqualTo(UserRole.VIEWER);
    }

    @Test
    void signingOutEverywhereEndsAllSessions() {
        AskedExchange asked = signedIn();
        change(ann.toBuilder().setSessionEpoch(1));
        assertThat(sessions.caller(asked, "")).isEmpty();
    }

    @Test
    void aBrowserIsRememberedLongerThanItsSession() {
        AskedExchange asked = signedIn();
        now = now.plus(Duration.ofDays(2));
        assertThat(sessions.caller(asked, "")).isEmpty();
        assertThat(sessions.knows(asked, "ann")).isTrue();
        assertThat(sessions.knows(asked, "bob")).isFalse();
    }
}
