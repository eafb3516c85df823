package dev.muster.manager.control.sops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.Actor;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.DecryptFileRequest;
import dev.muster.api.FollowFailure;
import dev.muster.api.FollowStackRequest;
import dev.muster.api.FollowStackResponse;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetStackKeyRequest;
import dev.muster.api.GetStackKeyResponse;
import dev.muster.api.GitSource;
import dev.muster.api.RetireStackKeysRequest;
import dev.muster.api.RotateStackKeysRequest;
import dev.muster.api.Service;
import dev.muster.api.StackSpec;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.FollowCalls;
import dev.muster.api.call.StackKeyCalls;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.git.Git;
import dev.muster.manager.control.git.GitServer;
import dev.muster.manager.control.loop.Follower;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.loop.SteppedJob;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.write.CurrentActor;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A followed stack with encrypted files, and the keys that open them. */
@Tag("kernel")
@Tag("group.stacks")
class StackKeysTest {
    private static final String STACK = """
            services:
              web: {image: "web:${TAG:-latest}", env_file: web.env, secrets: [db, token]}
            secrets:
              db: {file: db.txt}
              token: {environment: TOKEN}
            """;

    private final ControlFixture cluster = new ControlFixture();
    private final Calls calls = new Calls(cluster.control, HttpCaller.ROOT);

    @AutoClose
    private GitServer server;

    @BeforeEach
    void serve(@TempDir Path directory) throws IOException {
        server = new GitServer(directory);
    }

    private GetStackKeyResponse answer() {
        return calls.call(
                StackKeyCalls.get(),
                GetStackKeyRequest.newBuilder().setName("shop").build());
    }

    private String key() {
        return answer().getPublicKey();
    }

    private void commit(String key) throws IOException {
        server.commit(
                "stack.yml",
                STACK,
                ".env",
                RealSops.encrypt(".env", "TAG=1\nTOKEN=t0ken-value\n", key),
                "web.env",
                RealSops.encrypt("web.env", "MODE=fast\n", key),
                "db.txt",
                RealSops.encrypt("db.txt", "pa55-value", key));
    }

    private FollowStackResponse follow() {
        return calls.call(
                FollowCalls.follow(),
                FollowStackRequest.newBuilder()
                        .setName("shop")
                        .setSource(GitSource.newBuilder().setUrl(server.url()).addFiles("stack.yml"))
                        .build());
    }

    private FollowFailure checkAsANewLeader() {
        var git = new Git(Map.of(), () -> cluster.now);
        var follower = new Follower(
                cluster.log,
                cluster.log.states(),
                (_, _) -> new ImageResolver.Unresolved(""),
                git,
                new Sops(RealSops.ENVIRONMENT),
                git.clock(),
                new SecureRandom());
        new SteppedJob(follower, cluster.log.states(), git.clock()).runDue();
        return FollowedStacks.named(cluster.state(), "shop").orElseThrow().getFailure();
    }

    private Service web() {
        return cluster.state().serviceNamed("shop_web").orElseThrow();
    }

    private String secret(String name) {
        return cluster.state()
                .secretNamed(name)
                .orElseThrow()
                .getSpec()
                .getData()
                .toStringUtf8();
    }

    private void retire(boolean force) {
        calls.call(
                StackKeyCalls.retire(),
                RetireStackKeysRequest.newBuilder().setForce(force).build());
    }

    private String rotate() {
        return calls.call(StackKeyCalls.rotate(), RotateStackKeysRequest.getDefaultInstance())
                .getPublicKeysOrDefault("shop", "");
    }

    @Test
    void aRotationRestartsNothingAndAnOldKeyIsKeptWhileTheStackNeedsIt() throws IOException {
        var old = key();
        commit(old);
        follow();
        var deployed = web();
        assertThat(deployed.getSpec().getTask().getContainer().getImage()).isEqualTo("web:1");
        assertThat(deployed.getSpec().getTask().getContainer().getEnvList()).containsExactly("MODE=fast");
        assertThat(List.of(secret("shop_db"), secret("shop_token"))).containsExactly("pa55-value", "t0ken-value");

        assertThat(rotate()).isEqualTo(key()).isNotEqualTo(old);
        assertThat(follow().getWarningsList())
                .contains("db.txt: only an old key of the stack opens it: encrypt it for " + key());
        assertThat(answer().getWarningsList()).anyMatch(warning -> warning.contains("only for an older key"));
        assertThatThrownBy(() -> retire(false))
                .hasMessageContaining("the last deploy of shop had files that only an old key opens");

        commit(old + "," + key());
        assertThat(checkAsANewLeader().getError()).isEmpty();
        retire(false);

        server.commit("db.txt", RealSops.encrypt("db.txt", "next", old));
        assertThat(checkAsANewLeader().getDetail())
                .contains("secret db: open db.txt: it is not encrypted for the stack shop: add " + key());
        assertThat(web()).isEqualTo(deployed);
        assertThat(secret("shop_db")).isEqualTo("pa55-value");
    }

    @Test
    void noRefusalHasADecryptedValue() throws IOException {
        commit(key());
        for (var mistake : List.of("deploy: {replicas: $TOKEN}", "deploy: {placement: {constraints: [$TOKEN]}}")) {
            server.commit("stack.yml", STACK.replace("env_file: web.env", mistake));

            assertThatThrownBy(this::follow).hasMessageContaining("${TOKEN}").hasMessageNotContaining("t0ken");
        }
    }

    @Test
    void contentThatIsOpenToViewersOrStaysEncryptedGetsAWarning() throws IOException {
        commit(key());
        server.commit(
                "stack.yml",
                STACK + "configs: {open: {environment: TOKEN}, closed: {file: web.env}}",
                "db.txt",
                "age-encryption.org/v1\n-> X25519");

        assertThat(String.join("\n", follow().getWarningsList()))
                .contains(
                        "config shop_open has the value of an encrypted variable",
                        "config shop_closed is encrypted with SOPS",
                        "secret shop_db is encrypted with age alone");
    }

    @Test
    void aSecretThatItsContainersDecryptStaysEncrypted() throws IOException {
        var own = new AgeKey(ByteString.copyFromUtf8("of the user"), "").publicKey();
        var stack = StackSpec.newBuilder().setNamespace("shop");
        stack.addSecretsBuilder()
                .setData(ByteString.copyFromUtf8(RealSops.encrypt("db.txt", "first", own)))
                .getAnnotationsBuilder()
                .setName("shop_db");
        calls.call(
                ControlCalls.applyStack(),
                ApplyStackRequest.newBuilder().setStack(stack).build());
        var next = RealSops.encrypt("db.txt", "next", own);
        server.commit(
                "stack.yml",
                "{services: {web: {image: web, secrets: [db]}}, secrets: {db: {file: db.txt}}}",
                "db.txt",
                next);

        assertThat(follow().getWarningsList())
                .anyMatch(warning -> warning.contains("secret shop_db is encrypted with SOPS"));
        assertThat(secret("shop_db")).isEqualTo(next);
    }

    @Test
    void theAuditLogNamesEachFileAndNoAnswerHasTheSeed() {
        var request = DecryptFileRequest.newBuilder()
                .setName("shop")
                .setPath("/srv/db.txt")
                .setContent(ByteString.copyFromUtf8(RealSops.encrypt("db.txt", "pa55", key())));

        var answer = CurrentActor.as(
                Actor.newBuilder().setName("ann").build(), () -> calls.call(StackKeyCalls.decrypt(), request.build()));

        assertThat(answer.getContent().toStringUtf8()).isEqualTo("pa55");
        assertThat(cluster.state().audit().values())
                .extracting(entry -> String.join(
                        " ",
                        entry.getActor().getName(),
                        entry.getAction(),
                        entry.getSubjects(0).getName(),
                        entry.getDetail()))
                .containsExactly("ann DecryptFile shop /srv/db.txt");
        assertThat(calls.call(ControlCalls.getCluster(), GetClusterRequest.getDefaultInstance())
                        .getCluster()
                        .getStackKeySeedsList())
                .isEmpty();
    }

    @Test
    void keysAreLimited() {
        assertThatThrownBy(() -> retire(true)).hasMessageContaining("no old keys");
        for (int i = 0; i < 8; i++) {
            rotate();
        }
        assertThatThrownBy(this::rotate).hasMessageContaining("at most 8 keys");
    }
}
