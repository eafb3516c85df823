package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.GlobalMode;
import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.PublishMode;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.service.Canaries;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CanaryRulesTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Services services = fixture.control.services();

    private static ServiceSpec.Builder web(String image, String settings) {
        var spec = spec("web", image);
        spec.getAnnotationsBuilder().putLabels("muster.canary", settings);
        return spec;
    }

    private Service stored() {
        return fixture.state().serviceNamed("web").orElseThrow();
    }

    private void update(ServiceSpec.Builder spec) {
        services.update(UpdateServiceRequest.newBuilder()
                .setId("web")
                .setVersion(stored().getMeta().getVersion())
                .setSpec(spec)
                .build());
    }

    private void promote(long run) {
        services.promote(
                PromoteServiceRequest.newBuilder().setId("web").setRun(run).build());
    }

    @Test
    void promotesOnlyRunningCanariesThatTheUserHasSeen() {
        fixture.service(web("nginx:1", " Tasks = 1, errors=0.5%"));
        assertThatThrownBy(() -> promote(0)).hasMessageContaining("has no canaries");
        update(web("nginx:2", "tasks=1"));
        update(web("nginx:3", "tasks=1"));
        assertThatThrownBy(() -> promote(2)).hasMessageContaining("updated again");
        assertThatThrownBy(() -> promote(3)).hasMessageContaining("before all its canaries run");

        var running = stored().toBuilder();
        running.getCanaryBuilder().setRunningSince(Timestamps.of(fixture.now));
        fixture.change(changes -> changes.update(running.build()));
        promote(3);

        assertThat(Canaries.isOpen(stored())).isFalse();
        assertThat(stored().getPreviousRevision()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true | use NAME=VALUE with one of tasks
            task=1 | tasks
            tasks=0 | use a whole number from 1 to 1000
            tasks=1,tasks=2 | given twice
            traffic=5 | use a whole percentage
            traffic=101% | from 0% to 100%
            promote=10 | use a duration from 0s to 720h
            keep=5m | keep needs tasks=all
            preview=https://next.test | without scheme or path
            preview=next.test | preview needs a route
            """)
    void aWrongValueIsRefusedWithWhatToWrite(String settings, String remedy) {
        assertThatThrownBy(() -> fixture.service(web("nginx", settings)))
                .hasMessageContainingAll("label muster.canary: ", remedy);
    }

    @Test
    void servicesThatCannotHaveASecondTaskAreRefused() {
        var global = web("nginx", "tasks=1").setGlobal(GlobalMode.getDefaultInstance());
        var hostPort = web("nginx", "tasks=1");
        Specs.publishedOnHost(hostPort, 80, 8080);
        var volume = web("nginx", "tasks=1").clearMode();
        Specs.addVolume(volume, "data", "/data");

        assertThatThrownBy(() -> fixture.service(global)).hasMessageContaining("only a replicated service");
        assertThatThrownBy(() -> fixture.service(hostPort)).hasMessageContaining("fixed host port");
        assertThatThrownBy(() -> fixture.service(volume)).hasMessageContaining("the volume data");
    }

    @Test
    void aSecretOfTheOldTasksIsInUseDuringTheTrial() {
        var secret = fixture.secret("key").getId();
        var spec = web("nginx", "tasks=1");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addSecretsBuilder()
                .setSecretId(secret)
                .setSecretName("key")
                .getFileBuilder()
                .setName("key");
        fixture.service(spec);
        update(web("nginx", "tasks=1"));

        assertThatThrownBy(() -> fixture.control
                        .secrets()
                        .remove(RemoveSecretRequest.newBuilder().setId(secret).build()))
                .hasMessageContaining("in use by the following service: web");
    }

    @Test
    void aTrialMustNotTakeAPortFromTheOldTasks() {
        var published = web("nginx", "tasks=1");
        published
                .getEndpointBuilder()
                .addPortsBuilder()
                .setPublishMode(PublishMode.PUBLISH_HOST)
                .setTargetPort(80);
        fixture.service(published);

        assertThatThrownBy(() -> update(web("nginx", "tasks=1"))).hasMessageContaining("would lose a port or network");
    }
}
