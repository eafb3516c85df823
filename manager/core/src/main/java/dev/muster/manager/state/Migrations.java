package dev.muster.manager.state;

import dev.muster.api.Cluster;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Durations;
import dev.muster.api.Kind;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.MigrationsResponse;
import dev.muster.api.Names;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.object.ObjectKey;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Queries about migrations. Pure. */
public final class Migrations {
    /** The id of the one group that stays after `finish`, with the services that must not start in the swarm. */
    public static final String FINISHED = "swarm:finished";

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration NO_LIMIT = Duration.ofDays(36_500);

    private static final Set<Step> PAUSED = Set.of(
            Step.STOPPING_SWARM,
            Step.MOVING_VOLUMES,
            Step.STARTING,
            Step.STOPPING,
            Step.RETURNING_VOLUMES,
            Step.STARTING_SWARM);

    private Migrations() {}

    /** By name. */
    public static List<Migration> all(ClusterState state) {
        return state.objects(Kind.KIND_MIGRATION).values().stream()
                .map(Migration.class::cast)
                .toList();
    }

    /** Those that are not finished, by name. */
    public static List<Migration> open(ClusterState state) {
        return all(state).stream()
                .filter(group -> !group.getId().equals(FINISHED))
                .toList();
    }

    public static Optional<Migration> named(ClusterState state, String group) {
        return state.object(new ObjectKey(Kind.KIND_MIGRATION, group)).map(Migration.class::cast);
    }

    /** Whether the leader has steps to take. */
    public static boolean isUnderWay(Migration migration) {
        return migration.getStep() != Step.MOVED && migration.getStep() != Step.RETURNED;
    }

    /** Whether the group's clients are served by neither cluster. */
    public static boolean isPaused(Migration migration) {
        return migration.getPause() && PAUSED.contains(migration.getStep());
    }

    /** The containers whose images a node pulls for the switch. */
    public static Stream<ContainerSpec> pulledOn(Migration migration, String nodeId) {
        return live(migration).stream()
                .filter(service -> migration.getStep() == Step.PREPARING
                        && service.getTasksList().stream()
                                .anyMatch(task -> task.getNodeId().equals(nodeId)))
                .map(service -> ContainerSpec.newBuilder()
                        .setImage(service.getSpec().getTask().getContainer().getImage())
                        .build())
                .distinct();
    }

    public static Duration timeout(Migration migration) {
        return Durations.positive(migration.getTimeout(), DEFAULT_TIMEOUT);
    }

    /** What is stored for a request's timeout, in which zero means no limit. */
    public static com.google.protobuf.Duration timeout(boolean given, com.google.protobuf.Duration asked) {
        return given && Durations.duration(asked).isZero() ? Durations.of(NO_LIMIT) : asked;
    }

    /** Whether a group waits for a node that is down, with data on it that has to return. */
    public static boolean waitsForLostNode(ClusterState state, Migration migration) {
        return (migration.getStep() == Step.STOPPING || migration.getStep() == Step.RETURNING_VOLUMES)
                && migration.getVolumesList().stream()
                        .flatMap(volume -> volume.getNodeIdsList().stream())
                        .flatMap(id -> state.node(id).stream())
                        .anyMatch(node -> node.getStatus().getState() == NodeState.NODE_DOWN);
    }

    /** Whether services have come from a Docker Swarm, so that stack files mean this cluster when they name Docker. */
    public static boolean hasReplacedDocker(ClusterState state) {
        return state.cluster().filter(Cluster::getFromSwarm).isPresent()
                || all(state).stream().anyMatch(group -> group.getStep() == Step.MOVED);
    }

    /** This cluster's service, unless it is removed or not created yet. */
    public static Optional<Service> service(ClusterState state, MigratedService migrated) {
        return state.service(migrated.getServiceId()).filter(service -> !service.getPendingDelete());
    }

    /** The services that the switch stops and starts in the swarm. */
    public static List<MigratedService> live(Migration migration) {
        return migration.getServicesList().stream()
                .filter(service -> !service.getEnded())
                .toList();
    }

    /** How many tasks have to run before the service is ready: as many as in the swarm. */
    public static long expected(MigratedService service) {
        return service.getTasksList().stream().filter(TaskStates::runs).count();
    }

    public static List<String> nodeIds(Stream<Task> tasks) {
        return tasks.map(Task::getNodeId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** The migrations without specs, which may hold passwords. */
    public static MigrationsResponse shown(Collection<Migration> migrations, Collection<String> notes) {
        var response =
                MigrationsResponse.newBuilder().addAllMigrations(migrations).addAllNotes(notes);
        for (var migration : response.getMigrationsBuilderList()) {
            for (var service : migration.getServicesBuilderList()) {
                var name = Names.of(service.getSpec());
                service.clearStoredSpec()
                        .clearTasks()
                        .clearSpec()
                        .getSpecBuilder()
                        .getAnnotationsBuilder()
                        .setName(name);
            }
        }
        return response.build();
    }
}
