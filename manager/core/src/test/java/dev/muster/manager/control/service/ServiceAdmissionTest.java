package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ConfigReference;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.Driver;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.simulation.Specs;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Services that every entry point refuses immediately, because they would stop other services or the cluster. */
class ServiceAdmissionTest {
    private static final long MEGABYTE = 1024 * 1024;

    private final ControlFixture fixture = new ControlFixture();

    @BeforeEach
    void aClusterWithPortsOfItsOwn() {
        fixture.ingress();
        fixture.change(changes -> {
            var manager = fixture.state().node(ControlFixture.MANAGER).orElseThrow().toBuilder();
            manager.getManagerStatusBuilder().setAddress("10.0.0.1:2377").setRaftAddress("[fd00::1]:2378");
            manager.getDescriptionBuilder().setHeapBytes(512 * MEGABYTE);
            return changes.update(manager.build())
                    .update(fixture.state().cluster().orElseThrow().toBuilder()
                            .setDataPathPort(4790)
                            .build());
        });
    }

    private static ServiceSpec.Builder publishing(int port, PortProtocol protocol, PublishMode mode) {
        var spec = spec("web", "nginx");
        spec.getEndpointBuilder()
                .addPorts(PortConfig.newBuilder()
                        .setTargetPort(80)
                        .setPublishedPort(port)
                        .setProtocol(protocol)
                        .setPublishMode(mode));
        return spec;
    }

    private static ServiceSpec.Builder publishing(int port) {
        return publishing(port, PortProtocol.PROTOCOL_TCP, PublishMode.PUBLISH_INGRESS);
    }

    /** As a version without these checks may have left it. */
    private Service stored(ServiceSpec.Builder spec) {
        var created = SpecChange.created("svc", spec.build(), ControlFixture.NOW);
        fixture.change(
                changes -> changes.create(created.revision().orElseThrow()).create(created.service()));
        return fixture.state().service("svc").orElseThrow();
    }

    private Service update(Service service, ServiceSpec spec) {
        return fixture.control
                .services()
                .update(Specs.updateOf(service).setSpec(spec).build())
                .getService();
    }

    private void deploy(ServiceSpec.Builder spec) {
        fixture.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(StackSpec.newBuilder().setNamespace("s").addServices(spec))
                        .setResolveImage(ResolveImage.NEVER)
                        .build());
    }

    @Test
    void portsThatTheClusterNeedsAreNotPublished() {
        assertThatThrownBy(() -> fixture.service(publishing(2377)))
                .hasMessage("port 2377/tcp cannot be published: nodes use it to reach the managers;"
                        + " choose another published port");
        assertThatThrownBy(() -> fixture.service(publishing(2378, PortProtocol.PROTOCOL_TCP, PublishMode.PUBLISH_HOST)))
                .hasMessageStartingWith("port 2378/tcp cannot be published: managers use it for Raft");
        assertThatThrownBy(
                        () -> fixture.service(publishing(4790, PortProtocol.PROTOCOL_UDP, PublishMode.PUBLISH_INGRESS)))
                .hasMessageStartingWith("port 4790/udp cannot be published: overlay networks use it between nodes");
        assertThatThrownBy(() -> deploy(publishing(2377)))
                .hasMessageStartingWith("service web: port 2377/tcp cannot be published");

        var service = fixture.service(publishing(4790));
        assertThatThrownBy(() -> update(service, publishing(2377).build()))
                .hasMessageStartingWith("port 2377/tcp cannot be published");
    }

    @Test
    void aContainerThatWasLetInByAnEarlierVersionCanBeScaled() {
        var spec = spec("web", "nginx");
        spec.getTaskBuilder().getContainerBuilder().getDnsBuilder().addNameservers("resolver.example");
        var service = stored(spec);
        var scaled = service.getSpec().toBuilder();
        scaled.getReplicatedBuilder().setReplicas(2);
        var updated = update(service, scaled.build());
        assertThat(updated.getSpec().getReplicated().getReplicas()).isEqualTo(2);
        scaled.getTaskBuilder().getContainerBuilder().addEnv("A=b");
        assertThatThrownBy(() -> update(updated, scaled.build()))
                .hasMessage("ContainerSpec: DNS server \"resolver.example\" is not an IP address");
    }

    @Test
    void portsAtWhichHostsListenAreNotPublishedInTheMesh() {
        fixture.change(changes -> {
            var worker = fixture.state().node(ControlFixture.WORKER).orElseThrow().toBuilder();
            worker.getDescriptionBuilder().addTcpPorts(22);
            return changes.update(worker.build());
        });

        assertThatThrownBy(() -> fixture.service(publishing(22)))
                .hasMessageStartingWith(
                        "port 22/tcp cannot be published: the service would take the place of a process on w1.");
        fixture.service(publishing(22, PortProtocol.PROTOCOL_UDP, PublishMode.PUBLISH_INGRESS));
    }

    @Test
    void aListenerOnOneAddressLeavesThePortFreeOnTheOthers() {
        fixture.change(changes -> {
            var worker = fixture.state().node(ControlFixture.WORKER).orElseThrow().toBuilder();
            worker.getDescriptionBuilder()
                    .addTcpPorts(53)
                    .addListenersBuilder()
                    .setProtocol(PortProtocol.PROTOCOL_TCP)
                    .setPort(53)
                    .setAddress("127.0.0.53")
                    .setProcess("resolved");
            return changes.update(worker.build());
        });
        Function<String, ServiceSpec.Builder> on = address -> {
            var spec = publishing(53);
            spec.getEndpointBuilder().getPortsBuilder(0).setHostIp(address);
            return spec;
        };

        assertThatThrownBy(() -> fixture.service(on.apply("")))
                .hasMessageContainingAll("the place of resolved at 127.0.0.53:53 on w1", "publish it on one address");
        assertThatThrownBy(() -> fixture.service(on.apply("127.0.0.53")))
                .hasMessageStartingWith("port 127.0.0.53:53/tcp cannot");
        var service = fixture.service(on.apply("192.0.2.7"));
        assertThatThrownBy(() -> update(service, on.apply("127.0.0.53").build()))
                .hasMessageContaining("resolved");
    }

    @Test
    void aServiceThatHasSuchAPortCanChangeAndNeverComesBackToIt() {
        var service = stored(publishing(2377));

        var scaled = publishing(2377);
        scaled.getReplicatedBuilder().setReplicas(5);
        var moved = update(update(service, scaled.build()), publishing(8080).build());

        assertThatThrownBy(() -> fixture.control
                        .services()
                        .update(UpdateServiceRequest.newBuilder()
                                .setId(moved.getId())
                                .setVersion(moved.getMeta().getVersion())
                                .setRollback(true)
                                .build()))
                .hasMessageStartingWith("port 2377/tcp cannot be published");
    }

    @Test
    void moreTasksThanManagersCanHoldAreRefusedWithTheNumberThatTheyCan() {
        var other = spec("other", "nginx");
        other.getReplicatedBuilder().setReplicas(100);
        fixture.service(other);
        var many = spec("web", "nginx");
        many.getReplicatedBuilder().setReplicas(3_000_000);

        var message =
                "3000000 tasks are more than this cluster can hold: at most 49052 for this service, as others have"
                        + " 100. Manager m1 may use 512 MB of memory: increase MUSTER_HEAP on the managers to allow"
                        + " more";
        assertThatThrownBy(() -> fixture.service(many)).hasMessage(message);
        assertThatThrownBy(() -> deploy(many)).hasMessage("service web: " + message);
        var jobs = spec("web", "nginx");
        jobs.getReplicatedJobBuilder().setTotalCompletions(Long.MAX_VALUE);
        assertThatThrownBy(() -> fixture.service(jobs)).hasMessageContaining("at most 49052 for this service");

        var service = fixture.service(spec("web", "nginx"));
        assertThatThrownBy(() -> update(service, many.build())).hasMessage(message);
    }

    @Test
    void tooManyTasksThatAreThereAlreadyCanBecomeFewer() {
        var many = spec("web", "nginx");
        many.getReplicatedBuilder().setReplicas(3_000_000);
        var service = stored(many);

        many.getReplicatedBuilder().setReplicas(2_000_000);
        assertThat(update(service, many.build()).getSpec().getReplicated().getReplicas())
                .isEqualTo(2_000_000);
    }

    @Test
    void publishingNeedsAnIngressNetwork() {
        var without = new ControlFixture();
        assertThatThrownBy(() -> without.service(publishing(8080)))
                .hasMessageStartingWith("service needs ingress network, but no ingress network is present");
        without.service(publishing(8080, PortProtocol.PROTOCOL_TCP, PublishMode.PUBLISH_HOST));
    }

    private static Arguments bad(String message, Consumer<ServiceSpec.Builder> change) {
        return Arguments.of(message, change);
    }

    static Stream<Arguments> impossible() {
        return Stream.of(
                bad(
                        "ContainerSpec: expanding env failed: template: in {{.Names}}: map has no entry for key"
                                + " \"Names\"; there are Node, Service, Task; to have double braces as text, write"
                                + " {{\"{{ TEXT }}\"}}",
                        s -> s.getTaskBuilder().getContainerBuilder().addEnv("FORMAT={{ .Names }}")),
                bad(
                        "ContainerSpec: invalid signal: NOSUCH",
                        s -> s.getTaskBuilder().getContainerBuilder().setStopSignal("NOSUCH")),
                bad(
                        "ContainerSpec: expanding config conf failed",
                        s -> s.getTaskBuilder()
                                .getContainerBuilder()
                                .addConfigs(ConfigReference.newBuilder().setConfigName("conf"))));
    }

    @ParameterizedTest
    @MethodSource("impossible")
    void aSpecThatNoNodeCanRunStopsNoTask(String message, Consumer<ServiceSpec.Builder> change) {
        fixture.control.configs().create(config("{{ secret \"nowhere\" }}"));
        var spec = spec("web", "nginx");
        change.accept(spec);

        assertThatThrownBy(() -> fixture.service(spec)).hasMessageStartingWith(message);
        assertThatThrownBy(() -> deploy(spec)).hasMessageStartingWith("service web: " + message);
        var service = fixture.service(spec("web", "nginx"));
        assertThatThrownBy(() -> update(service, spec.build())).hasMessageStartingWith(message);
    }

    @Test
    void aServiceThatNoNodeCanRunCanBeScaledDown() {
        var spec = spec("web", "nginx");
        spec.getTaskBuilder().getContainerBuilder().setStopSignal("NOSUCH");
        spec.getReplicatedBuilder().setReplicas(2);
        var service = stored(spec);

        spec.getReplicatedBuilder().setReplicas(0);
        update(service, spec.build());

        assertThat(fixture.state()
                        .service("svc")
                        .orElseThrow()
                        .getSpec()
                        .getReplicated()
                        .getReplicas())
                .isZero();
    }

    @Test
    void aConfigThatCannotBeReadAsATemplateIsRefused() {
        assertThatThrownBy(() -> fixture.control.configs().create(config("{{ nosuch 1 }}")))
                .hasMessageStartingWith(
                        "invalid config: template: in {{nosuch 1}}: function \"nosuch\" not defined; valid"
                                + " functions are and,"
                                + " config,");
    }

    private static CreateConfigRequest config(String text) {
        var request = CreateConfigRequest.newBuilder();
        request.getSpecBuilder()
                .setData(ByteString.copyFromUtf8(text))
                .setTemplating(Driver.newBuilder().setName("golang"))
                .getAnnotationsBuilder()
                .setName("conf");
        return request.build();
    }
}
