package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.http.HttpCaller;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.simulation.Behaviour;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the editor's page says about the file that it opens. */
class EditorPageTest extends PagesScenario {
    private static final String EDITOR = "stacks/shop/deploy";

    EditorPageTest() {
        cluster.agents().image("bad:latest", new Behaviour.FailsToStart());
    }

    private void deploy(String image, String failureAction) {
        String file = "services: {web: {image: %s, deploy: {update_config: {failure_action: %s}}}}"
                .formatted(image, failureAction);
        var fields = new HashMap<>(Map.of("stack", "shop", "file", file));
        var deployment = new Deployment(new Calls(control, HttpCaller.ROOT));
        fields.put("previewed", deployment.preview(new Form(fields)).plan().previewed());
        deployment.deploy(new Form(fields));
        cluster.run(Duration.ofMinutes(1));
    }

    @Test
    void tellsOfARollbackUntilADeploySucceeds() throws IOException {
        deploy("v1", "rollback");
        deploy("bad", "rollback");
        assertThat(page(EDITOR))
                .contains("image: bad", "The last deploy of this file (#2) did not succeed: shop_web was rolled back");

        deploy("v2", "rollback");
        assertThat(page(EDITOR)).contains("as deployed at ").doesNotContain("The last deploy of this file");
    }

    @Test
    void tellsOfAFailure() throws IOException {
        deploy("v1", "pause");
        deploy("bad", "pause");
        assertThat(page(EDITOR)).contains("The last deploy of this file (#2) did not succeed: ");
    }

    @Test
    void tellsOfAChangeByAForm() throws IOException {
        deploy("v1", "pause");
        cluster.replace(cluster.state().stacks().get("shop").toBuilder()
                .addEdited(cluster.service("shop_web").getSpec())
                .build());
        assertThat(page(EDITOR)).contains("as changed at ").doesNotContain("as deployed at ");
    }
}
