package dev.muster.manager.control.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ApiClient;
import dev.muster.api.ContainerSpec;
import dev.muster.api.FollowStackRequest;
import dev.muster.api.FollowedStack;
import dev.muster.api.GitSource;
import dev.muster.api.Timestamps;
import dev.muster.api.User;
import dev.muster.api.call.FollowCalls;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.git.Git;
import dev.muster.manager.control.git.GitServer;
import dev.muster.manager.control.loop.Follower;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.loop.SteppedJob;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A followed stack deploys with the rights of whoever has set it up. */
class OwnersTest {
    private static final String FILE = "deploy/stack.yml";

    private final ControlFixture cluster = new ControlFixture();
    private final SteppedJob leader = newLeader();

    @TempDir
    private Path directory;

    @AutoClose
    private GitServer server;

    @BeforeEach
    void serve() throws IOException {
        server = new GitServer(directory);
        commit("image: 'web:1'");
    }

    private void commit(String service) throws IOException {
        server.commit(FILE, "services: {web: {" + service + "}}");
    }

    private SteppedJob newLeader() {
        var git = new Git(Map.of(), () -> cluster.now);
        var follower = new Follower(
                cluster.log,
                cluster.log.states(),
                (_, _) -> new ImageResolver.Unresolved(""),
                git,
                new Sops(Map.of()),
                git.clock(),
                new SecureRandom());
        return new SteppedJob(follower, cluster.log.states(), () -> cluster.now);
    }

    private void after(int seconds) {
        cluster.now = cluster.now.plusSeconds(seconds);
        leader.runDue();
    }

    private void follow(HttpCaller caller) {
        new Calls(cluster.control, caller)
                .call(
                        FollowCalls.follow(),
                        FollowStackRequest.newBuilder()
                                .setName("shop")
                                .setSource(GitSource.newBuilder()
                                        .setUrl(server.url())
                                        .addFiles(FILE))
                                .build());
    }

    private FollowedStack status() {
        return FollowedStacks.named(cluster.state(), "shop").orElseThrow();
    }

    private ContainerSpec container() {
        return cluster.state()
                .serviceNamed("shop_web")
                .orElseThrow()
                .getSpec()
                .getTask()
                .getContainer();
    }

    @Test
    void anAccountOwnsAStackOnlyWhileItMayDeploy() throws IOException {
        var ann = User.newBuilder().setId("u1").setName("ann").setRole("operator");
        cluster.change(changes -> changes.create(ann.build()));
        follow(new HttpCaller("ann", UserRole.OPERATOR, ""));
        commit("image: 'web:2'");
        after(60);
        assertThat(container().getImage()).isEqualTo("web:2");

        cluster.change(changes -> changes.update(cluster.state().users().get("u1").toBuilder()
                .setRole("deployer")
                .build()));
        commit("image: 'web:3'");
        after(60);
        assertThat(status().getFailure().getError()).startsWith("ann has set this up, and may no longer deploy");

        cluster.change(changes -> changes.delete(cluster.state().users().get("u1")));
        cluster.change(changes -> changes.create(ann.setId("u2").build()));
        after(60);
        assertThat(container().getImage())
                .as("a new account of the name inherits nothing")
                .isEqualTo("web:2");
    }

    @Test
    void ofTheUsersOfAnIdentityProviderOnlyAdminsMayOwnAStack() {
        assertThatThrownBy(() -> follow(new HttpCaller("oidc:ann", UserRole.OPERATOR, "")))
                .hasMessageContaining("has no account");
        follow(new HttpCaller("oidc:ann", UserRole.ADMIN, ""));
        assertThat(status().getOwner()).isEqualTo("oidc:ann");
    }

    @Test
    void deploysNothingAfterTheOwnerHasLostItsRights() throws IOException {
        var client = ApiClient.newBuilder()
                .setName("ci")
                .setRole("operator")
                .setFingerprint(ByteString.copyFromUtf8("f"))
                .setExpiresAt(Timestamps.of(cluster.now.plusSeconds(1000)));
        cluster.change(changes -> changes.update(Lookup.cluster(cluster.state()).toBuilder()
                .addApiClients(client)
                .build()));
        follow(new HttpCaller("client ci", UserRole.OPERATOR, ""));
        var stored = FollowedStacks.named(cluster.state(), "shop").orElseThrow();
        assertThatThrownBy(() -> Owners.require(cluster.state(), stored, cluster.now.plusSeconds(1000)))
                .hasMessageContaining("expired");

        commit("image: 'web:2'");
        server.beforeAnswer = () -> cluster.change(changes -> changes.update(
                Lookup.cluster(cluster.state()).toBuilder().clearApiClients().build()));
        after(60);
        after(60);
        assertThat(container().getImage()).isEqualTo("web:1");
        assertThat(status().getFailure().getError()).startsWith("client ci has set this up, and may no longer deploy");
    }
}
