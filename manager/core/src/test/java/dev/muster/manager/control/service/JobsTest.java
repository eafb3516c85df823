package dev.muster.manager.control.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Dependency;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.GlobalJobMode;
import dev.muster.api.RebalanceServiceRequest;
import dev.muster.api.RunJobRequest;
import dev.muster.api.Service;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.JobRuns;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobsTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Services services = fixture.control.services();

    private Service run() {
        return services.run(RunJobRequest.newBuilder().setId("job").build()).getService();
    }

    @Test
    void aNewJobDesiresNoTaskAndEndsTheWaitOfDockersClient() {
        fixture.service(Specs.scheduled("job", "30 2 * * *", "zone=Europe/Berlin"));
        var shown = services.get(GetServiceRequest.newBuilder().setId("job").build());
        assertThat(shown.getCounts().getDesired()).isZero();
        assertThat(shown.getService().getUpdateStatus().getState()).isEqualTo(UpdateStatus.State.COMPLETED);
        assertThat(shown.getService().getUpdateStatus().getMessage()).isEqualTo("next run at 2026-01-01T01:30:00Z");
    }

    @Test
    void aStopEndsTheRunAndAStartMakesUpForNothing() {
        var created = fixture.service(Specs.scheduled("job", "@hourly", "overlap=skip"));
        assertThat(JobRuns.next(run())).isEqualTo(JobRuns.next(created));
        assertThatThrownBy(this::run).hasMessageContaining("is still running");
        var stopped = services.stop(StopServiceRequest.newBuilder().setId("job").build())
                .getService();
        assertThat(JobRuns.next(stopped)).isEmpty();
        assertThat(stopped.getJobStatus().getSchedule().getResultsList())
                .map(JobRuns::describe)
                .containsExactly("run 1 stopped");
        assertThatThrownBy(this::run).hasMessageContaining("is stopped");
        fixture.now = ControlFixture.NOW.plus(Duration.ofMinutes(61));
        var started = services.start(
                        StartServiceRequest.newBuilder().setId("job").build())
                .getService();
        assertThat(JobRuns.next(started)).contains(ControlFixture.NOW.plus(Duration.ofHours(2)));
    }

    @Test
    void aJobWhoseScheduleIsRemovedWaitsForAUser() {
        var created = fixture.service(Specs.scheduled("job", "@daily", "late=1h"));
        var spec = created.getSpec().toBuilder();
        spec.getAnnotationsBuilder().clearLabels();
        services.update(Specs.updateOf(created).setSpec(spec).build());

        var idle = services.get(GetServiceRequest.newBuilder().setId("job").build());
        assertThat(idle.getCounts().getDesired()).isZero();
        assertThat(JobRuns.next(idle.getService())).isEmpty();
        assertThat(idle.getService().getUpdateStatus().getMessage()).contains("muster service run job");
        assertThat(run().getJobStatus()).matches(status -> status.getIteration() == 1 && !status.hasSchedule());
    }

    @Test
    void aJobWithoutAScheduleRunsAgainButIsNotRebalanced() {
        fixture.service(Specs.service("job").setGlobalJob(GlobalJobMode.getDefaultInstance()));
        assertThat(run().getJobStatus()).matches(status -> status.getIteration() == 2 && !status.hasSchedule());
        assertThatThrownBy(() -> fixture.control
                        .tasks()
                        .rebalance(RebalanceServiceRequest.newBuilder()
                                .setId("job")
                                .build()))
                .hasMessage("service job cannot be rebalanced: only tasks of a replicated service can move");
    }

    @ParameterizedTest
    @CsvSource({
        "nightly, late=1h, write minute",
        "0 0 30 2 *, late=1h, never occurs",
        "@daily, zone=Berlin, Europe/Berlin",
        "@daily, overlap=allow, skip or replace",
        "@daily, timeout=5, with its unit"
    })
    void aWrongValueIsRefused(String times, String options, String message) {
        assertThatThrownBy(() -> fixture.service(Specs.scheduled("job", times, options)))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "schedule, @daily, only a job",
        "schedule.options, late=1h, there is no schedule",
        "rebalance, true, local volume data"
    })
    void aLabelThatDoesNotSuitTheServiceIsRefused(String key, String value, String message) {
        var spec = Specs.labelled(Specs.replicated("web", 2), "muster." + key, value);
        Specs.addVolume(spec, "data", "/d");
        assertThatThrownBy(() -> fixture.service(spec)).hasMessageContaining(message);
    }

    @Test
    void aWaitForItsCompletionIsRefused() {
        fixture.service(Specs.scheduled("job", "@daily", "late=1h"));
        var web = Specs.replicated("web", 1)
                .addDependencies(
                        Dependency.newBuilder().setService("job").setCondition(Dependency.Condition.COMPLETED));
        assertThatThrownBy(() -> fixture.service(web)).hasMessageContaining("runs only on its schedule");
    }
}
