package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Hooks;
import dev.muster.api.ReceiveWork;
import dev.muster.api.RetireWork;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperations;
import dev.muster.api.StorageResponse;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.api.WorkVolume;
import dev.muster.manager.service.volume.VolumeRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What the nodes of a simulation have of one volume, and the rules that must hold for it. Data is the set of the numbered
 * writes that it has. A node that is down keeps its containers, as if only its daemon were away.
 */
final class SimulatedDisks {
    static final String VOLUME = "shop_data";
    static final String ONE_WRITER = "rule 1: a task holds its volume until it has ended";
    static final String NEWEST_COPY = "rule 2: the newest copy is never destroyed or passed over in silence";
    static final String REPLACEMENT =
            "rule 4: nothing stops before its replacement can start, and done means that it runs";

    /** Without a time if the record lists no backup yet. */
    private static final Pattern LOSS = Pattern.compile("gets (?:a backup,|.*?(\\S+Z)).*loses what was written after");

    private final StorageCluster cluster;
    private final List<Instant> writes = new ArrayList<>();

    /** The writes that were acknowledged, and whose loss no command has announced. */
    private final BitSet promised = new BitSet();

    /** By the id of a restore or a promotion: the time after which it has said that writes are lost. */
    private final Map<String, Instant> announced = new HashMap<>();

    /** By the node's id for the volume itself, with a suffix for a standby or an incoming copy. */
    private final Map<String, BitSet> directories = new HashMap<>();

    private final NavigableMap<Instant, BitSet> backups = new TreeMap<>();
    private final Set<String> pulled = new HashSet<>();
    private final Set<String> judged = new HashSet<>();
    boolean registryAway;
    boolean targetAway;

    SimulatedDisks(StorageCluster cluster) {
        this.cluster = cluster;
        cluster.simulation.agents().lacking((node, image) -> !pull(node, image));
        cluster.simulation.always(this::check);
    }

    /** The managers serve a shared image. */
    private boolean pull(String node, String image) {
        if (!registryAway || image.contains("@")) {
            pulled.add(node + image);
        }
        return pulled.contains(node + image);
    }

    void removeImages(String node) {
        pulled.removeIf(entry -> entry.startsWith(node));
    }

    /** Takes note of what a command has said. Returns the time of the data that it brings back. */
    Optional<Instant> announce(StorageResponse response) {
        var since = response.getWarningsList().stream()
                .flatMap(warning -> LOSS.matcher(warning).results())
                .map(found -> found.group(1) == null ? Instant.EPOCH : Instant.parse(found.group(1)))
                .findFirst();
        since.ifPresent(time -> response.getOperationsList().forEach(one -> announced.put(one.getId(), time)));
        return since;
    }

    private void check() {
        var state = cluster.state();
        for (var operation : state.operations().values()) {
            if (judged.add(operation.getId() + operation.getStep())) {
                judge(operation);
            }
        }
        for (var node : state.nodes().keySet()) {
            var writers = VolumeRecords.users(state, List.of(VOLUME), node).stream()
                    .filter(task -> !Hooks.isPreStart(task)
                            && !TaskStates.before(task.getStatus().getState(), TaskState.TASK_STARTING))
                    .toList();
            assertThat(writers).map(Task::getServiceName).as(ONE_WRITER).hasSizeLessThan(2);
            writers.stream().filter(TaskStates::active).forEach(_ -> write(node));
        }
    }

    private void write(String node) {
        var data = directories.computeIfAbsent(node, _ -> new BitSet());
        assertThat(missing(promised, data))
                .as(NEWEST_COPY + ": writes that " + node + " lacks")
                .isZero();
        data.set(writes.size());
        promised.set(writes.size());
        writes.add(cluster.simulation.now());
    }

    private static int missing(BitSet wanted, BitSet data) {
        var missing = (BitSet) wanted.clone();
        missing.andNot(data);
        return missing.cardinality();
    }

    private void judge(StorageOperation operation) {
        var state = cluster.state();
        if (operation.getRetire().getStandby() && !operation.getRetire().getSetAside()) {
            var home = read(cluster.volume(VOLUME).getHome());
            assertThat(missing(
                            read(standby(
                                    operation.getTo(), operation.getVolumes(0).getDirectory())),
                            home))
                    .as(NEWEST_COPY + ": writes that only a deleted standby copy has")
                    .isZero();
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

    /** Does a node's work, and reports it. */
    void finish(String node, StorageWork work) {
        var operation = cluster.state().operations().get(work.getOperationId());
        var incoming = node + "/" + operation.getId();
        var now = cluster.simulation.now();
        var error = targetAway && (work.hasBackup() || work.hasFetch()) ? "the target is away" : "";
        switch (error.isEmpty() ? work.getKindCase() : StorageWork.KindCase.KIND_NOT_SET) {
            case PREPARE ->
                error = work.getPrepare().getContainersMap().values().stream()
                                .allMatch(spec -> pull(node, spec.getImage()))
                        ? ""
                        : "the registry is away";
            case BACKUP -> backups.put(now, read(node));
            case FETCH -> {
                var newest = backups.floorEntry(
                        work.getFetch().hasNotAfter()
                                ? Timestamps.instant(work.getFetch().getNotAfter())
                                : now);
                error = newest == null ? "there is no backup" : "";
                directories.put(incoming, newest == null ? new BitSet() : newest.getValue());
            }
            case RECEIVE -> receive(node, work);
            case INSTALL ->
                install(node, work, work.getInstall().getStandby() ? promoted(node, work.getVolumes(0)) : incoming);
            case RETIRE -> retire(node, work.getRetire(), work.getVolumes(0));
            case SEND, PRUNE, KIND_NOT_SET -> {}
        }
        cluster.report(node, VOLUME, directories.containsKey(node));
        cluster.finish(node, work, error);
    }

    private void receive(String node, StorageWork work) {
        var data = read(work.getReceive().getPeerId());
        if (work.getReceive().getMode() == ReceiveWork.Mode.LAST) {
            directories.put(node, data);
        } else if (work.getReceive().getMode() == ReceiveWork.Mode.STANDBY) {
            var directory = standby(node, work.getVolumes(0).getDirectory());
            assertThat(missing(read(directory), data))
                    .as(NEWEST_COPY + ": writes that only an overwritten standby copy has")
                    .isZero();
            directories.put(directory, data);
        }
    }

    private void install(String node, StorageWork work, String copy) {
        var since = announced.getOrDefault(work.getOperationId(), Instant.MAX);
        for (int number = writes.size() - 1; number >= 0 && !writes.get(number).isBefore(since); number--) {
            promised.clear(number);
        }
        directories.put(node, read(copy));
        directories.remove(copy);
    }

    private void retire(String node, RetireWork work, WorkVolume volume) {
        if (!volume.getAside().isEmpty()) {
            directories.put(
                    promoted(node, volume), read(work.getStandby() ? standby(node, volume.getDirectory()) : node));
        }
        if (work.getStandby()) {
            directories.keySet().removeAll(List.of(standby(node, 0), standby(node, 1)));
        } else if (work.getInstalledBy().isEmpty()) {
            directories.remove(node);
        }
    }

    private BitSet read(String directory) {
        return (BitSet) directories.getOrDefault(directory, new BitSet()).clone();
    }

    private static String promoted(String node, WorkVolume volume) {
        return volume.getAside().isEmpty() ? standby(node, volume.getDirectory()) : node + "/" + volume.getAside();
    }

    private static String standby(String node, int directory) {
        return node + "/standby" + directory;
    }
}
