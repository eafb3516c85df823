package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.manager.control.ControlFixture;
import org.junit.jupiter.api.Test;

/** The host names and the directories that a service names. */
class ServiceNamesTest {
    private final ControlFixture fixture = new ControlFixture();

    private static ServiceSpec.Builder called(String hostname) {
        var spec = spec("s_web", "nginx");
        spec.getTaskBuilder().getContainerBuilder().setHostname(hostname);
        return spec;
    }

    private void deploy(ServiceSpec.Builder service) {
        fixture.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(StackSpec.newBuilder().setNamespace("s").addServices(service))
                        .setResolveImage(ApplyStackRequest.ResolveImage.NEVER)
                        .build());
    }

    @Test
    void refusesANewHostnameThatIsNone() {
        assertThatThrownBy(() -> fixture.service(called("bad host!")))
                .hasMessageStartingWith("invalid hostname \"bad host!\"");
        assertThatThrownBy(() -> deploy(called("{{.Service.Name}} {{.Task.Slot}}")))
                .hasMessageStartingWith("service s_web: invalid hostname \"s_web 1\"");
    }

    @Test
    void refusesALabelThatSpoilsTheHostname() {
        var spec = called("{{index .Service.Labels \"host\"}}");
        spec.getAnnotationsBuilder().putLabels("host", "good");
        deploy(spec);
        spec.getAnnotationsBuilder().putLabels("host", "not good");

        assertThatThrownBy(() -> deploy(spec)).hasMessageContaining("invalid hostname \"not good\"");
    }

    @Test
    void aStoredServiceWithSuchAHostnameCanBeScaledAndUpdated() {
        deploy(called("good"));
        var stored = fixture.state().serviceNamed("s_web").orElseThrow().toBuilder();
        stored.getSpecBuilder().getTaskBuilder().getContainerBuilder().setHostname("bad host!");
        fixture.change(changes -> changes.update(stored.build()));
        var changed = called("bad host!");
        changed.getReplicatedBuilder().setReplicas(3);
        changed.getTaskBuilder().getContainerBuilder().setImage("nginx:2");

        deploy(changed);

        assertThat(fixture.state()
                        .serviceNamed("s_web")
                        .orElseThrow()
                        .getSpec()
                        .getReplicated()
                        .getReplicas())
                .isEqualTo(3);
    }

    @Test
    void namesMustersDirectoryForABindOfDockers() {
        var spec = spec("agent", "nginx");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setType(Mount.Type.BIND)
                .setSource("/var/lib/docker")
                .setTarget("/d");

        assertThat(fixture.control
                        .services()
                        .create(CreateServiceRequest.newBuilder().setSpec(spec).build())
                        .getWarningsList())
                .contains("/var/lib/docker is not used by Muster: Muster's data is in /var/lib/muster");
    }
}
