package dev.muster.manager.storage;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.fit.Fit;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.FailingNodes;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.Slot;
import dev.muster.manager.state.settings.HostListeners;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges nodes as the home of volumes, and remembers what earlier choices will need there. One thread. */
public final class Destinations {
    private final ClusterState state;

    private final Fit fit;
    private final boolean forCopies;
    private final Map<Slot, Fit.NextTask> nextTasks = new HashMap<>();
    private final Map<String, List<VolumeGroup.Use>> planned = new HashMap<>();

    public Destinations(ClusterState state) {
        this(state, false);
    }

    private Destinations(ClusterState state, boolean forCopies) {
        this.state = state;

        this.fit = new Fit(state);
        this.forCopies = forCopies;
    }

    /** For standby copies: one on a node that cannot take the tasks at once is better than none. */
    public static Destinations forCopies(ClusterState state) {
        return new Destinations(state, true);
    }

    /**
     * The node that can take the volumes, with the fewest other members of their services, and then with the fewest tasks.
     * One from which they could not fail over comes last.
     *
     * @param arriving the volumes of the group that are to be put there
     */
    public Optional<String> choose(VolumeGroup group, Collection<String> arriving, String except) {
        var best = forCopies ? new Destinations(state).choose(group, arriving, except) : Optional.<String>empty();
        if (best.isPresent()) {
            return best;
        }
        var members = members(group);
        var avoided = group.uses().stream()
                .flatMap(use -> Leases.unfitHomes(state, use.service()).stream())
                .toList();
        return state.nodes().values().stream()
                .filter(node -> !node.getId().equals(except))
                .sorted(Comparator.comparing((Node node) -> avoided.contains(node.getId()))
                        .thenComparingInt(node -> members.getOrDefault(node.getId(), 0))
                        .thenComparingInt(node -> state.load(node.getId()).activeTasks()
                                + planned.getOrDefault(node.getId(), List.of()).size()))
                .filter(node -> obstacle(group, arriving, node).isEmpty())
                .map(Node::getId)
                .findFirst();
    }

    /**
     * The node for standby copies from which a failover could start: one of the present ones, or else any. Empty if there is
     * none, or if the group does not fail over. A present node that is not ready is not judged.
     */
    public Optional<String> forFailover(
            VolumeGroup group, Collection<String> arriving, String home, List<String> present) {
        if (!failsOver(group)) {
            return Optional.empty();
        }
        return present.stream()
                .flatMap(id -> state.node(id).stream())
                .filter(node -> node.getStatus().getState() != NodeState.NODE_READY
                        || obstacle(group, List.of(), node).isEmpty())
                .map(Node::getId)
                .findFirst()
                .or(() -> choose(group, arriving, home));
    }

    private static boolean failsOver(VolumeGroup group) {
        return group.uses().stream()
                .anyMatch(use -> FailoverLabel.LABEL.isIn(use.service().getSpec()));
    }

    /** How many members of the group's services each node has, or is about to get. */
    private Map<String, Integer> members(VolumeGroup group) {
        var counts = new HashMap<String, Integer>();
        for (var service : group.uses().stream()
                .map(VolumeGroup.Use::service)
                .filter(Members::areIn)
                .distinct()
                .toList()) {
            Members.byNode(state, service).forEach((node, tasks) -> counts.merge(node, tasks.size(), Integer::sum));
            planned.forEach((node, uses) -> uses.stream()
                    .filter(use -> use.service().equals(service))
                    .forEach(_ -> counts.merge(node, 1, Integer::sum)));
        }
        return counts;
    }

    /** Why {@link #choose} finds no node. Nodes that are down or unavailable come first, as the likely cause. */
    public String explain(VolumeGroup group, Collection<String> arriving, String except) {
        var reasons = state.nodes().values().stream()
                .filter(node -> !node.getId().equals(except))
                .sorted(Comparator.comparing(NodeEligibility::takesTasks))
                .flatMap(node -> obstacle(group, arriving, node).stream())
                .toList();
        if (reasons.isEmpty()) {
            return "there is no other node";
        }
        var shown = reasons.stream().limit(3).toList();
        int more = reasons.size() - shown.size();
        return "no node is suitable: " + String.join("; ", shown) + (more > 0 ? "; and " + more + " more" : "");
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
        var unusable = Operations.obstacle(state, node.getId());
        if (unusable.isEmpty() && !forCopies) {
            unusable = FailingNodes.obstacle(state, node.getId(), arriving);
        }
        if (unusable.isPresent()) {
            return unusable;
        }
        if (!NodeEligibility.takesTasks(node)) {
            return Optional.of(host + " is not available for new tasks");
        }
        if (node.getVolumeList().getReadOnly()
                || !node.getVolumeList().getError().isEmpty()) {
            return Optional.of(host + " cannot write to its volumes");
        }
        // A failover would give up writes for a task that cannot start.
        if (node.getVolumeList().getFull() && !forCopies && !group.names().isEmpty() && failsOver(group)) {
            return Optional.of(host + " has a full disk");
        }
        // The other volumes of the tasks must be able to follow a copy that the node has.
        if (!forCopies
                && !arriving.isEmpty()
                && Stream.concat(arriving.stream(), group.names().stream())
                        .noneMatch(state.volumeIndex().reportedBy(node.getId()).keySet()::contains)) {
            var missing = VolumeRecords.missingOn(state, node.getId());
            if (missing.isPresent()) {
                return Optional.of(host + " may lack its disk, since volume " + missing.get() + " is missing there");
            }
        }
        var unfit = unfit(group, node);
        if (unfit.isPresent() || arriving.isEmpty()) {
            return unfit;
        }
        return Stream.concat(
                        arriving.stream().filter(name -> hasOwn(name, node.getId())),
                        group.names().stream().filter(name -> wouldStartOnOther(name, node.getId())))
                .findFirst()
                .map(name -> inTheWay(name, node.getId()));
    }

    private String inTheWay(String name, String nodeId) {
        var reference = VolumeAdvice.reference(state, nodeId);
        var held = state.tasksByNode(nodeId).values().stream()
                .filter(task -> VolumeRecords.names(state.revision(task), task.getSlot())
                        .anyMatch(name::equals))
                .findFirst()
                .map(task -> " (ended tasks hold it until `muster service scale " + task.getServiceName()
                        + "=0`; scale it up again afterwards)");
        return NodeName.of(state, nodeId) + " has its own volume " + name
                + ", whose data may exist nowhere else: save what you need (muster volume backup --node " + reference
                + " " + name
                + "), then run `muster volume rm " + name + "` there" + held.orElse("")
                + ". To use that data instead: muster volume adopt " + name + " " + reference;
    }

    /** Whether a volume that is lost, and is to start empty, would get the node's data of that name instead. */
    private boolean wouldStartOnOther(String name, String nodeId) {
        var volume = state.volumes().get(name);
        return !forCopies
                && volume != null
                && CopyList.isGivenUp(state, volume)
                && state.nodesWithVolume(name).contains(nodeId)
                && !CopyList.isRetiring(state, name, nodeId);
    }

    /** An outdated copy that the node sets aside does not count. The node checks again itself. */
    private boolean hasOwn(String name, String nodeId) {
        var volume = state.volumes().get(name);
        if (volume != null
                && !VolumeState.of(state, volume).isReadable()
                && !VolumeRecords.hasOwn(state, name, nodeId)
                && DataCheck.of(volume.getVersion(), state.volumeIndex().reported(name, nodeId)) == DataCheck.OLDER) {
            // Only a restore or a promotion can bring this volume, and both set aside what they replace.
            return false;
        }
        return state.nodesWithVolume(name).contains(nodeId) && !CopyList.isRetiring(state, name, nodeId);
    }

    /** Tries the group's tasks on the node, after those of earlier choices. */
    private Optional<String> unfit(VolumeGroup group, Node node) {
        var trial = fit.node(
                node, group.uses().stream().flatMap(use -> use.tasks().stream()).toList());
        for (var use : planned.getOrDefault(node.getId(), List.of())) {
            if (!group.uses().contains(use)) {
                next(use, group).fill(trial, 1);
            }
        }
        for (var use : group.uses()) {
            var next = next(use, group);
            if (next.fill(trial, 1) == 0) {
                return Optional.of(next.refusal(trial));
            }
            // The scheduler lets a task try a port that another program has. Data must not move for such a try.
            for (var port : use.revision().getEndpoint().getPortsList()) {
                if (PortAddresses.isOnHost(port)
                        && !HostListeners.displaced(node, port).isEmpty()) {
                    return Optional.of(NodeName.of(state, node.getId()) + " has port " + port.getPublishedPort()
                            + " in use, which service " + use.serviceName() + " needs");
                }
            }
        }
        return Optional.empty();
    }

    private Fit.NextTask next(VolumeGroup.Use use, VolumeGroup group) {
        Predicate<Task> leaving =
                task -> group.uses().stream().anyMatch(one -> one.tasks().contains(task));
        return nextTasks.computeIfAbsent(
                Slot.replica(use.service().getId(), use.slot()),
                _ -> forCopies
                        ? fit.afterFailure(use.service(), use.slot())
                        : fit.next(use.service(), use.slot(), leaving));
    }
}
