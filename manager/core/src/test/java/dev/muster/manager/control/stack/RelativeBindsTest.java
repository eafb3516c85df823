package dev.muster.manager.control.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.Mount;
import dev.muster.manager.control.ControlFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelativeBindsTest {
    private final ControlFixture fixture = new ControlFixture();

    private String deploy(String clientNode, String... constraints) {
        var spec = ControlFixture.spec("shop_web", "web");
        spec.getTaskBuilder().getPlacementBuilder().addAllConstraints(List.of(constraints));
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setType(Mount.Type.BIND)
                .setSource("/shop/src")
                .setTarget("/app")
                .setReadOnly(true);
        var request = ApplyStackRequest.newBuilder()
                .setResolveImage(ResolveImage.NEVER)
                .setClientNode(clientNode);
        request.getStackBuilder().setNamespace("shop").addServices(spec).addRelativeBinds("/shop/src");
        return String.join("\n", fixture.control.stacks().apply(request.build()).getWarningsList());
    }

    @Test
    void warnsOnceIfAnotherNodeCanRunTheService() {
        assertThat(deploy(ControlFixture.WORKER)).contains("service shop_web: /shop/src is not copied to the nodes");
        assertThat(deploy(ControlFixture.WORKER)).doesNotContain("not copied");
    }

    @Test
    void warnsARemoteClient() {
        assertThat(deploy("", "node.hostname==w1")).contains("not copied");
    }

    @Test
    void isQuietIfOnlyTheClientsNodeCanRunTheService() {
        assertThat(deploy(ControlFixture.WORKER, "node.hostname==w1")).doesNotContain("not copied");
    }
}
