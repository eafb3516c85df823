package dev.muster.manager.simulation.faults;

import dev.muster.api.Assignment;
import dev.muster.api.DataVersion;
import dev.muster.api.Ids;
import dev.muster.api.ReceiveWork;
import dev.muster.api.ReportedVolume;
import dev.muster.api.RetireWork;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.VolumeReport;
import dev.muster.api.WorkVolume;
import dev.muster.manager.node.dispatcher.DispatcherDriver;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.simulation.Containers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The local volumes of a {@link Machine}, as far as standby copies, promotions and moves need them. Its disk never fails. */
final class SimulatedVolumes {
    private final WorkerProcess worker;
    private final LossRule loss;
    private final Function<String, Optional<SimulatedVolumes>> senders;
    private final Map<String, ReportedVolume.Builder> disk = new TreeMap<>();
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
        worker.assigned().values().stream()
                .filter(item -> item.getRevision().getId().equals(Ids.revision(task)))
                .flatMap(item -> HomeVolumes.of(item.getRevision(), task.getSlot()).stream())
                .filter(name -> !volume(name).hasVersion())
                .forEach(name ->
                        put(name, DataVersion.newBuilder().setId(task.getId()).build()));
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
        assignments.forEach(work -> results.computeIfAbsent(work.getId(), _ -> run(work)));
        var id = worker.sessionId();
        if (!id.equals(session)) {
            session = id;
            listed = null;
            calling = false;
        }
        if (calling || id.isEmpty()) {
            return;
        }
        var list = VolumeReport.newBuilder().setWhole(true);
        disk.values().forEach(list::addVolumes);
        var report = list.build();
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

    private StorageReport run(StorageWork work) {
        var report = StorageReport.newBuilder().setWorkId(work.getId());
        for (var one : work.getVolumesList()) {
            var name = one.getName();
            switch (work.getKindCase()) {
                case RECEIVE ->
                    senders.apply(work.getReceive().getPeerId())
                            .filter(sender -> sender.volume(name).hasVersion())
                            .ifPresentOrElse(
                                    sender -> receive(sender, work.getReceive().getMode(), one, report),
                                    () -> report.setError("the sender is away"));
                case INSTALL -> {
                    var copy = volume(name).getStandbyMap().get(one.getDirectory());
                    if (copy != null) {
                        volume(name).removeStandby(one.getDirectory());
                        loss.promoted(copy);
                        install(one, copy, report);
                    } else {
                        report.setError("there is no standby copy");
                    }
                }
                case RETIRE -> retire(work.getRetire(), one);
                case ADOPT -> report.putVersions(name, advance(one));
                case PREPARE, STANDBY, SEND, BACKUP, FETCH, PRUNE, KIND_NOT_SET -> {}
            }
        }
        return report.build();
    }

    private void receive(SimulatedVolumes sender, ReceiveWork.Mode mode, WorkVolume one, StorageReport.Builder report) {
        if (mode == ReceiveWork.Mode.STANDBY) {
            var version = sender.advance(one);
            loss.copied(version);
            volume(one.getName()).putStandby(one.getDirectory(), version);
            report.putVersions(one.getName(), version);
        } else if (mode == ReceiveWork.Mode.LAST) {
            install(one, sender.volume(one.getName()).getVersion(), report);
        }
    }

    private void install(WorkVolume one, DataVersion copy, StorageReport.Builder report) {
        var version = copy.toBuilder().setGeneration(one.getGeneration()).build();
        put(one.getName(), version);
        report.putVersions(one.getName(), version);
    }

    private DataVersion advance(WorkVolume one) {
        var version = volume(one.getName()).getVersionBuilder();
        return version.setGeneration(Math.max(version.getGeneration() + 1, one.getGeneration()))
                .build();
    }

    private void retire(RetireWork order, WorkVolume one) {
        var volume = volume(one.getName());
        if (order.getStandby()) {
            volume.clearStandby();
        } else if (volume.hasVersion()
                && (one.getGeneration() == 0 || volume.getVersion().getGeneration() <= one.getGeneration())) {
            volume.putAside(one.getAside(), volume.getVersion()).clearVersion().clearContent();
        }
    }

    private void put(String name, DataVersion version) {
        volume(name).setContent(ReportedVolume.Content.FILLED).setVersion(version);
    }

    private ReportedVolume.Builder volume(String name) {
        return disk.computeIfAbsent(name, _ -> ReportedVolume.newBuilder().setName(name));
    }
}
