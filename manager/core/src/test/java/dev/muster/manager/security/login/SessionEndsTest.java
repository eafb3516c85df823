package dev.muster.manager.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.DashboardState;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SessionEndsTest {
    private static final Instant NOW = Instant.parse("2026-01-08T12:00:00Z");
    private static final DashboardState NONE =
            DashboardState.newBuilder().setOpened(true).build();

    private static Instant minutesAgo(int minutes) {
        return NOW.minus(Duration.ofMinutes(minutes));
    }

    @Test
    void oneSessionEndsAndTheOthersGoOn() {
        DashboardState state = SessionEnds.end(NONE, "ann", minutesAgo(5), NOW);
        assertThat(SessionEnds.ended(state, "ann", minutesAgo(5))).isTrue();
        assertThat(SessionEnds.ended(state, "ann", minutesAgo(6))).isFalse();
        assertThat(SessionEnds.ended(state, "bob", minutesAgo(5))).isFalse();
        assertThat(state.getOpened()).isTrue();
    }

    @Test
    void allThatSomebodyHasEndTogether() {
        DashboardState state = SessionEnds.endAll(SessionEnds.end(NONE, "ann", minutesAgo(5), NOW), "ann", NOW);
        assertThat(SessionEnds.ended(state, "ann", NOW)).isTrue();
        assertThat(SessionEnds.ended(state, "ann", NOW.plusMillis(1))).isFalse();
        assertThat(SessionEnds.ended(state, "bob", NOW)).isFalse();
    }

    @Test
    void anEndIsForgottenWhenTheSessionWouldBeOverAnyway() {
        DashboardState state = SessionEnds.end(NONE, "ann", minutesAgo(5), NOW);
        Instant later = NOW.plus(SessionEnds.MAX_DURATION);
        assertThat(SessionEnds.end(state, "bob", later, later).getEndedList())
                .extracting(one -> one.getName())
                .containsExactly("bob");
    }

    @Test
    void noSessionComesBackWhenThereAreTooManyToKeep() {
        DashboardState state = NONE;
        for (int i = 0; i < 10 * SessionEnds.MAX_PER_USER; i++) {
            state = SessionEnds.end(state, "ann", minutesAgo(1000 - i), NOW);
        }
        for (int i = 0; i < 10 * SessionEnds.MAX_PER_USER; i++) {
            assertThat(SessionEnds.ended(state, "ann", minutesAgo(1000 - i))).isTrue();
        }
        assertThat(state.getEnded(0).getBeganMsCount()).isEqualTo(SessionEnds.MAX_PER_USER);
        assertThat(SessionEnds.ended(state, "ann", minutesAgo(1))).isFalse();

        for (int i = 0; i < SessionEnds.MAX_USERS + 5; i++) {
            state = SessionEnds.end(state, "user" + i, minutesAgo(i < 10 ? 500 : 5), NOW);
        }
        assertThat(state.getEndedCount()).isEqualTo(SessionEnds.MAX_USERS);
        assertThat(SessionEnds.ended(state, "user0", minutesAgo(500))).isTrue();
        assertThat(SessionEnds.ended(state, "ann", minutesAgo(900))).isTrue();
        assertThat(SessionEnds.ended(state, "somebody", minutesAgo(4))).isFalse();
    }
}
