package dev.muster.worker.container;

import dev.muster.api.ContainerLimits;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Driver;
import dev.muster.api.Mount;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.worker.health.HealthState;
import dev.muster.worker.health.ProbeRecord;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.ContainerSummary.Phase;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.oci.OciResources;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.TaskNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The current state of one container.
 *
 * @param status its task's status
 * @param spec the spec with which it was created
 * @param runtime empty once it has ended and its files are gone
 * @param startedAt empty if it was not started, or the time is unknown
 * @param image empty if the image is no longer on this node
 * @param health empty while no health check runs
 * @param standalone empty if it belongs to a service
 */
public record TaskContainer(
        AssignedTask assigned,
        TaskStatus status,
        ContainerSpec spec,
        Driver logDriver,
        Optional<ContainerSummary> runtime,
        Instant createdAt,
        Optional<Instant> startedAt,
        Optional<ImageHandle> image,
        Optional<Health> health,
        Optional<StandaloneContainer> standalone) {
    /** The container's health state and its latest probes, oldest first. */
    public record Health(HealthState state, List<ProbeRecord> probes) {}

    /** The life cycle state of a container, as users see it. */
    public enum State {
        CREATED,
        RUNNING,
        PAUSED,
        RESTARTING,
        EXITED
    }

    public String id() {
        return ContainerIds.of(assigned.id());
    }

    public String name() {
        return TaskNames.containerName(task());
    }

    /** The default instance for a service's container. */
    public StandaloneSpec own() {
        return standalone.map(StandaloneContainer::getSpec).orElse(StandaloneSpec.getDefaultInstance());
    }

    public ContainerLimits limits() {
        return standalone.isPresent()
                ? own().getLimits()
                : OciResources.limits(service().getResources());
    }

    /** The mounts, with a name for each anonymous volume. */
    public List<Mount> mounts() {
        return spec.getMountsList().stream()
                .map(mount -> mount.getType() == Mount.Type.VOLUME
                                && mount.getSource().isEmpty()
                        ? mount.toBuilder()
                                .setSource(TaskNames.anonymousVolume(assigned.id(), mount.getTarget()))
                                .build()
                        : mount)
                .toList();
    }

    /** Its places in networks. A service's container that names no network is in "bridge". */
    public List<NetworkAttachment> attachments() {
        return task().getNetworksCount() == 0 && standalone.isEmpty()
                ? List.of(NetworkAttachment.newBuilder()
                        .setNetworkId(PredefinedNetwork.BRIDGE.id())
                        .build())
                : task().getNetworksList().stream()
                        .filter(attachment -> SharedNamespaces.container(attachment.getNetworkId())
                                .isEmpty())
                        .toList();
    }

    public Task task() {
        return assigned.task();
    }

    /** The labels of the image, those of the service, and those that identify the task. */
    public Map<String, String> labels() {
        Map<String, String> all =
                new TreeMap<>(image.map(found -> found.config().labels()).orElse(Map.of()));
        all.putAll(spec.getLabelsMap());
        return TaskNames.labels(task(), all);
    }

    /** The service's task spec around the container spec; the default instance if it has not arrived yet. */
    public TaskSpec service() {
        return assigned.revision().map(revision -> revision.getTask()).orElse(TaskSpec.getDefaultInstance());
    }

    public State state() {
        if (standalone.isPresent()) {
            return switch (standalone.get().getPhase()) {
                case RUNNING ->
                    runtime.filter(found -> found.phase() == Phase.PAUSED).isPresent() ? State.PAUSED : State.RUNNING;
                case RESTARTING -> State.RESTARTING;
                case RESTING, UNRECOGNIZED -> startedAt.isPresent() ? State.EXITED : State.CREATED;
            };
        }
        return switch (runtime.map(ContainerSummary::phase).orElse(Phase.ENDED)) {
            case EMPTY, CREATED -> State.CREATED;
            case RUNNING -> State.RUNNING;
            case PAUSED -> State.PAUSED;
            case ENDED -> State.EXITED;
        };
    }

    /** Also true while the container is paused. */
    public boolean runs() {
        return state() == State.RUNNING || state() == State.PAUSED;
    }

    /** The process id on the host; 0 unless the container is running. */
    public int pid() {
        return runs() ? runtime.map(ContainerSummary::pid).orElse(0) : 0;
    }

    /** 0 until it has ended. */
    public int exitCode() {
        return exit().map(ContainerExit::exitCode)
                .orElseGet(() -> state() == State.EXITED || standalone.isPresent()
                        ? status.getContainer().getExitCode()
                        : 0);
    }

    public boolean oomKilled() {
        return exit().map(ContainerExit::oomKilled)
                .orElseGet(() -> status.getContainer().getOomKilled());
    }

    /** Empty until it has ended. */
    public Optional<Instant> finishedAt() {
        return state() == State.EXITED || state() == State.RESTARTING
                ? exit().map(ContainerExit::exitedAt).or(() -> Optional.of(Timestamps.instant(status.getTimestamp())))
                : Optional.empty();
    }

    /** Why the task has ended, if the container did not end by itself; empty if there is no error. */
    public String error() {
        return status.getState() == TaskState.TASK_REJECTED ? status.getErr() : "";
    }

    private Optional<ContainerExit> exit() {
        return runtime.flatMap(ContainerSummary::exit);
    }
}
