package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ConfigReference;
import dev.muster.api.Explained;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.RollBackStackRequest;
import dev.muster.api.SecretReference;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.image.ImageBuilds;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.orchestrator.reaper.RemovalReconciler;
import dev.muster.manager.orchestrator.reaper.VersionReconciler;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.Touched;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The config c begins with the content "text". */
class EarlierContentTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Control control = fixture.control;

    @BeforeEach
    void config() {
        fixture.config("c");
    }

    private static ServiceSpec.Builder user() {
        var spec = spec("s_web", "nginx");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addConfigs(ConfigReference.newBuilder().setConfigName("c"));
        return spec;
    }

    private Service web() {
        return fixture.state().serviceNamed("s_web").orElseThrow();
    }

    private String content() {
        var id = UsedPayload.of(web().getSpec()).getLast().id();
        return fixture.state().config(id).orElseThrow().getSpec().getData().toStringUtf8();
    }

    private UpdateServiceRequest.Builder request() {
        return UpdateServiceRequest.newBuilder()
                .setId("s_web")
                .setVersion(web().getMeta().getVersion());
    }

    private UpdateServiceRequest.Builder back(long revision) {
        return request().setRollback(true).setToRevision(revision);
    }

    private List<String> send(UpdateServiceRequest.Builder request) {
        var warnings = control.services().update(request.build()).getWarningsList();
        tidy();
        return warnings;
    }

    private List<String> addVariable(String name) {
        var spec = web().getSpec().toBuilder();
        spec.getTaskBuilder().getContainerBuilder().addEnv(name + "=1");
        return send(request().setSpec(spec));
    }

    private void replaceConfig(String content) {
        fixture.now = fixture.now.plusSeconds(60);
        var stored = fixture.state().configNamed("c").orElseThrow();
        control.configs()
                .update(UpdateConfigRequest.newBuilder()
                        .setId("c")
                        .setVersion(stored.getMeta().getVersion())
                        .setReplace(true)
                        .setSpec(stored.getSpec().toBuilder().setData(ByteString.copyFromUtf8(content)))
                        .build());
        tidy();
    }

    private void removeConfig(String name) {
        control.configs().remove(RemoveConfigRequest.newBuilder().setId(name).build());
        tidy();
    }

    private void rollBackAutomatically() {
        var back = SpecChange.abandoned(web(), Explained.NONE.withText("it failed"), "errors", fixture.now);
        fixture.change(changes -> changes.update(back.orElseThrow().service()));
        tidy();
    }

    private void tidy() {
        for (var loop : List.<ControlLoop>of(new RemovalReconciler(), new VersionReconciler())) {
            loop.decide(fixture.state(), fixture.now, new Random(1), Touched.EVERYTHING)
                    .changeSets()
                    .forEach(changes ->
                            assertThat(fixture.log.propose(changes).accepted()).isTrue());
        }
    }

    private List<String> deploy(ServiceSpec.Builder service) {
        var request = ApplyStackRequest.newBuilder().setResolveImage(ResolveImage.NEVER);
        request.getStackBuilder().setNamespace("s").addServices(service);
        return control.stacks().apply(request.build()).getWarningsList();
    }

    private List<String> rollBackStack(boolean current) {
        var request = RollBackStackRequest.newBuilder().setName("s").setTo(1).setCurrentContent(current);
        return control.stacks().rollBack(request.build()).getPlan().getWarningsList();
    }

    @Test
    void aRevisionComesBackWithItsConfigWhichLaterUpdatesKeep() {
        fixture.service(user());
        addVariable("A");
        replaceConfig("bad");
        addVariable("B");

        assertThat(control.services().prepare(back(1).build()).plan().changes())
                .anySatisfy(change -> assertThat(List.of(change.getField(), change.getBefore(), change.getAfter()))
                        .containsExactly("configs.c", "version 2", "version 1"));
        assertThat(send(back(1))).containsExactly("s_web returns to version 1 of config c; the newest is version 2");
        assertThat(content()).isEqualTo("text");

        addVariable("C");
        assertThat(content()).isEqualTo("text");
    }

    @Test
    void aSecretComesBackTooUntilItsRevisionLeavesTheHistory() {
        var old = fixture.secret("key");
        var spec = user();
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addSecrets(SecretReference.newBuilder().setSecretName("key"));
        fixture.service(spec);
        control.secrets()
                .update(UpdateSecretRequest.newBuilder()
                        .setId(old.getId())
                        .setVersion(old.getMeta().getVersion())
                        .setSpec(old.getSpec().toBuilder().setData(ByteString.copyFromUtf8("other")))
                        .setReplace(true)
                        .build());
        addVariable("A");

        send(back(1));
        assertThat(UsedPayload.of(web().getSpec()).getFirst().id()).isEqualTo(old.getId());

        send(back(2));
        for (int i = 0; i < 9; i++) {
            addVariable("V" + i);
        }
        assertThat(fixture.state().secret(old.getId())).isEmpty();
    }

    @Test
    void removingTheNameRemovesTheVersionsThatOnlyTheHistoryHas() {
        fixture.service(user());
        replaceConfig("new");
        send(request().setSpec(spec("s_web", "nginx")));

        removeConfig("c");

        assertThat(fixture.state().configs()).isEmpty();
    }

    @Test
    void rejectedContentComesBackOnlyOnRequestAndWithAWarning() {
        fixture.service(user());
        addVariable("A");
        replaceConfig("bad");
        rollBackAutomatically();

        assertThat(addVariable("B")).isEmpty();
        send(back(1));
        assertThat(content()).isEqualTo("text");

        assertThat(send(back(2).setCurrentContent(true)))
                .containsExactly("s_web gets version 2 of config c again, which was rejected with revision 3");
        assertThat(content()).isEqualTo("bad");
    }

    @Test
    void aRemovedVersionRefusesBothKindsOfRollbackAndNamesTheWayOn() {
        fixture.service(user());
        replaceConfig("new");
        removeConfig("c@1");
        var before = web();

        assertThatThrownBy(() -> send(back(1)))
                .hasMessage("nothing was rolled back: the version of config c that s_web had has been removed. To go"
                        + " back with what the names of secrets, configs and images mean today:"
                        + " muster service rollback --current-content --to 1 s_web");
        assertThatThrownBy(() -> send(back(0))).hasMessageEndingWith("rollback --current-content s_web");
        assertThat(web()).isEqualTo(before);

        assertThat(send(back(0).setCurrentContent(true)))
                .containsExactly("the version of config c that s_web had has been removed");
        assertThat(content()).isEqualTo("new");
    }

    @Test
    void aBuildThatHasLostItsNameCannotComeBack() {
        fixture.service(spec("s_web", "app"));
        for (var build : List.of("sha256:1", "sha256:2")) {
            send(request().setSpec(ImageBuilds.withId(spec("s_web", "app").build(), Optional.of(build))));
        }

        assertThatThrownBy(() -> send(back(0))).hasMessageContaining("image app has been replaced by another build");

        rollBackAutomatically();
        assertThat(web().getUpdateStatus().getMessage())
                .isEqualTo("it failed. New tasks still get the new build of app: the earlier one is gone");
    }

    @Test
    void anImageWithoutADigestIsSaidToBeTodays() {
        var first = spec("s_web", "app:1");
        Specs.addPreStart(first).setImage("tool:1").addCommand("run");
        fixture.service(first);
        send(request().setSpec(spec("s_web", "app:2")));

        assertThat(send(back(0)))
                .containsExactly(
                        "image app:1 has no recorded digest, so s_web gets what that name means today",
                        "image tool:1 has no recorded digest, so s_web gets what that name means today");
    }

    @Test
    void aStackReturnsToTheVersionOfAnExternalConfig() {
        deploy(user());
        replaceConfig("bad");
        rollBackAutomatically();
        assertThat(deploy(user()))
                .contains("s_web gets version 2 of config c again, which was rejected with revision 2");

        assertThat(rollBackStack(false)).contains("s_web returns to version 1 of config c; the newest is version 2");
        assertThat(content()).isEqualTo("text");
    }

    @Test
    void aStackSaysFirstThatTheVersionIsNoLongerKnown() {
        deploy(user());
        replaceConfig("new");
        for (int i = 0; i < 10; i++) {
            addVariable("V" + i);
        }

        assertThatThrownBy(() -> rollBackStack(false))
                .hasMessageContaining("config c has changed, and the version that s_web had is no longer known")
                .hasMessageEndingWith("muster stack rollback --current-content --to 1 s");

        rollBackStack(true);
        assertThat(content()).isEqualTo("new");
        assertThat(web().getSpec().getTask().getContainer().getEnvList()).isEmpty();
    }

    @Test
    void bothKindsOfRollbackSayThatTheRegistryHasLostTheDigest() {
        var old = "app@sha256:" + "a".repeat(64);
        deploy(spec("s_web", old));
        deploy(spec("s_web", "app@sha256:" + "b".repeat(64)));
        assertThat(control.services().prepare(back(1).build()).plan().warnings())
                .isEmpty();

        fixture.registry.put(old, new ImageResolver.Missing("not found"));

        var gone = "image " + old + " is gone from its registry, so s_web can start only on nodes that still have it";
        assertThat(control.services().prepare(back(1).build()).plan().warnings())
                .containsExactly(gone);
        assertThat(rollBackStack(false)).contains(gone);
        assertThat(web().getSpec().getTask().getContainer().getImage()).isEqualTo(old);
        assertThat(rollBackStack(false)).doesNotContain(gone);
    }

    @Test
    void aRollbackDoesWithoutARegistryThatNeverAnswers() {
        var silent = new GoneDigests((_, _) -> {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            return new ImageResolver.Missing("too late");
        });

        assertThat(silent.warnings(
                        fixture.state(),
                        List.of(spec("s_web", "app@sha256:" + "a".repeat(64)).build())))
                .isEmpty();
    }
}
