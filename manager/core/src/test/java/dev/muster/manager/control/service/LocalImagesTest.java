package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.image.ImageBuilds;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.service.ImageResolver.Resolution;
import dev.muster.manager.control.service.ImageResolver.Resolved;
import dev.muster.manager.control.stack.StackImages;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.manager.simulation.Specs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Images that have their name from tag, load or import, and ids. */
class LocalImagesTest {
    private static final String IMAGE = "app:1";

    private final Map<String, String> local = new HashMap<>(Map.of(IMAGE, "sha256:1"));
    private final ImagePins pins = new ImagePins(new ImageResolver() {
        @Override
        public Resolution resolve(String image, String registryAuth) {
            return new Resolved(image + "@sha256:" + "a".repeat(64), List.of());
        }

        @Override
        public Optional<String> localId(String image) {
            return Optional.ofNullable(local.get(image));
        }
    });

    private static ServiceSpec withId(String id) {
        return ImageBuilds.withId(spec("web", IMAGE).build(), Optional.of(id));
    }

    @ParameterizedTest
    @EnumSource(names = {"ALWAYS", "NEVER"})
    void aDeployTakesANewImageOfTheSameNameInsteadOfTheRegistrys(ResolveImage resolve) {
        var fixture = new ControlFixture();
        fixture.service(withId("sha256:0").toBuilder());
        var request = ApplyStackRequest.newBuilder()
                .setResolveImage(resolve)
                .setStack(StackSpec.newBuilder().addServices(spec("web", IMAGE)));

        var decided = new StackImages(pins).decide(fixture.state(), request.build());

        assertThat(decided.services()).containsExactly(withId("sha256:1"));
        assertThat(decided.warnings()).singleElement().asString().contains("no registry was queried");
    }

    @Test
    void onlyAnUpdateThatNamesTheImageTakesItsNewId() {
        var stored = withId("sha256:0");

        assertThat(pins.decide(stored, Optional.of(stored), false, "").spec())
                .as("scaling")
                .isEqualTo(stored);
        assertThat(pins.decide(stored, Optional.of(stored), true, "").spec())
                .as("--image")
                .isEqualTo(withId("sha256:1"));
        assertThat(pins.decide(spec("web", IMAGE).build(), Optional.of(stored), false, "")
                        .spec())
                .as("docker stack deploy")
                .isEqualTo(withId("sha256:1"));
        local.clear();
        assertThat(pins.decide(spec("web", IMAGE).build(), Optional.of(stored), false, "")
                        .spec())
                .as("at another manager")
                .isEqualTo(stored);
        assertThat(ImageBuilds.id(
                        pins.decide(stored, Optional.of(stored), true, "").spec()))
                .as("after a pull")
                .isEmpty();
    }

    private Service update(ControlFixture fixture, Service service) {
        return new Services(
                        new Transactions(fixture.log, fixture.log.states(), Signatures.NONE, () -> fixture.now),
                        pins,
                        () -> fixture.now,
                        new Random(1))
                .update(Specs.updateOf(service).setSpec(spec("web", IMAGE)).build())
                .getService();
    }

    private static ContainerSpec stored(ControlFixture fixture) {
        return fixture.state()
                .serviceNamed("web")
                .orElseThrow()
                .getSpec()
                .getTask()
                .getContainer();
    }

    @Test
    void onlyANewIdMakesANewRevision() {
        var fixture = new ControlFixture();
        var shown = update(fixture, fixture.service(spec("web", "other")));
        assertThat(shown.getSpec().getTask()).isEqualTo(withId("sha256:1").getTask());

        var repeated = update(fixture, shown);
        assertThat(repeated.getRevision()).isEqualTo(shown.getRevision());

        local.put(IMAGE, "sha256:2");
        assertThat(update(fixture, repeated).getPreviousSpec()).isEqualTo(shown.getSpec());
        assertThat(stored(fixture)).isEqualTo(withId("sha256:2").getTask().getContainer());
    }

    @Test
    void aManagerWithoutTheImageKeepsAnIdThatIsNotConvertedYet() {
        var stored = spec("web", IMAGE);
        stored.getTaskBuilder().getContainerBuilder().putLabels(ImageBuilds.ID_LABEL, "sha256:1");
        local.clear();

        var decided = pins.decide(spec("web", IMAGE).build(), Optional.of(stored.build()), false, "");

        assertThat(decided.spec()).isEqualTo(withId("sha256:1"));
    }

    @Test
    void noRegistryIsAskedForAnId() {
        var spec = spec("web", "sha256:" + "b".repeat(64)).build();
        assertThat(pins.decide(spec, Optional.empty(), true, "")).isEqualTo(ImagePins.Pinned.quietly(spec));
    }
}
