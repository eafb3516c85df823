package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Blob;
import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.SharedImage;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageResponse;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.state.query.Counts;
import dev.muster.manager.storage.HostFaults.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/**
 * One seeded life of a stack with a database and an application, through the real control API and loops. Users rename,
 * release, move, restore and promote without waiting for each other, while nodes, the registry and the target come and go.
 * Hosts suffer {@link HostFaults}, and an {@link AdvisedOperator} brings the database back.
 */
final class DataSimulation {
    private static final int EVENTS = 120;
    private static final int SHOWN_EVENTS = Integer.getInteger("muster.journal", 40);
    private static final int MAX_ADVICE = 8;
    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final List<String> IMAGES = List.of("postgres:1", "postgres:2", "postgres@" + DIGEST);

    private final SplittableRandom random;
    private final StorageCluster cluster;
    private final Simulation simulation;
    private final SimulatedDisks disks;
    private final Control control;
    private final HostFaults hosts;
    private final List<Fault> faults;
    private final List<String> journal = new ArrayList<>();
    private final SimulatedShop shop;

    /** With a few kinds of faults, so that each kind happens often and meets the others. */
    DataSimulation(long seed) {
        this(
                seed,
                UnaryOperator.identity(),
                new SplittableRandom(-seed)
                        .ints(Math.floorMod(seed, 4) * 2L, 0, Fault.values().length)
                        .mapToObj(List.of(Fault.values())::get)
                        .toList());
    }

    DataSimulation(long seed, UnaryOperator<ControlLoop> plant, List<Fault> faults) {
        this.faults = faults;
        this.random = new SplittableRandom(seed);
        this.simulation = new Simulation(seed, plant);
        this.cluster = new StorageCluster(simulation, seed);
        this.disks = new SimulatedDisks(cluster);
        this.hosts = new HostFaults(cluster, disks, random);

        this.control = simulation.control();
        this.shop = new SimulatedShop(simulation, control, disks, IMAGES.getFirst(), random.nextInt(3) == 0);
        simulation
                .agents()
                .times(Duration.ofSeconds(1), Duration.ofSeconds(8))
                .image("migrate", new Behaviour.Ends(Duration.ofSeconds(3), TaskState.TASK_COMPLETE));
        simulation.put(SharedImage.newBuilder()
                .setId(DIGEST)
                .addBlobs(Blob.newBuilder().setDigest(DIGEST))
                .build());
    }

    /** Throws at the first broken rule, with the events so far. */
    void run() {
        try {
            disks.hosts.forEach(SimulatedHost::connect);
            if (!faults.isEmpty() && random.nextBoolean()) {
                shop.deployMembers();
            }
            shop.deploy(true);
            pass(20);
            hosts.snapshot();
            for (int event = 0; event < EVENTS; event++) {
                try {
                    if (!faults.isEmpty() && random.nextInt(7) == 0) {
                        suffer(pick(faults));
                    } else {
                        act();
                    }
                } catch (ControlFailure refusal) {
                    journal.add("    refused: " + refusal.text());
                }
                pass(random.nextInt(3) == 0 ? 0 : random.nextInt(15));
            }
            converge();
        } catch (AssertionError broken) {
            journal.add(simulation.now() + " the disks:");
            disks.hosts.forEach(host -> journal.add("    " + host));
            throw new AssertionError(
                    broken.getMessage() + "\n"
                            + String.join(
                                    "\n", journal.subList(Math.max(0, journal.size() - SHOWN_EVENTS), journal.size())),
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
        var host = pick(disks.hosts);
        var node = host.node;
        var kind = pick(List.of(Event.values()));
        journal.add(simulation.now() + " " + kind + " " + node);
        switch (kind) {
            case RENAME -> rename();
            case DEPLOY_ANEW -> {
                shop.removeStack();
                shop.deploy(true);
            }
            case RELEASE -> {
                shop.release++;
                shop.image = random.nextInt(3) == 0 ? pick(IMAGES) : shop.image;
                shop.deploy(true);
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
            case NODE_DOWN -> host.disconnect();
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
            case CRASH -> {
                shop.database().ifPresent(simulation::crash);
                cluster.state().tasksByNode(node).values().stream()
                        .filter(task -> task.getServiceName().equals(SimulatedDisks.MEMBERS) && TaskStates.up(task))
                        .forEach(simulation::crash);
            }
            case SNAPSHOT -> hosts.snapshot();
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
        CRASH,
        SNAPSHOT
    }

    private void suffer(Fault fault) {
        var host = hosts.victim(fault, pick(disks.hosts));
        journal.add(simulation.now() + " " + fault + " " + host.node);
        switch (fault) {
            case OLD_HOME_DISK, OLD_STANDBY_DISK -> hosts.oldDisk(host);
            case MISSING_DISK -> hosts.toggleMount(host);
            case READ_ONLY_DISK -> hosts.readOnly(host);
            case CLONE, EQUAL_NAME -> hosts.copy(host, fault == Fault.EQUAL_NAME);
            case REJOIN -> hosts.rejoin(host);
            case LOST_HOST -> hosts.loseAndForgetMember(host);
            case LATE_REPORTS -> host.silentUntil = simulation.now().plusSeconds(random.nextInt(90));
            case CUT_REPORTS -> host.cut = !host.cut;
            case DELETION -> {
                for (int left = random.nextInt(1, 3); left > 0; left--) {
                    delete();
                }
            }
            case OLD_MANAGERS, OLD_MANAGERS_AND_DISK -> {
                if (fault == Fault.OLD_MANAGERS_AND_DISK) {
                    hosts.oldDisk(host);
                }
                hosts.restoreManagers(() -> pass(random.nextInt(5)));
                shop.deploy(true);
            }
        }
        if (random.nextBoolean()) {
            repair();
        }
    }

    private void delete() {
        var home = shop.quietDatabase().flatMap(task -> disks.host(task.getNodeId()));
        // Tasks rightly wait for a host that is down and has a volume of that name too.
        if (home.isEmpty()
                || disks.hosts.stream()
                        .anyMatch(host -> !host.isUp()
                                && host.disk.look(SimulatedDisks.LOGS).hasVersion())) {
            return;
        }
        shop.removeStack();
        shop.hasDeleted = true;
        pass(12);
        for (var volume : List.of(VOLUME, SimulatedDisks.LOGS)) {
            home.get().disk.remove(volume);
            disks.promised(volume).clear();
        }
        // A former standby node may still have to delete its copy.
        disks.hosts.stream()
                .filter(SimulatedHost::needsRepair)
                .forEach(host -> host.disk.copies.values().forEach(disks::revived));
        home.get().report();
        journal.add(simulation.now() + " deleted on " + home.get().node);
        pass(random.nextInt(3) * 5);
        disks.registryAway = false;
        shop.deploy(true);
        assertThat(awaitDatabase())
                .as("a volume that was removed starts empty, without a question")
                .isTrue();
        pass(random.nextInt(30));
    }

    /** Follows the advice until the database runs. */
    private void repair() {
        disks.registryAway = false;
        disks.targetAway = false;
        var operator = new AdvisedOperator(cluster, disks, journal);
        for (int step = 0; !awaitDatabase(); step++) {
            assertThat(step).as(AdvisedOperator.WAY_OUT).isLessThan(MAX_ADVICE);
            if (simulation
                    .service(shop.databaseName())
                    .getPreStart()
                    .getErr()
                    .matches(".*(task ended as|node was lost).*|.*did not start within 10m0s")) {
                // A pre_start step that lost its image or its node is only repeated by a deploy. The agents do not say
                // why one waits.
                shop.deploy(true);
                if (awaitDatabase()) {
                    return;
                }
            }
            operator.follow(shop.databaseName());
        }
    }

    private boolean awaitDatabase() {
        for (int second = 0; second < 100; second += 2) {
            pass(2);
            if (shop.database().isPresent()) {
                return true;
            }
        }
        return false;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void pass(int seconds) {
        disks.pass(seconds, random);
    }

    private void rename() {
        shop.name++;
        assertThatThrownBy(() -> shop.deploy(false))
                .as(SimulatedDisks.ONE_WRITER)
                .hasMessageContaining("--prune");
        shop.deploy(true);
    }

    private void changePolicy() {
        var task = shop.quietDatabase().map(Task::getId);
        boolean owed = disks.record().hasBackupFailure();
        shop.policy = pick(List.of(
                Map.of(VolumeLabels.BACKUP.key(), "@yearly", VolumeLabels.STANDBY.key(), "10s"),
                Map.of(VolumeLabels.BACKUP.key(), "* * * * *", VolumeLabels.STANDBY.key(), "5m"),
                Map.of(VolumeLabels.BACKUP.key(), "* * * * *", VolumeLabels.STANDBY.key(), "10s"),
                Map.of(VolumeLabels.BACKUP.key(), "* * * * *")));
        shop.deploy(true);
        simulation.run(Duration.ofSeconds(10));
        task.ifPresent(id -> assertThat(shop.database().map(Task::getId))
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
            disks.announce(
                    cluster.calls.restore(
                            request.setAt(Timestamps.of(simulation.now().minusSeconds(random.nextInt(200))))
                                    .build()),
                    new BitSet());
        } else {
            requireNewest(cluster.calls.restore(request.build()));
        }
    }

    private void requireNewest(StorageResponse response) {
        boolean lost = response.getOperationsList().stream().anyMatch(StorageOperation::getHomeLost);
        disks.announce(response, lost ? disks.atHand() : new BitSet());
    }

    private void awaitDaemon() {
        shop.quietDatabase().ifPresent(task -> {
            var host = disks.host(task.getNodeId()).orElseThrow();
            host.disconnect();
            pass(30);
            assertThat(Counts.of(cluster.state(), simulation.service(shop.databaseName()))
                            .getRunning())
                    .isZero();
            host.connect();
            pass(1);
            assertThat(shop.database().map(Task::getId))
                    .as("rule 5: a task that can run nowhere else is adopted")
                    .contains(task.getId());
        });
    }

    private void nodesUp() {
        disks.hosts.stream().filter(host -> !host.isUp()).forEach(SimulatedHost::connect);
    }

    private void converge() {
        nodesUp();
        disks.registryAway = false;
        disks.targetAway = false;
        pass(30);
        shop.deploy(true);
        repair();
        pass(330);
        assertThat(shop.database())
                .as(
                        "the database in the end: %s",
                        simulation.tasks(shop.databaseName()).stream()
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
