package dev.muster.manager.control.migration;

import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.GroupPlan;
import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.MigrationsResponse;
import dev.muster.api.Names;
import dev.muster.api.NodeState;
import dev.muster.api.PlanMigrationRequest;
import dev.muster.api.PlanMigrationResponse;
import dev.muster.api.RunMigrationRequest;
import dev.muster.api.Secret;
import dev.muster.api.SwarmSnapshot;
import dev.muster.api.Timestamps;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.service.ImagePins;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the move of a swarm with what its hosts and registries say, and begins it. Any thread. */
public record MigrationPlans(
        Transactions transactions, NodeChannel nodes, ImageResolver images, RandomGenerator random) {
    /** A host reads each of its containers. */
    private static final Duration INSPECTION = Duration.ofMinutes(2);

    /**
     * The plan on a host that is in no cluster.
     *
     * @param docker inspects this host's Docker
     */
    public static PlanMigrationResponse alone(
            SwarmSnapshot swarm,
            PlanMigrationRequest request,
            Function<DockerHostRequest, DockerHost> docker,
            RandomGenerator random) {
        var clusters = TwoClusters.assumed(swarm);
        var dockers = Stream.ofNullable(clusters.hosts().get(swarm.getNodeId()))
                .collect(Collectors.toMap(host -> host, _ -> docker.apply(MigrationPlanner.inspection(swarm))));
        var response = new MigrationPlanner(clusters, dockers, request, random).plan().response().toBuilder();
        for (var group : response.getGroupsBuilderList()) {
            if (clusters.hosts().size() > 1) {
                // Other hosts may have more.
                group.getVolumesBuilderList().forEach(GroupPlan.Volume.Builder::clearBytes);
            }
            group.getImagesBuilderList().forEach(image -> image.setPullable(true));
        }
        swarm.getNodesList().stream()
                .filter(node -> TwoClusters.isReady(node) && !node.getId().equals(swarm.getNodeId()))
                .forEach(node -> response.addMissingHostsBuilder()
                        .setHostname(node.getDescription().getHostname())
                        .setAddress(node.getStatus().getAddress()));
        return response.build();
    }

    public PlanMigrationResponse plan(SwarmSnapshot swarm, PlanMigrationRequest request) {
        var response = plan(clusters(swarm), request).response().toBuilder();
        var found = find(response.getGroupsList());
        for (var group : response.getGroupsBuilderList()) {
            for (var image : group.getImagesBuilderList()) {
                var problem = problem(Objects.requireNonNull(found.get(image.build())));
                image.setPullable(problem.isEmpty()).setProblem(problem.orElse(""));
            }
        }
        return response.setHasCluster(true).build();
    }

    /** A new leader has not heard from the nodes yet. */
    private TwoClusters clusters(SwarmSnapshot swarm) {
        transactions.await(
                state -> state.nodes().values().stream()
                        .noneMatch(node -> node.getStatus().getState() == NodeState.NODE_UNKNOWN),
                Duration.ofSeconds(15));
        return TwoClusters.of(transactions.read(), swarm);
    }

    private MigrationPlanner.Plan plan(TwoClusters clusters, PlanMigrationRequest request) {
        var hosts = new SwarmHosts(
                nodes,
                clusters.state(),
                clusters.hosts().values().stream()
                        .sorted(Comparator.comparing(MigrationHost::getHostname))
                        .toList());
        var inspection = MigrationPlanner.inspection(clusters.swarm());
        var dockers = hosts.each(host -> hosts.tryInspect(host, inspection, INSPECTION));
        return new MigrationPlanner(clusters, dockers, request, random).plan();
    }

    /** Copies what needs no task of the swarm, and queues the groups. */
    public MigrationsResponse run(SwarmSnapshot swarm, RunMigrationRequest request) {
        var given = request.getSecretsMap();
        var plan = plan(
                clusters(swarm),
                PlanMigrationRequest.newBuilder()
                        .addAllGivenSecrets(given.keySet())
                        .addAllAccepted(request.getAcceptedList())
                        .build());
        var groups = new TreeSet<>(request.getPlanIdsMap().keySet())
                .stream().map(name -> agreed(plan, name, request)).toList();
        var found = find(groups.stream().map(GroupPlanner.Planned::plan).toList());
        var queued = groups.stream()
                .map(group ->
                        pinned(group, found).setTimeout(Migrations.timeout(request.hasTimeout(), request.getTimeout())))
                .toList();
        transactions.commit("RunMigration", (state, changes) -> {
            TwoClusters.of(state, swarm).changedNodes().forEach(changes::update);
            return changes;
        });
        groups.forEach(group ->
                group.objects().copies(given, random).forEach(copy -> transactions.commit("RunMigration", copy)));
        var unused = SwarmObjects.unused(swarm);
        var notes = new ArrayList<String>();
        for (var copy : unused.copies(given, random)) {
            try {
                transactions.commit("RunMigration", copy);
            } catch (ControlFailure e) {
                notes.add("not copied, and not in use: " + e.text());
            }
        }
        return transactions.commit(
                "RunMigration",
                (state, changes) ->
                        Migrations.shown(queue(state, changes, queued, unused.toRead(given.keySet())), notes));
    }

    private static List<Migration> queue(
            ClusterState state, ChangeSetBuilder changes, List<Migration.Builder> groups, List<Secret> unused) {
        var queued = new ArrayList<Migration>();
        for (var group : groups) {
            var migration = group.clone().setSince(Timestamps.of(changes.at()));
            unused.stream()
                    .filter(secret -> queued.isEmpty()
                            && state.secretNamed(Names.of(secret)).isEmpty())
                    .forEach(migration::addSecrets);
            Migrations.named(state, group.getId()).ifPresent(earlier -> {
                if (earlier.getStep() != Migration.Step.RETURNED) {
                    throw ControlFailure.precondition("group " + earlier.getId() + " is already being moved");
                }
                migration.setMeta(earlier.getMeta());
            });
            queued.add(migration.build());
            changes.createOrUpdate(queued.getLast());
        }
        return queued;
    }

    private static GroupPlanner.Planned agreed(MigrationPlanner.Plan plan, String name, RunMigrationRequest request) {
        var group = plan.groups().get(name);
        if (group == null || !group.plan().getPlanId().equals(request.getPlanIdsOrThrow(name))) {
            throw ControlFailure.precondition("group " + name + " has changed since the plan. Run the command again");
        }
        Stream.concat(plan.response().getBlockersList().stream(), group.plan().getBlockersList().stream())
                .findFirst()
                .ifPresent(blocker -> {
                    throw ControlFailure.precondition("group " + name + " is blocked: " + blocker);
                });
        return group;
    }

    private Map<GroupPlan.Image, ImageResolver.Resolution> find(List<GroupPlan> groups) {
        return Parallel.map(
                groups.stream()
                        .flatMap(group -> group.getImagesList().stream())
                        .distinct()
                        .toList(),
                this::find);
    }

    /** A shared image has a digest of its own, so it is found by its tag. The nodes compare it with the one that runs. */
    private ImageResolver.Resolution find(GroupPlan.Image image) {
        var found = image.getId().isEmpty()
                ? images.resolve(image.getName(), "")
                : new ImageResolver.Missing("the one that runs on " + image.getHost() + " is from no registry");
        return found instanceof ImageResolver.Resolved
                ? found
                : images.shared(image.getName().replaceFirst("@.*", ""))
                        .<ImageResolver.Resolution>map(ImageResolver.Shared::resolved)
                        .orElse(found);
    }

    private static Optional<String> problem(ImageResolver.Resolution resolution) {
        return switch (resolution) {
            case ImageResolver.Resolved _ -> Optional.empty();
            case ImageResolver.Missing(var reason) -> Optional.of(reason);
            case ImageResolver.Refused(var reason) -> Optional.of(reason);
            case ImageResolver.Unresolved(var reason) -> Optional.of(reason);
        };
    }

    /** Pins the images as a deploy does, so that the next deploy finds nothing to change. */
    private static Migration.Builder pinned(
            GroupPlanner.Planned group, Map<GroupPlan.Image, ImageResolver.Resolution> found) {
        var images = group.plan().getImagesList().stream()
                .collect(Collectors.toMap(GroupPlan.Image::getName, image -> image));
        var pinned = group.migration().toBuilder();
        for (var service : pinned.getServicesBuilderList()) {
            var container = service.getSpecBuilder().getTaskBuilder().getContainerBuilder();
            var resolution = Objects.requireNonNull(found.get(images.get(container.getImage())));
            if (!(resolution instanceof ImageResolver.Resolved resolved)) {
                throw ControlFailure.precondition("the nodes cannot get the image " + container.getImage() + ": "
                        + problem(resolution).orElseThrow() + ". Run `muster registry login` or `muster image share`");
            }
            container.setImage(resolved.pinned());
            service.setSpec(ImagePins.withPlatforms(service.getSpec(), resolved.platforms()));
        }
        return pinned;
    }
}
