package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.AuthConfig;
import com.github.dockerjava.api.model.ContainerSpec;
import com.github.dockerjava.api.model.Event;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.SecretSpec;
import com.github.dockerjava.api.model.ServiceModeConfig;
import com.github.dockerjava.api.model.ServiceReplicatedModeOptions;
import com.github.dockerjava.api.model.ServiceSpec;
import com.github.dockerjava.api.model.TaskSpec;
import com.github.dockerjava.api.model.TaskState;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docker-java, Docker's client for Java, on a real cluster: a scenario for each group of calls. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(30)
@Tag("group.clients")
class DockerJavaIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String WORD = Base64.getEncoder().encodeToString("swordfish".getBytes(StandardCharsets.UTF_8));
    private static final String IMAGE = "myregistry.com/api:v2.0";
    private static final String SERVICE = "java-web";

    private final DockerClient docker;
    private final AuthConfig credentials;

    DockerJavaIT(TestCluster cluster) {
        var config = DefaultDockerClientConfig.createDefaultConfigBuilder()
                .withDockerHost("unix://" + cluster.dir().resolve("node-1/docker.sock"))
                .withDockerConfig(cluster.dir().resolve("client").toString())
                .build();
        credentials = config.effectiveAuthConfig(IMAGE);
        docker = DockerClientImpl.getInstance(
                config,
                new ZerodepDockerHttpClient.Builder()
                        .dockerHost(config.getDockerHost())
                        .build());
    }

    @AfterAll
    void close() throws IOException {
        docker.close();
    }

    @Test
    @Order(1)
    void theSwarmAndItsNodes() {
        docker.pingCmd().exec();
        assertThat(docker.infoCmd().exec().getSwarm().getControlAvailable()).isTrue();
        assertThat(docker.versionCmd().exec().getOperatingSystem()).isEqualTo("linux");
        var swarm = docker.inspectSwarmCmd().exec();
        docker.updateSwarmCmd(swarm.getSpec())
                .withVersion(swarm.getVersion().getIndex())
                .withRotateManagerToken(true)
                .exec();
        assertThat(docker.inspectSwarmCmd().exec().getJoinTokens().getManager())
                .startsWith("SWMTKN-1-")
                .isNotEqualTo(swarm.getJoinTokens().getManager());

        var node = docker.listSwarmNodesCmd()
                .withNameFilter(List.of("node-4"))
                .exec()
                .getFirst();
        var labels = node.getSpec().getLabels();
        docker.updateSwarmNodeCmd()
                .withSwarmNodeId(node.getId())
                .withVersion(node.getVersion().getIndex())
                .withSwarmNodeSpec(node.getSpec().withLabels(Map.of("bay", "2")))
                .exec();
        var labelled = docker.listSwarmNodesCmd()
                .withIdFilter(List.of(node.getId()))
                .exec()
                .getFirst();
        assertThat(labelled.getSpec().getLabels()).isEqualTo(Map.of("bay", "2"));
        docker.updateSwarmNodeCmd()
                .withSwarmNodeId(node.getId())
                .withVersion(labelled.getVersion().getIndex())
                .withSwarmNodeSpec(labelled.getSpec().withLabels(labels))
                .exec();
    }

    @Test
    @Order(2)
    void secretsConfigsAndNetworks() {
        var spec = new SecretSpec().withName("java-word").withData(WORD).withLabels(Map.of("of", "java"));
        var secret = docker.createSecretCmd(spec).exec().getId();
        assertThat(docker.listSecretsCmd()
                        .withLabelFilter(Map.of("of", "java"))
                        .exec()
                        .getFirst()
                        .getId())
                .isEqualTo(secret);
        docker.removeSecretCmd(secret).exec();

        var config = docker.createConfigCmd()
                .withName("java-text")
                .withData("hello".getBytes(StandardCharsets.UTF_8))
                .exec()
                .getId();
        assertThat(docker.inspectConfigCmd(config).exec().getSpec().getName()).isEqualTo("java-text");
        assertThatThrownBy(() -> docker.createConfigCmd()
                        .withName("java-text")
                        .withData(new byte[1])
                        .exec())
                .isInstanceOf(ConflictException.class);
        docker.removeConfigCmd(config).exec();

        var network = docker.createNetworkCmd()
                .withName("java-net")
                .withDriver("overlay")
                .withAttachable(true)
                .exec()
                .getId();
        assertThat(docker.inspectNetworkCmd().withNetworkId("java-net").exec().getId())
                .isEqualTo(network);
        docker.removeNetworkCmd(network).exec();
        assertThatThrownBy(
                        () -> docker.inspectNetworkCmd().withNetworkId(network).exec())
                .isInstanceOf(NotFoundException.class);
    }

    private static ServiceSpec service(int replicas) {
        var container = new ContainerSpec()
                .withImage(IMAGE)
                .withCommand(List.of("sh", "-c", "echo up; exec sleep 3600"))
                .withStopGracePeriod(Duration.ofSeconds(1).toNanos());
        return new ServiceSpec()
                .withName(SERVICE)
                .withTaskTemplate(new TaskSpec().withContainerSpec(container))
                .withMode(new ServiceModeConfig()
                        .withReplicated(new ServiceReplicatedModeOptions().withReplicas(replicas)));
    }

    private void running(int count) {
        Eventually.within(
                SOON,
                () -> assertThat(docker.listTasksCmd()
                                .withServiceFilter(SERVICE)
                                .withStateFilter(TaskState.RUNNING)
                                .exec())
                        .hasSize(count)
                        .allMatch(task -> task.getStatus().getState() == TaskState.RUNNING));
    }

    @Test
    @Order(3)
    void aServiceWithCredentialsItsLogsAndEvents() throws Exception {
        var since = Instant.now();
        var id = docker.createServiceCmd(service(2))
                .withAuthConfig(credentials)
                .exec()
                .getId();
        running(2);
        var version = docker.inspectServiceCmd(id).exec().getVersion().getIndex();
        docker.updateServiceCmd(id, service(1)).withVersion(version).exec();
        running(1);
        Eventually.within(SOON, () -> assertThat(logs(id)).contains("up"));
        docker.removeServiceCmd(id).exec();

        var events = new ConcurrentLinkedQueue<String>();
        var listener = new ResultCallback.Adapter<Event>() {
            @Override
            public void onNext(Event event) {
                if (id.equals(event.getActor().getId())) {
                    events.add(event.getAction());
                }
            }
        };
        docker.eventsCmd().withSince(Long.toString(since.getEpochSecond())).exec(listener);
        try (listener) {
            Eventually.within(SOON, () -> assertThat(events).containsExactly("create", "update", "remove"));
        }
    }

    private String logs(String service) throws InterruptedException {
        var text = new ConcurrentLinkedQueue<String>();
        docker.logServiceCmd(service)
                .withStdout(true)
                .withStderr(true)
                .exec(new ResultCallback.Adapter<Frame>() {
                    @Override
                    public void onNext(Frame frame) {
                        text.add(new String(frame.getPayload(), StandardCharsets.UTF_8));
                    }
                })
                .awaitCompletion();
        return String.join("", text);
    }
}
