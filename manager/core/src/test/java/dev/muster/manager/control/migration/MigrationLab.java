package dev.muster.manager.control.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.LogMessage;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.PlanMigrationRequest;
import dev.muster.api.PlanMigrationResponse;
import dev.muster.api.ReturnMigrationRequest;
import dev.muster.api.RunMigrationRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SwarmOrder.Form;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.Migrations;
import dev.muster.rpc.RpcFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** A simulated cluster of three nodes beside a {@link ToySwarm}. */
final class MigrationLab {
    final Simulation cluster = new Simulation(1);
    final ToySwarm swarm;
    final MigrationPlans plans;
    final MigrationRequests requests;
    final MigrationFinish finish;
    /** The names of differences. */
    final List<String> accepted = new ArrayList<>();

    private final Random random = new Random(1);
    private MigrationSteps steps;

    MigrationLab() {
        cluster.nodes(3);
        swarm = new ToySwarm(cluster);
        plans = new MigrationPlans(
                cluster.transactions(),
                swarm,
                (image, _) -> image.equals("local")
                        ? new ImageResolver.Missing("no such image")
                        : new ImageResolver.Resolved(image, List.of()),
                random);
        requests = new MigrationRequests(cluster.transactions(), swarm, random);
        finish = new MigrationFinish(cluster.transactions(), swarm, cluster::now, random);
        steps = steps();
    }

    private MigrationSteps steps() {
        var line = ServiceLogsResponse.newBuilder()
                .addMessages(LogMessage.newBuilder().setLine(ByteString.copyFromUtf8("no config\n")));
        return new MigrationSteps(
                cluster.transactions(), swarm, (_, _, sink) -> sink.send(line.build()), cluster::now, random);
    }

    static ServiceSpec.Builder inStack(String name, long replicas) {
        return Specs.labelled(
                Specs.replicated(name, replicas), StackCheck.NAMESPACE_LABEL, name.substring(0, name.indexOf('_')));
    }

    static ServiceSpec.Builder withVolume(ServiceSpec.Builder spec, String volume) {
        Specs.addVolume(spec, volume, "/data");
        return spec;
    }

    /** A database on node2 with a secret, of whose volume node1 has an old one, and two web servers. */
    void shop() {
        var db = withVolume(inStack("shop_db", 1), "data");
        db.getTaskBuilder()
                .getContainerBuilder()
                .setImage("db")
                .addSecretsBuilder()
                .setSecretId("s1")
                .setSecretName("password");
        swarm.objects()
                .addSecretsBuilder()
                .setId("s1")
                .getSpecBuilder()
                .getAnnotationsBuilder()
                .setName("password");
        var network = swarm.objects().addNetworksBuilder().setId("n1");
        network.getSpecBuilder().getAnnotationsBuilder().setName("shop_net");
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.7.0/24").setGateway("10.0.7.1");
        swarm.add(Specs.on(db, "n1"), "node2");
        swarm.add(Specs.published(Specs.on(inStack("shop_web", 2), "n1"), 80, 8080), "node2", "node3");
        swarm.inDocker.add("data@node1");
    }

    PlanMigrationResponse plan(String... givenSecrets) {
        return plans.plan(
                swarm.objects().build(),
                PlanMigrationRequest.newBuilder()
                        .addAllGivenSecrets(List.of(givenSecrets))
                        .addAllAccepted(accepted)
                        .build());
    }

    RunMigrationRequest.Builder agreed() {
        var request = RunMigrationRequest.newBuilder().addAllAccepted(accepted);
        plan().getGroupsList().stream()
                .filter(group -> !group.hasStep())
                .forEach(group -> request.putPlanIds(group.getName(), group.getPlanId()));
        return request;
    }

    void run() {
        plans.run(swarm.objects().build(), agreed().build());
    }

    void back(boolean discard) {
        requests.back(
                ReturnMigrationRequest.newBuilder().setDiscardChanges(discard).build());
    }

    Migration group(String name) {
        return Migrations.named(cluster.state(), name).orElseThrow();
    }

    void changeLeader() {
        cluster.changeLeader();
        steps = steps();
    }

    /** One attempt and one second. */
    void tick() {
        MigrationSteps.current(cluster.state()).ifPresent(step -> {
            steps.attempt(step);
            if (MigrationSteps.again(cluster.state(), step).isEmpty()) {
                try {
                    steps.cleanUp(step);
                } catch (RpcFailure _) {
                    // As the leader does.
                }
            }
        });
        cluster.run(Duration.ofSeconds(1));
        swarm.tick();
    }

    void until(BooleanSupplier condition) {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            assertThat(i)
                    .as(() -> "attempts for " + MigrationSteps.current(cluster.state()))
                    .isLessThan(2000);
            tick();
        }
    }

    void settle() {
        until(() -> MigrationSteps.current(cluster.state()).isEmpty());
    }

    void cleanUp(Migration step) {
        steps.cleanUp(step);
    }

    void watch(String name) {
        var watch = new SwarmWatch(cluster.transactions(), swarm);
        watch.stopWriters(group(name));
        watch.reportOthers(group(name));
    }

    List<String> nodesOf(String service) {
        return cluster.state().serviceNamed(service).isEmpty()
                ? List.of()
                : Migrations.nodeIds(cluster.tasks(service).stream().filter(TaskStates::runs));
    }

    void moveShop() {
        shop();
        run();
        settle();
    }

    void assertShopIsInTheSwarm() {
        assertThat(group("shop").getStep()).isEqualTo(Step.RETURNED);
        assertThat(swarm.forms.values()).containsOnly(Form.STORED);
        assertThat(swarm.tasks("shop_db")).extracting(Task::getNodeId).containsExactly("swarm-node2");
        assertThat(swarm.inDocker).containsExactly("data@node1", "data@node2");
        assertThat(cluster.state().serviceNamed("shop_db")).isEmpty();
    }
}
