package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Verdict;

/** Runs conversions as a leader does, and checks that the reducer accepts them and that one round is enough. */
final class ConvertedState {
    private ConvertedState() {}

    static ClusterState of(ClusterState stored, Conversion... conversions) {
        var state = stored;
        for (var conversion : conversions) {
            for (var change : conversion.changes(state, ControlFixture.NOW).toList()) {
                var applied = ClusterReducer.apply(state, change);
                assertThat(applied.verdicts()).allMatch(Verdict.Accepted.class::isInstance);
                state = applied.state();
            }
            assertThat(conversion.changes(state, ControlFixture.NOW))
                    .as("a second round")
                    .isEmpty();
        }
        return state;
    }

    /** The same for the log of a fixture. */
    static void convert(ControlFixture fixture, Conversion conversion) {
        for (var change : conversion.changes(fixture.state(), fixture.now).toList()) {
            assertThat(fixture.log.propose(change).accepted()).isTrue();
        }
        assertThat(conversion.changes(fixture.state(), fixture.now))
                .as("a second round")
                .isEmpty();
    }
}
