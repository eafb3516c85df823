package dev.muster.manager.control.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.FollowStackRequest;
import dev.muster.api.GitSource;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.git.GitServer;
import dev.muster.manager.simulation.Specs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UndoneChangesTest {
    private static final String UNFOLLOW = "muster stack unfollow shop";
    private final ControlFixture cluster = new ControlFixture();

    @BeforeEach
    void follow(@TempDir Path directory) throws IOException {
        try (var server = new GitServer(directory)) {
            server.commit(
                    "stack.yml",
                    "{services: {web: {image: 'web:1'}}, configs: {page: {content: hello}}}"
                            .replace("'web:1'", "'web:1', configs: [page]"));
            var request = FollowStackRequest.newBuilder()
                    .setName("shop")
                    .setSource(GitSource.newBuilder().setUrl(server.url()).addFiles("stack.yml"));
            assertThat(cluster.control
                            .following()
                            .follow(request.build(), HttpCaller.ROOT)
                            .getWarningsList())
                    .noneMatch(warning -> warning.contains(UNFOLLOW));
        }
    }

    private ServiceSpec.Builder web() {
        return cluster.state().serviceNamed("shop_web").orElseThrow().getSpec().toBuilder();
    }

    private String send(UpdateServiceRequest.Builder request) {
        request.setId("shop_web")
                .setVersion(cluster.state()
                        .serviceNamed("shop_web")
                        .orElseThrow()
                        .getMeta()
                        .getVersion());
        return String.join(
                "\n", cluster.control.services().update(request.build()).getWarningsList());
    }

    private String update(Consumer<ServiceSpec.Builder> change) {
        var spec = web();
        change.accept(spec);
        return send(UpdateServiceRequest.newBuilder().setSpec(spec));
    }

    @Test
    void aServiceWarnsOnlyOfChangesThatACommitUndoes() {
        assertThat(update(spec -> spec.getReplicatedBuilder().setReplicas(3))).contains(UNFOLLOW);
        assertThat(send(UpdateServiceRequest.newBuilder().setRollback(true))).isEmpty();
        assertThat(send(UpdateServiceRequest.newBuilder().setRollback(true))).contains(UNFOLLOW);
        assertThat(update(spec -> spec.getTaskBuilder().setForceUpdate(1))).isEmpty();
    }

    @Test
    void aDeployByHandWarns() {
        var request = ApplyStackRequest.newBuilder()
                .setStack(StackSpec.newBuilder()
                        .setNamespace("shop")
                        .addServices(ControlFixture.spec("shop_web", "web:2")))
                .setDryRun(true);
        assertThat(cluster.control.stacks().apply(request.build()).getWarningsList())
                .anyMatch(warning -> warning.contains(UNFOLLOW));
    }

    private List<String> replace(String content) {
        var page = cluster.state().configNamed("shop_page").orElseThrow();
        var request = UpdateConfigRequest.newBuilder()
                .setId(page.getId())
                .setVersion(page.getMeta().getVersion())
                .setReplace(true)
                .setSpec(page.getSpec().toBuilder().setData(ByteString.copyFromUtf8(content)));
        return cluster.control.configs().update(request.build()).getWarningsList();
    }

    @Test
    void newContentOfTheStacksConfigWarns() {
        assertThat(replace("hello")).isEmpty();
        assertThat(replace("bye")).singleElement().asString().contains(UNFOLLOW);
    }

    @Test
    void aDigestWarnsWhileTheServiceFollowsItsTag() {
        assertThat(update(spec -> spec.getAnnotationsBuilder().putLabels("muster.follow", "5m")))
                .doesNotContain("follows web:1");
        assertThat(update(
                        spec -> spec.getTaskBuilder().getContainerBuilder().setImage("web:1@sha256:" + "a".repeat(64))))
                .contains("web:1: if that tag has another digest")
                .doesNotContain(UNFOLLOW);
    }

    @Test
    void scalingWarnsWhileAFailedPreStartWouldRollItBack() {
        update(spec -> {
            spec.getUpdateBuilder().setFailureAction(UpdateConfig.FailureAction.ROLLBACK);
            Specs.addPreStart(spec).addCommand("migrate");
        });
        assertThat(update(spec -> spec.getReplicatedBuilder().setReplicas(3)))
                .contains("sets the number of replicas back to 1");
    }
}
