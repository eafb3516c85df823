package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Mount;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.storage.FilledVolumes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services whose volumes hold data. */
class VolumeScenarioTest {
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final String REMEDY =
            "; the volume label muster.start-empty=true lets the service start elsewhere without the data";

    private final Simulation cluster = new Simulation(7);

    private static ServiceSpec.Builder database(long replicas) {
        var spec = Specs.replicated("db", replicas);
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addMounts(Mount.newBuilder()
                        .setType(Mount.Type.VOLUME)
                        .setSource("dbdata")
                        .setTarget("/data"));
        return spec;
    }

    private void hasData(String node) {
        tells(node, "dbdata");
    }

    private void tells(String node, String... volumes) {
        FilledVolumes.on(cluster.state(), node, cluster.now(), volumes).forEach(cluster::commit);
    }

    private void label(String node, String type) {
        cluster.node(node, changed -> {
            changed.getSpecBuilder().getAnnotationsBuilder().putLabels("type", type);
            return changed;
        });
    }

    private List<String> running() {
        return cluster.tasks("db").stream()
                .filter(task -> TaskStates.active(task) && task.getStatus().getState() == TaskState.TASK_RUNNING)
                .map(Task::getNodeId)
                .sorted()
                .toList();
    }

    private List<String> notes() {
        return cluster.tasks("db").stream()
                .filter(task -> TaskStates.active(task) && task.getStatus().getState() == TaskState.TASK_RUNNING)
                .map(Task::getPlacementNote)
                .filter(note -> !note.isEmpty())
                .toList();
    }

    private List<String> reasons() {
        return cluster.tasks("db").stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_PENDING)
                .map(task -> task.getStatus().getErr())
                .toList();
    }

    @Test
    void anUpdateStaysWithAVolumeThatIsStillEmpty() {
        cluster.nodes(3);
        cluster.create(database(1));
        cluster.run(LONG);
        var home = running().getFirst();
        tells(home);
        var ballast = Specs.replicated("ballast", 3);
        ballast.getTaskBuilder().getPlacementBuilder().addConstraints("node.id==" + home);
        cluster.create(ballast);
        cluster.run(LONG);
        cluster.update("db", spec -> Specs.image(spec, "db:2"));
        cluster.run(LONG);
        assertThat(running()).containsExactly(home);
        assertThat(cluster.tasks("db")).hasSize(2);
    }

    @Test
    void aDatabaseWaitsForTheNodeWithItsVolumeAndComesBackThere() {
        cluster.nodes(3);
        cluster.create(database(1));
        cluster.run(LONG);
        var home = running().getFirst();
        hasData(home);

        cluster.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(LONG);
        assertThat(cluster.tasks("db"))
                .singleElement()
                .satisfies(task -> assertThat(task.getStatus().getErr())
                        .startsWith("volume dbdata is on " + home + ", which is down; start " + home)
                        .contains(REMEDY));

        cluster.nodeState(home, NodeState.NODE_READY);
        cluster.run(LONG);
        assertThat(running()).containsExactly(home);
    }

    @Test
    void aDatabaseOnADrainedNodeSaysHowItsDataCanMove() {
        cluster.nodes(1);
        cluster.create(database(1));
        cluster.run(LONG);
        hasData("node1");
        cluster.availability("node1", Availability.AVAILABILITY_DRAIN);
        cluster.run(LONG);
        assertThat(reasons())
                .singleElement()
                .asString()
                .contains("is drained; to move the data too: muster volume move dbdata");
    }

    @Test
    void aDatabaseThatIsSentElsewhereSaysWhereItsVolumeIs() {
        cluster.nodes(2);
        label("node1", "database");
        cluster.create(Specs.constrained(database(1), "node.labels.type==database"));
        cluster.run(LONG);
        hasData("node1");

        label("node1", "web");
        label("node2", "database");
        cluster.run(LONG);

        assertThat(running()).isEmpty();
        assertThat(reasons())
                .containsExactly(
                        "no suitable node (scheduling constraints not satisfied on 1 node): volume dbdata is on node1,"
                                + " which does not meet node.labels.type==database; to move the data too: muster"
                                + " volume move dbdata; to start without the data: muster volume forget dbdata"
                                + REMEDY);
    }

    @Test
    void aServiceThatIsMadeAnewFindsTheOldVolume() {
        cluster.nodes(5);
        hasData("node4");
        cluster.create(database(1));
        cluster.run(LONG);
        assertThat(running()).containsExactly("node4");
    }

    @Test
    void aDatabaseStillWaitsAfterItsNodeIsRemoved() {
        cluster.nodes(2);
        cluster.create(database(1));
        cluster.run(LONG);
        var home = running().getFirst();
        var other = home.equals("node1") ? "node2" : "node1";
        hasData(home);
        tells(other);
        cluster.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(LONG);
        assertThat(cluster.tasks("db")).noneMatch(TaskStates::runs);
        cluster.removeNode(home);
        cluster.run(LONG);
        assertThat(reasons()).singleElement().asString().endsWith("muster volume forget dbdata");
    }

    @Test
    void onceTheVolumeIsRemovedTheServiceBeginsAnew() {
        cluster.nodes(2);
        hasData("node1");
        tells("node2");
        cluster.availability("node1", Availability.AVAILABILITY_DRAIN);
        cluster.create(database(1));
        cluster.run(LONG);
        assertThat(running()).isEmpty();

        tells("node1");
        cluster.run(LONG);
        assertThat(running()).containsExactly("node2");
        assertThat(notes()).isEmpty();
    }

    @Test
    void theNodeWhereItRanLastHasTheNewestData() {
        cluster.nodes(3);
        label("node3", "database");
        cluster.create(Specs.constrained(database(1), "node.labels.type==database"));
        cluster.run(LONG);
        List.of("node1", "node2", "node3").forEach(this::hasData);

        cluster.update("db", spec -> {
            spec.getTaskBuilder().clearPlacement();
            return Specs.image(spec, "db:2");
        });
        cluster.run(LONG);
        assertThat(running()).containsExactly("node3");
        assertThat(notes()).isEmpty();
    }

    @Test
    void ofTwoNodesWithDataTheOtherOneIsNamed() {
        cluster.nodes(3);
        List.of("node1", "node2").forEach(this::hasData);
        cluster.create(database(1));
        cluster.run(LONG);
        assertThat(running()).containsExactly("node1");
        assertThat(notes()).containsExactly("volume dbdata has data on node2 too");
    }

    @Test
    void aTaskStaysWithANodeThatHasNotReportedItsVolumes() {
        cluster.nodes(2);
        cluster.create(database(1));
        cluster.run(LONG);
        var home = running().getFirst();
        var task = cluster.tasks("db").getFirst().getId();
        cluster.node(home, Node.Builder::clearVolumeList);

        cluster.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(LONG);
        assertThat(cluster.tasks("db")).map(Task::getId).containsExactly(task);

        cluster.availability(home, Availability.AVAILABILITY_DRAIN);
        cluster.run(LONG);
        assertThat(running()).isEmpty();
        assertThat(reasons()).singleElement().asString().startsWith("volume dbdata is on " + home + ", which is down");
    }

    @Test
    void aVolumeThatMayStartEmptyKeepsNobodyWaiting() {
        cluster.nodes(2);
        hasData("node1");
        cluster.availability("node1", Availability.AVAILABILITY_DRAIN);
        var cache = database(1);
        cache.getTaskBuilder()
                .getContainerBuilder()
                .getMountsBuilder(0)
                .getVolumeBuilder()
                .putLabels("muster.start-empty", "true");
        cluster.create(cache);
        cluster.run(LONG);
        assertThat(running()).containsExactly("node2");
    }

    @Test
    void severalReplicasStayWhereTheyWereAndGoOnElsewhereWithoutTheirNode() {
        cluster.nodes(3);
        cluster.create(database(3));
        cluster.run(LONG);
        assertThat(running()).containsExactly("node1", "node2", "node3");
        running().forEach(this::hasData);
        cluster.put(Specs.node("node4").build());

        cluster.update("db", spec -> Specs.image(spec, "db:2"));
        cluster.run(LONG);
        assertThat(running()).containsExactly("node1", "node2", "node3");

        cluster.nodeState("node2", NodeState.NODE_DOWN);
        cluster.run(LONG);
        assertThat(running()).contains("node1", "node3", "node4");
    }

    @Test
    void aReplicaThatStartsWithoutTheDataOfTheOthersSaysSo() {
        cluster.nodes(2);
        cluster.create(database(1));
        cluster.run(LONG);
        tells("node1");
        tells("node2");
        var home = running().getFirst();
        hasData(home);

        cluster.update("db", spec -> {
            spec.getReplicatedBuilder().setReplicas(2);
            return spec;
        });
        cluster.run(LONG);
        assertThat(running()).containsExactly("node1", "node2");
        assertThat(notes()).containsExactly("empty volume dbdata: there is data on " + home);
    }

    private static ServiceSpec.Builder mounting(String name, long replicas, String... volumes) {
        var spec = Specs.replicated(name, replicas);
        for (var volume : volumes) {
            Specs.addVolume(spec, volume, "/" + volume);
        }
        return spec;
    }

    /** The nodes of the running tasks, by slot. */
    private List<String> nodes(String service) {
        return cluster.tasks(service).stream()
                .filter(task -> TaskStates.active(task) && task.getStatus().getState() == TaskState.TASK_RUNNING)
                .sorted(Comparator.comparingLong(Task::getSlot))
                .map(Task::getNodeId)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db-{{.Task.Slot}}", "{{.Service.Name}}-{{ .Task.Slot }}"})
    void eachReplicaFindsTheVolumeOfItsSlotAndWaitsForItsNode(String source) {
        cluster.nodes(4);
        tells("node3", "db-1");
        tells("node1", "db-2", "db-3");
        tells("node2", "common");
        cluster.create(mounting("db", 3, source, "common"));
        cluster.run(LONG);
        assertThat(nodes("db")).containsExactly("node3", "node1", "node1");

        cluster.availability("node3", Availability.AVAILABILITY_DRAIN);
        cluster.run(LONG);
        assertThat(reasons())
                .singleElement()
                .asString()
                .contains("volume db-1 is on node3")
                .doesNotContain(REMEDY);
        cluster.availability("node3", Availability.AVAILABILITY_ACTIVE);
        cluster.update("db", spec -> Specs.image(spec, "db:2"));
        cluster.run(LONG);
        assertThat(nodes("db")).containsExactly("node3", "node1", "node1");
    }

    @Test
    void aSingleTaskFindsAVolumeThatIsNamedAfterItsService() {
        cluster.nodes(3);
        tells("node3", "db-data");
        cluster.create(mounting("db", 1, "{{.Service.Name}}-data"));
        cluster.run(LONG);
        assertThat(running()).containsExactly("node3");
    }

    @Test
    void servicesThatShareNewVolumesStartOnOneNodeThatFitsThemAll() {
        cluster.nodes(4);
        label("node3", "database");
        cluster.create(mounting("web", 1, "files"));
        cluster.create(mounting("backup", 1, "dumps"));
        cluster.create(mounting("php", 1, "files", "dumps"));
        cluster.create(Specs.constrained(mounting("db", 1, "dumps"), "node.labels.type==database"));
        cluster.run(LONG);
        assertThat(List.of("web", "backup", "php", "db"))
                .flatMap(this::nodes)
                .containsExactly("node3", "node3", "node3", "node3");
    }

    @Test
    void aServiceJoinsTheTaskThatHasMountedItsVolumeButNotWrittenYet() {
        cluster.nodes(3);
        cluster.create(mounting("db", 2, "db-{{.Task.Slot}}"));
        cluster.run(LONG);
        cluster.create(mounting("backup", 2, "db-{{.Task.Slot}}"));
        cluster.run(LONG);
        assertThat(nodes("backup")).hasSize(2).isEqualTo(nodes("db"));
    }

    @Test
    void servicesThatCannotShareTheirVolumeRunAndSaySo() {
        cluster.nodes(2);
        List.of("node1", "node2").forEach(this::tells);
        cluster.create(Specs.constrained(mounting("php", 1, "files"), "node.id==node1"));
        cluster.run(LONG);
        cluster.create(Specs.constrained(mounting("db", 1, "files"), "node.id==node2"));
        cluster.run(LONG);
        assertThat(notes()).containsExactly("volume files is not shared with php, which has its own on node1");
    }
}
