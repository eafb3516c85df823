package dev.muster.manager.control.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.FeatureLevels;
import org.junit.jupiter.api.Test;

class ScheduleAdmissionTest {
    @Test
    void aScheduleWaitsUntilAllManagersCanReadIt() {
        var job = Specs.scheduled("job", "0 3 * * SUN-THU", "zone=UTC");

        assertThatThrownBy(() -> new ControlFixture(FeatureLevels.SAFE_DATA - 1).service(job))
                .hasMessageContaining("upgrade all managers first");
        assertThat(new ControlFixture(FeatureLevels.SAFE_DATA)
                        .service(job)
                        .getJobStatus()
                        .hasSchedule())
                .isTrue();
    }
}
