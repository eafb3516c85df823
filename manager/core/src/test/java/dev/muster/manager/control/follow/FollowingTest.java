package dev.muster.manager.control.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.AuditEntry;
import dev.muster.api.ContainerSpec;
import dev.muster.api.FollowStackRequest;
import dev.muster.api.FollowStackResponse;
import dev.muster.api.FollowedStack;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.GitSource;
import dev.muster.api.ListFollowedStacksRequest;
import dev.muster.api.ListFollowedStacksResponse;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.Service;
import dev.muster.api.UnfollowStackRequest;
import dev.muster.api.UnseenLoss;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.FollowCalls;
import dev.muster.http.HttpCaller;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.git.Git;
import dev.muster.manager.control.git.GitServer;
import dev.muster.manager.control.loop.Follower;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.loop.SteppedJob;
import dev.muster.manager.storage.FilledVolumes;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowingTest {
    private static final String FILE = "deploy/stack.yml";

    private final ControlFixture cluster = new ControlFixture();
    private final Following following = cluster.control.following();
    private ImageResolver registry = (_, _) -> new ImageResolver.Unresolved("");
    private SteppedJob leader = newLeader();

    @TempDir
    private Path directory;

    @AutoClose
    private GitServer server;

    @BeforeEach
    void serve() throws IOException {
        server = new GitServer(directory);
        commit("image: 'web:1'");
    }

    private String commit(String service) throws IOException {
        return server.commit(FILE, "services: {web: {" + service + "}}");
    }

    private SteppedJob newLeader() {
        var git = new Git(Map.of("LEVEL", "of the daemon"), () -> cluster.now);
        var follower = new Follower(
                cluster.log,
                cluster.log.states(),
                (image, auth) -> registry.resolve(image, auth),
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

    private GitSource.Builder source() {
        return GitSource.newBuilder().setUrl(server.url()).addFiles(FILE);
    }

    private FollowStackResponse follow(GitSource.Builder source) {
        return follow(source, HttpCaller.ROOT);
    }

    private FollowStackResponse follow(GitSource.Builder source, HttpCaller caller) {
        return new Calls(cluster.control, caller)
                .call(
                        FollowCalls.follow(),
                        FollowStackRequest.newBuilder()
                                .setName("shop")
                                .setSource(source)
                                .build());
    }

    private ListFollowedStacksResponse.Entry listed(UserRole role) {
        return new Calls(cluster.control, new HttpCaller("ann", role, ""))
                .call(FollowCalls.list(), ListFollowedStacksRequest.getDefaultInstance())
                .getEntries(0);
    }

    private FollowedStack status() {
        return listed(UserRole.OPERATOR).getStack();
    }

    private Service web() {
        return cluster.state().serviceNamed("shop_web").orElseThrow();
    }

    private ContainerSpec container() {
        return web().getSpec().getTask().getContainer();
    }

    private void rollBack() {
        cluster.control
                .services()
                .update(UpdateServiceRequest.newBuilder()
                        .setId("shop_web")
                        .setVersion(web().getMeta().getVersion())
                        .setRollback(true)
                        .build());
    }

    @Test
    void aCommitThatPutsDataAtRiskIsRefusedAndShowsInTheStatus() throws IOException {
        var file = "{services: {web: {image: web, volumes: ['%1$s:/data']}}, volumes: {%1$s: {}}}";
        server.commit(FILE, file.formatted("data"));
        follow(source());
        FilledVolumes.writtenBy(web(), cluster.state(), ControlFixture.WORKER, Instant.EPOCH, "shop_data")
                .forEach(cluster.log::propose);
        server.commit(FILE, file.formatted("typo"));
        after(60);

        assertThat(status().getFailure().getDetail()).endsWith("the label muster.accept=shop_data");
        var health = cluster.control.status().get(GetHealthRequest.getDefaultInstance());
        assertThat(health.getProblemsList())
                .anyMatch(problem -> problem.getWhy().contains("was not deployed"));
    }

    @Test
    void aCommitThatEndsTheBackupsLeavesAWarning() throws IOException {
        var file = "{services: {web: {image: web, volumes: ['data:/data']}}, volumes: {data: {labels: {%s}}}}";
        server.commit(FILE, file.formatted("muster.backup: '@daily'"));
        follow(source());
        FilledVolumes.on(cluster.state(), ControlFixture.WORKER, Instant.EPOCH, "shop_data")
                .forEach(cluster.log::propose);

        server.commit(FILE, file.formatted(""));
        after(60);

        assertThat(status().getDeployed().getWarnings(0)).isEqualTo("shop_data is no longer backed up");
        assertThat(UnseenLosses.open(cluster.state()))
                .map(UnseenLoss::getCause)
                .containsExactly("an automatic deploy of shop_web");
    }

    @Test
    void aTagIsStoredSoThatNoLaterBranchTakesItsPlace() throws IOException {
        server.git("tag", "prod");
        follow(source().setBranch("prod"));
        assertThat(status().getSource().getBranch()).isEqualTo("refs/tags/prod");
    }

    @Test
    void deploysEachCommitOnceAndKeepsARollbackUntilTheNext() throws IOException {
        follow(source());
        assertThat(container().getImage()).isEqualTo("web:1");
        var second = commit("image: 'web:2'");
        after(60);
        assertThat(container().getImage()).isEqualTo("web:2");
        assertThat(status().getDeployed().getCommit()).isEqualTo(second);
        assertThat(status().getDeployed().getWarningsList()).anyMatch(warning -> warning.contains("web:2"));
        assertThat(listed(UserRole.VIEWER).getDriftList()).isEmpty();
        assertThat(cluster.state().audit().values()).singleElement().satisfies(entry -> {
            assertThat(entry.getCategory()).isEqualTo(AuditEntry.Category.AUTOMATIC);
            assertThat(entry.getDetail())
                    .endsWith(FollowCalls.shortCommit(second) + " of " + server.url() + ", as root");
        });

        rollBack();
        int proposals = cluster.proposals();
        leader = newLeader();
        after(60);
        assertThat(cluster.proposals()).isEqualTo(proposals);
        assertThat(listed(UserRole.VIEWER).getDriftList()).containsExactly("shop_web rolled back");

        commit("image: 'web:2', init: true");
        after(59);
        assertThat(container().getImage()).isEqualTo("web:1");
        after(1);
        assertThat(container().getImage()).isEqualTo("web:2");
    }

    @Test
    void aCommitThatChangesNeitherStackNorDigestKeepsARollback() throws IOException {
        follow(source());
        registry = answering("a");
        commit("image: 'web:2', pre_start: [{command: migrate}]");
        after(60);
        rollBack();
        var rolledBack = web();

        for (var answer : List.<ImageResolver>of((_, _) -> new ImageResolver.Unresolved(""), answering("a"))) {
            registry = answer;
            leader = newLeader();
            var commit = server.commit("README", cluster.now.toString());
            after(60);
            assertThat(status().getDeployed().getCommit()).isEqualTo(commit);
            assertThat(web()).isEqualTo(rolledBack);
        }
        assertThat(listed(UserRole.VIEWER).getDriftList()).containsExactly("shop_web rolled back");
        assertThat(status().getDeployed().getStackHash()).isEmpty();

        registry = answering("b");
        server.commit();
        after(60);
        assertThat(container().getImage()).startsWith("web:2@sha256:bbb");
    }

    @Test
    void aNewValueOfAnExternalSecretIsNoDrift() throws IOException {
        var secret = cluster.secret("key");
        server.commit(FILE, "{services: {web: {image: web, secrets: [key]}}, secrets: {key: {external: true}}}");
        follow(source());
        var request = UpdateSecretRequest.newBuilder()
                .setId("key")
                .setVersion(secret.getMeta().getVersion());
        request.setReplace(true).setSpec(secret.getSpec()).getSpecBuilder().setData(ByteString.copyFromUtf8("new"));
        cluster.control.secrets().update(request.build());
        assertThat(container().getSecrets(0).getSecretId()).isNotEqualTo(secret.getId());
        assertThat(listed(UserRole.VIEWER).getDriftList()).isEmpty();
    }

    private static ImageResolver answering(String digit) {
        return (image, _) -> new ImageResolver.Resolved(image + "@sha256:" + digit.repeat(64), List.of());
    }

    @Test
    void aNewLeaderTakesOverADeployAndTheOldOneDoesNotRepeatIt() throws IOException {
        follow(source());
        var commit = commit("image: 'web:2'");
        registry = (image, auth) -> {
            registry = answering("b");
            newLeader().runDue();
            return answering("a").resolve(image, auth);
        };
        after(60);

        assertThat(container().getImage()).startsWith("web:2@sha256:bbb");
        assertThat(web().getLatestRevision()).isEqualTo(2);
        assertThat(status().getDeployed().getCommit()).isEqualTo(commit);
        assertThat(status().hasFailure()).isFalse();
    }

    @Test
    void removingTheLastServiceEndsFollowing() throws IOException {
        cluster.service(ControlFixture.spec("plain", "plain"));
        cluster.service(ControlFixture.spec("other", "other"));
        server.commit(FILE, "services: {web: {image: web}, db: {image: db}}");
        follow(source());
        for (var name : List.of("plain", "shop_db", "shop_web")) {
            assertThat(following.list().getEntriesList()).hasSize(1);
            cluster.control
                    .services()
                    .remove(RemoveServiceRequest.newBuilder().setId(name).build());
        }
        assertThat(following.list().getEntriesList()).isEmpty();
    }

    @Test
    void usesTheGivenVariablesAndCredentialsAndShowsNeither() throws IOException {
        cluster.secret("token");
        server.login = "git:s3cret";
        var webhook = follow(source().setCredentials("token").setPrune(true).putVariables("KEY", "k3y"))
                .getWebhookPath();
        server.commit("password", "pa55", FILE, """
            services: {api: {image: api, environment: ["A=$KEY", "B=${LEVEL:-none}"], secrets: [db]}}
            secrets: {db: {file: ../password}}
            """);
        after(60);

        assertThat(cluster.state().serviceNamed("shop_web")).isEmpty();
        assertThat(cluster.state()
                        .serviceNamed("shop_api")
                        .orElseThrow()
                        .getSpec()
                        .getTask()
                        .getContainer()
                        .getEnvList())
                .containsExactly("A=k3y", "B=none");
        assertThat(cluster.state()
                        .secretNamed("shop_db")
                        .orElseThrow()
                        .getSpec()
                        .getData()
                        .toStringUtf8())
                .isEqualTo("pa55");
        assertThat(listed(UserRole.ADMIN).toString()).doesNotContain("k3y", "s3cret", "pa55", token(webhook));
        assertThatThrownBy(() -> cluster.control
                        .secrets()
                        .remove(RemoveSecretRequest.newBuilder().setId("token").build()))
                .hasMessageContaining("--credentials of stack shop");
    }

    private static String token(String webhook) {
        return webhook.substring(Following.WEBHOOK_PATH.length());
    }

    @Test
    void storesNothingThatDoesNotWork() throws IOException {
        int proposals = cluster.proposals();
        assertThatThrownBy(() -> follow(source().setUrl(server.url() + "x"))).hasMessageContaining("not found");
        assertThatThrownBy(() -> follow(source().setBranch("next"))).hasMessageContaining("has no branch or tag next");
        assertThatThrownBy(() -> follow(source().setCredentials("none"))).hasMessage("secret none not found");
        assertThatThrownBy(() -> follow(source().addFiles("b.yml")))
                .hasMessage("open b.yml: no such file or directory");
        assertThatThrownBy(() -> follow(source(), new HttpCaller("client ci", UserRole.DEPLOYER, "")))
                .hasMessageContaining("needs the role operator");
        commit("image: web, volumes: ['./html:/html']");
        assertThatThrownBy(() -> follow(source())).hasMessageContaining("nodes have no checkout");
        commit("build: .");
        assertThatThrownBy(() -> follow(source())).hasMessageContaining("--build");
        assertThat(cluster.proposals()).isEqualTo(proposals);
    }

    @Test
    void showsFailuresUntilTheyEnd() throws IOException {
        follow(source());
        server.login = "a:b";
        after(60);
        assertThat(status().getFailure().getError()).contains("needs credentials");
        server.login = "";
        after(60);
        assertThat(status().hasFailure()).isFalse();

        var commit = server.commit(
                FILE, "services: {web: {image: 'web:2', secrets: [db]}}\nsecrets: {db: {external: true}}");
        after(60);
        assertThat(status().getFailure().getError())
                .isEqualTo("commit " + FollowCalls.shortCommit(commit) + " was not deployed");
        assertThat(status().getFailure().getDetail()).contains("db");
        assertThat(listed(UserRole.VIEWER).getStack().getFailure().getDetail()).isEmpty();

        cluster.secret("db");
        leader = newLeader();
        after(1);
        assertThat(container().getImage()).isEqualTo("web:1");
        after(60);
        assertThat(container().getImage()).isEqualTo("web:2");
        assertThat(status().hasFailure()).isFalse();
    }

    @Test
    void theWebhookOnlyMakesTheCheckEarlierAndSurvivesNewSettings() throws IOException {
        var token = token(follow(source()).getWebhookPath());
        follow(source().setBranch("main"));
        after(0);
        commit("image: 'web:2'");

        int proposals = cluster.proposals();
        assertThat(following.requestCheck("wrong")).isFalse();
        assertThat(following.requestCheck(token)).isTrue();
        assertThat(following.requestCheck(token)).isTrue();
        after(4);
        assertThat(cluster.proposals()).isEqualTo(proposals + 1);
        after(1);
        assertThat(container().getImage()).isEqualTo("web:2");
        assertThat(status().getCheckRequested()).isFalse();

        following.unfollow(UnfollowStackRequest.newBuilder().setName("shop").build());
        assertThat(following.requestCheck(token)).isFalse();
        assertThat(web().getPendingDelete()).isFalse();
    }

    @Test
    void aStackThatIsRemovedDuringACheckStaysRemoved() throws IOException {
        follow(source());
        commit("image: 'web:2'");
        server.beforeAnswer = () -> cluster.control
                .stacks()
                .remove(RemoveStackRequest.newBuilder().setNamespace("shop").build());
        after(60);

        assertThat(cluster.state().serviceNamed("shop_web")).isEmpty();
        assertThat(following.list().getEntriesList()).isEmpty();
    }
}
