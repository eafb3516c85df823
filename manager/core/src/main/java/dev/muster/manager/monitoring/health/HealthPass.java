package dev.muster.manager.monitoring.health;

import dev.muster.api.Cluster;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Reason;
import dev.muster.api.Timestamps;
import dev.muster.api.node.NodeProblems;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.route.RouteFailures;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangedServices;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.collection.PersistentMap;
import dev.muster.manager.state.query.StackDeploys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges again the objects that have changed since an earlier health, and keeps the rest. One thread, used once. */
final class HealthPass {
    private static final Duration REVIEW = Duration.ofSeconds(20);

    /** After a longer pause, a problem that is found again may have ended in between. */
    private static final Duration CONTINUOUS = Duration.ofSeconds(30);

    private final Health before;
    private final ClusterState state;
    private final UsageView usage;
    private final Instant now;
    private final boolean review;
    private PersistentMap<String, ServiceHealth> services;
    private PersistentMap<String, Instant> expiring;
    private PersistentMap<String, List<RouteHealth>> routes;
    private PersistentMap<String, HealthProblem> problems;

    HealthPass(Health before, ClusterState state, UsageView usage, Instant now) {
        this.before = before;
        this.state = state;
        this.usage = usage;
        this.now = now;
        this.review = !now.isBefore(before.findings().reviewed().plus(REVIEW))
                || now.isBefore(before.now())
                || before.state().nodes().isEmpty();
        this.services = before.findings().services();
        this.expiring = before.findings().expiring();
        this.routes = before.findings().routes();
        this.problems = before.findings().problems();
    }

    Health.Findings run() {
        var nodes = changed(Kind.KIND_NODE);
        withTroubled(nodes).forEach(id -> put(Topic.NODE, id, state.node(id).flatMap(this::node)));
        nodes.forEach(id -> put(Topic.CLONE, id, state.node(id).flatMap(node -> NodeHealth.cloned(state, node))));
        var changed = changedServices(nodes);
        changed.forEach(this::service);
        spread();
        stacks();
        Stream.of(usage, before.findings().usage())
                .flatMap(one -> one.traffic().entrySet().stream())
                .filter(traffic -> RouteFailures.anyIn(traffic.getValue()))
                .forEach(traffic -> changed.add(traffic.getKey()));
        hosts(nodes);
        routes(changed);
        volumes(nodes, changed);
        failovers(changed);
        certificatesAndClocks(nodes);
        cluster(!nodes.isEmpty() || !changed.isEmpty());
        return new Health.Findings(
                services,
                expiring,
                routes,
                usage,
                problems,
                review ? now : before.findings().reviewed());
    }

    private List<String> changed(Kind kind) {
        return before.state().differingIds(state, kind);
    }

    private Set<String> changedServices(List<String> nodes) {
        var ids = ChangedServices.between(before.state(), state);
        expiring.forEach((id, at) -> {
            if (!now.isBefore(at)) {
                ids.add(id);
            }
        });
        for (var id : nodes) {
            if (!forTasks(before.state(), id).equals(forTasks(state, id))) {
                state.tasksByNode(id).values().forEach(task -> ids.add(task.getServiceId()));
            }
        }
        return ids;
    }

    /** What the health of its tasks depends on. */
    private static Optional<List<Object>> forTasks(ClusterState state, String nodeId) {
        return state.node(nodeId)
                .map(node -> List.of(
                        node.getStatus().getState() == NodeState.NODE_DOWN,
                        node.getSpec().getAvailability(),
                        NodeProblems.of(node)));
    }

    private void service(String id) {
        var health = state.service(id)
                .filter(service -> !service.getPendingDelete())
                .map(service -> ServiceHealth.of(state, service, now));
        services = with(services, id, health);
        expiring = with(expiring, id, health.map(ServiceHealth::validUntil).filter(at -> at.isBefore(Instant.MAX)));
        put(Topic.SERVICE, id, health.flatMap(one -> one.problem(state)));
    }

    /** A problem ends at once, and begins only at a review. */
    private void spread() {
        var ids = new HashSet<>(review ? state.services().keySet() : Set.of());
        known(Topic.SPREAD).values().forEach(problem -> ids.add(problem.getId()));
        ids.forEach(id -> put(Topic.SPREAD, id, state.service(id).flatMap(one -> SpreadHealth.of(state, one))));
    }

    private void hosts(List<String> changedNodes) {
        var ids = new HashSet<>(changedNodes);
        if (review) {
            ids.addAll(state.nodes().keySet());
            replace(SubnetHealth.all(state), Topic.SUBNET);
        }
        for (var id : ids) {
            var node = state.node(id).filter(NodeHealth::isConnected);
            put(Topic.FIREWALL, id, node.flatMap(one -> HostHealth.firewall(state, one)));
            put(Topic.PROGRAM, id, node.flatMap(one -> HostHealth.programs(state, one)));
            put(Topic.LIMITS, id, node.flatMap(one -> HostHealth.limits(state, one)));
        }
    }

    private void stacks() {
        var stacks = new HashSet<String>();
        var updated = new HashSet<>(ChangedServices.written(before.state(), state));
        for (var id : changed(Kind.KIND_DEPLOY)) {
            stacks.add(StackDeploys.stackOf(id));
            StackDeploys.withId(state, id).stream()
                    .flatMap(deploy -> deploy.getServicesList().stream())
                    .forEach(part -> updated.add(part.getId()));
        }
        for (var id : updated) {
            put(Topic.UPDATE, id, state.service(id).flatMap(service -> DeployHealth.update(state, service)));
            state.service(id).map(StackDeploys::stackOf).ifPresent(stacks::add);
        }
        stacks.forEach(stack -> put(Topic.DEPLOY, stack, DeployHealth.deploy(state, stack, now)));
        changed(Kind.KIND_FOLLOWED_STACK).forEach(name -> put(Topic.STACK, name, DeployHealth.following(state, name)));
    }

    private void routes(Set<String> changedServices) {
        var hosts = new TreeSet<String>();
        if (review
                || Stream.of(Kind.KIND_NODE, Kind.KIND_CLUSTER, Kind.KIND_CERTIFICATE, Kind.KIND_SECRET)
                        .anyMatch(kind -> !changed(kind).isEmpty())) {
            hosts.addAll(routes.keySet());
            hosts.addAll(state.routes().hosts());
        }
        for (var id : changedServices) {
            Stream.of(before.state(), state)
                    .flatMap(one -> one.routes().ofService(id).stream())
                    .forEach(route -> hosts.add(route.getHost()));
        }
        var found = RouteHealth.of(state, hosts, usage, services, now).stream()
                .collect(Collectors.groupingBy(route -> route.route().getHost()));
        for (var host : hosts) {
            routes = with(routes, host, Optional.ofNullable(found.get(host)));
            put(Topic.ROUTE, host, RouteHealth.problem(found.getOrDefault(host, List.of()), services));
        }
    }

    private void volumes(List<String> nodes, Set<String> changedServices) {
        var ids = new HashSet<>(changed(Kind.KIND_VOLUME));
        changed(Kind.KIND_REPORTED_VOLUME).forEach(id -> ids.addAll(List.of(id, VolumeRecords.nameIn(id))));
        nodes.forEach(id -> ids.addAll(state.volumeIndex().homedOn(id).keySet()));
        // The advice depends on other nodes and on tasks too.
        known(Topic.VOLUME).values().forEach(problem -> ids.add(problem.getId()));
        for (var id : changedServices) {
            var problem = problems.get(Problems.key(Topic.SERVICE, id));
            if (problem != null && problem.getReason().getCode() == Reason.Code.WRONG_DATA) {
                ids.addAll(problem.getReason().getSubjectsList());
            }
        }
        if (review || StorageHealth.hasTarget(state) != StorageHealth.hasTarget(before.state())) {
            ids.addAll(state.volumes().keySet());
        }
        for (var id : ids) {
            var volume = Optional.ofNullable(state.volumes().get(id));
            put(Topic.VOLUME, id, volume.flatMap(one -> StorageHealth.data(state, one)));
            put(Topic.BACKUP, id, volume.flatMap(one -> StorageHealth.backup(state, one, now)));
            put(Topic.STANDBY, id, volume.flatMap(one -> StorageHealth.standby(one, now)));
        }
    }

    private void failovers(Set<String> changedServices) {
        if (review
                || !state.taskQueries().leasedTasks().isEmpty()
                || !known(Topic.FAILOVER).isEmpty()) {
            replace(FailoverHealth.problems(state, now), Topic.FAILOVER);
        }
        var ids = new HashSet<>(review ? state.services().keySet() : changedServices);
        known(Topic.FAILED_OVER).values().forEach(problem -> ids.add(PastFailover.serviceId(problem)));
        replace(PastFailover.problems(state, ids, now), Topic.FAILED_OVER);
    }

    private PersistentMap<String, HealthProblem> known(Topic topic) {
        return problems.subMap(topic + "/", topic + "0");
    }

    private void cluster(boolean nodesOrServicesChanged) {
        var cluster = state.cluster().orElse(Cluster.getDefaultInstance());
        var found = new ArrayList<>(StorageHealth.ofCluster(state, cluster));
        UpgradeHealth.tooOld(state)
                .or(() -> NodeHealth.majority(state, cluster))
                .ifPresent(found::add);
        found.addAll(ReceiverHealth.of(cluster));
        ReceiverHealth.heartbeat(cluster).ifPresent(found::add);
        found.addAll(AddressHealth.all(state, now));
        found.addAll(MigrationHealth.all(state, now));
        usage.nodes().forEach((id, node) -> {
            if (node.hasLowDisk() && state.node(id).isPresent()) {
                found.add(NodeHealth.disk(state, id, node.getLowDisk()));
            }
        });
        replace(
                found,
                Topic.RESTORE,
                Topic.SAVED_STATE,
                Topic.SENT_STATE,
                Topic.PRUNING,
                Topic.MANAGERS,
                Topic.NOTIFICATIONS,
                Topic.HEARTBEAT,
                Topic.ADDRESS,
                Topic.MIGRATION,
                Topic.DISK);
        boolean losesPackets = problems.containsKey(Problems.key(Topic.NETWORK, ""));
        if (review || (losesPackets && nodesOrServicesChanged)) {
            replace(NetworkHealth.of(state, now, losesPackets), Topic.NETWORK);
        }
        if (nodesOrServicesChanged
                || Stream.of(Kind.KIND_CLUSTER, Kind.KIND_VOLUME, Kind.KIND_REPORTED_VOLUME, Kind.KIND_CLUSTER_VOLUME)
                        .anyMatch(kind -> !changed(kind).isEmpty())) {
            replace(LossHealth.all(state), Topic.LOSS);
        }
        if (nodesOrServicesChanged || !changed(Kind.KIND_SHARED_IMAGE).isEmpty()) {
            replace(StorageHealth.images(state), Topic.SHARED_IMAGE);
        }
    }

    private Optional<HealthProblem> node(Node node) {
        boolean known = problems.containsKey(Problems.key(Topic.NODE, node.getId()))
                && before.state()
                        .node(node.getId())
                        .filter(NodeHealth::isJoining)
                        .isPresent();
        return NodeHealth.of(state, node, now).or(() -> NodeHealth.notJoined(state, node, now, known));
    }

    /** Time alone lets the certificate of a node that is down expire, and makes a promotion late. */
    private Set<String> withTroubled(List<String> nodes) {
        var ids = new HashSet<>(nodes);
        if (review) {
            known(Topic.NODE).values().forEach(problem -> ids.add(problem.getId()));
            state.nodes().values().stream().filter(NodeHealth::isJoining).forEach(node -> ids.add(node.getId()));
        }
        return ids;
    }

    /** This reads all nodes, so a changed node begins a problem only at the next review. */
    private void certificatesAndClocks(List<String> nodes) {
        if (review
                || !changed(Kind.KIND_CLUSTER).isEmpty()
                || nodes.stream().anyMatch(this::hasClockOrCertificateProblem)) {
            replace(CertificateHealth.all(state, now), Topic.CERTIFICATE);
            replace(ClockHealth.all(state), Topic.CLOCK);
        }
    }

    private boolean hasClockOrCertificateProblem(String nodeId) {
        var key = Problems.key(Topic.CERTIFICATE, "node/" + nodeId);
        return problems.containsKey(Problems.key(Topic.CLOCK, nodeId))
                || !problems.subMap(key, key + "0").isEmpty();
    }

    private void replace(List<HealthProblem> found, Topic... topics) {
        for (var topic : topics) {
            for (var key : known(topic).keySet()) {
                problems = problems.minus(key);
            }
        }
        found.forEach(problem -> put(problem.getTopic(), problem.getId(), Optional.of(problem)));
    }

    /** The state does not tell when some problems began, so one that lasts keeps its earliest time. */
    private void put(Topic topic, String id, Optional<HealthProblem> found) {
        var key = Problems.key(topic, id);
        var known = before.findings().problems().get(key);
        problems = with(
                problems,
                key,
                found.map(problem -> known != null
                                && now.minus(CONTINUOUS).isBefore(before.now())
                                && known.getAttempt().equals(problem.getAttempt())
                                && known.getSeverity() == problem.getSeverity()
                                && Timestamps.instant(known.getSince()).isBefore(Timestamps.instant(problem.getSince()))
                        ? problem.toBuilder().setSince(known.getSince()).build()
                        : problem));
    }

    private static <V> PersistentMap<String, V> with(PersistentMap<String, V> map, String key, Optional<V> value) {
        return value.map(one -> map.plus(key, one)).orElseGet(() -> map.minus(key));
    }
}
