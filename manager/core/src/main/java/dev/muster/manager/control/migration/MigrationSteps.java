package dev.muster.manager.control.migration;

import dev.muster.api.ClusterLogin;
import dev.muster.api.HandOverRequest.Direction;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.PullRequest;
import dev.muster.api.Timestamps;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.host.DurationText;
import dev.muster.manager.control.log.LogSource;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.route.RouteAdmission;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.text.Words;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Takes the steps of migrations, on the leader. Each step can be repeated, and the next one begins only when it is
 * stored, so a new leader continues where the old one has stopped. One thread at a time.
 */
public final class MigrationSteps {
    /** Time for the requests that the old tasks still have. */
    private static final Duration DRAIN = Duration.ofSeconds(30);

    /** A shorter wait is not reported, because each new reason writes the whole group again. */
    private static final Duration QUIET = Duration.ofSeconds(8);

    private static final Set<RpcCode> TEMPORARY =
            Set.of(RpcCode.UNAVAILABLE, RpcCode.DEADLINE_EXCEEDED, RpcCode.ABORTED);

    private final Transactions transactions;
    private final NodeChannel nodes;
    private final LogSource logs;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Instant termBegan;
    private final ClientDelay delay = new ClientDelay();
    /** The host on which the swarm mounts the secrets of the present step. */
    private Optional<MigrationHost> mounted = Optional.empty();

    public MigrationSteps(
            Transactions transactions, NodeChannel nodes, LogSource logs, InstantSource clock, RandomGenerator random) {
        this.transactions = transactions;
        this.nodes = nodes;
        this.logs = logs;
        this.clock = clock;
        this.random = random;
        this.termBegan = clock.instant();
    }

    /** The group whose turn it is: one that has begun and can go on, or else the first that waits. */
    public static Optional<Migration> current(ClusterState state) {
        return Migrations.all(state).stream()
                .filter(Migrations::isUnderWay)
                .min(Comparator.comparing((Migration one) -> Migrations.waitsForLostNode(state, one))
                        .thenComparing(one -> one.getStep() == Step.QUEUED || one.getStep() == Step.PREPARING_RETURN)
                        .thenComparing(one -> !Migrations.isPaused(one)));
    }

    /** The group as it is now, if this step is still the one to take. */
    public static Optional<Migration> again(ClusterState state, Migration migration) {
        return current(state).filter(stored -> isSameStep(stored, migration));
    }

    private static boolean isSameStep(Migration one, Migration other) {
        return one.getId().equals(other.getId())
                && one.getStep() == other.getStep()
                && one.getSince().equals(other.getSince());
    }

    /** Tries the group's step once, and stores the result: the next step, what it waits for, or the way back. */
    public void attempt(Migration migration) {
        var state = transactions.afterwards();
        var hosts = new SwarmHosts(nodes, state, migration.getHostsList());
        try {
            if (Migrations.isPaused(migration) && migration.getStep() != Step.STARTING_SWARM) {
                delay.only(migration.getServicesList(), hosts, clock.instant());
            }
            perform(migration, hosts);
        } catch (RpcFailure failure) {
            if (!Thread.currentThread().isInterrupted()) {
                failed(migration, hosts, failure);
            }
        }
    }

    private void perform(Migration migration, SwarmHosts hosts) {
        var state = hosts.state();
        var swarm = new SwarmServices(hosts, migration);
        var volumes = new MigratedVolumes(hosts, migration);
        switch (migration.getStep()) {
            case COPYING -> {
                copySecrets(migration, hosts);
                createServices(migration);
            }
            case PREPARING -> {
                swarm.inspect();
                forgetWait(migration);
                pull(migration, hosts);
                volumes.move(Direction.TO_MUSTER, true);
                swarm.inspect();
                swarm.requireAsPlanned();
            }
            case STOPPING_SWARM -> swarm.stop(false);
            case MOVING_VOLUMES -> volumes.move(Direction.TO_MUSTER, false);
            case STARTING -> {
                new GroupReadiness(state, migration, clock.instant()).await();
                delay.only(List.of(), hosts, clock.instant());
            }
            case DRAINING_SWARM -> {
                drain(migration);
                new GroupReadiness(state, migration, clock.instant()).await();
                swarm.inspect();
            }
            case PREPARING_RETURN -> {
                swarm.stop(true);
                forgetWait(migration);
                var placed = new ReturnToSwarm(state, migration).placed();
                new MigratedVolumes(hosts, placed).move(Direction.TO_DOCKER, true);
                new DockerCheck(hosts, placed).require();
                var toSwarm = new ReturnToSwarm(transactions.afterwards(), migration);
                toSwarm.requirePossible();
                toSwarm.awaitBackups();
            }
            case STOPPING -> awaitRemoval(state, migration);
            case RETURNING_VOLUMES ->
                volumes.move(migration.getStarted() ? Direction.TO_DOCKER : Direction.UNDO, false);
            case STARTING_SWARM -> {
                var missing = swarm.start();
                if (migration.getPause() && isLate(migration) && !missing.isEmpty()) {
                    giveUp(migration, hosts, missing);
                    return;
                }
                delay.only(migration.getPause() ? missing : List.of(), hosts, clock.instant());
                SwarmServices.await("start", missing.stream());
            }
            case DRAINING -> drain(migration);
            case QUEUED, MOVED, RETURNED, UNRECOGNIZED -> {}
        }
        change(migration, (stored, services) -> StepOrder.begin(StepOrder.next(stored), stored, services));
    }

    /** Before work that may take long. */
    private void forgetWait(Migration migration) {
        if (!migration.getWaiting().isEmpty()) {
            setWaiting(migration, "");
        }
    }

    private void setWaiting(Migration migration, String reason) {
        change(migration, (stored, services) -> {
            var waiting = stored.toBuilder().setWaiting(reason).build();
            services.changes().update(waiting);
        });
    }

    private void copySecrets(Migration migration, SwarmHosts hosts) {
        if (migration.getSecretsCount() > 0) {
            var secrets = new MigratedSecrets(transactions, hosts, migration, random);
            var host = mounted.orElseGet(secrets::mount);
            mounted = Optional.of(host);
            secrets.copy(host);
            mounted = Optional.empty();
            secrets.unmount(host);
        }
    }

    /** The swarm has checked them against each other. */
    private void createServices(Migration migration) {
        change(migration, (stored, services) -> {
            if (stored.getServices(0).getServiceId().isEmpty()) {
                new RouteAdmission(services.state(), List.of(), Set.of(), clock.instant())
                        .require(stored.getServicesList().stream()
                                .map(MigratedService::getSpec)
                                .toList());
                var created = stored.toBuilder().clearServices();
                stored.getServicesList()
                        .forEach(service -> StackCheck.within(
                                "service " + Names.of(service.getSpec()),
                                () -> created.addServices(services.create(service))));
                services.changes().update(created.build());
            }
        });
    }

    private static void pull(Migration migration, SwarmHosts hosts) {
        hosts.each(host -> Migrations.pulledOn(migration, host.getNodeId())
                .map(container -> PullRequest.newBuilder()
                        .setContainer(container)
                        .putAllDockerImages(dockerImages(migration, container.getImage(), host.getNodeId()))
                        .setLogin(hosts.state()
                                .loginFor(container.getImage())
                                .map(ClusterLogin::getAuth)
                                .orElse(""))
                        .setShared(
                                !SharedImages.usedBy(hosts.state(), container).isEmpty())
                        .build())
                .map(request -> hosts.ask(host, NodeCall.PULL, request, SwarmHosts.LONG))
                .toList());
    }

    private static Map<String, String> dockerImages(Migration migration, String image, String nodeId) {
        return migration.getServicesList().stream()
                .filter(service -> service.containsImageIds(nodeId)
                        && service.getSpec().getTask().getContainer().getImage().equals(image))
                .collect(Collectors.toMap(
                        service -> Names.of(service.getSpec()), service -> service.getImageIdsOrThrow(nodeId)));
    }

    private void drain(Migration migration) {
        if (!hasLasted(migration, DRAIN)
                && migration.getServicesList().stream().anyMatch(service -> service.getPortsCount() > 0)) {
            throw ControlFailure.unavailable(
                    "the old tasks get " + DurationText.exact(DRAIN) + " to finish their requests");
        }
    }

    /** A service is deleted when its nodes have reported the end of all its tasks. */
    private static void awaitRemoval(ClusterState state, Migration migration) {
        var services = migration.getServicesList().stream()
                .flatMap(one -> state.service(one.getServiceId()).stream())
                .toList();
        if (!services.isEmpty()) {
            var down = Migrations.nodeIds(
                            services.stream().flatMap(service -> state.tasksByService(service.getId()).stream()))
                    .stream()
                    .filter(id -> NodeEligibility.unreachable(state.node(id)))
                    .map(id -> "; node " + NodeName.of(state, id) + " is down")
                    .collect(Collectors.joining());
            throw ControlFailure.unavailable("Muster has yet to stop "
                    + Words.few(services.stream().map(Names::of).toList()) + down);
        }
    }

    /** The data is in Docker again, so there is nothing left to undo. */
    private void giveUp(Migration migration, SwarmHosts hosts, List<MigratedService> missing) {
        delay.only(List.of(), hosts, clock.instant());
        var text = "the swarm has not started "
                + SwarmWatch.names(missing)
                + ": see `docker service ps`"
                + (missing.stream().anyMatch(service -> service.getReturnToCount() > 0)
                        ? ". A node.id constraint keeps it on the host with its data"
                        : "");
        change(migration, (stored, services) -> StepOrder.begin(Step.RETURNED, withFailure(stored, text), services));
    }

    private boolean hasLasted(Migration step, Duration time) {
        return !clock.instant().isBefore(Timestamps.instant(step.getSince()).plus(time));
    }

    /** A new leader waits the whole time again, because nothing could happen while there was none. */
    private boolean isLate(Migration step) {
        var timeout = Migrations.timeout(step).plus(step.getStep() == Step.DRAINING_SWARM ? DRAIN : Duration.ZERO);
        return hasLasted(step, timeout) && !clock.instant().isBefore(termBegan.plus(timeout));
    }

    private void failed(Migration migration, SwarmHosts hosts, RpcFailure failure) {
        var undoing = StepOrder.undoing(migration);
        boolean temporary = TEMPORARY.contains(failure.code());
        if (undoing.isEmpty() || (temporary && !isLate(migration))) {
            var written = Timestamps.instant(migration.getMeta().getUpdatedAt());
            if (!failure.text().equals(migration.getWaiting())
                    && !clock.instant().isBefore(written.plus(QUIET))) {
                setWaiting(migration, failure.text());
            }
            return;
        }
        var text = (temporary ? "after " + DurationText.exact(Migrations.timeout(migration)) + ", " : "")
                + failure.text()
                + (migration.getStep() == Step.STARTING
                        ? new GroupReadiness(hosts.state(), migration, clock.instant()).lastOutput(logs)
                        : "");
        change(migration, (stored, services) -> {
            StepOrder.begin(undoing.get(), withFailure(stored, text), services);
            // The cause may be common to all groups, and each would pay for it with a pause.
            Migrations.all(services.state()).stream()
                    .filter(other -> other.getStep() == Step.QUEUED
                            && !other.getId().equals(stored.getId())
                            && !StepOrder.isReturning(stored))
                    .forEach(other -> StepOrder.begin(
                            Step.RETURNED,
                            withFailure(other, "not begun, because " + stored.getId() + " has failed"),
                            services));
        });
    }

    private static Migration withFailure(Migration migration, String text) {
        return migration.toBuilder()
                .setFailure(migration.getFailure().isEmpty() ? text : migration.getFailure() + "\nThen " + text)
                .build();
    }

    /** Does nothing if a user has sent the group elsewhere meanwhile. */
    private void change(Migration migration, BiConsumer<Migration, MigratedServices> change) {
        transactions.withoutRefusals().commit("Migrate", (state, changes) -> {
            Migrations.named(state, migration.getId())
                    .filter(stored -> isSameStep(stored, migration))
                    .ifPresent(stored -> change.accept(stored, new MigratedServices(state, changes, random)));
            return changes;
        });
    }

    /** After a step: removes the task with the secrets, and undoes what was prepared for volumes that have not moved. */
    public void cleanUp(Migration step) {
        var state = transactions.afterwards();
        var hosts = new SwarmHosts(nodes, state, step.getHostsList());
        if (Migrations.named(state, step.getId()).isEmpty()) {
            delay.only(List.of(), hosts, clock.instant());
        }
        var reader = mounted;
        mounted = Optional.empty();
        reader.ifPresent(new MigratedSecrets(transactions, hosts, step, random)::unmount);
        if (Migrations.named(state, step.getId())
                        .filter(now -> now.getStep() == Step.RETURNED && !now.getStarted())
                        .isPresent()
                && step.getStep() != Step.QUEUED
                && step.getStep() != Step.COPYING) {
            new MigratedVolumes(hosts.only(hosts::isReady), step).move(Direction.UNDO, false);
            new SwarmServices(hosts.only(hosts::isReady), step).putVolumesBack();
        }
    }
}
