package dev.muster.manager.storage.failover;

import dev.muster.api.Durations;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.StandbyNodes;
import dev.muster.manager.storage.Destinations;
import dev.muster.manager.storage.FailoverStep;
import dev.muster.manager.storage.FailoverWarnings;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumeGroup;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Makes the {@link FailoverPlan}s of all slots with the label, and of other tasks with a lease whose node is down. For local volumes, it reads all services. One thread, one state. */
public final class Failovers {
    /** From the beginning of a failover to the end of the lease, and from the loss of a host to that beginning. */
    private static final Duration FENCING = Duration.ofSeconds(25);

    private static final Duration NOTICING = Duration.ofSeconds(25);
    private final ClusterState state;
    private final Instant now;
    private final FailoverLimits limits;
    private Optional<Map<String, List<VolumeGroup.Use>>> uses = Optional.empty();

    private Failovers(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
        this.limits = new FailoverLimits(state, now);
    }

    /** One for each slot that has a node, unless its service is stopped. */
    public static List<FailoverPlan> all(ClusterState state, Instant now) {
        return new Failovers(state, now).plans(_ -> true);
    }

    /** Those whose home is down. */
    public static List<FailoverPlan> ofLostHomes(ClusterState state, Instant now) {
        return new Failovers(state, now).plans(id -> NodeEligibility.isDown(state.node(id)));
    }

    private List<FailoverPlan> plans(Predicate<String> homes) {
        var plans = new ArrayList<FailoverPlan>();
        for (var service : state.selections().failoverServices().values()) {
            if (service.hasStopped() || service.getPendingDelete()) {
                continue;
            }
            for (var slot : state.slots(service.getId()).values()) {
                var tasks = slot.values();
                var task = tasks.stream()
                        .filter(TaskStates::active)
                        .findFirst()
                        .map(wanted -> Leases.blocker(state, wanted).orElse(wanted));
                if (task.isPresent()) {
                    var names = boundVolumes(state, service, task.get());
                    var home = names.stream()
                            .flatMap(name -> Stream.ofNullable(state.volumes().get(name)))
                            .filter(VolumeRecords::hasHome)
                            .map(Volume::getHome)
                            .findFirst()
                            .orElse(task.get().getNodeId());
                    if (!home.isEmpty() && homes.test(home)) {
                        plans.add(
                                names.isEmpty()
                                        ? onSharedStorage(service, task.get())
                                        : withVolumes(service, task.get().getSlot(), names.getFirst(), home));
                    }
                }
            }
        }
        for (var task : state.taskQueries().leasedTasks()) {
            var service = state.service(task.getServiceId()).orElseThrow();
            if (!FailoverLabel.LABEL.isIn(service.getSpec())
                    && NodeEligibility.isDown(state.node(task.getNodeId()))
                    && Leases.blocksSlot(state, task)) {
                plans.add(onSharedStorage(service, task));
            }
        }
        return plans;
    }

    /** The local volumes for which the next task of this one's slot would wait. */
    private static List<String> boundVolumes(ClusterState state, Service service, Task task) {
        return HomeVolumes.exclusive(service.getSpec(), revision(state, service), task.getSlot()).stream()
                .filter(name -> Stream.ofNullable(state.volumes().get(name)).anyMatch(VolumeRecords::hasHome)
                        || state.nodesWithVolume(name).contains(task.getNodeId()))
                .toList();
    }

    private static ServiceRevision revision(ClusterState state, Service service) {
        return state.revision(service.getId(), service.getRevision()).orElseThrow();
    }

    /** The node with the copies of the task's volumes. On shared storage, a node stays chosen while the task fits there. */
    public static String standbyNode(ClusterState state, Task task) {
        if (!Leases.protects(state, task) || TaskStates.extra(task)) {
            return "";
        }
        var names = boundVolumes(state, state.service(task.getServiceId()).orElseThrow(), task);
        if (!names.isEmpty()) {
            return Stream.ofNullable(state.volumes().get(names.getFirst()))
                    .map(volume -> NewestCopy.of(state, volume).standbyNode())
                    .filter(id -> !id.equals(task.getNodeId()))
                    .findFirst()
                    .orElse("");
        }
        var destinations = new Destinations(state);
        var group = alone(state, task);
        var chosen = state.node(task.getLease().getStandbyNode()).orElse(null);
        if (chosen != null
                && (isUndecided(chosen)
                        || destinations.obstacle(group, List.of(), chosen).isEmpty())) {
            return chosen.getId();
        }
        return destinations.choose(group, List.of(), task.getNodeId()).orElse("");
    }

    private static boolean isUndecided(Node node) {
        var status = node.getStatus().getState();
        return status != NodeState.NODE_READY && status != NodeState.NODE_DOWN;
    }

    private static VolumeGroup alone(ClusterState state, Task task) {
        var service = state.service(task.getServiceId()).orElseThrow();
        var tasks = List.copyOf(state.tasksBySlot(task.getServiceId(), task.getSlot()));
        return new VolumeGroup(
                Set.of(),
                List.of(new VolumeGroup.Use(
                        service,
                        revision(state, service),
                        task.getSlot(),
                        tasks,
                        List.of(),
                        List.of(),
                        task.getNodeId())));
    }

    private FailoverPlan onSharedStorage(Service service, Task task) {
        var home = task.getNodeId();
        var standby = standbyNode(state, task);
        var writers = Leases.blocksSlot(state, task) || !task.hasLease() ? List.of(task) : List.<Task>of();
        boolean underWay = task.getFence().getAutomatic();
        var obstacle = notFreezable(writers);
        if (obstacle.isEmpty() && !TaskStates.stopRequested(task)) {
            obstacle = standby.isEmpty()
                    ? Optional.of(new Destinations(state).explain(alone(state, task), List.of(), home))
                    : anonymousData(writers)
                            .or(() -> sharedClusterVolume(task))
                            .or(() -> limitOfLabel(service, task))
                            .or(() -> unprepared(writers, home, standby));
        }
        var beginsAt = underWay ? Optional.<Instant>empty() : limits.beginning(home);
        if (beginsAt.isPresent() && TaskStates.stopRequested(task)) {
            // A task that is to stop anyway serves nobody, so nothing is gained by waiting.
            beginsAt = Optional.of(now);
        }
        return new FailoverPlan(
                service,
                task.getSlot(),
                home,
                standby,
                List.of(),
                writers,
                Optional.empty(),
                maxLoss(service),
                underWay ? first(writers, limits::stalled) : obstacle,
                false,
                beginsAt,
                underWay);
    }

    /** Without the label, the lease only stands for the proof that the task has stopped: it then moves like any other task. */
    private Optional<String> limitOfLabel(Service service, Task task) {
        return FailoverLabel.LABEL.isIn(service.getSpec())
                ? limits.tooSoon(service, task.getSlot()).or(() -> limits.widerFailure(task.getNodeId()))
                : Optional.empty();
    }

    private FailoverPlan withVolumes(Service service, long slot, String name, String home) {
        uses = uses.or(() -> Optional.of(VolumeGroup.uses(state)));
        var group = VolumeGroup.of(state, uses.orElseThrow(), name, home);
        var volumes = group.records(state);
        var copies =
                volumes.stream().map(volume -> NewestCopy.of(state, volume)).toList();
        var standby = copies.stream().map(NewestCopy::standbyNode).findFirst().orElse("");
        var dataAt = copies.stream()
                .flatMap(copy -> copy.standby().stream())
                .map(copy -> Timestamps.instant(copy.getAt()))
                .min(Comparator.naturalOrder());
        var labelled = group.uses().stream()
                .filter(use -> FailoverLabel.LABEL.isIn(use.service().getSpec()))
                .toList();
        var maxLoss = labelled.stream().map(use -> maxLoss(use.service())).reduce(maxLoss(service), Durations::min);
        var writers = FailoverStep.writers(state, group.names(), home);
        var switching = Operations.active(state).stream()
                .filter(one -> StorageOperations.switches(one)
                        && one.getFrom().equals(home)
                        && one.getStep() != StorageOperation.Step.STARTING)
                .filter(one -> StorageOperations.names(one).stream().anyMatch(group.names()::contains))
                .findFirst();
        boolean underWay = switching.filter(StorageOperation::hasMaxLoss).isPresent();
        var beginsAt = underWay ? Optional.<Instant>empty() : limits.beginning(home);
        var leaseEnd = beginsAt.map(at -> at.isAfter(now) ? at : now)
                .orElse(now.plus(NOTICING))
                .plus(FENCING);
        Optional<String> obstacle;
        if (state.node(home).isEmpty()) {
            obstacle = Optional.of("its node was removed");
        } else if (switching.isPresent() && beginsAt.isPresent()) {
            obstacle = Optional.of("the " + Operations.title(state, switching.get()) + " is under way");
        } else {
            obstacle = limits.cancelled(group, home)
                    .or(() -> notCopied(group, home, standby))
                    .or(() -> anonymousData(writers))
                    .or(() -> notFreezable(writers));
        }
        boolean tooOld = false;
        if (obstacle.isEmpty()) {
            obstacle = FailoverStep.excessiveLoss(dataAt.orElseThrow(), leaseEnd, maxLoss);
            tooOld = obstacle.isPresent();
        }
        obstacle = obstacle.or(() -> obstacleBeyondData(group, labelled, writers, home, standby));
        return new FailoverPlan(
                service,
                slot,
                home,
                standby,
                volumes,
                writers,
                dataAt,
                maxLoss,
                underWay ? first(writers, limits::stalled) : obstacle,
                !underWay && tooOld,
                beginsAt,
                underWay);
    }

    private static Duration maxLoss(Service service) {
        return FailoverLabel.maxLoss(service.getSpec()).orElse(Duration.ZERO);
    }

    /** Why one of the volumes could not get its copy on the standby node. */
    private Optional<String> notCopied(VolumeGroup group, String home, String standby) {
        for (var name : group.names()) {
            var volume = state.volumeIndex().explicit().getOrDefault(name, Volume.getDefaultInstance());
            var copy = NewestCopy.of(state, volume);
            var reason = "";
            if (!volume.getHome().equals(home) || copy.standby().isEmpty()) {
                reason = volume.getPolicy().hasStandby()
                        ? "has no standby copy yet"
                        : "has no standby copy: give it the label " + VolumeLabels.STANDBY.key();
            } else if (StorageOperations.isOfFailover(copy.standby().get().getAside())) {
                reason = "has no usable copy but the old data of its last failover, so a person has to choose";
            } else if (!CopyList.isReachable(state, copy.standby().get())) {
                reason = "has its standby copy on " + NodeName.of(state, copy.standbyNode())
                        + ", which is down or cannot use it";
            } else if (!copy.standbyNode().equals(standby) || standby.equals(home)) {
                reason = "has no standby copy beside those of the other volumes yet";
            } else if (volume.hasDivergence() || copy.isBetterOnOtherNode()) {
                reason = "may have newer data on another node, so a person has to choose";
            } else if (VolumeState.isUnheard(state, standby)) {
                reason = "has its standby copy on " + NodeName.of(state, standby) + ", which has not reported it yet";
            }
            if (!reason.isEmpty()) {
                return Optional.of("volume " + name + " " + reason);
            }
        }
        return Optional.empty();
    }

    private Optional<String> notFreezable(List<Task> writers) {
        return writers.stream()
                .flatMap(task ->
                        FailoverStep.notFreezable(state, task)
                                .map(text -> leaseTrouble(task).orElse(text))
                                .stream())
                .findFirst();
    }

    /** What is known about a lease that is not enforced. */
    private Optional<String> leaseTrouble(Task task) {
        if (!Leases.protects(state, task)
                || Leases.isEnforced(task)
                || state.node(task.getNodeId()).isEmpty()) {
            return Optional.empty();
        }
        var report = Leases.report(state, task);
        var host = NodeName.of(state, task.getNodeId());
        var silent = report.getSilentList().stream()
                .map(id -> NodeName.of(state, id))
                .toList();
        var shortage =
                Witnesses.of(state, task, task.getLease().getStandbyNode()).shortage();
        if (shortage.isPresent()) {
            return shortage;
        }
        if (!report.getProblem().isEmpty()) {
            return Optional.of("the task has no guard on " + host + ": " + report.getProblem());
        }
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of("the task's guard on " + host + " gets no answer from " + Words.few(silent)
                        + ": check that the data path port is open between them");
    }

    /** The first reason against a failover whose copies are good enough. */
    private Optional<String> obstacleBeyondData(
            VolumeGroup group, List<VolumeGroup.Use> labelled, List<Task> writers, String home, String standby) {
        return new Destinations(state)
                .obstacle(group, group.names(), state.node(standby).orElseThrow())
                .or(() -> first(writers, this::sharedClusterVolume))
                .or(() -> first(labelled, use -> limits.tooSoon(use.service(), use.slot())))
                .or(() -> limits.widerFailure(home))
                .or(() -> limits.failedAttempt(group, home))
                .or(() -> unprepared(writers, home, standby));
    }

    private static <T> Optional<String> first(List<T> all, Function<T, Optional<String>> obstacle) {
        return all.stream().flatMap(one -> obstacle.apply(one).stream()).findFirst();
    }

    /** Only beforehand: once the home is down, the standby node tries again. */
    private Optional<String> unprepared(List<Task> writers, String home, String standby) {
        return NodeEligibility.isDown(state.node(home))
                ? Optional.empty()
                : first(writers, task -> StandbyNodes.obstacle(state, task, standby));
    }

    /** Nothing copies an anonymous volume, and it may hold the whole database. */
    private static Optional<String> anonymousData(List<Task> tasks) {
        return tasks.stream()
                .map(task -> task.getStatus().getContainer().getAnonymousVolumesList())
                .filter(paths -> !paths.isEmpty())
                .findFirst()
                .map(FailoverWarnings::anonymous);
    }

    /** Detaching a cluster volume takes it from all tasks of the node. */
    private Optional<String> sharedClusterVolume(Task task) {
        return state.tasksByNode(task.getNodeId()).values().stream()
                .filter(other -> TaskStates.holds(other) && !Leases.protects(state, other))
                .flatMap(other -> ClusterVolumes.of(other).values().stream()
                        .filter(ClusterVolumes.of(task)::containsValue)
                        .map(name -> "a task of " + other.getServiceName() + " uses volume " + name
                                + " there too, and has no guard"))
                .findFirst();
    }
}
