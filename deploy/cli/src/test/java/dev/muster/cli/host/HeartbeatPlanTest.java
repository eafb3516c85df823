package dev.muster.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ClusterName;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Durations;
import dev.muster.stack.grammar.GoDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeartbeatPlanTest {

    static ClusterSpec spec(String period) {
        var spec =
                ClusterSpec.newBuilder().setAutolock(true).setHeartbeatPeriod(Durations.of(GoDuration.parse(period)));
        ClusterName.set(spec, "production");
        return spec.build();
    }

    /** Later versions must find the label that this one has left. */
    static ClusterSpec spec(String period, String label) {
        var spec = spec(period).toBuilder();
        spec.getAnnotationsBuilder().putLabels("muster.heartbeat-before-upgrade", label);
        return spec.build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"500ms", "2.5s", "5s", "1m29s"})
    void aShortPeriodIsRaisedAndComesBack(String period) {
        assertThat(HeartbeatPlan.raise(spec(period))).isEqualTo(spec("90s", period));
        assertThat(HeartbeatPlan.restore(spec("90s", period))).isEqualTo(spec(period));
    }

    @Test
    void aPeriodThatIsNotSetCountsAsTheDefault() {
        assertThat(HeartbeatPlan.raise(spec("0"))).isEqualTo(spec("90s", "5s"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"90s", "10m"})
    void aLongPeriodOfTheUserStays(String period) {
        assertThat(HeartbeatPlan.raise(spec(period))).isEqualTo(spec(period));
        assertThat(HeartbeatPlan.restore(spec(period))).isEqualTo(spec(period));
    }

    @Test
    void aSecondRunDoesNotTakeTheRaisedPeriodForTheUsers() {
        assertThat(HeartbeatPlan.raise(spec("90s", "3s"))).isEqualTo(spec("90s", "3s"));
    }

    @Test
    void aPeriodThatTheUserHasSetMeanwhileWins() {
        assertThat(HeartbeatPlan.restore(spec("7s", "3s"))).isEqualTo(spec("7s"));
        assertThat(HeartbeatPlan.raise(spec("7s", "3s"))).isEqualTo(spec("90s", "7s"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "soon", "0s", "-1s", "1000h"})
    void aLabelThatNoUpgradeHasWrittenIsOnlyRemoved(String label) {
        assertThat(HeartbeatPlan.restore(spec("90s", label))).isEqualTo(spec("90s"));
    }

    @Test
    void warnsOnlyWhileAnUpgradeHasThePeriodRaised() {
        assertThat(HeartbeatPlan.warning(spec("90s", "3s")))
                .contains("'muster node upgrade' has raised the heartbeat period, so a lost node is detected only after"
                        + " 4m30s. If no upgrade is running, run the upgrade again, or 'muster swarm update"
                        + " --dispatcher-heartbeat 3s'");
        assertThat(HeartbeatPlan.warning(spec("3s", "3s"))).isEmpty();
        assertThat(HeartbeatPlan.warning(spec("90s"))).isEmpty();
    }
}
