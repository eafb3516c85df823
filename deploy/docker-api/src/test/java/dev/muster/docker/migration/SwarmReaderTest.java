package dev.muster.docker.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Names;
import dev.muster.api.PortConfig;
import dev.muster.api.Service;
import dev.muster.api.StackSpec;
import dev.muster.api.SwarmSnapshot;
import dev.muster.api.Task;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.text.difference.Differences;
import dev.muster.stack.StackFiles;
import dev.muster.stack.StackResult;
import dev.muster.stack.load.StackLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Reads what Docker 20.10 answered after Docker's client 28 had deployed {@code stack.yml} as the stack "shop". */
class SwarmReaderTest {
    private static final Path FILES = Path.of("src/test/resources/migration").toAbsolutePath();
    private static final JsonMapper JSON = new JsonMapper();

    private final JsonNode recorded = JSON.readTree(FILES.resolve("swarm.json").toFile());

    SwarmReaderTest() throws IOException {}

    private SwarmSnapshot read() {
        return new SwarmReader(recorded::required).read();
    }

    private ObjectNode recordedSpec(String name) {
        return recorded.get("/services")
                .valueStream()
                .map(one -> (ObjectNode) one.get("Spec"))
                .filter(spec -> spec.get("Name").asText().equals(name))
                .findAny()
                .orElseThrow();
    }

    private static Service service(SwarmSnapshot swarm, String name) {
        return swarm.getServicesList().stream()
                .filter(one -> Names.of(one).equals(name))
                .findAny()
                .orElseThrow();
    }

    private static StackSpec stackFile() throws IOException {
        var source = new StackLoader.Source("stack.yml", Files.readString(FILES.resolve("stack.yml")));
        var files = new StackFiles(
                List.of(source), FILES.toString(), Map.of(), (path, _) -> Files.readAllBytes(Path.of(path)));
        return ((StackResult.Parsed) files.specs("shop")).specs();
    }

    @Test
    void theUnchangedStackFileReplacesNoTask() throws IOException {
        var swarm = read();
        var names = swarm.getNetworksList().stream().collect(Collectors.toMap(one -> one.getId(), Names::of));
        names.put(PredefinedNetwork.HOST.id(), "host");

        assertThat(swarm.getRefusalsMap()).isEmpty();
        assertThat(stackFile().getServicesList()).hasSize(4).allSatisfy(file -> {
            var moved = service(swarm, file.getAnnotations().getName()).getSpec().toBuilder();
            var container = moved.getTaskBuilder().getContainerBuilder();
            // A deploy resolves names and the image's digest again.
            container.setImage(container.getImage().replaceFirst("@.*", ""));
            container.getSecretsBuilderList().forEach(one -> one.clearSecretId());
            container.getConfigsBuilderList().forEach(one -> one.clearConfigId());
            moved.getTaskBuilder().getNetworksBuilderList().forEach(one -> one.setTarget(names.get(one.getTarget())));
            assertThat(Dirtiness.replacesAll(moved.build(), file)).isFalse();
            moved.getTaskBuilder().getPlacementBuilder().clearPlatforms();
            // Docker's client orders the two files of this secret at random.
            assertThat(new Differences(id -> id, true).between(moved.build(), file))
                    .allMatch(change -> change.getField().startsWith("secrets.shop_token"));
        });
    }

    @Test
    void networksHaveTheSpecsOfTheStackFileAndTheSubnetsInUse() throws IOException {
        var networks = read().getNetworksList().stream().collect(Collectors.toMap(Names::of, one -> one));

        assertThat(stackFile().getNetworksList())
                .hasSize(5)
                .allSatisfy(file -> assertThat(new Differences(id -> id, true)
                                .between(
                                        networks.get(file.getAnnotations().getName())
                                                .getSpec(),
                                        file))
                        .isEmpty());
        assertThat(networks).hasSize(6);
        assertThat(networks.get("ingress").getIpam().getConfigs(0).getSubnet()).isEqualTo("10.0.0.0/24");
        assertThat(read().getAttachedNetworksList())
                .containsExactly(networks.get("shop_front").getId());
    }

    @Test
    void readsNodesTasksAndTheChosenPorts() {
        var swarm = read();

        assertThat(swarm.getNodesList())
                .extracting(node -> node.getDescription().getHostname() + " "
                        + node.getStatus().getAddress())
                .containsExactlyInAnyOrder("peer1 10.99.0.1", "peer2 10.99.0.2");
        assertThat(swarm.getTasksList())
                .filteredOn(TaskStates::runs)
                .extracting(Task::getSlot)
                .containsExactlyInAnyOrder(0L, 0L, 1L);
        assertThat(service(swarm, "shop_web").getEndpoint().getPortsList())
                .filteredOn(port -> port.getTargetPort() == 90)
                .extracting(PortConfig::getPublishedPort)
                .singleElement()
                .matches(port -> port >= 30000);
        assertThat(swarm.getConfigs(0).getSpec().getData().toStringUtf8()).isEqualTo("hello\n");
        assertThat(swarm.getSecretsCount()).isEqualTo(2);
    }

    @Test
    void refusesASettingThatWouldBeLost() {
        recordedSpec("shop_db")
                .withObject("/TaskTemplate/Resources")
                .put("SwapBytes", 1024)
                .put("Unset", 0);
        recordedSpec("shop_db")
                .withObject("/TaskTemplate/ContainerSpec/Mounts/0")
                .put("Future", true);

        var swarm = read();

        assertThat(swarm.getRefusalsMap())
                .isEqualTo(
                        Map.of(
                                service(swarm, "shop_db").getId(),
                                "has the setting TaskTemplate.ContainerSpec.Mounts[0].Future, TaskTemplate.Resources.SwapBytes"));
    }

    @Test
    void listsAnUnreadableServiceWithItsNetworksAndVolumes() {
        var before = service(read(), "shop_db").getSpec();
        recordedSpec("shop_db").withObject("/EndpointSpec").put("Mode", "anycast");

        var swarm = read();

        var db = service(swarm, "shop_db");
        assertThat(swarm.getRefusalsOrThrow(db.getId())).contains("EndpointSpec.Mode", "anycast");
        assertThat(db.getSpec().getAnnotations()).isEqualTo(before.getAnnotations());
        assertThat(db.getSpec().getTask().getNetworks(0).getTarget())
                .isEqualTo(before.getTask().getNetworks(0).getTarget());
        assertThat(db.getSpec().getTask().getContainer().getMounts(0).getSource())
                .isEqualTo("shop_db");
    }

    @Test
    void findsTheNetworksOfAnOldClient() {
        var before = service(read(), "shop_web").getSpec();
        var spec = recordedSpec("shop_web");
        spec.set("Networks", spec.withObject("/TaskTemplate").remove("Networks"));

        assertThat(service(read(), "shop_web").getSpec()).isEqualTo(before);
        assertThat(read().getRefusalsMap()).isEmpty();
    }
}
