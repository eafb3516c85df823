package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.Platform;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.StackSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.stack.StackImages;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which image a service gets when its name is shared. */
class SharedPinsTest {
    private static final String OLD = "sha256:" + "1".repeat(64);
    private static final String NEW = "sha256:" + "2".repeat(64);
    private static final Platform ARM =
            Platform.newBuilder().setOs("linux").setArchitecture("arm64").build();

    private final ControlFixture fixture = new ControlFixture();
    private final ImageResolver resolver = new SharedResolver(
            (image, _) -> {
                throw new AssertionError("a registry was asked for " + image);
            },
            fixture.log.states(),
            () -> ControlFixture.NOW.plus(Duration.ofDays(3)));
    private final ImagePins pins = new ImagePins(resolver);

    @BeforeEach
    void share() {
        var image = SharedImage.newBuilder().addPlatforms(ARM).addHolders(ControlFixture.MANAGER);
        fixture.change(changes -> changes.create(image.setId(NEW).build())
                .create(image.setId(OLD).clearHolders().build())
                .create(SharedName.newBuilder()
                        .setId("docker.io/library/app:latest")
                        .setDigest(NEW)
                        .setSharedAt(Timestamps.of(ControlFixture.NOW))
                        .build()));
    }

    private static ServiceSpec withHook(String image) {
        var spec = spec("web", image);
        spec.getAnnotationsBuilder().putLabels(StackImages.IMAGE_LABEL, "app");
        Specs.addPreStart(spec).addCommand("migrate").setImage(image);
        return spec.build();
    }

    private static ServiceSpec pinnedTo(String digest) {
        return ImagePins.withPlatforms(withHook("app:latest@" + digest), List.of(ARM));
    }

    @ParameterizedTest
    @CsvSource({"app,true", "app:latest,false", "docker.io/library/app,true"})
    void aNewServiceGetsTheDigestAndItsAge(String name, boolean resolve) {
        var pinned = pins.decide(withHook(name), Optional.empty(), resolve, "");

        assertThat(pinned.spec()).isEqualTo(pinnedTo(NEW));
        assertThat(pinned.warning())
                .contains("image app:latest was shared with the cluster 3 days ago, so no registry was queried.");
    }

    @ParameterizedTest
    @EnumSource(names = {"ALWAYS", "NEVER", "CHANGED"})
    void aDeployTakesTheNewDigestUnlessItResolvesOnlyChangedNames(ResolveImage resolve) {
        fixture.service(pinnedTo(OLD).toBuilder());
        var request = ApplyStackRequest.newBuilder()
                .setResolveImage(resolve)
                .setStack(StackSpec.newBuilder().addServices(withHook("app")));

        assertThat(new StackImages(pins)
                        .decide(fixture.state(), request.build())
                        .services())
                .containsExactly(pinnedTo(resolve == ResolveImage.CHANGED ? OLD : NEW));
    }

    @Test
    void scalingChangesNoImage() {
        for (var stored : List.of(withHook("app"), pinnedTo(OLD))) {
            assertThat(pins.decide(stored, Optional.of(stored), false, "")).isEqualTo(ImagePins.Pinned.quietly(stored));
        }
    }

    @Test
    void aDigestStaysAndLostLayersAreReported() {
        var pinned = pins.decide(pinnedTo(OLD), Optional.empty(), true, "");

        assertThat(pinned.spec()).isEqualTo(pinnedTo(OLD));
        assertThat(pinned.warning().orElseThrow()).endsWith("share it again.");
    }

    @Test
    void aRollbackToALostImageIsRefusedUnlessTheUserInsists() {
        var services = fixture.control.services();
        var created = fixture.service(spec("web", "app@" + OLD));
        var request = UpdateServiceRequest.newBuilder()
                .setId(created.getId())
                .setVersion(created.getMeta().getVersion());
        var updated =
                services.update(request.setSpec(spec("web", "app")).build()).getService();

        request.setVersion(updated.getMeta().getVersion()).setRollback(true);

        assertThatThrownBy(() -> services.update(request.build()))
                .hasMessageStartingWith("nothing was rolled back: no manager has the layers of the shared image app@");
        assertThat(services.update(request.setCurrentContent(true).build())
                        .getWarningsList()
                        .getLast())
                .endsWith("share it again.");
    }

    @Test
    void followingATagSeesTheSharedDigest() {
        assertThat(resolver.head("app", "")).isEqualTo(new ImageResolver.Resolved("app:latest@" + NEW, List.of(ARM)));
    }
}
