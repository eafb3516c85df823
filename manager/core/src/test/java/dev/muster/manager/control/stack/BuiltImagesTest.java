package dev.muster.manager.control.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.StackSpec;
import dev.muster.manager.control.ControlFixture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BuiltImagesTest {
    private static final String NAME = "s_web:latest";
    private static final String OLD = "sha256:" + "1".repeat(64);
    private static final String NEW = "sha256:" + "2".repeat(64);

    private final ControlFixture fixture = new ControlFixture();

    private String deploy(String image, ApplyStackRequest.ResolveImage resolve) {
        var spec = ControlFixture.spec("s_web", image);
        spec.getAnnotationsBuilder().putLabels(StackImages.IMAGE_LABEL, "s_web");
        fixture.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setResolveImage(resolve)
                        .setStack(StackSpec.newBuilder()
                                .setNamespace("s")
                                .addServices(spec)
                                .addBuildOnly("s_web"))
                        .build());
        return fixture.state()
                .serviceNamed("s_web")
                .orElseThrow()
                .getSpec()
                .getTask()
                .getContainer()
                .getImage();
    }

    @ParameterizedTest
    @EnumSource(names = {"ALWAYS", "CHANGED", "NEVER"})
    void aMadeUpNameMeansOnlyASharedImageAndADigestWinsOverIt(ApplyStackRequest.ResolveImage resolve) {
        assertThatThrownBy(() -> deploy(NAME, resolve)).hasMessageContaining("stack deploy --build");
        var image = SharedImage.newBuilder().addHolders(ControlFixture.MANAGER);
        fixture.change(changes -> changes.create(image.setId(OLD).build())
                .create(image.setId(NEW).build())
                .create(SharedName.newBuilder()
                        .setId("docker.io/library/" + NAME)
                        .setDigest(OLD)
                        .build()));

        assertThat(deploy(NAME, resolve)).isEqualTo(NAME + "@" + OLD);
        assertThat(deploy(NAME + "@" + NEW, resolve)).isEqualTo(NAME + "@" + NEW);
    }

    @Test
    void aDryRunShowsThePlaceholderOfANewImageAsAChange() {
        var spec = ControlFixture.spec("s_web", NAME + "@" + OLD);
        spec.getAnnotationsBuilder().putLabels(StackImages.IMAGE_LABEL, "s_web");
        fixture.service(spec.clone());
        spec.getTaskBuilder().getContainerBuilder().setImage("sha256:000000000000");
        var request =
                ApplyStackRequest.newBuilder().setStack(StackSpec.newBuilder().addServices(spec));

        assertThat(fixture.control.stacks().withImages(fixture.state(), request.build()))
                .map(service -> service.getTask().getContainer().getImage())
                .containsExactly("sha256:000000000000");
    }

    @ParameterizedTest
    @CsvSource({
        "node.id!=none,linux/amd64 linux/arm64",
        "node.id==aarch64,linux/arm64",
        "node.id==s390x,linux/s390x",
        "node.id==none,''"
    })
    void plansForTheFittingNodesAndForDrainedOnesOnlyIfThereAreNoOthers(String constraint, String platforms) {
        for (String architecture : List.of("x86_64", "aarch64", "s390x")) {
            var node = Node.newBuilder().setId(architecture);
            node.getDescriptionBuilder().getPlatformBuilder().setOs("linux").setArchitecture(architecture);
            node.getSpecBuilder()
                    .setAvailability(
                            architecture.equals("s390x")
                                    ? Availability.AVAILABILITY_DRAIN
                                    : Availability.AVAILABILITY_ACTIVE);
            fixture.change(changes -> changes.create(node.build()));
        }
        var spec = ControlFixture.spec("s_web", NAME);
        spec.getTaskBuilder().getPlacementBuilder().addConstraints(constraint);

        var response = fixture.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setDryRun(true)
                        .setPlanBuilds(true)
                        .setStack(StackSpec.newBuilder()
                                .setNamespace("s")
                                .addServices(spec)
                                .addBuildOnly("s_web"))
                        .build());

        assertThat(String.join(" ", response.getBuildPlan().getTargets(0).getPlatformsList()))
                .isEqualTo(platforms);
    }
}
