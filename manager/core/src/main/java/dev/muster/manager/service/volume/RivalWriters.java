package dev.muster.manager.service.volume;

import dev.muster.api.Explained;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.image.ImageReference;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.UpgradeGate;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Services may share data, as a web server and its job do. But if two run an image's own command on the same data in its
 * VOLUMEs, they are two servers on one set of files, and one of them waits. Only a node knows the image, so the tasks of
 * services that share data get ready first. Pure.
 */
public final class RivalWriters {
    /** Bounds the work for one task, also if thousands of services name the same data. */
    private static final int MAX_OTHERS = 64;

    private RivalWriters() {}

    /** What a task runs, and on which data. */
    private record Server(String command, Map<String, String> variables, Set<List<String>> data) {
        static Optional<Server> of(ClusterState state, Task task) {
            var use = task.getStatus().getContainer().getImageUse();
            var data = DataMount.of(state, task).stream()
                    .filter(one -> !one.isScratch()
                            && use.getTargetsList().contains(one.mount().getTarget()))
                    .map(one -> List.of(one.name(), one.mount().getVolume().getSubpath()))
                    .collect(Collectors.toSet());
            var container = state.revision(task).getTask().getContainer();
            return Optional.of(new Server(use.getOwnCommand(), ImageVariables.of(use, container), data))
                    .filter(server -> !server.command().isEmpty() && !data.isEmpty());
        }
    }

    /** Another service with a single task on this data, at the same path. */
    private record Sharer(Service service, DataMount data) {}

    /** The names of the data on which the service may have a rival. */
    public static List<String> contested(ClusterState state, Service service) {
        return sharers(state, service)
                .map(sharer -> sharer.data().name())
                .distinct()
                .toList();
    }

    private static Stream<Sharer> sharers(ClusterState state, Service service) {
        return guarded(state, service)
                .flatMap(data -> state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, data.name())).values().stream()
                        .limit(MAX_OTHERS)
                        // Those of a migration have run side by side before.
                        .filter(other -> !other.getId().equals(service.getId())
                                && !(other.getFromSwarm() && service.getFromSwarm()))
                        .filter(other -> guarded(state, other).anyMatch(its -> its.isAtPlaceOf(data)))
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
        // The upgrade accepts those that share data already.
        if (sharers.isEmpty() || !UpgradeGate.isConverted(state)) {
            return Optional.empty();
        }
        var known = isPrepared(task)
                ? Optional.of(task)
                : lastStarted(tasks(state, service, task)).filter(last -> last.getRevision() == task.getRevision());
        if (known.isEmpty()) {
            return Optional.of(Explained.NONE);
        }
        return Server.of(state, known.get()).stream()
                .flatMap(_ -> sharers.stream())
                .flatMap(sharer -> against(state, service, known.get(), sharer).stream())
                .findFirst();
    }

    private static Optional<Explained> against(ClusterState state, Service service, Task task, Sharer sharer) {
        var other = sharer.service();
        var name = sharer.data().name();
        var all = tasks(state, other, task);
        var wanted = all.stream().filter(one -> !TaskStates.stopRequested(one)).toList();
        var same = Stream.concat(wanted.stream(), lastStarted(all).stream())
                .filter(one -> one.getNodeId().equals(task.getNodeId())
                        || sharer.data().isShared(task))
                .filter(one -> Server.of(state, one).equals(Server.of(state, task)))
                .toList();
        var own = tasks(state, service, task).stream()
                .filter(one -> Server.of(state, one).equals(Server.of(state, task)))
                .toList();
        if (!wanted.isEmpty()
                && !same.isEmpty()
                && (same.stream().anyMatch(RivalWriters::isToRun) || comesFirst(other, same, service, own))) {
            return Optional.of(Explained.of(
                    Code.SECOND_WRITER,
                    name,
                    Names.of(other) + " runs the same server on "
                            + sharer.data().title()
                            + ", and two of them can destroy its files; give one of them other data, or remove one;"
                            + " if the program is made for it, label the service " + VolumeLabels.WRITERS.key()
                            + "=several"));
        }
        return wanted.stream()
                .filter(one -> isToRun(one) && isUnknown(state, one, task))
                .findFirst()
                .map(_ -> Explained.of(
                        Code.VOLUME_HELD,
                        name,
                        "waiting until " + Names.of(other) + ", which also writes to "
                                + sharer.data().title() + ", is prepared"));
    }

    /** The one that has run last keeps the data. If neither has run, the older service gets it. */
    private static boolean comesFirst(Service one, List<Task> its, Service other, List<Task> others) {
        Function<List<Task>, Instant> lastRun =
                tasks -> lastStarted(tasks).map(TaskTimes::created).orElse(Instant.MIN);
        int byRun = lastRun.apply(its).compareTo(lastRun.apply(others));
        var byAge = Comparator.comparing((Service service) ->
                        Timestamps.instant(service.getMeta().getCreatedAt()))
                .thenComparing(service -> Names.of(service));
        return byRun == 0 ? byAge.compare(one, other) < 0 : byRun > 0;
    }

    /** A task that was created before its data was shared starts without asking. One that needs another service cannot be awaited. */
    private static boolean isUnknown(ClusterState state, Task other, Task task) {
        return !isPrepared(other)
                && !Explained.of(other).is(Code.WAITS_FOR_SERVICE, Code.SERVICE_FAILED, Code.SERVICE_UNAVAILABLE)
                && imageName(state, other).equals(imageName(state, task));
    }

    private static String imageName(ClusterState state, Task task) {
        return ImageReference.nameOf(
                state.revision(task).getTask().getContainer().getImage());
    }

    /** Of a global service, those on the node of this task. */
    private static Collection<Task> tasks(ClusterState state, Service service, Task task) {
        return service.getSpec().hasGlobal()
                ? state.tasksBySlot(Slot.global(service.getId(), task.getNodeId()))
                : state.tasksByService(service.getId());
    }

    private static Optional<Task> lastStarted(Collection<Task> tasks) {
        return tasks.stream().filter(SlotVolumes::hasStarted).max(Comparator.comparing(TaskTimes::created));
    }

    private static boolean isPrepared(Task task) {
        return TaskStates.reached(task, TaskState.TASK_READY);
    }

    private static boolean isToRun(Task task) {
        return task.getDesiredState() == TaskState.TASK_RUNNING;
    }
}
