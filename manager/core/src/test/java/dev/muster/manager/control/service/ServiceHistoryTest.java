package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Actor;
import dev.muster.api.FieldChange;
import dev.muster.api.Service;
import dev.muster.api.ServiceHistoryRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.ServiceVersion;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.orchestrator.reaper.RemovalReconciler;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.write.CurrentActor;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ServiceHistoryTest {
    private static final Actor ANN =
            Actor.newBuilder().setName("ann").setAddress("10.0.0.7").build();

    private final ControlFixture fixture = new ControlFixture();
    private final Services services = fixture.control.services();

    private Service web() {
        return fixture.state().serviceNamed("web").orElseThrow();
    }

    private void update(ServiceSpec.Builder spec) {
        services.update(UpdateServiceRequest.newBuilder()
                .setId("web")
                .setVersion(web().getMeta().getVersion())
                .setSpec(spec)
                .build());
    }

    private void rollBack(long revision) {
        services.update(UpdateServiceRequest.newBuilder()
                .setId("web")
                .setVersion(web().getMeta().getVersion())
                .setRollback(true)
                .setToRevision(revision)
                .build());
    }

    private List<ServiceVersion> history() {
        return services.history(ServiceHistoryRequest.newBuilder().setId("web").build())
                .getVersionsList();
    }

    private void tidy() {
        new RemovalReconciler()
                .decide(fixture.state(), ControlFixture.NOW, new Random(1), Touched.EVERYTHING)
                .changeSets()
                .forEach(changes ->
                        assertThat(fixture.log.propose(changes).accepted()).isTrue());
    }

    private static String image(Service service) {
        return service.getSpec().getTask().getContainer().getImage();
    }

    @Test
    void tellsWhoChangedWhichField() {
        fixture.service(spec("web", "nginx:1"));
        CurrentActor.as(ANN, () -> {
            update(spec("web", "nginx:2"));
            return ANN;
        });

        assertThat(history()).extracting(ServiceVersion::getRevision).containsExactly(2L, 1L);
        var newest = history().getFirst();
        assertThat(newest.getCurrent()).isTrue();
        assertThat(newest.getActor()).isEqualTo(ANN);
        assertThat(newest.getChangesList())
                .containsExactly(FieldChange.newBuilder()
                        .setField("image")
                        .setBefore("nginx:1")
                        .setAfter("nginx:2")
                        .build());
        assertThat(history().getLast().getChangesList()).isEmpty();
    }

    @Test
    void theLastTenRevisionsStay() {
        fixture.service(spec("web", "nginx:1"));
        for (int i = 2; i <= 13; i++) {
            update(spec("web", "nginx:" + i));
            tidy();
        }
        assertThat(history())
                .extracting(ServiceVersion::getRevision)
                .containsExactly(13L, 12L, 11L, 10L, 9L, 8L, 7L, 6L, 5L, 4L);
        assertThatThrownBy(() -> rollBack(3)).hasMessageContaining("revision 3 of service web not found");
        assertThatThrownBy(() -> rollBack(13)).hasMessageContaining("at revision 13 already");
    }

    @Test
    void goesBackToAnyOfThemWithTheReplicasOfToday() {
        fixture.service(spec("web", "nginx:1"));
        update(spec("web", "nginx:2"));
        var three = spec("web", "nginx:3");
        three.getReplicatedBuilder().setReplicas(7);
        update(three);
        tidy();

        rollBack(1);

        assertThat(image(web())).isEqualTo("nginx:1");
        assertThat(web().getSpec().getReplicated().getReplicas()).isEqualTo(7);
        assertThat(web().getRevision()).isEqualTo(4);
        assertThat(web().getUpdateStatus().getState()).isEqualTo(UpdateStatus.State.ROLLBACK_STARTED);
        assertThat(image(web().toBuilder().setSpec(web().getPreviousSpec()).build()))
                .isEqualTo("nginx:3");
    }
}
