package dev.muster.manager.control.migration;

import com.google.protobuf.ByteString;
import dev.muster.api.Digests;
import dev.muster.api.DockerHost;
import dev.muster.api.GenericResource;
import dev.muster.api.GroupPlan;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.PlanMigrationRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.route.RouteConflicts;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.GenericPool;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.write.Writer;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Plans the move of one group: its steps' inputs, its cost, and what blocks it. Pure. One thread, used once. */
final class GroupPlanner {
    static final String BY_HAND = ". Move its stack by hand, as the manual's page on Docker Swarm says";

    /** @param migration to store, if nothing blocks the group */
    record Planned(GroupPlan plan, Migration migration, SwarmObjects objects) {}

    private final TwoClusters clusters;
    private final Map<MigrationHost, DockerHost> dockers;
    private final Set<String> givenSecrets;
    private final Map<String, List<RunningContainer>> containers;
    private final PlanDifferences differences;
    private final RandomGenerator random;
    private final GroupPlan.Builder plan = GroupPlan.newBuilder();
    private final Migration.Builder migration = Migration.newBuilder();
    /** The cluster with the objects that the move has added so far. */
    private ClusterState draft;

    /** @param dockers of the hosts that have answered */
    GroupPlanner(
            TwoClusters clusters,
            Map<MigrationHost, DockerHost> dockers,
            PlanMigrationRequest request,
            RandomGenerator random) {
        this.clusters = clusters;
        this.dockers = dockers;
        this.givenSecrets = Set.copyOf(request.getGivenSecretsList());
        this.containers = RunningContainer.byService(dockers);
        this.differences = new PlanDifferences(Set.copyOf(request.getAcceptedList()));
        this.random = random;
        this.draft = clusters.state();
    }

    /** @param tasks the swarm's, by service */
    Planned plan(String name, List<Service> services, Map<String, List<Task>> tasks) {
        plan.setName(name);
        var objects = SwarmObjects.of(clusters.swarm(), services);
        boolean complete = tryObjects(objects).isEmpty();
        // Services with volumes come first.
        var laterReasons = new ArrayList<String>();
        for (var service : services) {
            var migrated = migrated(service, tasks.getOrDefault(service.getId(), List.of()));
            migration.addServices(migrated);
            plan.addServices(shown(migrated.getSpec()));
            if (SwarmGroups.volumes(migrated.getSpec()).findAny().isPresent()) {
                plan.addPauseReasons(Names.of(service) + " has a volume");
            } else {
                pauseReason(migrated).ifPresent(reason -> laterReasons.add(Names.of(service) + " " + reason));
            }
            if (clusters.swarm().containsRefusals(service.getId())) {
                plan.addBlockers("service " + Names.of(service) + ": "
                        + clusters.swarm().getRefusalsOrThrow(service.getId()) + BY_HAND);
            } else if (complete) {
                attempt((state, changes) -> {
                            StackCheck.within(
                                    "service " + Names.of(service),
                                    () -> new MigratedServices(state, changes, random).create(migrated));
                            return service;
                        })
                        .ifPresent(plan::addBlockers);
                requireHosts(migrated);
                requireRoutePorts(service.getSpec());
            }
        }
        plan.addAllPauseReasons(laterReasons);
        migration
                .setId(name)
                .setPause(plan.getPauseReasonsCount() > 0)
                .addAllHosts(clusters.hosts().values())
                .addAllSecrets(objects.toRead(givenSecrets));
        services.forEach(service -> requireKnownTasks(service, tasks.getOrDefault(service.getId(), List.of())));
        new VolumePlanner(dockers, plan, migration, differences).addAll();
        new DockerPaths(clusters, dockers, plan, differences).check(migration.getServicesList());
        Migrations.live(migration.build()).forEach(this::requireHomes);
        compareSettings();
        requireOnlyServices(objects);
        differences.addTo(plan);
        var agreed = Migration.newBuilder().setPause(migration.getPause()).addAllVolumes(migration.getVolumesList());
        migration
                .getServicesList()
                .forEach(one -> agreed.addServicesBuilder()
                        .setStoredSpec(one.getStoredSpec())
                        .setReturnImage(one.getReturnImage()));
        return new Planned(
                plan.setPlanId(Digests.of(agreed.build().toByteArray(), "sha256"))
                        .build(),
                migration.build(),
                objects);
    }

    /** Adds the objects to the draft, and returns why some cannot be copied. */
    List<String> tryObjects(SwarmObjects objects) {
        attempt((_, changes) -> {
            clusters.changedNodes().forEach(changes::update);
            return changes;
        });
        objects.networks().stream()
                .filter(network -> SwarmObjects.getsNewSubnet(draft, network))
                .forEach(network -> plan.addNotes(
                        "network " + Names.of(network) + " gets another subnet, because Muster uses its present one"));
        // The values are not known yet. Those that the cluster has are compared later.
        var values = new HashMap<String, ByteString>();
        Stream.concat(
                        givenSecrets.stream(),
                        objects.toRead(givenSecrets).stream().map(Names::of))
                .filter(name -> draft.secretNamed(name).isEmpty())
                .forEach(name -> values.put(name, ByteString.copyFromUtf8("unknown")));
        var refusals = new ArrayList<String>();
        objects.copies(values, random).forEach(copy -> attempt(copy).ifPresent(refusals::add));
        plan.addAllBlockers(refusals);
        return refusals;
    }

    /** Applies a change to the draft, or returns why it is refused. */
    private Optional<String> attempt(Writer.Decision<?> change) {
        var changes = new ChangeSetBuilder(Instant.EPOCH, "PlanMigration");
        try {
            change.decide(draft, changes);
        } catch (ControlFailure refusal) {
            return Optional.of(refusal.text());
        }
        draft = ClusterReducer.apply(draft, changes.build()).state();
        return Optional.empty();
    }

    private MigratedService migrated(Service service, List<Task> all) {
        var spec = clusters.translated(service.getSpec());
        var name = Names.of(service);
        var tasks = lastTasks(service, all);
        boolean active = tasks.stream().anyMatch(TaskStates::active);
        var migrated = MigratedService.newBuilder()
                .setSwarmId(service.getId())
                .setStoredSpec(clusters.swarm().getStoredSpecsOrDefault(service.getId(), ""))
                .setSpec(spec)
                .addAllPorts(service.getEndpoint().getPortsList())
                .setEnded(!active
                        && (Replicas.isJob(spec)
                                || (!tasks.isEmpty() && tasks.stream().allMatch(SlotTasks::endedByItself))));
        tasks.forEach(task -> migrated.addTasks(task.toBuilder().setNodeId(clusters.nodeId(task.getNodeId()))));
        if (active && Replicas.isJob(spec)) {
            plan.addBlockers("job " + name + " is running. Wait until it has ended");
        } else if (tasks.stream().anyMatch(task -> TaskStates.active(task) && !TaskStates.runs(task))) {
            plan.addNotes(
                    "not all tasks of " + name + " run in the swarm, so the switch does not wait for all of them");
        }
        if (!spec.getTask().getPlacement().equals(service.getSpec().getTask().getPlacement())) {
            plan.addNotes("the node.id constraint of " + name
                    + " gets Muster's id. Change its stack file too, for example to node.hostname");
        }
        if (active && service.getUpdateStatus().getState() == UpdateStatus.State.UPDATING) {
            differences.add(
                    name + ":update",
                    name,
                    "its last update has not ended, so tasks with earlier settings would get the new ones. Wait for it,"
                            + " or run `docker service rollback " + name + "`");
        }
        new ContainerPlanner(draft, migrated, containers.getOrDefault(service.getId(), List.of()), plan, differences)
                .apply();
        return migrated.build();
    }

    private void requireHomes(MigratedService service) {
        var constraints = constraints(service).all();
        for (var task : service.getTasksList()) {
            MigratedServices.otherHome(migration, service, task)
                    .ifPresent(volume -> constraints.stream()
                            .filter(constraint -> !constraint.matches(
                                    draft.node(volume.getNodeIds(0)).orElseThrow()))
                            .forEach(unmet -> plan.addBlockers(Names.of(service.getSpec()) + " would have to run on "
                                    + NodeName.of(draft, volume.getNodeIds(0)) + ", with the volume " + volume.getName()
                                    + ", but that does not meet " + unmet + ". Change the constraint in Docker")));
        }
    }

    private static Constraints constraints(MigratedService service) {
        return Constraints.of(service.getSpec().getTask().getPlacement().getConstraintsList());
    }

    private void compareSettings() {
        var lowered = new TreeMap<Long, Set<String>>();
        for (var service : migration.getServicesList()) {
            for (var running : containers.getOrDefault(service.getSwarmId(), List.of())) {
                var check = new SettingsCheck(draft, service.getSpec(), running, differences);
                check.check();
                check.lowerOpenFilesLimit()
                        .ifPresent(limit -> lowered.computeIfAbsent(limit, _ -> new TreeSet<>())
                                .add(Names.of(service.getSpec())));
            }
        }
        lowered.forEach((limit, names) ->
                plan.addNotes("the limit of open files starts at " + limit + " for " + Words.few(List.copyOf(names))
                        + ", which is lower than in Docker. musterd's --default-ulimit changes that"));
    }

    private void requireOnlyServices(SwarmObjects objects) {
        for (var network : objects.networks()) {
            var name = Names.of(network);
            var users = dockers.entrySet().stream()
                    .flatMap(host -> host.getValue().getContainersList().stream()
                            .filter(container -> container.getNetworksList().contains(name))
                            .map(container ->
                                    container.getName() + " on " + host.getKey().getHostname()))
                    .toList();
            if (clusters.swarm().getAttachedNetworksList().contains(network.getId())) {
                plan.addBlockers("network " + name + ": stand-alone containers use it, and would lose its services"
                        + (users.isEmpty() ? "" : ": " + String.join(", ", users))
                        + ". Disconnect them, or make them services");
            }
        }
    }

    /** For each slot the task that runs, or else the latest. */
    private static List<Task> lastTasks(Service service, List<Task> tasks) {
        boolean global = Replicas.isGlobal(service.getSpec());
        var bySlot = new TreeMap<String, Task>();
        tasks.stream()
                .filter(task -> task.getDesiredState() != TaskState.TASK_REMOVE)
                .filter(task -> task.getJobIteration() == service.getJobStatus().getIteration())
                .forEach(task -> bySlot.merge(
                        global ? task.getNodeId() : Long.toString(task.getSlot()),
                        task,
                        BinaryOperator.maxBy(
                                Comparator.comparing(TaskStates::runs).thenComparing(TaskTimes::created))));
        return List.copyOf(bySlot.values());
    }

    static ServiceSpec shown(ServiceSpec spec) {
        var shown = spec.toBuilder();
        shown.getTaskBuilder().getContainerBuilder().clearEnv();
        return shown.build();
    }

    /** Why a service without a volume may not run in both clusters for a moment. */
    private static Optional<String> pauseReason(MigratedService service) {
        var spec = service.getSpec();
        if (SwarmGroups.hasData(spec)) {
            return Optional.of("has a bind mount");
        }
        if (spec.getEndpoint().getPortsList().stream().anyMatch(PortAddresses::isOnHost)
                || PredefinedNetwork.of(spec).contains(PredefinedNetwork.HOST)) {
            return Optional.of("has ports on its host");
        }
        long tasks = service.getTasksList().stream().filter(TaskStates::active).count();
        boolean stopsFirst = tasks == 1 && spec.getUpdate().getOrder() != UpdateConfig.Order.START_FIRST;
        return stopsFirst ? Optional.of("has one task, and is not updated start-first") : Optional.empty();
    }

    /** Routes need ports that a proxy of the swarm usually has. */
    private void requireRoutePorts(ServiceSpec spec) {
        var settings = RouteNodes.settings(draft);
        Stream.concat(
                        clusters.swarm().getServicesList().stream()
                                .filter(other ->
                                        draft.serviceNamed(Names.of(other)).isEmpty()),
                        draft.services().values().stream())
                .filter(other -> !RouteLabels.ports(spec).isEmpty() && !other.getPendingDelete())
                .flatMap(other -> RouteConflicts.publishedPort(settings, other.getSpec()).stream()
                        .map(port -> Names.of(other) + " publishes port " + port))
                .findFirst()
                .ifPresent(reason -> plan.addBlockers(Names.of(spec) + " has a muster.route label, but " + reason
                        + ". Add the label after the move, or run `muster swarm update --route-ports HTTP,HTTPS`"));
    }

    /** Tasks stay on their hosts, so these must suit them here too. */
    private void requireHosts(MigratedService service) {
        var name = Names.of(service.getSpec());
        var constraints = constraints(service).all();
        for (var id : Migrations.nodeIds(service.getTasksList().stream().filter(TaskStates::active))) {
            var node = draft.node(id).orElseThrow();
            var where = name + " runs on " + node.getDescription().getHostname();
            if (!NodeEligibility.takesTasks(node)) {
                plan.addBlockers(where + ", which is paused or drained. Make that node active in both clusters");
            }
            var generic =
                    service.getSpec().getTask().getResources().getReservations().getGenericList();
            if (node.getDescription().hasResources()
                    && !new GenericPool(node.getDescription().getResources().getGenericList()).covers(generic)) {
                plan.addBlockers(where + ", where Muster lacks the generic resource "
                        + Words.join(generic, GenericResource::getKind)
                        + ". Start musterd there with --generic-resource. For a GPU, remove the reservation in Docker,"
                        + " and ask for it with --gpus after the move");
            }
            constraints.stream()
                    .filter(constraint -> !constraint.matches(node))
                    .forEach(unmet -> plan.addBlockers(
                            where + ", which does not meet " + unmet + " in Muster. Give it that role or label"));
        }
    }

    /** A host that cannot be asked may still run the service, or have its data. */
    private void requireKnownTasks(Service service, List<Task> tasks) {
        var last = SwarmGroups.isSingle(service.getSpec()) && SwarmGroups.hasData(service.getSpec())
                ? lastTasks(service, tasks)
                : List.<Task>of();
        var down = clusters.swarm().getNodesList().stream()
                .filter(node -> !TwoClusters.isReady(node))
                .map(Node::getId)
                .toList();
        Migrations.nodeIds(tasks.stream()
                        .filter(task -> migration.getPause() && (TaskStates.holds(task) || last.contains(task))))
                .stream()
                .filter(down::contains)
                .forEach(
                        id -> plan.addBlockers(
                                Names.of(service) + " ran on " + clusters.hostname(id)
                                        + ", which is down in the swarm. Start that host, or run `docker node rm` if it is gone for good"));
    }
}
