package dev.muster.node.api;

import dev.muster.api.ClusterLogin;
import dev.muster.api.LocalNodeState;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NodeRole;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.image.ImageReference;
import dev.muster.docker.cluster.ClusterRoutes;
import dev.muster.docker.cluster.DockerMembership;
import dev.muster.docker.cluster.EventRoutes;
import dev.muster.docker.cluster.NodeNetworks;
import dev.muster.docker.cluster.ObjectJson;
import dev.muster.docker.container.Attachments;
import dev.muster.docker.container.ContainerApi;
import dev.muster.docker.container.DockerCommits;
import dev.muster.docker.container.DockerContainers;
import dev.muster.docker.image.DockerBuilds;
import dev.muster.docker.image.DockerImages;
import dev.muster.docker.image.DockerRegistries;
import dev.muster.docker.image.DockerTransfers;
import dev.muster.docker.system.DockerDiskUse;
import dev.muster.docker.system.DockerSystem;
import dev.muster.docker.system.DockerSystem.ClusterSummary;
import dev.muster.docker.volume.DockerVolumes;
import dev.muster.http.Access;
import dev.muster.http.Router;
import dev.muster.http.RpcRoutes;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.control.gate.CallAudit;
import dev.muster.manager.control.gate.ControlRoutes;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.SharedImages;
import dev.muster.node.host.Host;
import dev.muster.node.host.ManagerTrust;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.metrics.CountedAccess;
import dev.muster.node.metrics.MetricsRoutes;
import dev.muster.rpc.RpcCode;
import dev.muster.worker.WorkerNode;
import dev.muster.worker.image.ClusterLogins;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.registry.ResolvedImage;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The HTTP routes of this host: Muster's calls and the Docker-compatible API. */
final class ApiRoutes {
    private ApiRoutes() {}

    /**
     * All routes.
     *
     * @param access decides who may use the routes
     * @param remote the reason why the API is not served over TCP; empty if it is served, or not configured
     */
    static Router of(Access access, Host host, ClusterPart part, Supplier<String> remote) {
        Router router = new Router(new CountedAccess(access, host.meters()));
        NodeControl node = new NodeControl(host, part, remote);
        var probes = new ClusterProbes(host, part);
        new RpcRoutes(router)
                .unary(NodeCalls.init(), node::init)
                .unary(NodeCalls.join(), node::join)
                .conversation(NodeCalls.probeCluster(), (_, request) -> probes.open(request))
                .unary(NodeCalls.leave(), node::leave)
                .unary(NodeCalls.setAddress(), node::setAddress)
                .unary(NodeCalls.unlock(), node::unlock)
                .serverStreaming(NodeCalls.backup(), (_, _, responses) -> node.backup(responses))
                .unary(NodeCalls.sendState(), _ -> node.sendState())
                .unary(NodeCalls.confirmBackup(), _ -> node.confirmBackup())
                .unary(NodeCalls.restore(), node::restore)
                .clientStreaming(NodeCalls.restoreUpload(), node::restoreUpload)
                .unary(NodeCalls.planMigration(), node::planMigration)
                .unary(NodeCalls.runMigration(), node::runMigration)
                .unary(NodeCalls.nodeInfo(), node::nodeInfoAsAsked)
                .unary(NodeCalls.version(), _ -> LocalStatus.version(host));
        var worker = host.worker();
        var clock = host.sources().clock();
        var networks = networks(worker, part);
        new ClusterRoutes(part::control, networks, clock).addTo(router);
        new EventRoutes(part.events(), clock).addTo(router);
        new DockerMembership(node::init, node::join, node::leave, node::unlock).addTo(router);
        var containers = new DockerContainers(
                worker.containers(),
                worker::exec,
                new ContainerApi(worker.containers(), host.options().dataDir),
                () -> part.manager().map(ManagerNode::control),
                () -> part.nodeId().orElse(""),
                host.sources().secureRandom());
        containers.addTo(router);
        new ControlRoutes(part::control, networks, containers::execHere).addTo(router);
        worker.userImages()
                .trust()
                .useManager(() -> part.manager()
                        .map(manager -> new ManagerTrust(manager.states().current())));
        new DockerDiskUse(worker::diskUse, host.builds()).addTo(router);
        new DockerVolumes(
                        worker.volumes(),
                        clock,
                        host.sources().random().split(),
                        part::control,
                        names -> part.state() == LocalNodeState.LOCAL_INACTIVE
                                ? Optional.of(Map.of())
                                : worker.volumeNeeds(names))
                .addTo(router);
        new DockerImages(worker.userImages(), () -> imagesOfServices(part), clock, worker.events()).addTo(router);
        var transfers = new DockerTransfers(
                worker.userImages(),
                worker.events(),
                name -> shared(part, name).flatMap(image -> image.ref().digest()));
        transfers.addTo(router);
        new DockerBuilds(host.builds(), transfers, clock).addTo(router);
        new DockerCommits(worker.containers(), worker.userImages()).addTo(router);
        new DockerRegistries((image, auth) -> distribution(host, part, image, auth), host.images()::login)
                .addTo(router);
        new DockerSystem(node::nodeInfo, () -> LocalStatus.version(host), () -> cluster(part), clock).addTo(router);
        return router;
    }

    /** The routes of {@code --docker-addr}. A link signs in as root, and so would outlive the caller's certificate. */
    static Router overTcp(Access access, Host host, ClusterPart part, MetricsRoutes metrics, Supplier<String> remote) {
        Router router = of(access, host, part, remote);
        metrics.addTo(router);
        new RpcRoutes(router).unary(NodeCalls.dashboard(), _ -> {
            throw new ControlFailure(
                    RpcCode.FAILED_PRECONDITION,
                    "dashboard links can only be created through a manager's local socket: run `muster dashboard`"
                            + " there, or over ssh");
        });
        return router;
    }

    /** Checks and records the requests of one listener. No request waits for its audit entry. */
    static Gate access(Gate.Callers callers, Host host, ClusterPart part) {
        return new Gate(
                callers,
                new CallAudit(
                        () -> part.manager().map(manager -> manager.control().audit()),
                        host.facts().hostname(),
                        host.sources().clock(),
                        write -> Thread.ofVirtual().name("audit").start(write)));
    }

    /** Docker's clients pin a service's image themselves, so a manager asks for them with the cluster's login. */
    private static ResolvedImage distribution(Host host, ClusterPart part, String image, String auth) {
        var shared = shared(part, ImageService.reference(image));
        if (shared.isPresent()) {
            return shared.get();
        }
        var login = part.manager().flatMap(manager -> manager.states().current().loginFor(image));
        return ClusterLogins.ask(
                login.map(ClusterLogin::getAuth), auth, each -> host.images().findSame(image, each));
    }

    /** Empty on a worker, which does not know the shared names. */
    private static Optional<ResolvedImage> shared(ClusterPart part, ImageReference name) {
        return part.manager()
                .flatMap(manager -> SharedImages.find(manager.states().current(), name))
                .map(image -> new ResolvedImage(
                        name.withDigest(image.getId()),
                        image.getBlobs(0).getMediaType(),
                        image.getBlobs(0).getSize(),
                        image.getPlatformsList()));
    }

    private static Optional<Set<String>> imagesOfServices(ClusterPart part) {
        return part.manager()
                .map(manager -> manager.states().current().services().values().stream()
                        .map(service ->
                                service.getSpec().getTask().getContainer().getImage())
                        .collect(Collectors.toSet()));
    }

    private static NodeNetworks networks(WorkerNode worker, ClusterPart part) {
        var containers = worker.containers();
        var attachments = new Attachments(containers.node());
        return new NodeNetworks(
                () -> containers.node().networks().assigned().values().stream()
                        .map(NetworkAssignment::getNetwork)
                        .toList(),
                worker.networks()::egress,
                id -> attachments.members(containers, id),
                Optional.of(worker.userNetworks()),
                part::hasManagerRole);
    }

    private static Optional<ClusterSummary> cluster(ClusterPart part) {
        return part.manager().flatMap(manager -> {
            var state = manager.states().current();
            return state.cluster()
                    .map(cluster -> new ClusterSummary(
                            ObjectJson.cluster(cluster), state.nodes().size(), (int) state.nodes().values().stream()
                                    .filter(n -> n.getRole() == NodeRole.ROLE_MANAGER)
                                    .count()));
        });
    }
}
