package dev.muster.manager.service.volume;

import dev.muster.api.DataPlace;
import dev.muster.api.Explained;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Services may share data, as a web server and its job do. But if two run the same {@link Server}, one of them waits.
 * Only a node knows the image, so the tasks of services that share data get ready first. Pure.
 */
public final class RivalWriters {
    /** Bounds the work for one task, also if thousands of services name the same data. */
    private static final int MAX_OTHERS = 64;

    private RivalWriters() {}

    /** Another service with a single task on this data. */
    private record Sharer(Service service, DataMount data) {}

    public static boolean arePossible(ClusterState state, Service service) {
        return sharers(state, service).findAny().isPresent();
    }

    private static Stream<Sharer> sharers(ClusterState state, Service service) {
        return guarded(state, service)
                .flatMap(data -> state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, data.name())).values().stream()
                        .limit(MAX_OTHERS)
                        .filter(other -> !other.getId().equals(service.getId()))
                        .filter(other ->
                                guarded(state, other).anyMatch(its -> its.name().equals(data.name())))
                        .map(other -> new Sharer(other, data)));
    }

    private static Stream<DataMount> guarded(ClusterState state, Service service) {
        return DataMount.of(state, service, 1).stream()
                .filter(data ->
                        !service.getPendingDelete() && !Replicas.isJob(service.getSpec()) && data.isGuarded(service));
    }

    /** Why a task that is desired READY must not start. {@link Explained#NONE} while a node has yet to report. */
    public static Optional<Explained> against(ClusterState state, Service service, Task task) {
        var sharers = sharers(state, service).toList();
        // A task that takes over from one of its own service adds no server.
        var former = state.task(task.getReplaces()).filter(SlotVolumes::hasRun);
        if (sharers.isEmpty()
                || former.filter(one -> one.getRevision() == task.getRevision()).isPresent()) {
            return Optional.empty();
        }
        if (!isPrepared(task)) {
            return Optional.of(Explained.NONE);
        }
        var server = Server.of(state, task);
        if (server.isEmpty() || server.equals(former.flatMap(one -> Server.of(state, one)))) {
            return Optional.empty();
        }
        return sharers.stream()
                .filter(sharer -> server.get().isOn(sharer.data()))
                .flatMap(sharer -> against(state, service, task, sharer).stream())
                .findFirst();
    }

    private static Optional<Explained> against(ClusterState state, Service service, Task task, Sharer sharer) {
        var other = sharer.service();
        var data = sharer.data();
        var all = tasks(state, other, task);
        var wanted = all.stream().filter(one -> !TaskStates.stopRequested(one)).toList();
        var server = Server.of(state, task);
        Predicate<Task> runsIt = one -> Server.of(state, one).equals(server);
        var same = Stream.concat(wanted.stream(), lastRun(all).stream())
                .filter(runsIt)
                .toList();
        var own = tasks(state, service, task).stream().filter(runsIt).toList();
        boolean mayComeHere = GlobalWriters.mayRunOn(state, other, task.getNodeId());
        boolean sameFiles = data.isShared(task)
                || wanted.stream()
                        .anyMatch(one -> one.getNodeId().isEmpty()
                                ? mayComeHere
                                : one.getNodeId().equals(task.getNodeId()));
        if (sameFiles
                && !wanted.isEmpty()
                && !same.isEmpty()
                && (same.stream().anyMatch(RivalWriters::isToRun) || comesFirst(state, sharer, same, service, own))) {
            return Optional.of(Explained.of(
                    Code.SECOND_WRITER,
                    data.name(),
                    Names.of(other) + " runs the same server on " + data.title()
                            + ", and two of them can destroy its files; give one of them other data, or stop or remove one;"
                            + " if the program is made for it, label the service " + VolumeLabels.WRITERS.key()
                            + "=several"));
        }
        boolean undecided = lastRun(all).isEmpty()
                && lastRun(own).isEmpty()
                && wanted.stream()
                        .anyMatch(one -> mayStartUnchecked(state, one, task)
                                || (isOnItsWay(one) && hasOwned(state, other, data) && !hasOwned(state, service, data)))
                && sameFiles;
        var text = "waiting until " + Names.of(other) + ", which also writes to " + data.title() + ", is prepared";
        return undecided ? Optional.of(Explained.of(Code.VOLUME_HELD, data.name(), text)) : Optional.empty();
    }

    /** The one that has run last keeps the data, also under the same name before a removal. Otherwise the older service gets it. */
    private static boolean comesFirst(
            ClusterState state, Sharer sharer, List<Task> its, Service service, List<Task> own) {
        Function<Service, Instant> ran = one ->
                lastRun(one.equals(service) ? own : its).map(TaskTimes::created).orElse(Instant.MIN);
        var order = Comparator.comparing(ran, Comparator.reverseOrder())
                .thenComparing(one -> !hasOwned(state, one, sharer.data()))
                .thenComparing(one -> Timestamps.instant(one.getMeta().getCreatedAt()))
                .thenComparing(one -> Names.of(one));
        return order.compare(sharer.service(), service) < 0;
    }

    private static boolean hasOwned(ClusterState state, Service service, DataMount data) {
        var owner = new VolumeOwner(Names.of(service), "").text();
        return Stream.concat(
                        VolumeRecords.named(state, data.name()).flatMap(volume -> volume.getOwnersList().stream()),
                        DataPlaces.named(state, data.name()).limit(MAX_OTHERS).map(DataPlace::getOwner))
                .anyMatch(owner::equals);
    }

    private static boolean isOnItsWay(Task task) {
        return !isPrepared(task) && Explained.of(task).is(Code.NONE);
    }

    /** A task that was created before its data was shared starts at once. If it needs another service, waiting for it could deadlock. */
    private static boolean mayStartUnchecked(ClusterState state, Task other, Task task) {
        return isToRun(other)
                && !isPrepared(other)
                && !Explained.of(other).is(Code.WAITS_FOR_SERVICE, Code.SERVICE_FAILED, Code.SERVICE_UNAVAILABLE)
                && Server.imageName(state, other).equals(Server.imageName(state, task));
    }

    /** Of a global service, those on the node of this task. */
    private static Collection<Task> tasks(ClusterState state, Service service, Task task) {
        return service.getSpec().hasGlobal()
                ? state.tasksBySlot(Slot.global(service.getId(), task.getNodeId()))
                : state.tasksByService(service.getId());
    }

    private static Optional<Task> lastRun(Collection<Task> tasks) {
        return tasks.stream().filter(SlotVolumes::hasRun).max(Comparator.comparing(TaskTimes::created));
    }

    private static boolean isPrepared(Task task) {
        return TaskStates.reached(task, TaskState.TASK_READY);
    }

    private static boolean isToRun(Task task) {
        return task.getDesiredState() == TaskState.TASK_RUNNING;
    }
}
