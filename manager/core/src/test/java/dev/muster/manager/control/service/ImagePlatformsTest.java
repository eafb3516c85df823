package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.MANAGER;
import static dev.muster.manager.control.ControlFixture.WORKER;
import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.GlobalMode;
import dev.muster.api.Platform;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.Architectures;
import dev.muster.manager.control.ControlFixture;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deploys to a cluster with an amd64 manager and an arm64 worker. */
class ImagePlatformsTest {
    private static final String PINNED = "app:1@sha256:" + "a".repeat(64);

    private final ControlFixture fixture = new ControlFixture();

    @BeforeEach
    void mixTheNodes() {
        describe(MANAGER, "x86_64");
        describe(WORKER, "aarch64");
    }

    private void describe(String id, String architecture) {
        var node = fixture.state().node(id).orElseThrow().toBuilder();
        node.getDescriptionBuilder().setPlatform(Architectures.parse(architecture));
        fixture.change(changes -> changes.update(node.build()));
    }

    private void push(String image, String... platforms) {
        fixture.registry.put(
                image,
                new ImageResolver.Resolved(
                        PINNED, Stream.of(platforms).map(Architectures::parse).toList()));
    }

    private List<String> create(ServiceSpec.Builder spec) {
        var request = CreateServiceRequest.newBuilder().setSpec(spec).setResolveImage(true);
        return fixture.control.services().create(request.build()).getWarningsList();
    }

    private List<String> deploy(ServiceSpec.Builder... services) {
        var request = ApplyStackRequest.newBuilder();
        Stream.of(services).forEach(request.getStackBuilder().setNamespace("s")::addServices);
        return fixture.control.stacks().apply(request.build()).getWarningsList();
    }

    private List<String> architectures(String service) {
        return fixture
                .state()
                .serviceNamed(service)
                .orElseThrow()
                .getSpec()
                .getTask()
                .getPlacement()
                .getPlatformsList()
                .stream()
                .map(Platform::getArchitecture)
                .toList();
    }

    @Test
    void saysWhatTheImageAndTheNodesHaveIfNoNodeFits() {
        push("app:1", "s390x", "riscv64");
        var rest = ": its image is for linux/s390x, linux/riscv64, and the nodes are linux/amd64, linux/arm64."
                + " Build the image for them, or add a node that fits";

        assertThat(create(spec("web", "app:1"))).containsExactly("no node can run web" + rest);
        assertThat(deploy(spec("s_web", "app:1"))).containsExactly("no node can run s_web" + rest);
    }

    @Test
    void countsOnlyTheNodesThatMeetTheConstraints() {
        push("app:1", "amd64");
        var onArm = spec("arm", "app:1");
        onArm.getTaskBuilder().getPlacementBuilder().addConstraints("node.platform.arch == arm64/v8");

        assertThat(create(spec("web", "app:1"))).isEmpty();
        assertThat(create(onArm))
                .singleElement()
                .asString()
                .contains("is for linux/amd64, and the nodes that meet its constraints are linux/arm64.");
    }

    @Test
    void namesTheNodesThatAGlobalServiceLeavesOut() {
        push("app:1", "amd64");

        assertThat(create(spec("agent", "app:1").setGlobal(GlobalMode.getDefaultInstance())))
                .containsExactly("agent does not run on the nodes that are linux/arm64: its image is for linux/amd64");
    }

    @Test
    void looksUpThePlatformsOfADigestAndKeepsThemWhileTheRegistryIsDown() {
        push(PINNED, "arm64");
        deploy(spec("s_web", PINNED));
        assertThat(architectures("s_web")).containsExactly("arm64");

        fixture.registry.clear();
        assertThat(deploy(spec("s_web", PINNED))).isEmpty();
        assertThat(architectures("s_web")).containsExactly("arm64");
    }

    @Test
    void acceptsADigestThatOnlyTheNodesHave() {
        fixture.registry.put(PINNED, new ImageResolver.Missing("not found"));

        assertThat(create(spec("web", PINNED))).isEmpty();
    }

    @Test
    void thePlatformOfOneServiceDoesNotPassToAnotherWithTheSameImage() {
        push("app:1", "amd64", "arm64");
        var first = spec("s_a", "app:1");
        first.getTaskBuilder().getPlacementBuilder().addPlatforms(Architectures.parse("arm64"));

        deploy(first, spec("s_b", "app:1"));

        assertThat(architectures("s_a")).containsExactly("arm64");
        assertThat(architectures("s_b")).containsExactly("amd64", "arm64");
    }
}
