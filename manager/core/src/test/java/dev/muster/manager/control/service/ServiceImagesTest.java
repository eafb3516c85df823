package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Platform;
import dev.muster.api.Service;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.ControlFailure;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How services' images are resolved with registries. */
class ServiceImagesTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Control control = fixture.control;

    private Service stored(String name) {
        return fixture.state().serviceNamed(name).orElseThrow();
    }

    @Test
    void pinsTheImageAndItsPlatforms() {
        var pinned = "nginx:alpine@sha256:" + "a".repeat(64);
        var amd64 =
                Platform.newBuilder().setArchitecture("amd64").setOs("linux").build();
        fixture.registry.put("nginx:alpine", new ImageResolver.Resolved(pinned, List.of(amd64)));

        var response = control.services()
                .create(CreateServiceRequest.newBuilder()
                        .setSpec(spec("web", "nginx:alpine"))
                        .setRegistryAuth("eyJ9")
                        .setResolveImage(true)
                        .build());

        assertThat(response.getWarningsList()).isEmpty();
        var task = response.getService().getSpec().getTask();
        assertThat(task.getContainer().getImage()).isEqualTo(pinned);
        assertThat(task.getPlacement().getPlatformsList()).containsExactly(amd64);
        assertThat(task.getContainer().hasPull())
                .as("credentials are not shown")
                .isFalse();
        assertThat(stored("web").getSpec().getTask().getContainer().getPull().getRegistryAuth())
                .isEqualTo("eyJ9");
        assertThat(fixture.asked).containsExactly("nginx:alpine with eyJ9");
    }

    @Test
    void createsTheServiceThoughItsImageCannotBeResolvedAndWarns() {
        var response = control.services()
                .create(CreateServiceRequest.newBuilder()
                        .setSpec(spec("web", "nosuch:1"))
                        .setResolveImage(true)
                        .build());

        assertThat(response.getWarningsList())
                .singleElement()
                .asString()
                .contains("image nosuch:1 could not be accessed on a registry to record its digest", "no such image");
        assertThat(stored("web").getSpec().getTask().getContainer().getImage()).isEqualTo("nosuch:1");
    }

    @Test
    void refusesAnImageThatItsRegistryDoesNotHaveBeforeAnythingStops() {
        var service = fixture.service(spec("web", "api:v1"));
        fixture.registry.put("api:v2.O", new ImageResolver.Missing("image api:v2.O: not found"));
        var before = fixture.proposals();
        var request = UpdateServiceRequest.newBuilder()
                .setId("web")
                .setVersion(service.getMeta().getVersion())
                .setSpec(spec("web", "api:v2.O"));

        assertThatThrownBy(() ->
                        control.services().update(request.setResolveImage(true).build()))
                .hasMessageStartingWith("image api:v2.O: not found. If the nodes already have it");
        assertThatThrownBy(() -> control.services()
                        .create(CreateServiceRequest.newBuilder()
                                .setSpec(spec("other", "api:v2.O"))
                                .setResolveImage(true)
                                .build()))
                .hasMessageContaining("--no-resolve-image");
        assertThat(fixture.proposals()).isEqualTo(before);

        control.services().update(request.setResolveImage(false).build());
    }

    @Test
    void asksNoRegistryForASpecThatIsRefusedAnyway() {
        fixture.service(spec("web", "nginx"));

        assertThatThrownBy(() -> control.services()
                        .create(CreateServiceRequest.newBuilder()
                                .setSpec(spec("web", "nginx"))
                                .setResolveImage(true)
                                .build()))
                .isInstanceOf(ControlFailure.class);
        assertThat(fixture.asked).isEmpty();
    }
}
