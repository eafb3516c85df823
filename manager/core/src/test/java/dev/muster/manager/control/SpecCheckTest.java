package dev.muster.manager.control;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Duration;
import dev.muster.api.BindOptions;
import dev.muster.api.EndpointSpec;
import dev.muster.api.HealthConfig;
import dev.muster.api.Mount;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Placement;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.check.NetworkSpecCheck;
import dev.muster.api.check.ServiceSpecCheck;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.manager.control.service.ConstraintCheck;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SpecCheckTest {
    private static final Duration ENDLESS =
            Duration.newBuilder().setSeconds(Long.MAX_VALUE).build();

    private static final Duration NEGATIVE =
            Duration.newBuilder().setSeconds(-1).build();

    private static Arguments bad(String message, Consumer<ServiceSpec.Builder> change) {
        return Arguments.of(message, change);
    }

    private static Mount.Builder mount(String target) {
        return Mount.newBuilder().setType(Mount.Type.VOLUME).setTarget(target);
    }

    private static Mount.Builder forced() {
        return mount("/data")
                .setType(Mount.Type.BIND)
                .setSource("/srv")
                .setBind(BindOptions.newBuilder().setReadOnlyForceRecursive(true));
    }

    private static PortConfig.Builder port(int target, int published) {
        return PortConfig.newBuilder().setTargetPort(target).setPublishedPort(published);
    }

    static Stream<Arguments> badServices() {
        return Stream.of(
                bad(
                        "meta: name must be provided",
                        s -> s.getAnnotationsBuilder().setName("")),
                bad(
                        "name must be valid as a DNS name component",
                        s -> s.getAnnotationsBuilder().setName("a b")),
                bad(
                        "name must be 63 characters or fewer",
                        s -> s.getAnnotationsBuilder().setName("a".repeat(64))),
                bad(
                        "TaskSpec: update-delay cannot be negative",
                        s -> s.setUpdate(UpdateConfig.newBuilder().setDelay(NEGATIVE))),
                bad(
                        "TaskSpec: update-monitor cannot be negative",
                        s -> s.setRollback(UpdateConfig.newBuilder().setMonitor(NEGATIVE))),
                bad(
                        "TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1",
                        s -> s.setUpdate(UpdateConfig.newBuilder().setMaxFailureRatio(1.5f))),
                bad(
                        "TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1",
                        s -> s.setUpdate(UpdateConfig.newBuilder().setMaxFailureRatio(Float.NaN))),
                bad(
                        "Jobs may not have an update config",
                        s -> s.setReplicatedJob(ReplicatedJobMode.newBuilder()).setUpdate(UpdateConfig.newBuilder())),
                bad(
                        "Number of replicas must be non-negative",
                        s -> s.getReplicatedBuilder().setReplicas(-1)),
                bad(
                        "EndpointSpec: duplicate published ports provided",
                        s -> s.getEndpointBuilder().addPorts(port(80, 80)).addPorts(port(81, 80))),
                bad(
                        "EndpointSpec: port published with ingress mode can't be used with dnsrr mode",
                        s -> s.getEndpointBuilder()
                                .setMode(EndpointSpec.Mode.DNSRR)
                                .addPorts(port(80, 80))),
                bad(
                        "EndpointSpec: a published port needs a target port",
                        s -> s.getEndpointBuilder().addPorts(port(0, 80))),
                bad(
                        "EndpointSpec: only a stand-alone container can use one port from a range",
                        s -> s.getEndpointBuilder().addPorts(port(80, 80).setLastPublishedPort(90))),
                bad(
                        "EndpointSpec: a port in host mode is always local: remove prefer=local",
                        s -> s.getEndpointBuilder()
                                .addPorts(port(80, 80).setPreferLocal(true).setPublishMode(PublishMode.PUBLISH_HOST))));
    }

    static Stream<Arguments> badContainers() {
        return Stream.of(
                bad(
                        "ContainerSpec: image reference must be provided",
                        s -> s.getTaskBuilder().getContainerBuilder().setImage("")),
                bad(
                        "ContainerSpec: \"Nginx:alpine\" is not a valid repository/tag: 'Nginx' is not valid in a"
                                + " repository name: use lowercase letters and digits, separated by . _ or -",
                        s -> s.getTaskBuilder().getContainerBuilder().setImage("Nginx:alpine")),
                bad(
                        "ContainerSpec: duplicate mount point: /data",
                        s -> s.getTaskBuilder()
                                .getContainerBuilder()
                                .addMounts(mount("/data"))
                                .addMounts(mount("/data"))),
                bad(
                        "ContainerSpec: invalid IP address in add-host: \"10.0.1\"",
                        s -> s.getTaskBuilder().getContainerBuilder().addHosts("10.0.1 db")),
                bad(
                        "ContainerSpec: invalid IP address in add-host: \"host-gatway\"",
                        s -> s.getTaskBuilder().getContainerBuilder().addHosts("host-gatway db")),
                bad(
                        "ContainerSpec: extra host \"10.0.0.1\" must be an IP address followed by its host names",
                        s -> s.getTaskBuilder().getContainerBuilder().addHosts("10.0.0.1")),
                bad(
                        "mount /data: 'bind-recursive=readonly' requires 'readonly' as well",
                        s -> s.getTaskBuilder().getContainerBuilder().addMounts(forced())),
                bad("mount /data: 'bind-recursive=readonly' requires 'bind-propagation=rprivate'", s -> {
                    var mount = forced().setReadOnly(true);
                    mount.getBindBuilder().setPropagation("rslave");
                    s.getTaskBuilder().getContainerBuilder().addMounts(mount);
                }),
                bad("mount /data: ReadOnlyForceRecursive conflicts with NonRecursive and ReadOnlyNonRecursive", s -> {
                    var mount = forced().setReadOnly(true);
                    mount.getBindBuilder().setNonRecursive(true);
                    s.getTaskBuilder().getContainerBuilder().addMounts(mount);
                }),
                bad(
                        "invalid bind mount source, must be an absolute path: data",
                        s -> s.getTaskBuilder()
                                .getContainerBuilder()
                                .addMounts(
                                        mount("/data").setType(Mount.Type.BIND).setSource("data"))),
                bad(
                        "ContainerSpec: Interval in HealthConfig cannot be less than 1ms",
                        s -> s.getTaskBuilder()
                                .getContainerBuilder()
                                .setHealthcheck(HealthConfig.newBuilder()
                                        .setInterval(Duration.newBuilder().setNanos(1000)))),
                bad(
                        "ContainerSpec: Retries in HealthConfig cannot be negative",
                        s -> s.getTaskBuilder()
                                .getContainerBuilder()
                                .setHealthcheck(HealthConfig.newBuilder().setRetries(-1))));
    }

    static Stream<Arguments> badTasks() {
        return Stream.of(
                bad("TaskSpec: missing runtime", s -> s.getTaskBuilder().clearContainer()),
                bad(
                        "invalid cpu value 0.0005: Must be at least 0.001",
                        s -> s.getTaskBuilder()
                                .getResourcesBuilder()
                                .getLimitsBuilder()
                                .setNanoCpus(500_000)),
                bad(
                        "invalid memory value 1024: Must be at least 4MiB",
                        s -> Specs.reservations(s).setMemoryBytes(1024)),
                bad(
                        "TaskSpec: restart-delay cannot be negative",
                        s -> s.getTaskBuilder()
                                .setRestart(RestartPolicy.newBuilder().setDelay(NEGATIVE))),
                bad(
                        "TaskSpec: restart-delay cannot be longer than 292 years",
                        s -> s.getTaskBuilder()
                                .setRestart(RestartPolicy.newBuilder().setDelay(ENDLESS))),
                bad(
                        "TaskSpec: stop-grace-period cannot be longer than 292 years",
                        s -> s.getTaskBuilder().getContainerBuilder().setStopGracePeriod(ENDLESS)),
                bad(
                        "TaskSpec: restart-window cannot be negative",
                        s -> s.getTaskBuilder()
                                .setRestart(RestartPolicy.newBuilder().setWindow(NEGATIVE))),
                bad("constraint expected one operator from ==, !=", constraint("node.id=a")),
                bad("invalid constraint 'node id==a': key 'node id' is invalid", constraint("node id==a")),
                bad("invalid constraint 'node.id==': value '' is invalid", constraint("node.id==")),
                bad(
                        "unknown constraint 'node.foo' in 'node.foo==a': expected node.id, node.hostname, node.ip,"
                                + " node.role, node.platform.os, node.platform.arch, node.labels.NAME or"
                                + " engine.labels.NAME",
                        constraint("node.foo==a")));
    }

    static Stream<Arguments> badWishes() {
        return Stream.of(
                bad(
                        "log driver \"splunk\" is not supported: use fluentd, gelf, journald, json-file, local, none, syslog",
                        s -> s.getTaskBuilder().getLogDriverBuilder().setName("splunk")),
                bad(
                        "log option compress 'yes' must be true or false",
                        s -> s.getTaskBuilder().getLogDriverBuilder().putOptions("compress", "yes")),
                bad(
                        "unknown log opt 'size' for json-file log driver: valid options are compress, env,"
                                + " env-regex, labels, labels-regex, max-buffer-size, max-file, max-size, mode, tag",
                        s -> s.getTaskBuilder()
                                .getLogDriverBuilder()
                                .setName("json-file")
                                .putOptions("size", "1m")));
    }

    @Test
    void preferencesForAnythingButLabelsHaveNoEffect() {
        var placement = Placement.newBuilder()
                .addSpread("node.labels.zone")
                .addSpread("engine.labels.a")
                .addSpread("node.hostname")
                .build();
        assertThat(ConstraintCheck.withoutEffect(placement))
                .singleElement()
                .asString()
                .startsWith("the placement preference 'spread=node.hostname' has no effect");
    }

    @Test
    void constraintsThatNoNodeMeetsAreSaidAtOnce() {
        var state = new ControlFixture().state();
        assertThat(ConstraintCheck.unmet(state, placement("node.hostname==w1"))).isEmpty();
        assertThat(ConstraintCheck.unmet(state, placement("node.hostname==w1", "node.labels.type==databse")))
                .containsExactly("no node meets node.labels.type==databse: tasks wait until one does");
        assertThat(ConstraintCheck.unmet(state, placement("node.hostname==w1", "node.role==manager")))
                .containsExactly(
                        "no node meets all of node.hostname==w1, node.role==manager: tasks wait until one does");
    }

    private static Placement placement(String... constraints) {
        return Placement.newBuilder().addAllConstraints(List.of(constraints)).build();
    }

    private static Consumer<ServiceSpec.Builder> constraint(String expression) {
        return s -> s.getTaskBuilder().getPlacementBuilder().addConstraints(expression);
    }

    @ParameterizedTest
    @MethodSource({"badServices", "badContainers", "badTasks", "badWishes"})
    void refusesInSwarmsWords(String message, Consumer<ServiceSpec.Builder> change) {
        var spec = spec("web", "nginx");
        change.accept(spec);

        assertThatThrownBy(() -> ServiceSpecCheck.check(spec.build())).hasMessage(message);
    }

    @Test
    void acceptsWhatMakesSense() {
        var spec = spec("web", "registry.example.com:5000/team/app:v1.2@sha256:" + "0".repeat(64));
        spec.getTaskBuilder()
                .getPlacementBuilder()
                .addConstraints("node.role == worker")
                .addConstraints("Node.Labels.zone != east")
                .addConstraints("engine.labels.disk==ssd")
                .addSpread("node.labels.zone")
                .addSpread("Engine.Labels.rack");
        spec.getTaskBuilder().getLogDriverBuilder().setName("json-file").putOptions("max-size", "1m");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addHosts("10.0.0.1 db db.example")
                .addHosts("::1 six")
                .addHosts("host-gateway host.docker.internal")
                .addMounts(forced().setReadOnly(true));
        spec.getEndpointBuilder()
                .addPorts(port(53, 53))
                .addPorts(port(53, 53).setProtocol(PortProtocol.PROTOCOL_UDP))
                .addPorts(port(80, 0))
                .addPorts(port(81, 0));

        assertThatCode(() -> ServiceSpecCheck.check(spec.build())).doesNotThrowAnyException();
    }

    static Stream<Arguments> badNetworks() {
        return Stream.of(
                Arguments.of("ipam configuration: invalid subnet 10.0.9", network("10.0.9", "", "")),
                Arguments.of(
                        "ipam configuration: invalid subnet 10.0.9.5/24: it should be 10.0.9.0/24",
                        network("10.0.9.5/24", "", "")),
                Arguments.of("ipam configuration: invalid range x", network("10.0.9.0/24", "x", "")),
                Arguments.of(
                        "ipam configuration: subnet 10.0.9.0/24 does not contain range 10.0.8.0/25",
                        network("10.0.9.0/24", "10.0.8.0/25", "")),
                Arguments.of("ipam configuration: invalid gateway x", network("10.0.9.0/24", "", "x")),
                Arguments.of(
                        "ipam configuration: subnet 10.0.9.0/24 does not contain gateway 10.0.8.1",
                        network("10.0.9.0/24", "", "10.0.8.1")),
                Arguments.of(
                        "network driver option " + NetworkFeatures.VNI + ": \"\" is not a number from 1 to 16777215",
                        option(NetworkFeatures.VNI)),
                Arguments.of(
                        "network driver option com.docker.network.driver.mtu: \"\" is not a number from 68 to 65535",
                        option("com.docker.network.driver.mtu")));
    }

    private static NetworkSpec network(String subnet, String range, String gateway) {
        var spec = NetworkSpec.newBuilder();
        spec.getAnnotationsBuilder().setName("net");
        spec.getIpamBuilder()
                .addConfigsBuilder()
                .setSubnet(subnet)
                .setRange(range)
                .setGateway(gateway);
        return spec.build();
    }

    private static NetworkSpec option(String key) {
        var spec = network("10.0.9.0/24", "", "").toBuilder();
        spec.getDriverBuilder().putOptions(key, "");
        return spec.build();
    }

    @ParameterizedTest
    @MethodSource("badNetworks")
    void refusesNetworks(String message, NetworkSpec spec) {
        assertThatThrownBy(() -> NetworkSpecCheck.check(spec)).hasMessage(message);
    }

    @Test
    void networksMayHaveAnMtu() {
        var spec = network("10.0.9.0/24", "", "").toBuilder();
        spec.getDriverBuilder().putOptions("com.docker.network.driver.mtu", "1400");
        assertThatCode(() -> NetworkSpecCheck.check(spec.build())).doesNotThrowAnyException();
    }
}
