package dev.muster.manager.simulation.faults;

import dev.muster.api.Assignment;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.VolumeReport;
import dev.muster.manager.node.dispatcher.DispatcherDriver;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.simulation.Containers;
import dev.muster.manager.storage.SimulatedDisk;
import dev.muster.manager.storage.SimulatedWork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Does the work on the volumes of a {@link Machine}, and reports it in the session of its agent. Its disk never fails. */
final class SimulatedVolumes implements SimulatedWork.Site {
    private final WorkerProcess worker;
    private final LossRule loss;
    private final Function<String, Optional<SimulatedVolumes>> senders;
    private final SimulatedDisk disk = new SimulatedDisk();
    /** By the id of the work. */
    private final Map<String, StorageReport> results = new TreeMap<>();

    // What it has said in this session.
    private String session = "";
    private @Nullable VolumeReport listed;
    private boolean calling;

    /** @param senders gives the volumes of a node whose daemon this one reaches */
    SimulatedVolumes(
            WorkerProcess worker,
            Containers containers,
            LossRule loss,
            Function<String, Optional<SimulatedVolumes>> senders) {
        this.worker = worker;
        this.loss = loss;
        this.senders = senders;
        containers.observe((one, _) -> {
            if (one.host().equals(worker.nodeId())) {
                mount(one.task());
            }
        });
    }

    private void mount(Task task) {
        HomeVolumes.of(worker.revision(task), task.getSlot()).forEach(name -> disk.mount(name, task.getId()));
    }

    /** Does the assigned work, and tells the managers one thing that they do not know: the volumes before a result. */
    void pass() {
        var assignments = worker.assigned().values().stream()
                .filter(item -> item.hasStorageWork()
                        && !item.getStorageWork().hasSend()
                        && !item.getStorageWork().hasStandby())
                .map(Assignment::getStorageWork)
                .toList();
        results.keySet().retainAll(assignments.stream().map(StorageWork::getId).toList());
        for (var work : assignments) {
            if (!results.containsKey(work.getId())) {
                new SimulatedWork(this, work, worker.now())
                        .run()
                        .ifPresent(result -> results.put(work.getId(), result));
            }
        }
        var id = worker.sessionId();
        if (!id.equals(session)) {
            session = id;
            listed = null;
            calling = false;
        }
        if (calling || id.isEmpty()) {
            return;
        }
        var report = VolumeReport.newBuilder()
                .setWhole(true)
                .addAllVolumes(disk.list())
                .build();
        if (!report.equals(listed)) {
            listed = report;
            call(dispatcher -> dispatcher.reportVolumes(worker.nodeId(), id, report));
        } else if (!results.isEmpty()) {
            var all = List.copyOf(results.values());
            call(dispatcher -> all.forEach(result -> dispatcher.reportWork(worker.nodeId(), id, result)));
        }
    }

    private void call(Consumer<DispatcherDriver> call) {
        calling = true;
        worker.call(call, () -> calling = false);
    }

    @Override
    public String nodeId() {
        return worker.nodeId();
    }

    @Override
    public SimulatedDisk disk() {
        return disk;
    }

    @Override
    public Optional<SimulatedVolumes> peer(String nodeId) {
        return senders.apply(nodeId);
    }

    @Override
    public void cloned(SimulatedDisk.Copy copy) {
        loss.copied(copy.version());
    }

    @Override
    public void installed(StorageWork work, SimulatedDisk.Copy copy) {
        if (work.getInstall().getStandby()) {
            loss.promoted(copy.version());
        }
    }
}
