package dev.muster.manager.storage;

import com.google.protobuf.Timestamp;
import dev.muster.api.Node;
import dev.muster.api.PortAddresses;
import dev.muster.api.PortConfig;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperations;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.FreeResources;
import dev.muster.manager.service.placement.HostAccess;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.settings.HostListeners;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges nodes as the home of volumes, and remembers what earlier choices will need there. One thread. */
public final class Destinations {
    /** A node lists a volume that it has set aside until its next heartbeat. */
    private static final Duration STILL_LISTED = Duration.ofSeconds(30);

    private final ClusterState state;
    private final Instant now;
    private final Map<String, List<VolumeGroup.Use>> planned = new HashMap<>();

    public Destinations(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
    }

    /**
     * The node with the fewest tasks that can take the volumes.
     *
     * @param arriving the volumes of the group that are to be put there
     */
    public Optional<String> choose(VolumeGroup group, Collection<String> arriving, String except) {
        return state.nodes().values().stream()
                .filter(node -> !node.getId().equals(except)
                        && obstacle(group, arriving, node).isEmpty())
                .map(Node::getId)
                .min(Comparator.comparingInt(id -> state.load(id).activeTasks()
                        + planned.getOrDefault(id, List.of()).size()));
    }

    /** Why {@link #choose} finds no node. */
    public String explain(VolumeGroup group, Collection<String> arriving, String except) {
        var reasons = state.nodes().values().stream()
                .filter(node -> !node.getId().equals(except))
                .flatMap(node -> obstacle(group, arriving, node).stream())
                .limit(3)
                .toList();
        return reasons.isEmpty() ? "there is no other node" : "no node is suitable: " + String.join("; ", reasons);
    }

    public void plan(VolumeGroup group, String nodeId) {
        planned.computeIfAbsent(nodeId, _ -> new ArrayList<>()).addAll(group.uses());
    }

    /** Why the tasks that an operation is about to stop could no longer start on its node. */
    Optional<String> obstacle(StorageOperation operation) {
        var uses = VolumeGroup.stoppedBy(state, operation, operation.getFrom());
        return state.node(operation.getTo())
                .filter(node -> !uses.isEmpty() && !node.getId().equals(operation.getFrom()))
                .flatMap(node -> obstacle(new VolumeGroup(Set.of(), uses), List.of(), node));
    }

    /** Why the services of the group could not run on the node with these volumes. */
    public Optional<String> obstacle(VolumeGroup group, Collection<String> arriving, Node node) {
        var host = NodeName.of(state, node.getId());
        return Operations.obstacle(state, node.getId())
                .or(() -> NodeEligibility.takesTasks(node)
                        ? Optional.empty()
                        : Optional.of(host + " is not available for new tasks"))
                .or(() -> group.uses().stream()
                        .flatMap(use -> unfit(use.service(), node).or(() -> takenPort(use, node)).stream())
                        .findFirst()
                        .map(reason -> host + reason))
                .or(() -> hasRoom(group, node)
                        ? Optional.empty()
                        : Optional.of(host + " does not have the free CPUs, memory or devices that the tasks reserve"))
                .or(() -> arriving.stream()
                        .filter(name -> hasOwn(name, node.getId()))
                        .findFirst()
                        .map(name -> host + " has its own volume " + name
                                + ", whose data may exist nowhere else: save what you need (muster volume backup"
                                + " --node "
                                + host + " " + name + "), then run `muster volume rm " + name + "` there"));
    }

    /** An outdated copy that the node sets aside, or has just set aside, does not count. The node checks again itself. */
    private boolean hasOwn(String name, String nodeId) {
        var setAsideAt = state.volumes()
                .getOrDefault(name, Volume.getDefaultInstance())
                .getSetAsideAtOrDefault(nodeId, Timestamp.getDefaultInstance());
        return state.nodesWithVolume(name).contains(nodeId)
                && !mayStillBeListed(setAsideAt, now)
                && state.operations().values().stream()
                        .noneMatch(one -> one.getType() == StorageOperation.Type.RETIRE
                                && !one.getRetire().getStandby()
                                && one.getTo().equals(nodeId)
                                && StorageOperations.names(one).contains(name));
    }

    static boolean mayStillBeListed(Timestamp setAsideAt, Instant now) {
        return Timestamps.instant(setAsideAt).plus(STILL_LISTED).isAfter(now);
    }

    /** A port in host mode that a task or a process of the node has, or that an earlier choice needs there. */
    private Optional<String> takenPort(VolumeGroup.Use use, Node node) {
        return hostPorts(use.revision())
                .filter(port -> HostListeners.ports(node, port.getProtocol()).contains(port.getPublishedPort())
                        || Stream.concat(
                                        state.tasksByNode(node.getId()).values().stream()
                                                .filter(TaskStates::holds)
                                                .map(state::revision),
                                        planned.getOrDefault(node.getId(), List.of()).stream()
                                                .map(VolumeGroup.Use::revision))
                                .flatMap(Destinations::hostPorts)
                                .anyMatch(other -> other.getProtocol() == port.getProtocol()
                                        && other.getPublishedPort() == port.getPublishedPort()))
                .findFirst()
                .map(port -> " has port " + port.getPublishedPort() + " in use, which service " + use.serviceName()
                        + " needs");
    }

    private static Stream<PortConfig> hostPorts(ServiceRevision revision) {
        return revision.getEndpoint().getPortsList().stream().filter(PortAddresses::isOnHost);
    }

    private static Optional<String> unfit(Service service, Node node) {
        var task = service.getSpec().getTask();
        var name = service.getSpec().getAnnotations().getName();
        if (!Platforms.fits(task.getPlacement().getPlatformsList(), node)) {
            return Optional.of(" cannot run the image of service " + name);
        }
        if (!HostAccess.missingDevices(task, node).isEmpty()) {
            return Optional.of(" does not have the devices of service " + name);
        }
        if (!HostAccess.isAllowed(task, node)) {
            return Optional.of(" does not allow the privileges of service " + name);
        }
        return Constraints.of(task.getPlacement().getConstraintsList()).all().stream()
                .filter(constraint -> !constraint.matches(node))
                .findFirst()
                .map(constraint -> " does not meet " + constraint + " of service " + name);
    }

    private boolean hasRoom(VolumeGroup group, Node node) {
        var free = FreeResources.of(node);
        free.take(state.load(node.getId()).nanoCpus(), state.load(node.getId()).memoryBytes());
        if (group.uses().stream()
                .anyMatch(use -> use.revision()
                                .getTask()
                                .getResources()
                                .getReservations()
                                .getGenericCount()
                        > 0)) {
            state.tasksByNode(node.getId()).values().stream()
                    .filter(TaskStates::holds)
                    .forEach(task -> free.takeGeneric(task.getAssignedResourcesList()));
        }
        var uses = new ArrayList<>(planned.getOrDefault(node.getId(), List.of()));
        uses.addAll(group.uses());
        for (var use : uses) {
            var reserved = use.service().getSpec().getTask().getResources().getReservations();
            if (free.claim(reserved).isEmpty()) {
                return false;
            }
        }
        return true;
    }
}
