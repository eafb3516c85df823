package dev.muster.manager.storage;

import dev.muster.api.NodeState;
import dev.muster.api.ReceiveWork;
import dev.muster.api.ReportedVolume;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.VolumeListStatus;
import dev.muster.api.VolumeReport;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.simulation.SimulatedAgent;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.storage.SimulatedDisk.Copy;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The machine of a {@link SimulatedAgent}: its disk, the work on it, and what the managers are told about it. */
final class SimulatedHost implements SimulatedWork.Site {
    private final Simulation simulation;
    private final SimulatedDisks disks;

    /** The volumes that tasks or works have used since the boot. */
    final Set<String> used = new HashSet<>();

    /** By the id of the work. */
    private final Map<String, StorageReport> results = new HashMap<>();

    private final Map<String, ReportedVolume> sent = new TreeMap<>();
    private @Nullable VolumeListStatus sentStatus;

    /** Whether it has been another node before. */
    boolean rejoined;

    String node;
    SimulatedDisk disk;
    SimulatedDisk snapshot;

    /** The real disk, while {@link #disk} is only the directory on which it should be mounted. */
    @Nullable
    SimulatedDisk unmounted;

    /** Whether the present managers have had a report of its disk, from this node. */
    boolean heard;

    Instant silentUntil = Instant.MIN;

    /** Whether it does nothing, although the managers may take it for ready. */
    boolean frozen;

    /** Whether it has more volumes than a report takes. */
    boolean cut;

    SimulatedHost(StorageCluster cluster, SimulatedDisks disks, String node, SimulatedDisk disk) {
        this.disks = disks;

        this.simulation = cluster.simulation;
        this.node = node;
        this.disk = disk;
        this.snapshot = disk.snapshot();
    }

    SimulatedAgent agent() {
        return simulation.agent(node);
    }

    boolean isUp() {
        return simulation
                .state()
                .node(node)
                .filter(one -> one.getStatus().getState() == NodeState.NODE_READY)
                .isPresent();
    }

    void disconnect() {
        if (!NodeEligibility.unreachable(simulation.state().node(node))) {
            simulation.nodeState(node, NodeState.NODE_DOWN);
        }
    }

    /** Begins a session. */
    void connect() {
        simulation.node(node, one -> VolumeReports.registered(one.build()));
        simulation.nodeState(node, NodeState.NODE_READY);
        sent.clear();
        sentStatus = null;
        simulation.resumeAgent(node);
        report();
    }

    void boot(SimulatedDisk with) {
        if (!with.equals(this.disk)) {
            // A real node has a directory for each operation, so it never installs what an earlier one has left.
            with.copies.keySet().removeIf(place -> place.directory().equals(SimulatedDisk.Place.INCOMING));
        }
        agent().powerOff();
        used.clear();
        results.clear();
        disk = with;
        disk.readOnly = false;
        connect();
    }

    boolean needsRepair() {
        return !isUp() || unmounted != null || disk.readOnly;
    }

    /** Returns whether there was anything to do. */
    boolean repair() {
        boolean needed = needsRepair();
        if (unmounted != null || disk.readOnly) {
            boot(Objects.requireNonNullElse(unmounted, disk));
            unmounted = null;
        } else if (needed) {
            connect();
        }
        return needed;
    }

    boolean isLate() {
        return simulation.now().isBefore(silentUntil);
    }

    /** One second of the node. Any fault can come between the end of a work and its report. */
    void work(RandomGenerator random) {
        report();
        var assignments = StorageAssignments.of(simulation.state(), node);
        results.keySet().retainAll(assignments.stream().map(StorageWork::getId).toList());
        for (var work : assignments) {
            if (!work.hasSend()
                    && !results.containsKey(work.getId())
                    && random.nextBoolean()
                    && !waitsForSender(work)) {
                new SimulatedWork(this, work, simulation.now())
                        .run()
                        .ifPresent(result -> results.put(work.getId(), result));
            }
            work.getVolumesList().forEach(volume -> used.add(volume.getName()));
            var result = results.get(work.getId());
            if (result != null && !isLate() && random.nextInt(4) > 0) {
                report();
                StorageAssignments.reported(simulation.state(), node, result).ifPresent(simulation::replace);
            }
        }
    }

    private boolean waitsForSender(StorageWork work) {
        return work.getReceive().getMode() == ReceiveWork.Mode.STANDBY
                && disks.host(work.getReceive().getPeerId())
                        .filter(SimulatedHost::isLate)
                        .isPresent();
    }

    /** As the worker's {@code VolumeReporter} does. */
    void report() {
        if (isLate()) {
            return;
        }
        var status = VolumeListStatus.newBuilder()
                .setCut(cut)
                .setReadOnly(disk.readOnly)
                .build();
        var report = VolumeReport.newBuilder()
                .setStatus(status)
                .setWhole(!status.equals(sentStatus))
                .addAllDeleted(disk.tombstones);
        var names = new TreeSet<>(sent.keySet());
        names.addAll(used);
        disk.tombstones.forEach(tombstone -> names.add(tombstone.getName()));
        disk.copies.forEach((place, copy) -> {
            if (!cut || copy.generation() > 0 || !place.directory().isEmpty()) {
                names.add(place.volume());
            }
        });
        for (var name : names) {
            var found = disk.look(name);
            if (!found.equals(sent.put(name, found)) || report.getWhole()) {
                report.addVolumes(found);
            }
        }
        new VolumeReports(simulation.state(), node, simulation.now())
                .changes(report.build())
                .forEach(simulation::commit);
        if (report.getWhole()) {
            simulation.node(node, one -> one.setVolumeList(VolumeReports.status(report.build(), false)));
        }
        sentStatus = status;
        heard |= unmounted == null;
        disk.tombstones.clear();
    }

    @Override
    public String nodeId() {
        return node;
    }

    @Override
    public SimulatedDisk disk() {
        return disk;
    }

    @Override
    public Optional<SimulatedHost> peer(String nodeId) {
        return disks.host(nodeId).filter(SimulatedHost::isUp);
    }

    @Override
    public boolean pull(String image) {
        return disks.pull(node, image);
    }

    @Override
    public Optional<NavigableMap<Instant, Copy>> target() {
        return disks.targetAway ? Optional.empty() : Optional.of(disks.backups);
    }

    @Override
    public void backedUp(Instant at) {
        disks.unlisted.add(at);
    }

    @Override
    public void cloned(Copy copy) {
        report();
    }

    @Override
    public void installed(StorageWork work, Copy copy) {
        disks.installed(work.getOperationId());
    }

    @Override
    public void destroyed(Copy copy) {
        disks.destroyed(copy);
    }

    @Override
    public boolean uses(String volume) {
        return VolumeRecords.users(simulation.state(), List.of(volume), node).stream()
                .anyMatch(task -> agent().hasContainer(task.getId()));
    }

    /** The node's check before a start. A database that cannot write does not come up either. */
    boolean mayStart(Task task) {
        var state = simulation.state();
        // A cut list has the volumes that were checked.
        used.addAll(SlotVolumes.expected(state, task).keySet());
        return (!disk.readOnly
                        || TaskStates.extra(task)
                        || SlotVolumes.owned(state, task).isEmpty())
                && SlotVolumes.expected(state, task).entrySet().stream()
                        .allMatch(one -> DataCheck.of(one.getValue(), disk.look(one.getKey())) == DataCheck.OK);
    }

    @Override
    public String toString() {
        return node
                + (isUp() ? "" : " down")
                + (cut ? " cut" : "")
                + (disk.readOnly ? " read-only " : " ")
                + disk.copies
                + (unmounted == null ? "" : ", not mounted: " + unmounted.copies);
    }
}
