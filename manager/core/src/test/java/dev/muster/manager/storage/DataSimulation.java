package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.Blob;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.SharedImage;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageOperations;
import dev.muster.api.StorageResponse;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.label.VolumeLabels;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.simulation.ToyAgents;
import dev.muster.manager.state.Counts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One seeded life of a stack with a database and an application, through the real control API and loops. Users rename,
 * release, move, restore and promote without waiting for each other, while nodes, the registry and the target come and go.
 */
final class DataSimulation {
    private static final int EVENTS = 120;
    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final List<String> IMAGES = List.of("postgres:1", "postgres:2", "postgres@" + DIGEST);

    private final SplittableRandom random;
    private final StorageCluster cluster;
    private final Simulation simulation;
    private final SimulatedDisks disks;
    private final Control control;
    private final List<String> journal = new ArrayList<>();
    private int name;
    private int release;
    private String image = IMAGES.getFirst();
    private Map<String, String> policy =
            Map.of(VolumeLabels.BACKUP.key(), "* * * * *", VolumeLabels.STANDBY.key(), "10s");

    DataSimulation(long seed, UnaryOperator<ControlLoop> plant) {
        this.random = new SplittableRandom(seed);
        this.simulation = new Simulation(seed, plant);
        this.cluster = new StorageCluster(simulation, seed);
        this.disks = new SimulatedDisks(cluster);
        this.control = simulation.control();
        simulation
                .agents()
                .times(Duration.ofSeconds(1), Duration.ofSeconds(8))
                .image("migrate", new ToyAgents.Behaviour.Ends(Duration.ofSeconds(3), TaskState.TASK_COMPLETE));
        simulation.put(SharedImage.newBuilder()
                .setId(DIGEST)
                .addBlobs(Blob.newBuilder().setDigest(DIGEST))
                .build());
    }

    /** Throws at the first broken rule, with the events so far. */
    void run() {
        try {
            deploy(true);
            pass(20);
            for (int event = 0; event < EVENTS; event++) {
                try {
                    act();
                } catch (ControlFailure refusal) {
                    journal.add("    refused: " + refusal.text());
                }
                pass(random.nextInt(3) == 0 ? 0 : random.nextInt(15));
            }
            converge();
        } catch (AssertionError broken) {
            throw new AssertionError(
                    broken.getMessage() + "\n"
                            + String.join("\n", journal.subList(Math.max(0, journal.size() - 25), journal.size())),
                    broken);
        }
    }

    /** Equal for equal runs. */
    long digest() {
        var state = cluster.state();
        return Objects.hash(
                journal,
                simulation.trace().text(),
                state.version(),
                List.copyOf(state.tasks().keySet()));
    }

    private void act() {
        var node = "node" + random.nextInt(1, 4);
        var kind = pick(List.of(Event.values()));
        journal.add(simulation.now() + " " + kind + " " + node);
        switch (kind) {
            case RENAME -> rename();
            case DEPLOY_ANEW -> {
                control.stacks()
                        .remove(RemoveStackRequest.newBuilder()
                                .setNamespace("shop")
                                .build());
                deploy(true);
            }
            case RELEASE -> {
                release++;
                image = random.nextInt(3) == 0 ? pick(IMAGES) : image;
                deploy(true);
            }
            case PROMOTE_CANARY ->
                control.services()
                        .promote(PromoteServiceRequest.newBuilder()
                                .setId("shop_app")
                                .build());
            case POLICY -> changePolicy();
            case MOVE -> cluster.move(VOLUME, node);
            case RESTORE -> restore(RestoreVolumeRequest.newBuilder().setName(VOLUME));
            case RESTORE_MISSING -> restore(RestoreVolumeRequest.newBuilder().setMissing(true));
            case PROMOTE ->
                requireNewest(cluster.calls.promote(
                        PromoteVolumeRequest.newBuilder().setName(VOLUME).build()));
            case NODE_DOWN -> simulation.nodeState(node, NodeState.NODE_DOWN);
            case NODES_UP -> nodesUp();
            case DAEMON_AWAY -> awaitDaemon();
            case REGISTRY -> {
                disks.registryAway = !disks.registryAway;
                if (Operations.active(cluster.state()).stream().noneMatch(StorageOperations::switches)) {
                    disks.removeImages(node);
                }
            }
            case TARGET -> disks.targetAway = random.nextInt(3) == 0;
            case NEW_LEADER -> simulation.changeLeader();
            case CRASH -> database().filter(TaskStates::runs).ifPresent(simulation::crash);
        }
    }

    private enum Event {
        RENAME,
        DEPLOY_ANEW,
        RELEASE,
        PROMOTE_CANARY,
        POLICY,
        MOVE,
        RESTORE,
        RESTORE_MISSING,
        PROMOTE,
        NODE_DOWN,
        NODES_UP,
        DAEMON_AWAY,
        REGISTRY,
        TARGET,
        NEW_LEADER,
        CRASH
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Lets seconds pass, in which nodes that are up finish some of their work. */
    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            cluster.run(Duration.ofSeconds(1));
            for (var node : cluster.state().nodes().values()) {
                Works.of(cluster.state(), node.getId()).stream()
                        .filter(work -> !work.hasSend() && NodeEligibility.takesTasks(node) && random.nextBoolean())
                        .filter(work -> !cluster.state()
                                .operations()
                                .get(work.getOperationId())
                                .hasReport())
                        .forEach(work -> disks.finish(node.getId(), work));
            }
        }
        simulation.settle();
    }

    private void deploy(boolean prune) {
        var database =
                StorageCluster.mounting(Specs.image(Specs.replicated("shop_db" + name, 1), image), VOLUME, policy);
        database.getTaskBuilder()
                .getContainerBuilder()
                .getHooksBuilder()
                .addPreStartBuilder()
                .setImage("migrate")
                .addCommand("check");
        var app = Specs.labelled(
                Specs.image(Specs.replicated("shop_app", 2), "app:" + release), "muster.canary", "tasks=1");
        app.getTaskBuilder()
                .getContainerBuilder()
                .getHooksBuilder()
                .addPreStartBuilder()
                .setImage("migrate")
                .addCommand("migrate");
        var request = ApplyStackRequest.newBuilder().setPrune(prune).setResolveImage(ResolveImage.NEVER);
        request.getStackBuilder().setNamespace("shop").addServices(database).addServices(app);
        control.stacks().apply(request.build());
    }

    private void rename() {
        name++;
        assertThatThrownBy(() -> deploy(false)).as(SimulatedDisks.ONE_WRITER).hasMessageContaining("--prune");
        deploy(true);
    }

    private Optional<Task> database() {
        return simulation.tasks("shop_db" + name).stream()
                .filter(task -> TaskStates.runs(task) && !TaskStates.extra(task))
                .findFirst();
    }

    /** Whether nothing is under way that would end the database's task. */
    private boolean isQuiet() {
        var service = simulation.service("shop_db" + name);
        return Operations.active(cluster.state()).stream().noneMatch(StorageOperations::switches)
                && database()
                        .filter(task -> !Dirtiness.dirty(cluster.state(), service, task)
                                && task.getSuccessor().isEmpty())
                        .isPresent();
    }

    private void changePolicy() {
        var task = database().filter(_ -> isQuiet()).map(Task::getId);
        boolean owed = cluster.state()
                .volumes()
                .getOrDefault(VOLUME, Volume.getDefaultInstance())
                .hasBackupFailure();
        policy = pick(List.of(
                Map.of(VolumeLabels.BACKUP.key(), "@yearly", VolumeLabels.STANDBY.key(), "10s"),
                Map.of(VolumeLabels.BACKUP.key(), "* * * * *", VolumeLabels.STANDBY.key(), "5m"),
                Map.of(VolumeLabels.BACKUP.key(), "* * * * *", VolumeLabels.STANDBY.key(), "10s"),
                Map.of(VolumeLabels.BACKUP.key(), "* * * * *")));
        deploy(true);
        cluster.run(Duration.ofSeconds(10));
        task.ifPresent(id -> assertThat(database().map(Task::getId))
                .as("rule 6: a policy restarts no task")
                .contains(id));
        if (owed) {
            assertThat(Timestamps.instant(cluster.volume(VOLUME).getBackupDueAt()))
                    .as("rule 6: a backup stays owed")
                    .isBefore(simulation.now());
        }
    }

    private void restore(RestoreVolumeRequest.Builder request) {
        if (random.nextInt(3) == 0) {
            disks.announce(cluster.calls.restore(
                    request.setAt(Timestamps.of(simulation.now().minusSeconds(random.nextInt(200))))
                            .build()));
        } else {
            requireNewest(cluster.calls.restore(request.build()));
        }
    }

    private void requireNewest(StorageResponse response) {
        var volume = cluster.volume(VOLUME);
        disks.announce(response)
                .filter(_ -> response.getOperations(0).getHomeLost())
                .ifPresent(time -> {
                    var copies = Stream.concat(
                            volume.getBackupsList().stream().map(VolumeBackup::getAt),
                            Stream.of(volume.getStandby())
                                    .filter(copy -> !NodeEligibility.unreachable(
                                            cluster.state().node(copy.getNodeId())))
                                    .map(StandbyCopy::getAt));
                    assertThat(copies)
                            .as(SimulatedDisks.NEWEST_COPY)
                            .allMatch(at -> at.getSeconds() <= time.getEpochSecond());
                });
    }

    private void awaitDaemon() {
        database().filter(_ -> isQuiet()).ifPresent(task -> {
            simulation.nodeState(task.getNodeId(), NodeState.NODE_DOWN);
            pass(30);
            assertThat(Counts.of(cluster.state(), simulation.service("shop_db" + name))
                            .getRunning())
                    .isZero();
            simulation.nodeState(task.getNodeId(), NodeState.NODE_READY);
            pass(1);
            assertThat(database().map(Task::getId))
                    .as("rule 5: a task that can run nowhere else is adopted")
                    .contains(task.getId());
        });
    }

    private void nodesUp() {
        cluster.state().nodes().keySet().forEach(id -> simulation.nodeState(id, NodeState.NODE_READY));
    }

    private void converge() {
        nodesUp();
        disks.registryAway = false;
        disks.targetAway = false;
        pass(30);
        deploy(true);
        pass(330);
        assertThat(database())
                .as(
                        "the database in the end: %s",
                        simulation.tasks("shop_db" + name).stream()
                                .map(Task::getStatus)
                                .toList())
                .isPresent();
        assertThat(Operations.active(cluster.state()))
                .as("the operations in the end")
                .noneMatch(StorageOperations::switches);
        assertThat(cluster.volume(VOLUME).getBackupFailure().getMessage())
                .as("rule 6: an owed backup is made")
                .isEmpty();
    }
}
