package dev.muster.manager.control.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.FeatureLevel;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import org.junit.jupiter.api.Test;

class ScheduleAdmissionTest {
    @Test
    void aScheduleWaitsUntilAllManagersCanReadIt() {
        var job = Specs.scheduled("job", "0 3 * * SUN-THU", "zone=UTC");

        assertThatThrownBy(() -> new ControlFixture(FeatureLevel.V0_1_0).service(job))
                .hasMessageContaining("upgrade all managers first");
        assertThat(new ControlFixture(FeatureLevel.V0_2_0)
                        .service(job)
                        .getJobStatus()
                        .hasSchedule())
                .isTrue();
    }
}
