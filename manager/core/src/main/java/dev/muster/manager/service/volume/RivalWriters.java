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
import java.util.function.Predicate;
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

    /**
     * What a task runs, and on which data.
     *
     * @param program the image's own command, or else all that makes the service an exact copy of another
     */
    private record Server(List<Object> program, Map<String, String> variables, Set<List<String>> data) {
        static Optional<Server> of(ClusterState state, Task task) {
            var use = task.getStatus().getContainer().getImageUse();
            var data = DataMount.of(state, task).stream()
                    .filter(one -> !one.isScratch()
                            && use.getTargetsList().contains(one.mount().getTarget()))
                    .map(one -> List.of(one.name(), one.mount().getVolume().getSubpath()))
                    .collect(Collectors.toSet());
            var container = state.revision(task).getTask().getContainer();
            var program = use.getOwnCommand().isEmpty()
                    ? List.<Object>of(
                            imageName(state, task),
                            container.getCommandList(),
                            container.getArgsList(),
                            Set.copyOf(container.getEnvList()))
                    : List.<Object>of(use.getOwnCommand());
            return Optional.of(new Server(program, ImageVariables.of(use, container), data))
                    .filter(_ -> !data.isEmpty());
        }
    }

    /** Another service with a single task on this data, at the same path. */
    private record Sharer(Service service, DataMount data) {}

    public static boolean arePossible(ClusterState state, Service service) {
        return sharers(state, service).findAny().isPresent();
    }

    private static Stream<Sharer> sharers(ClusterState state, Service service) {
        return guarded(state, service)
                .flatMap(data -> state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, data.name())).values().stream()
                        .limit(MAX_OTHERS)
                        .filter(other -> !other.getId().equals(service.getId()))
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
        var same = Stream.concat(wanted.stream(), lastStarted(all).stream())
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
                && (same.stream().anyMatch(RivalWriters::isToRun) || comesFirst(other, same, service, own))) {
            return Optional.of(Explained.of(
                    Code.SECOND_WRITER,
                    data.name(),
                    Names.of(other) + " runs the same server on " + data.title()
                            + ", and two of them can destroy its files; give one of them other data, or stop or remove one;"
                            + " if the program is made for it, label the service " + VolumeLabels.WRITERS.key()
                            + "=several"));
        }
        boolean undecided = lastStarted(all).isEmpty()
                && lastStarted(own).isEmpty()
                && wanted.stream().anyMatch(one -> mayStartUnchecked(state, one, task))
                && sameFiles;
        var text = "waiting until " + Names.of(other) + ", which also writes to " + data.title() + ", is prepared";
        return undecided ? Optional.of(Explained.of(Code.VOLUME_HELD, data.name(), text)) : Optional.empty();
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

    /** A task that was created before its data was shared starts at once. If it needs another service, waiting for it could deadlock. */
    private static boolean mayStartUnchecked(ClusterState state, Task other, Task task) {
        return isToRun(other)
                && !isPrepared(other)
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
        return tasks.stream().filter(SlotVolumes::hasRun).max(Comparator.comparing(TaskTimes::created));
    }

    private static boolean isPrepared(Task task) {
        return TaskStates.reached(task, TaskState.TASK_READY);
    }

    private static boolean isToRun(Task task) {
        return task.getDesiredState() == TaskState.TASK_RUNNING;
    }
}
