package dev.muster.manager.service.fit;

import dev.muster.api.DataPlace;
import dev.muster.api.Mount;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.Resources;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.node.NodeProblems;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.HostAccess;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One reason why a node may not get a task, and the words in which it is explained, which are swarm's.
 *
 * @param passes whether the node may get it, as far as this reason goes
 * @param lasting whether the answer stays the same while tasks are placed
 * @param one the explanation for one node
 * @param many the explanation for several, with their number for {@code %d}
 * @param details a description of the unmet requirement, given the excluded nodes and all nodes; may be empty
 */
public record NodeFilter(
        Code code,
        Test passes,
        boolean lasting,
        String one,
        String many,
        BiFunction<Collection<Candidate>, Collection<Candidate>, String> details) {
    private static final String LOCAL_DRIVER = "local";

    /** Whether a node may get a task. */
    @FunctionalInterface
    public interface Test {
        /**
         * Whether this node may.
         *
         * @param former the task that ends before the new one starts, and leaves it what it holds, if there is one
         */
        boolean passes(Candidate candidate, Optional<Task> former);
    }

    /** A kind of driver that a node must have. */
    public record Plugin(String type, String driver, boolean mustBeNamed) {
        /**
         * Whether the node has the driver. A node that lists no plugin of the type passes, unless the driver must be
         * named.
         */
        boolean isOn(Node node) {
            var plugins = node.getDescription().getPluginsList();
            return plugins.stream()
                            .anyMatch(plugin -> plugin.getType().equals(type)
                                    && tagged(plugin.getName()).equals(tagged(driver)))
                    || (!mustBeNamed
                            && plugins.stream()
                                    .noneMatch(plugin -> plugin.getType().equals(type)));
        }

        private static String tagged(String name) {
            return name.contains(":") ? name : name + ":latest";
        }
    }

    /** The filters that matter to the group, in the order in which they are asked. */
    public static List<NodeFilter> of(
            ClusterState state, TaskGroup group, NodeAddresses addresses, ClusterVolumePool volumes) {
        var filters = ignoringReservedPlaces(state, group, addresses, volumes);
        if (group.needsRoom()) {
            filters.add(reservedPlaces(state, group));
        }
        return filters;
    }

    /** Those that give the same answer for each slot. */
    public static List<NodeFilter> ignoringReservedPlaces(
            ClusterState state, TaskGroup group, NodeAddresses addresses, ClusterVolumePool volumes) {
        var filters = new ArrayList<NodeFilter>();
        filters.add(ready());
        filters.add(resources(group.reservations()));
        filters.add(plugins(state, group));
        filters.add(constraints(group));
        filters.add(platforms(group));
        filters.add(checks());
        if (HostAccess.isWanted(group.revision().getTask())) {
            filters.add(hostAccess(group));
        }
        if (group.revision().getTask().getContainer().getDeviceRequestsCount() > 0) {
            filters.add(sharedDevices(group.revision().getTask()));
        }
        if (group.hasHostPorts()) {
            filters.add(hostPorts(group));
        }
        if (group.maxReplicas() > 0) {
            filters.add(maxReplicas(group, group.maxReplicas()));
        }
        if (mounts(group).anyMatch(mount -> mount.getType() == Mount.Type.CLUSTER)) {
            filters.add(volumes.filter(group));
        }
        if (!state.volumes().isEmpty() && HomeVolumes.hasLocal(group.revision())) {
            filters.add(heldVolumes(state, group));
        }
        if (group.tasks().size() == 1) {
            state.service(group.serviceId())
                    .flatMap(service -> DataPlaces.local(
                            state, service, group.tasks().getFirst().getSlot()))
                    .ifPresent(place -> filters.add(nodeOf(place)));
        }
        if (!group.networks().isEmpty()) {
            filters.add(addresses(group, addresses));
        }
        return filters;
    }

    /** The filters for a task that comes with its node: the same, except for the limit on replicas per node. */
    public static List<NodeFilter> ofPreassigned(
            ClusterState state, TaskGroup group, NodeAddresses addresses, ClusterVolumePool volumes) {
        var unlimited = group.revision().toBuilder();
        unlimited.getTaskBuilder().getPlacementBuilder().clearMaxReplicas();
        return of(state, new TaskGroup(unlimited.build(), group.tasks()), addresses, volumes);
    }

    public String explain(int nodes) {
        return nodes == 1 ? one : many.formatted(nodes);
    }

    private static NodeFilter ready() {
        return new NodeFilter(
                Code.NO_NODE_AVAILABLE,
                (candidate, _) -> NodeEligibility.takesTasks(candidate.node()),
                true,
                "1 node not available for new tasks",
                "%d nodes not available for new tasks",
                (_, _) -> "");
    }

    private static NodeFilter checks() {
        return new NodeFilter(
                Code.NODES_UNSUITABLE,
                (candidate, _) -> NodeProblems.failedChecks(candidate.node()).isEmpty(),
                true,
                "runtime or disk failing on 1 node",
                "runtime or disk failing on %d nodes",
                (leftOut, _) -> FilterDetails.failedChecks(leftOut));
    }

    public static NodeFilter resources(Resources reserved) {
        return new NodeFilter(
                Code.RESOURCES,
                (candidate, former) -> candidate.covers(reserved, former),
                false,
                "insufficient resources on 1 node",
                "insufficient resources on %d nodes",
                (leftOut, _) -> FilterDetails.resources(reserved, leftOut));
    }

    private static NodeFilter plugins(ClusterState state, TaskGroup group) {
        var wanted = new ArrayList<Plugin>();
        mounts(group)
                .filter(mount -> mount.getType() == Mount.Type.VOLUME)
                .map(mount -> mount.getVolume().getDriver().getName())
                .filter(driver -> !driver.isEmpty() && !driver.equals(LOCAL_DRIVER))
                .forEach(driver -> wanted.add(new Plugin("Volume", driver, true)));
        group.revision().getTask().getNetworksList().stream()
                .flatMap(attached -> state.network(attached.getTarget()).stream())
                .map(network -> network.getSpec().getDriver().getName())
                .filter(driver -> !driver.isEmpty())
                .forEach(driver -> wanted.add(new Plugin("Network", driver, false)));
        var log = group.revision().getTask().getLogDriver().getName();
        if (!log.isEmpty() && !log.equals("none")) {
            wanted.add(new Plugin("Log", log, false));
        }
        return new NodeFilter(
                Code.NODES_UNSUITABLE,
                (candidate, _) -> wanted.stream().allMatch(plugin -> plugin.isOn(candidate.node())),
                true,
                "missing plugin on 1 node",
                "missing plugin on %d nodes",
                (leftOut, _) -> FilterDetails.plugins(wanted, leftOut));
    }

    private static NodeFilter constraints(TaskGroup group) {
        var constraints =
                Constraints.of(group.revision().getTask().getPlacement().getConstraintsList());
        return new NodeFilter(
                Code.CONSTRAINTS,
                (candidate, _) -> constraints.matches(candidate.node()),
                true,
                "scheduling constraints not satisfied on 1 node",
                "scheduling constraints not satisfied on %d nodes",
                (leftOut, all) -> FilterDetails.constraints(constraints, leftOut, all));
    }

    private static NodeFilter platforms(TaskGroup group) {
        var platforms = group.revision().getTask().getPlacement().getPlatformsList();
        return new NodeFilter(
                Code.WRONG_PLATFORM,
                (candidate, _) -> Platforms.fits(platforms, candidate.node()),
                true,
                "unsupported platform on 1 node",
                "unsupported platform on %d nodes",
                (leftOut, _) -> FilterDetails.platforms(platforms, leftOut));
    }

    private static NodeFilter hostAccess(TaskGroup group) {
        return new NodeFilter(
                Code.NODES_UNSUITABLE,
                (candidate, _) -> HostAccess.isAllowed(group.revision().getTask(), candidate.node()),
                true,
                "privileged containers not allowed on 1 node",
                "privileged containers not allowed on %d nodes",
                (leftOut, all) -> (leftOut.size() == all.size()
                                ? "no node allows privileged containers and devices"
                                : "privileged containers and devices need a node that allows them")
                        + ": start musterd with --allow-privileged");
    }

    private static NodeFilter reservedPlaces(ClusterState state, TaskGroup group) {
        return new NodeFilter(
                Code.RESOURCES,
                (candidate, former) -> candidate.leavesReservedPlaces(group, former),
                false,
                "room kept for another task on 1 node",
                "room kept for other tasks on %d nodes",
                (leftOut, _) -> FilterDetails.reservedPlaces(state, group, leftOut));
    }

    private static NodeFilter sharedDevices(TaskSpec task) {
        return new NodeFilter(
                Code.NODES_UNSUITABLE,
                (candidate, _) ->
                        HostAccess.missingDevices(task, candidate.node()).isEmpty(),
                true,
                "missing device on 1 node",
                "missing device on %d nodes",
                (leftOut, _) -> FilterDetails.sharedDevices(task, leftOut));
    }

    private static NodeFilter hostPorts(TaskGroup group) {
        var ports = HostPort.of(group.revision());
        return new NodeFilter(
                Code.PORT_IN_USE,
                (candidate, former) -> candidate.hasFree(ports, former),
                false,
                "host-mode port already in use on 1 node",
                "host-mode port already in use on %d nodes",
                (_, _) -> FilterDetails.hostPorts(group.ports()));
    }

    private static NodeFilter maxReplicas(TaskGroup group, long limit) {
        return new NodeFilter(
                Code.MAX_REPLICAS,
                (candidate, former) -> Long.compareUnsigned(candidate.replicasOf(group.serviceId(), former), limit) < 0,
                false,
                "max replicas per node limit exceed",
                "max replicas per node limit exceed",
                (_, _) -> "");
    }

    /** For volumes that each node has of its own. A task with volumes of its slot is held back before. */
    private static NodeFilter heldVolumes(ClusterState state, TaskGroup group) {
        return new NodeFilter(
                Code.VOLUME_HELD,
                (candidate, _) -> !VolumeRecords.held(
                        state, group.revision(), 0, candidate.node().getId()),
                true,
                "a volume is being restored on 1 node",
                "a volume is being restored on %d nodes",
                (_, _) -> "");
    }

    private static NodeFilter nodeOf(DataPlace place) {
        return new NodeFilter(
                Code.VOLUME_ELSEWHERE,
                (candidate, _) -> candidate.node().getId().equals(place.getNodeId()),
                true,
                "its data is not on 1 node",
                "its data is not on %d nodes",
                (_, _) -> place.getName() + " is on " + place.getNodeName() + "; " + DataPlaces.wayOut(place));
    }

    private static NodeFilter addresses(TaskGroup group, NodeAddresses addresses) {
        return new NodeFilter(
                Code.NO_ADDRESS,
                (candidate, _) ->
                        addresses.missing(candidate.node(), group.networks()).isEmpty(),
                false,
                "no address for 1 node in a network of the task",
                "no address for %d nodes in a network of the task",
                (leftOut, _) -> leftOut.stream()
                        .flatMap(candidate -> addresses.missing(candidate.node(), group.networks()).stream())
                        .distinct()
                        .map(addresses::describe)
                        .limit(1)
                        .collect(Collectors.joining("", "all addresses are in use in network ", "")));
    }

    private static Stream<Mount> mounts(TaskGroup group) {
        return group.revision().getTask().getContainer().getMountsList().stream();
    }
}
