package dev.muster.manager.control.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Actor;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ClusterLogin;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.CreateServiceResponse;
import dev.muster.api.FollowStackRequest;
import dev.muster.api.GitSource;
import dev.muster.api.ListTrustRulesRequest;
import dev.muster.api.RemoveTrustRuleRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SetTrustRuleResponse;
import dev.muster.api.StackSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.TrustCalls;
import dev.muster.api.image.SigningKeys;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.SigningRegistry;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.git.Git;
import dev.muster.manager.control.git.GitServer;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.loop.SteppedJob;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.query.TrustedImages;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every way to give a service an image. The tags a and b are signed, and c is not. */
class SignedImagesTest {
    private final ControlFixture cluster = new ControlFixture();
    private final SigningRegistry registry = new SigningRegistry();
    private final Control control = TestControl.of(
            cluster.log,
            cluster.log.states(),
            registry,
            (_, _, _) -> {},
            cluster.node.get(),
            ExternalAuthority.NONE,
            () -> cluster.now,
            new Random(1),
            new SecureRandom());

    private static String pinned(String tag) {
        return "shop/web:" + tag + "@" + SigningRegistry.digest(tag);
    }

    private static ServiceSpec.Builder spec(String image) {
        return ControlFixture.spec("shop_web", image);
    }

    private static ServiceSpec.Builder labelled(String image, String label, String value) {
        var spec = spec(image);
        spec.getAnnotationsBuilder().putLabels(label, value);
        return spec;
    }

    private SetTrustRuleResponse trust() {
        return control.trust().set(SigningRegistry.rule("shop/*", SigningRegistry.KEY));
    }

    private Service web() {
        return cluster.state().serviceNamed("shop_web").orElseThrow();
    }

    private List<String> images() {
        return TrustedImages.of(web().getSpec());
    }

    private CreateServiceResponse create(ServiceSpec.Builder spec, boolean resolve) {
        return control.services()
                .create(CreateServiceRequest.newBuilder()
                        .setSpec(spec)
                        .setResolveImage(resolve)
                        .setRegistryAuth("own")
                        .build());
    }

    private UpdateServiceRequest.Builder request() {
        return UpdateServiceRequest.newBuilder()
                .setId("shop_web")
                .setVersion(web().getMeta().getVersion());
    }

    private void update(ServiceSpec.Builder spec, boolean resolve) {
        control.services()
                .update(request().setSpec(spec).setResolveImage(resolve).build());
    }

    private void rollBack(long revision) {
        control.services()
                .update(request().setRollback(true).setToRevision(revision).build());
    }

    private void deploy(ServiceSpec.Builder spec, ResolveImage resolve, boolean dryRun) {
        control.stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setResolveImage(resolve)
                        .setDryRun(dryRun)
                        .setStack(StackSpec.newBuilder().setNamespace("shop").addServices(spec))
                        .build());
    }

    private void follow() {
        cluster.now = cluster.now.plus(Duration.ofHours(1));
        var follower = new Follower(
                cluster.log,
                cluster.log.states(),
                registry,
                new Git(Map.of(), () -> cluster.now),
                new Sops(Map.of()),
                () -> cluster.now,
                new Random(2));
        new SteppedJob(follower, cluster.log.states(), () -> cluster.now).runDue();
    }

    private void refused(String reason, Runnable change) {
        int proposals = cluster.proposals();
        assertThatThrownBy(change::run)
                .isInstanceOf(ControlFailure.class)
                .hasMessageContainingAll("must be signed (trust rule docker.io/shop/*)", reason);
        assertThat(cluster.proposals()).isEqualTo(proposals);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void createAndUpdateAreChecked(boolean resolve) {
        trust();
        refused("no signature", () -> create(spec("shop/web:c"), resolve));
        refused("no signature", () -> create(spec("index.docker.io/" + pinned("c")), resolve));
        assertThat(create(spec("shop/web:a"), resolve).getWarningsList())
                .filteredOn(note -> note.contains("was still queried"))
                .hasSize(resolve ? 0 : 1);
        assertThat(images()).containsExactly(pinned("a"));

        refused("no signature", () -> update(spec("shop/web:c"), resolve));
        refused(
                "no signature",
                () -> control.services()
                        .prepare(request().setSpec(spec(pinned("c"))).build())
                        .plan());
        refused(
                "no signature",
                () -> control.services()
                        .prepare(request().setSpec(spec(pinned("c"))).build())
                        .apply(_ -> true));
        registry.local.put("shop/web:b", "sha256:1");
        refused("tagged, loaded or built", () -> update(spec("shop/web:b"), resolve));
        registry.down = true;
        refused("no answer", () -> update(spec("shop/web:a"), resolve));
        refused("no answer", () -> update(spec(pinned("b")), resolve));
        update(spec("other:c"), resolve);
    }

    @ParameterizedTest
    @EnumSource(names = {"ALWAYS", "CHANGED", "NEVER"})
    void deploysAndTheirPlansAreChecked(ResolveImage resolve) {
        trust();
        deploy(spec("shop/web:a"), resolve, false);
        assertThat(images()).containsExactly(pinned("a"));

        for (boolean dryRun : List.of(true, false)) {
            refused("no signature", () -> deploy(spec("shop/web:c"), resolve, dryRun));
            refused("no signature", () -> deploy(spec(pinned("c")), resolve, dryRun));
            refused("no signature", () -> deploy(withHook("shop/web:c"), resolve, dryRun));
        }
        registry.down = true;
        refused("no answer", () -> deploy(spec("shop/web:b"), resolve, false));
        registry.local.put("shop/web:b", "sha256:1");
        refused("tagged, loaded or built", () -> deploy(spec("shop/web:b"), resolve, false));
    }

    private static ServiceSpec.Builder withHook(String image) {
        var spec = spec("r.example/other:c");
        Specs.addPreStart(spec).setImage(image).addCommand("migrate");
        return spec;
    }

    @Test
    void hooksArePinnedAndCredentialsGoOnlyToTheirRegistry() {
        trust();
        create(withHook("shop/web:a"), false);
        assertThat(images()).containsExactly("r.example/other:c", pinned("a"));

        cluster.change(changes -> changes.create(
                ClusterLogin.newBuilder().setId("docker.io").setAuth("login").build()));
        update(spec(pinned("b")), false);
        assertThat(registry.questions)
                .map(question -> question.login().orElse("") + "/" + question.auth())
                .containsExactly("/", "login/own");
    }

    @Test
    void rollbacksAreChecked() {
        create(spec("shop/web:a"), false);
        List.of("a", "c", "b").forEach(tag -> update(spec(pinned(tag)), false));
        trust();

        refused("no signature", () -> rollBack(0));
        refused("no signature", () -> rollBack(3));
        refused("no digest", () -> rollBack(1));
        rollBack(2);
        assertThat(images()).containsExactly(pinned("a"));
    }

    @Test
    void canariesAreCheckedAndEndWithoutARegistry() {
        trust();
        create(labelled(pinned("a"), "muster.canary", "tasks=1"), false);
        refused("no signature", () -> update(labelled(pinned("c"), "muster.canary", "tasks=1"), false));
        update(labelled(pinned("b"), "muster.canary", "tasks=1"), false);

        registry.down = true;
        rollBack(0);
        assertThat(images()).containsExactly(pinned("a"));
    }

    @Test
    void aServiceFromBeforeTheRuleScalesAndRestarts() {
        create(spec("shop/web:c"), false);
        var response = trust();
        assertThat(response.getServicesList()).containsExactly("shop_web");
        assertThat(String.join("\n", response.getWarningsList())).contains("again: shop_web");

        registry.down = true;
        var next = web().getSpec().toBuilder();
        next.getReplicatedBuilder().setReplicas(5);
        next.getTaskBuilder().setForceUpdate(1);
        update(next, false);
        assertThat(web().getSpec()).isEqualTo(next.build());
    }

    @Test
    void aFollowedTagWaitsForItsSignature() {
        trust();
        create(labelled(pinned("a"), "muster.follow", "5m"), false);
        registry.moved.put("a", "c");
        follow();
        assertThat(images()).containsExactly(pinned("a"));
        assertThat(web().getFollow().getError()).contains("must be signed");

        registry.signed.add(SigningRegistry.digest("c"));
        follow();
        assertThat(images()).containsExactly("shop/web:a@" + SigningRegistry.digest("c"));
    }

    @Test
    void aFollowedCommitWaitsForItsSignature(@TempDir Path directory) throws IOException {
        trust();
        try (var git = new GitServer(directory)) {
            git.commit("stack.yml", "services: {web: {image: 'shop/web:a'}}");
            control.following()
                    .follow(
                            FollowStackRequest.newBuilder()
                                    .setName("shop")
                                    .setSource(GitSource.newBuilder()
                                            .setUrl(git.url())
                                            .addFiles("stack.yml"))
                                    .build(),
                            HttpCaller.ROOT);
            git.commit("stack.yml", "services: {web: {image: 'shop/web:c'}}");
            follow();
            assertThat(images()).containsExactly(pinned("a"));
            assertThat(control.following()
                            .list()
                            .getEntries(0)
                            .getStack()
                            .getFailure()
                            .getDetail())
                    .contains("must be signed");

            registry.signed.add(SigningRegistry.digest("c"));
            follow();
            assertThat(images()).containsExactly(pinned("c"));
        }
    }

    @Test
    void adminsRotateKeysAndRemoveRulesWithAnAuditEntry() {
        var both = SigningRegistry.rule("docker.io/shop/*", SigningRegistry.OTHER_KEY, SigningRegistry.KEY);
        assertThatThrownBy(() ->
                        new Calls(control, new HttpCaller("bob", UserRole.OPERATOR, "")).call(TrustCalls.set(), both))
                .hasMessageContaining("admin");
        var rule = CurrentActor.as(
                        Actor.newBuilder().setName("ann").build(),
                        () -> control.trust().set(both))
                .getRule();
        assertThat(cluster.state().audit().values())
                .map(entry -> entry.getSubjects(0).getName() + " " + entry.getDetail())
                .containsExactly("docker.io/shop/* keys " + SigningKeys.shortIds(rule.getKeysList()));
        create(spec(pinned("a")), false);

        assertThat(control.trust()
                        .set(SigningRegistry.rule("shop/*", SigningRegistry.OTHER_KEY))
                        .getWarnings(0))
                .contains("no longer has");
        refused("no signature", () -> update(spec(pinned("b")), false));

        control.trust()
                .remove(RemoveTrustRuleRequest.newBuilder().setName("shop/*").build());
        update(spec(pinned("c")), false);
        assertThat(control.trust()
                        .list(ListTrustRulesRequest.getDefaultInstance())
                        .getEntriesList())
                .isEmpty();
    }
}
