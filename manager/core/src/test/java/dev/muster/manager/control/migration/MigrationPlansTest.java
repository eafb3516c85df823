package dev.muster.manager.control.migration;

import static dev.muster.manager.control.migration.MigrationLab.inStack;
import static dev.muster.manager.control.migration.MigrationLab.withVolume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import dev.muster.api.Availability;
import dev.muster.api.ContainerSpec;
import dev.muster.api.GroupPlan;
import dev.muster.api.Network;
import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeState;
import dev.muster.api.PlanMigrationRequest;
import dev.muster.api.PlanMigrationResponse;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.TaskState;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MigrationPlansTest {
    private final MigrationLab lab = new MigrationLab();
    private final ToySwarm swarm = lab.swarm;

    private GroupPlan only() {
        assertThat(lab.plan().getGroupsList()).hasSize(1);
        return lab.plan().getGroups(0);
    }

    @Test
    void stacksNetworksAndVolumesConnectServicesAndThePlanChangesNothing() {
        lab.shop();
        swarm.add(Specs.on(Specs.replicated("proxy", 2), "n1"), "node1", "node2");
        swarm.add(withVolume(Specs.replicated("dump", 0), "data"));
        swarm.add(Specs.on(inStack("docs_a", 2), "bridge"), "node1", "node2");
        swarm.add(inStack("docs_b", 0));
        swarm.add(Specs.on(Specs.replicated("cron", 1), "bridge"), "node1");
        var before = lab.cluster.state();

        assertThat(lab.plan().getGroupsList())
                .extracting(
                        GroupPlan::getName,
                        GroupPlan::getServicesCount,
                        GroupPlan::getPauseReasonsList,
                        GroupPlan::getBlockersList)
                .containsExactly(
                        tuple("cron", 1, List.of("cron has one task, and is not updated start-first"), List.of()),
                        tuple("docs", 2, List.of(), List.of()),
                        tuple("shop", 4, List.of("dump has a volume", "shop_db has a volume"), List.of()));
        assertThat(lab.cluster.state()).isSameAs(before);
    }

    @Test
    void onlyTheVolumeOfTheRunningTaskMoves() {
        lab.shop();

        assertThat(only().getVolumesList())
                .containsExactly(GroupPlan.Volume.newBuilder()
                        .setName("data")
                        .addHosts("node2")
                        .setBytes(7)
                        .setNeedsCopy(true)
                        .build());
        assertThat(only().getNotesList())
                .singleElement()
                .asString()
                .startsWith("volume data also has files on node1 (7B)");
    }

    static Stream<Arguments> obstaclesOfServices() {
        return Stream.of(
                obstacle(
                        "uses a volume plugin",
                        lab -> container(lab)
                                .getMountsBuilder(0)
                                .getVolumeBuilder()
                                .getDriverBuilder()
                                .setName("rexray")),
                obstacle(
                        "has placeholders",
                        lab -> container(lab).getMountsBuilder(0).setSource("data{{.Task.Slot}}")),
                obstacle("service shop_db: ContainerSpec", lab -> container(lab).setHostname("{{.Nothing}}")),
                obstacle("has the setting X", lab -> lab.swarm.objects().putRefusals("shop_db", "has the setting X")),
                obstacle(
                        "stand-alone containers use it",
                        lab -> lab.swarm.objects().addAttachedNetworks("n1")),
                obstacle(
                        "--secret password=FILE",
                        lab -> lab.swarm
                                .objects()
                                .getSecretsBuilder(0)
                                .getSpecBuilder()
                                .getTemplatingBuilder()
                                .setName("golang")),
                obstacle("has files in Muster too", lab -> lab.swarm.inMuster.add("data@node2")),
                obstacle(
                        "Muster has a service of that name", lab -> lab.cluster.create(Specs.replicated("shop_db", 0))),
                obstacle(
                        "node2, which is paused or drained",
                        lab -> lab.cluster.availability("node2", Availability.AVAILABILITY_DRAIN)),
                obstacle(
                        "does not meet node.role==manager",
                        lab -> Specs.constrained(
                                lab.swarm.objects().getServicesBuilder(0).getSpecBuilder(), "node.role==manager")));
    }

    static Stream<Arguments> otherObstacles() {
        return Stream.of(
                obstacle(
                        "node2, which is down in the swarm",
                        lab -> lab.swarm
                                .objects()
                                .getNodesBuilder(1)
                                .getStatusBuilder()
                                .setState(NodeState.NODE_DOWN)),
                obstacle(
                        "which host has the newest data",
                        lab -> lab.swarm
                                .objects()
                                .getTasksBuilder(0)
                                .getStatusBuilder()
                                .setState(TaskState.TASK_PREPARING)),
                obstacle(
                        "node3 is not connected to Muster", lab -> lab.cluster.nodeState("node3", NodeState.NODE_DOWN)),
                obstacle("node3 is not a node of this cluster", lab -> lab.cluster.removeNode("node3")),
                obstacle(
                        "--open-firewall",
                        lab -> lab.cluster.node(
                                "node3",
                                node -> node.setDescription(node.getDescription().toBuilder()
                                        .setNetwork(
                                                NodeNetwork.newBuilder().addClosedFirewalls("ip filter FORWARD"))))),
                obstacle("Start musterd with --group 108 on node2", lab -> {
                    lab.swarm.socketGroup = 108;
                    container(lab)
                            .setUser("1000")
                            .addMountsBuilder()
                            .setSource("/var/run/docker.sock")
                            .setTarget("/sock");
                }),
                obstacle("but proxy publishes port 443", lab -> {
                    Specs.labelled(
                            lab.swarm.objects().getServicesBuilder(1).getSpecBuilder(),
                            "muster.route",
                            "shop.test,port=80");
                    lab.swarm.add(Specs.published(Specs.replicated("proxy", 0), 443, 443));
                }),
                obstacle("need 7B on node2, and Muster's disk has 6B free", lab -> lab.swarm.freeBytes = 6),
                obstacle("node3 stopped responding", lab -> lab.swarm.fails = (_, node) -> node.equals("node3")),
                obstacle("cannot get the image local", lab -> container(lab).setImage("local")));
    }

    private static Arguments obstacle(String message, Consumer<MigrationLab> change) {
        return Arguments.of(message, change);
    }

    private static ContainerSpec.Builder container(MigrationLab lab) {
        return lab.swarm
                .objects()
                .getServicesBuilder(0)
                .getSpecBuilder()
                .getTaskBuilder()
                .getContainerBuilder();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"obstaclesOfServices", "otherObstacles"})
    void aBlockedGroupIsRefusedBeforeAnythingChanges(String message, Consumer<MigrationLab> change) {
        lab.shop();
        change.accept(lab);
        var before = lab.cluster.state();

        assertThatThrownBy(lab::run).hasMessageContaining(message);
        assertThat(lab.cluster.state()).isSameAs(before);
    }

    @Test
    void aRunNeedsThePlanThatTheUserHasSeen() {
        lab.shop();
        var agreed = lab.agreed().build();
        swarm.objects().putStoredSpecs("shop_web", "another");

        assertThatThrownBy(() -> lab.plans.run(swarm.objects().build(), agreed))
                .hasMessageContaining("has changed since the plan");
    }

    @Test
    void labelsConstraintsAndUnusedObjectsArrive() {
        lab.shop();
        swarm.objects()
                .getNodesBuilder(1)
                .getSpecBuilder()
                .getAnnotationsBuilder()
                .putLabels("disk", "ssd");
        var db = swarm.objects().getServicesBuilder(0).getSpecBuilder();
        Specs.constrained(Specs.constrained(db, "node.labels.disk==ssd"), "node.id == swarm-node2");
        swarm.objects()
                .addSecretsBuilder()
                .setId("s2")
                .getSpecBuilder()
                .getAnnotationsBuilder()
                .setName("spare");
        swarm.objects()
                .addConfigsBuilder()
                .setId("c1")
                .getSpecBuilder()
                .setData(ByteString.copyFromUtf8("x"))
                .getAnnotationsBuilder()
                .setName("site");

        lab.plans.run(
                swarm.objects().build(),
                lab.agreed()
                        .putSecrets("password", ByteString.copyFromUtf8("given"))
                        .build());
        lab.settle();

        var state = lab.cluster.state();
        assertThat(lab.cluster
                        .service("shop_db")
                        .getSpec()
                        .getTask()
                        .getPlacement()
                        .getConstraintsList())
                .containsExactly("node.labels.disk==ssd", "node.id == node2");
        assertThat(lab.nodesOf("shop_db")).containsExactly("node2");
        assertThat(state.secrets().values())
                .extracting(secret -> secret.getSpec().getData().toStringUtf8())
                .containsExactlyInAnyOrder("given", "value of s2");
        assertThat(state.configNamed("site")).isPresent();
    }

    @Test
    void portsOnWhichDockerListensAndATakenSubnetBlockNothing() {
        lab.shop();
        lab.cluster.node(
                "node1",
                node -> node.setDescription(node.getDescription().toBuilder().addTcpPorts(8080)));
        var other = Network.newBuilder().setId("other");
        other.getSpecBuilder().getIpamBuilder().addConfigsBuilder().setSubnet("10.0.7.0/24");
        lab.cluster.put(other.build());

        assertThat(only().getBlockersList()).isEmpty();
        assertThat(only().getNotesList()).anyMatch(note -> note.startsWith("network shop_net gets another subnet"));
    }

    @Test
    void aHostInNoClusterPlansWithTheSameRules() {
        lab.shop();
        swarm.add(Specs.replicated("job", 1).setReplicatedJob(ReplicatedJobMode.getDefaultInstance()), "node1");

        var plan = MigrationPlans.alone(
                swarm.objects().build(),
                PlanMigrationRequest.getDefaultInstance(),
                request -> swarm.inspect("node1", request),
                new Random(1));

        assertThat(plan.getBlockersList()).isEmpty();
        assertThat(plan.getGroupsList())
                .flatExtracting(GroupPlan::getBlockersList)
                .containsExactly("job job is running. Wait until it has ended");
        assertThat(plan.getMissingHostsList())
                .extracting(PlanMigrationResponse.Host::getHostname)
                .containsExactly("node2", "node3");
    }
}
