package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Actor;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.GlobalJobMode;
import dev.muster.api.Service;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.state.write.CurrentActor;
import org.junit.jupiter.api.Test;

class StoppedServicesTest {
    private static final String NOTE = "service s_web was stopped by ann at 2026-01-01T00:00:00Z."
            + " Changes are stored, but no task runs until `muster service start s_web`";

    private final ControlFixture fixture = new ControlFixture();
    private final Services services = fixture.control.services();

    private Service web() {
        return fixture.state().serviceNamed("s_web").orElseThrow();
    }

    private void stop(String user) {
        CurrentActor.as(
                Actor.newBuilder().setName(user).build(),
                () -> services.stop(
                        StopServiceRequest.newBuilder().setId("s_web").build()));
    }

    private UpdateServiceRequest.Builder update() {
        return UpdateServiceRequest.newBuilder()
                .setId("s_web")
                .setVersion(web().getMeta().getVersion());
    }

    @Test
    void aStopKeepsTheSpecAndEndsTheWaitOfClientsThatKnowNoStop() {
        var before = fixture.service(spec("s_web", "nginx"));
        stop("ann");
        stop("bob");

        var shown = services.get(GetServiceRequest.newBuilder().setId("s_web").build());
        assertThat(shown.getService().getSpec()).isEqualTo(before.getSpec());
        assertThat(shown.getCounts().getDesired()).isZero();
        assertThat(shown.getService().getUpdateStatus().getState()).isEqualTo(UpdateStatus.State.PAUSED);
        assertThat(shown.getService().getUpdateStatus().getMessage()).isEqualTo(NOTE);

        services.start(StartServiceRequest.newBuilder().setId("s_web").build());
        assertThat(web().toBuilder().clearMeta().build())
                .isEqualTo(before.toBuilder().clearMeta().build());
    }

    /** The alerts are about the desired count and the stored state of the update. */
    @Test
    void aStoppedServiceTakesChangesAndNeverHasAnUpdate() {
        var paused = fixture.service(spec("s_web", "nginx")).toBuilder();
        paused.getUpdateStatusBuilder().setState(UpdateStatus.State.PAUSED);
        fixture.change(changes -> changes.update(paused.build()));
        stop("ann");
        assertThat(web().hasUpdateStatus()).isFalse();

        assertThat(services.update(update().setSpec(spec("s_web", "nginx:2")).build())
                        .getWarningsList())
                .contains(NOTE);
        assertThat(services.update(update().setRollback(true).build()).getWarningsList())
                .contains(NOTE);
        assertThat(web().hasStopped()).isTrue();
        assertThat(web().hasUpdateStatus()).isFalse();
    }

    @Test
    void aDeployLeavesItStoppedAndPromisesNoTasks() {
        var deploy = ApplyStackRequest.newBuilder().setResolveImage(ApplyStackRequest.ResolveImage.NEVER);
        deploy.getStackBuilder().setNamespace("s").addServices(spec("s_web", "nginx"));
        fixture.control.stacks().apply(deploy.build());
        stop("ann");

        deploy.getStackBuilder().setServices(0, spec("s_web", "nginx:2"));
        var done = fixture.control.stacks().apply(deploy.build());

        assertThat(done.getWarningsList()).contains(NOTE);
        assertThat(done.getActionsList())
                .singleElement()
                .matches(action -> action.getChangesCount() > 0 && !action.hasTasks());
        assertThat(web().hasStopped()).isTrue();
    }

    @Test
    void aJobIsRefused() {
        fixture.service(spec("s_web", "nginx").setGlobalJob(GlobalJobMode.getDefaultInstance()));
        assertThatThrownBy(() -> stop("ann"))
                .hasMessageStartingWith("service s_web is a global-job, and jobs are not stopped");
    }
}
