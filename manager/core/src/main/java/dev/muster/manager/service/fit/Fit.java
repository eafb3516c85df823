package dev.muster.manager.service.fit;

import dev.muster.api.DataPlace;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.Replicas;
import dev.muster.manager.service.placement.Constraint;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.VolumeUsers;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Says whether a task fits a node. The scheduler asks {@link #passes} about tasks that wait. Moves, updates and the
 * dashboard ask it through a {@link NextTask}, about tasks that do not exist yet. One thread, one state.
 */
public final class Fit {
    private final ClusterState state;
    private final ReservedPlaces places;
    private final NodeAddresses addresses;
    private final VolumeUsers users;

    public Fit(ClusterState state) {
        this.state = state;
        this.places = new ReservedPlaces(state);
        this.addresses = new NodeAddresses(state);
        this.users = new VolumeUsers(state);
    }

    /**
     * Whether the task fits the node.
     *
     * @param former the task that ends before the new one starts, if there is one
     */
    public static boolean passes(List<NodeFilter> filters, Candidate candidate, Optional<Task> former) {
        for (var filter : filters) {
            if (!filter.passes().passes(candidate, former)) {
                return false;
            }
        }
        return true;
    }

    /** The volume that ties the slot's next task to the node of this one. */
    public static Optional<String> tyingVolume(ClusterState state, Service service, Task task) {
        var revision = state.revision(service.getId(), service.getRevision()).orElseThrow();
        return volumeOn(state, HomeVolumes.exclusive(service.getSpec(), revision, task.getSlot()), task.getNodeId())
                .or(() -> DataPlaces.local(state, service, task.getSlot())
                        .filter(place -> place.getNodeId().equals(task.getNodeId()))
                        .map(DataPlace::getName));
    }

    static Optional<String> volumeOn(ClusterState state, List<String> volumes, String nodeId) {
        return volumes.stream()
                .filter(name -> VolumeRecords.on(state, name, nodeId).isPresent()
                        || state.nodesWithVolume(name).contains(nodeId))
                .findFirst();
    }

    /** A new copy of the node to try tasks on, as it will be when these tasks have ended. */
    public Candidate node(Node node, Collection<Task> gone) {
        return new Candidate(state, node, places, gone);
    }

    /**
     * A task of the service's current revision.
     *
     * @param slot whose reserved place it may take; 0 for an additional replica
     * @param leaving the tasks that will have given up their cluster volumes
     */
    public NextTask next(Service service, long slot, Predicate<Task> leaving) {
        var group = TaskGroup.ofNext(
                state, state.revision(service.getId(), service.getRevision()).orElseThrow(), slot);
        var volumes = new ClusterVolumePool(state, users, leaving);
        return new NextTask(
                group,
                Replicas.isGlobal(service.getSpec())
                        ? NodeFilter.ofPreassigned(state, group, addresses, volumes)
                        : NodeFilter.of(state, group, addresses, volumes));
    }

    /**
     * The same for a task that is needed only after a failure. Leaves out obstacles that pass, and the limit of
     * replicas per node, which a user can raise then.
     */
    public NextTask afterFailure(Service service, long slot) {
        var group = TaskGroup.ofNext(
                state, state.revision(service.getId(), service.getRevision()).orElseThrow(), slot);
        var ignored = Set.of(Code.MAX_REPLICAS, Code.VOLUME_HELD, Code.NO_ADDRESS, Code.MOUNT_FAILED);
        var filters = NodeFilter.ignoringReservedPlaces(state, group, addresses, new ClusterVolumePool(state));
        return new NextTask(
                group,
                filters.stream()
                        .filter(filter -> !ignored.contains(filter.code()))
                        .toList());
    }

    /** A task that does not exist yet, and the filters that the scheduler will apply to it. */
    public record NextTask(TaskGroup group, List<NodeFilter> filters) {
        /** Whether it could run on the node, whatever runs there already. */
        public boolean suits(Candidate node) {
            return filters.stream()
                    .allMatch(filter -> !filter.lasting() || filter.passes().passes(node, Optional.empty()));
        }

        /** Puts up to this many such tasks on the node, and returns how many fit. */
        public long fill(Candidate node, long limit) {
            if (limit == 0 || !passes(filters, node, Optional.empty())) {
                return 0;
            }
            if (!group.needsRoom()) {
                return limit;
            }
            // A node needs one address in a network, however many tasks it has there.
            var shrinking = filters.stream()
                    .filter(filter -> !filter.lasting() && filter.code() != Code.NO_ADDRESS)
                    .toList();
            long placed = 0;
            do {
                node.place(group, group.tasks().getFirst(), Optional.empty());
                placed++;
            } while (placed < limit && passes(shrinking, node, Optional.empty()));
            return placed;
        }

        /** Why it does not fit the node. Call it only if it does not. */
        public String refusal(Candidate node) {
            var failed = filters.stream()
                    .filter(filter -> !filter.passes().passes(node, Optional.empty()))
                    .findFirst()
                    .orElseThrow();
            var service = "service " + group.revision().getServiceName();
            var host = FilterDetails.name(node.node());
            var details = failed.details().apply(List.of(node), List.of());
            return host
                    + switch (failed.code()) {
                        case CONSTRAINTS -> " does not meet " + unmetConstraint(node.node()) + " of " + service;
                        case MAX_REPLICAS ->
                            " has reached the limit of " + service + " for replicas per node (" + group.maxReplicas()
                                    + ")";
                        case PORT_IN_USE -> " has " + details + " in use, which " + service + " needs";
                        default ->
                            " cannot run " + service + ": " + failed.one().replace(" on 1 node", "")
                                    + (details.isEmpty() ? "" : ": " + details);
                    };
        }

        private Constraint unmetConstraint(Node node) {
            return Constraints.of(group.revision().getTask().getPlacement().getConstraintsList()).all().stream()
                    .filter(constraint -> !constraint.matches(node))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
