package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.StorageOperation;
import dev.muster.api.StorageResponse;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.VolumeOwner;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.SimulatedDisk.Copy;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** All the data of a simulation, and the rules that must hold for it. Data is the set of the numbered writes that it has. */
final class SimulatedDisks {
    static final String VOLUME = "shop_data";

    /** The database's second volume, which has no copies. */
    static final String LOGS = "shop_logs";

    /** The plain volume of the numbered replicas. */
    static final String MEMBERS = "members";

    static final String OWN_SLOT = "no slot runs on the data of another";
    static final String NEVER_EMPTY = "no numbered replica starts without its recorded data";
    static final String ONE_WRITER = "rule 1: a task holds its volume until it has ended";
    static final String NEWEST_COPY = "rule 2: the newest copy is never destroyed or passed over in silence";
    static final String REPLACEMENT =
            "rule 4: nothing stops before its replacement can start, and done means that it runs";

    /** Without a time if the record lists no backup yet. */
    private static final Pattern LOSS = Pattern.compile(
            "^volume (\\S+) (?:gets (?:a backup,|.*?(\\S+Z)).*loses what was written after|.*it starts empty)");

    private record Write(long slot, Instant at) {}

    /** A command has said that the writes since a time are lost. That does not excuse the loss of those to keep. */
    private record Loss(String volume, Instant since, BitSet keep) {}

    private final StorageCluster cluster;
    private final List<Write> writes = new ArrayList<>();

    /** By volume: the writes that were acknowledged, and whose loss no command has announced. */
    private final Map<String, BitSet> promised = new HashMap<>();

    /** By the id of a restore or a promotion. */
    private final Map<String, List<Loss>> announced = new HashMap<>();

    private final Set<String> pulled = new HashSet<>();
    private final Set<String> judged = new HashSet<>();

    /** Without those that are lost. */
    final List<SimulatedHost> hosts = new ArrayList<>();

    final Set<Long> recordedMembers = new HashSet<>();
    final NavigableMap<Instant, Copy> backups = new TreeMap<>();

    /** The backups that the present managers have never had in the record. */
    final Set<Instant> unlisted = new HashSet<>();

    /** Writes that were given up, and that an old disk has brought back. */
    private final BitSet revived = new BitSet();

    /** Copies whose generations do not show that they are newer: a clone's, and those of a node that restored managers have overtaken. */
    final Set<Copy> unordered = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The user had to compare these copies himself, or could not know of them. */
    final Set<Copy> compared = Collections.newSetFromMap(new IdentityHashMap<>());

    private ClusterState restored = ClusterState.EMPTY;
    private BitSet advised = new BitSet();
    boolean registryAway;
    boolean targetAway;

    SimulatedDisks(StorageCluster cluster) {
        this.cluster = cluster;
        for (var id : cluster.state().nodes().keySet()) {
            hosts.add(new SimulatedHost(cluster, this, id, new SimulatedDisk()));
        }
        cluster.simulation
                .agents()
                .lacking((node, image) -> !pull(node, image))
                .starting(task -> host(task.getNodeId()).orElseThrow().mayStart(task));
        cluster.simulation.always(this::check);
    }

    Optional<SimulatedHost> host(String node) {
        return hosts.stream().filter(host -> host.node.equals(node)).findFirst();
    }

    /** Lets seconds pass, in which nodes that are up finish some of their work. */
    void pass(int seconds, RandomGenerator random) {
        for (int second = 0; second < seconds; second++) {
            cluster.simulation.run(Duration.ofSeconds(1));
            hosts.stream().filter(host -> host.isUp() && !host.frozen).forEach(host -> host.work(random));
        }
        cluster.simulation.settle();
    }

    Volume record() {
        return cluster.state().volumes().getOrDefault(VOLUME, Volume.getDefaultInstance());
    }

    /** The managers serve a shared image. */
    boolean pull(String node, String image) {
        if (!registryAway || image.contains("@")) {
            pulled.add(node + image);
        }
        return pulled.contains(node + image);
    }

    void removeImages(String node) {
        pulled.removeIf(entry -> entry.startsWith(node));
    }

    /** Takes note of the losses that a command has announced. */
    void announce(StorageResponse response, BitSet keep) {
        var losses = response.getWarningsList().stream()
                .flatMap(warning -> LOSS.matcher(warning).results())
                .map(found -> new Loss(
                        found.group(1), found.group(2) == null ? Instant.EPOCH : Instant.parse(found.group(2)), keep))
                .toList();
        response.getOperationsList().forEach(one -> announced.put(one.getId(), losses));
    }

    /** The first advice may lose nothing of which there is a copy, whatever it announces. */
    void advised(Supplier<StorageResponse> command) {
        var before = cluster.state().volumes().values();
        var response = command.get();
        // An outdated volume on which a task has run has writes of its own, so no advice keeps all.
        before.forEach(volume -> copy(volume.getHome(), Place.of(volume.getName()))
                .filter(home -> DataCheck.of(volume.getVersion(), home.version()) == DataCheck.OLDER)
                .ifPresent(home -> promised(volume.getName())
                        .andNot(without(
                                home.writes(), existing(_ -> true, _ -> true, (_, copy) -> !copy.equals(home))))));
        advised = known(
                true,
                (place, copy) ->
                        (place.equals(Place.of(VOLUME)) && !compared.contains(copy)) || isRecorded(place, copy));
        announce(response, advised);
    }

    /** What the listed backups and a usable standby copy have. */
    BitSet atHand() {
        var standby = record().getStandby();
        return existing(
                at -> !unlisted.contains(at),
                host -> host.node.equals(standby.getNodeId()) && !host.needsRepair() && !host.isLate(),
                (place, _) -> place.equals(Place.standby(VOLUME, standby.getDirectory())));
    }

    void installed(String operation) {
        for (var loss : announced.getOrDefault(operation, List.of())) {
            for (int number = writes.size() - 1;
                    number >= 0 && !writes.get(number).at().isBefore(loss.since());
                    number--) {
                if (!loss.keep().get(number)) {
                    promised(loss.volume()).clear(number);
                }
            }
        }
    }

    void managersRestored() {
        restored = cluster.state();
        // They cannot know what was given up, or was reported as diverged.
        var all = new BitSet();
        all.set(0, writes.size());
        revived.or(without(all, promised(VOLUME)));
        advised = new BitSet();
        unlisted.addAll(backups.keySet());
        hosts.forEach(host -> host.heard = false);
    }

    /** Restored managers cannot know that a volume was deleted and made anew since. */
    private boolean isRecorded(Place place, Copy copy) {
        var volume = cluster.state().volumes().getOrDefault(place.volume(), Volume.getDefaultInstance());
        return !unordered.contains(copy)
                && (restored.nodes().isEmpty() || volume.getVersion().getId().equals(copy.id()));
    }

    BitSet promised(String volume) {
        return promised.computeIfAbsent(volume, _ -> new BitSet());
    }

    /**
     * The writes of which there is a copy that the managers could know of. They list the target only with a backup, and of the
     * nodes that have yet to report they wait only for the home and the standby node.
     */
    private BitSet known(boolean awaitsStandby, BiPredicate<Place, Copy> ofCopy) {
        return existing(at -> !unlisted.contains(at), host -> isKnown(host, awaitsStandby), ofCopy);
    }

    private boolean isKnown(SimulatedHost host, boolean awaitsStandby) {
        return host.heard
                || host.node.equals(record().getHome())
                || (awaitsStandby
                        && host.node.equals(record().getStandby().getNodeId())
                        && host.unmounted == null
                        && !NodeEligibility.unreachable(cluster.state().node(host.node)));
    }

    private BitSet existing(
            Predicate<Instant> ofBackup, Predicate<SimulatedHost> ofHost, BiPredicate<Place, Copy> ofCopy) {
        var all = new BitSet();
        backups.forEach((at, copy) -> {
            if (ofBackup.test(at)) {
                all.or(copy.writes());
            }
        });
        for (var host : hosts.stream().filter(ofHost).toList()) {
            for (var disk : List.of(host.disk, Objects.requireNonNullElse(host.unmounted, host.disk))) {
                disk.copies.forEach((place, copy) -> {
                    if (!place.directory().equals(Place.INCOMING) && ofCopy.test(place, copy)) {
                        all.or(copy.writes());
                    }
                });
            }
        }
        return all;
    }

    void revived(Copy copy) {
        revived.or(without(copy.writes(), promised(VOLUME)));
    }

    /** Judges a copy that a node has just overwritten or deleted. */
    void destroyed(Copy copy) {
        requireNone(
                without(without(copy.writes(), revived), existing(_ -> true, _ -> true, (_, _) -> true)),
                "only a destroyed standby copy had");
    }

    private void check() {
        if (restored.nodes().isEmpty()) {
            assertThat(record().hasDivergence())
                    .as("only restored managers find diverged data")
                    .isFalse();
        }
        record().getBackupsList().forEach(backup -> unlisted.remove(Timestamps.instant(backup.getAt())));
        var state = cluster.state();
        VolumeRecords.named(state, MEMBERS)
                .flatMap(VolumeOwner::of)
                .filter(owner -> owner.service().equals(MEMBERS))
                .forEach(owner -> recordedMembers.add(Long.valueOf(owner.slot())));
        for (var operation : state.operations().values()) {
            if (judged.add(operation.getId() + operation.getStep())) {
                judge(operation);
            }
        }
        for (var host : hosts) {
            if (!isKnown(host, true)
                    && record().getIssued()
                            > restored.volumes().getOrDefault(VOLUME, record()).getIssued()) {
                unordered.addAll(Objects.requireNonNullElse(host.unmounted, host.disk)
                        .copies
                        .values());
            }
            if (host.unmounted != null) {
                host.unmounted.copies.values().forEach(this::revived);
            }
            var tasks = state.tasksByNode(host.node).values().stream()
                    .filter(task -> TaskStates.reached(task, TaskState.TASK_STARTING) && !TaskStates.ended(task))
                    .toList();
            var used = new HashSet<String>();
            for (var task : tasks) {
                if (Hooks.isPreStart(task) || !host.agent().hasContainer(task.getId())) {
                    continue;
                }
                for (var volume : VolumeRecords.names(state.revision(task), task.getSlot())
                        .toList()) {
                    if (TaskStates.active(task) && !host.disk.readOnly) {
                        write(host, volume, task);
                    }
                    assertThat(used.add(volume))
                            .as("%s: %s on %s", ONE_WRITER, volume, host.node)
                            .isTrue();
                }
            }
        }
    }

    private void write(SimulatedHost host, String volume, Task task) {
        long slot = task.getSlot();
        var copy = host.disk.copies.computeIfAbsent(
                Place.of(volume), _ -> new Copy("id" + writes.size(), 0, new BitSet(), ""));
        var lacking = without(promised(volume), copy.writes());
        host.used.add(volume);
        if (volume.equals(MEMBERS)) {
            assertThat(copy.writes().isEmpty()
                            && recordedMembers.contains(slot)
                            && restored.nodes().isEmpty())
                    .as("%s: slot %d on %s", NEVER_EMPTY, slot, host.node)
                    .isFalse();
            assertThat(
                            copy.writes().isEmpty()
                                    ? slot
                                    : writes.get(copy.writes().nextSetBit(0)).slot())
                    .as("%s: %s", OWN_SLOT, host.node)
                    .isEqualTo(slot);
        } else if (!lacking.isEmpty()) {
            promised(volume).andNot(lacking);
            // A task that has its node in the restored state does not pass the scheduler again.
            var known =
                    known(restored.task(task.getId()).filter(TaskStates::holds).isEmpty(), this::isRecorded);
            var kept = existing(_ -> true, _ -> true, (_, _) -> true);
            kept.and(advised);
            known.or(kept);
            lacking.and(known);
            // Diverged data is not passed over in silence: the status fails.
            if (!cluster.state()
                    .volumes()
                    .getOrDefault(volume, Volume.getDefaultInstance())
                    .hasDivergence()) {
                requireNone(lacking, volume + " on " + host.node + " lacks");
            }
        }
        host.disk.copies.put(Place.of(volume), copy.with(writes.size()));
        promised(volume).set(writes.size());
        writes.add(new Write(slot, cluster.simulation.now()));
    }

    static void requireNone(BitSet lost, String which) {
        assertThat(lost.cardinality())
                .as("%s: %s the writes %d to %d", NEWEST_COPY, which, lost.nextSetBit(0), lost.length() - 1)
                .isZero();
    }

    static BitSet without(BitSet all, BitSet some) {
        var rest = (BitSet) all.clone();
        rest.andNot(some);
        return rest;
    }

    private Optional<Copy> copy(String node, Place place) {
        return host(node).map(host -> host.disk.copies.get(place));
    }

    private void judge(StorageOperation operation) {
        var state = cluster.state();
        if (operation.getRetire().getStandby() && !operation.getRetire().getSetAside()) {
            var order = operation.getVolumes(0);
            var home = copy(record().getHome(), Place.of(VOLUME))
                    .filter(copy -> DataCheck.of(record().getVersion(), copy.version()) == DataCheck.OK);
            copy(operation.getTo(), Place.standby(VOLUME, order.getDirectory()))
                    .filter(copy -> copy.generation() == order.getGeneration()
                            && copy.id().equals(home.orElse(copy).id()))
                    .ifPresent(copy -> requireNone(
                            without(
                                    without(copy.writes(), revived),
                                    home.orElse(copy).writes()),
                            "only a deleted standby copy has"));
        }
        if (operation.getStep() == StorageOperation.Step.STOPPING) {
            VolumeRecords.users(state, List.of(VOLUME), operation.getFrom()).stream()
                    .filter(task -> TaskStates.runs(task) && !TaskStates.extra(task))
                    .map(task -> state.revision(task).getTask().getContainer().getImage())
                    .forEach(image -> assertThat(pull(operation.getTo(), image))
                            .as(REPLACEMENT)
                            .isTrue());
        }
        if (operation.getStep() == StorageOperation.Step.DONE && StorageOperations.switches(operation)) {
            var slots = VolumeGroup.uses(state).getOrDefault(VOLUME, List.of());
            assertThat(slots)
                    .as(REPLACEMENT)
                    .allMatch(use -> use.tasks().stream().noneMatch(TaskStates::active)
                            || use.tasks().stream().anyMatch(TaskStates::up));
        }
    }
}
