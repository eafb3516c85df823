package dev.muster.docker.container;

import dev.muster.api.CreateContainerResponse;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.Network;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.image.Architectures;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.docker.form.EndpointForms;
import dev.muster.docker.form.StandaloneForms;
import dev.muster.docker.image.DockerBuilds;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.docker.request.Pruning;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.http.RpcRoutes;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.StandaloneChanges;
import dev.muster.worker.container.TaskContainer;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Requests that create, change, connect and prune stand-alone containers of this node.
 *
 * @param manager this node's manager; empty while the node is not a manager
 * @param locate finds a container of any node
 * @param record audits an action on the container with the given id or name
 */
record DockerStandalones(
        Containers containers,
        Supplier<Optional<Control>> manager,
        Function<String, ContainerLocation> locate,
        BiConsumer<String, String> record) {

    void addTo(Router router) {
        var routes = new DockerRouter(router, ContainerApi::status);
        routes.add("POST", "/containers/create", NodeCalls.createContainer().rule(), this::create);
        routes.add("POST", "/containers/prune", ContainerApi.operating("PruneContainer"), this::prune);
        routes.add("POST", "/containers/{id}/update", ContainerApi.operating("UpdateContainer"), this::update);
        routes.add(
                "POST",
                "/networks/{id}/connect",
                Rule.of(UserRole.OPERATOR, "ConnectNetwork", ObjectType.NETWORK),
                this::connect);
        routes.add(
                "POST",
                "/networks/{id}/disconnect",
                Rule.of(UserRole.OPERATOR, "DisconnectNetwork", ObjectType.NETWORK),
                this::disconnect);
        new RpcRoutes(router).unary(NodeCalls.createContainer(), this::createByCall);
    }

    private CreateContainerResponse make(StandaloneSpec spec) throws InterruptedException {
        checkPlatform(spec.getPlatform(), Architectures.ofThisMachine());
        ControlFailure.check(LabelPlace.CONTAINER.refusal(spec.getContainer().getLabelsMap()));
        spec.getContainer()
                .getMountsList()
                .forEach(mount -> ControlFailure.check(
                        LabelPlace.VOLUME.refusal(mount.getVolume().getLabelsMap())));
        var made = containers.create(spec);
        record.accept(made.getId(), "CreateContainer");
        return made;
    }

    private CreateContainerResponse createByCall(StandaloneSpec spec) {
        try {
            return make(spec);
        } catch (RuntimeException e) {
            var code = ContainerApi.status(e) == 404 ? RpcCode.NOT_FOUND : RpcCode.FAILED_PRECONDITION;
            throw new RpcFailure(code, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcFailure(RpcCode.UNAVAILABLE, "the daemon is stopping");
        }
    }

    private void create(DockerRequest request) throws IOException, InterruptedException {
        var spec = StandaloneForms.created(request.body()).toBuilder()
                .setName(request.query("name"))
                .setPlatform(request.query("platform"));
        if (spec.getName().startsWith("buildx_buildkit_")
                && spec.getContainer().getPrivileged()
                && !containers.node().allowsPrivileged()) {
            throw new HttpFailure(501, DockerBuilds.NO_BUILDKIT);
        }
        var made = make(spec.build());
        var json = DockerJson.object().put("Id", made.getId());
        made.getWarningsList().forEach(json.putArray("Warnings")::add);
        request.respond(201, json);
    }

    /** A node keeps one variant of an image, the best for its processor, so it cannot offer a choice. */
    static void checkPlatform(String platform, String own) {
        var wanted = Architectures.parse(platform);
        var architecture = Architectures.canonical(wanted.getArchitecture());
        if (!wanted.getOs().equals("linux") || !(architecture.isEmpty() || architecture.equals(own))) {
            throw new ContainerFailure(
                    ContainerFailure.Kind.INVALID,
                    "this node runs containers for linux/" + own + ", not for " + platform);
        }
    }

    private void update(DockerRequest request) throws IOException, InterruptedException {
        var warnings = changes(request.id(), "service update", "UpdateContainer")
                .update(StandaloneForms.updated(request.body()));
        var json = DockerJson.object().putNull("Warnings");
        if (!warnings.isEmpty()) {
            warnings.forEach(json.putArray("Warnings")::add);
        }
        request.respond(json);
    }

    private StandaloneChanges changes(String container, String instead, String action) {
        var task = locate.apply(container).task();
        if (!task.getServiceId().isEmpty()) {
            throw ContainerFailure.ofService(task, instead);
        }
        var own = containers.own(container, instead);
        record.accept(container, action);
        return new StandaloneChanges(own);
    }

    private void connect(DockerRequest request) throws IOException, InterruptedException {
        var body = request.body();
        var overlay = overlay(request);
        if (overlay.filter(network -> !network.getSpec().getAttachable()).isPresent()) {
            throw new HttpFailure(
                    403,
                    "Could not attach to network " + request.id()
                            + ": rpc error: code = PermissionDenied desc = network " + request.id()
                            + " not manually attachable");
        }
        changes(body.path("Container").asText(), "service update --network-add", "ConnectContainer")
                .connect(EndpointForms.endpoint(request.id(), body.path("EndpointConfig")), names(overlay));
        request.exchange().respond(200);
    }

    /**
     * The overlay network. Empty for a network of this host, and on a worker, which learns of a network only when
     * a container needs it.
     */
    private Optional<Network> overlay(DockerRequest request) {
        var control = manager.get();
        if (control.isEmpty()
                || PredefinedNetwork.of(request.id()).isPresent()
                || containers.node().networks().local().find(request.id()).isPresent()) {
            return Optional.empty();
        }
        var get = GetNetworkRequest.newBuilder().setId(request.id()).build();
        var calls = new Calls(control.get(), request.exchange().caller());
        return Optional.of(calls.call(ControlCalls.getNetwork(), get).getNetwork());
    }

    private static Set<String> names(Optional<Network> overlay) {
        return overlay.stream()
                .flatMap(network -> Stream.of(
                        network.getId(), network.getSpec().getAnnotations().getName()))
                .collect(Collectors.toSet());
    }

    private void disconnect(DockerRequest request) throws IOException, InterruptedException {
        Optional<Network> overlay;
        try {
            overlay = overlay(request);
        } catch (RpcFailure _) {
            // A container can also leave a network that has been removed.
            overlay = Optional.empty();
        }
        changes(request.body().path("Container").asText(), "service update --network-rm", "DisconnectContainer")
                .disconnect(request.id(), names(overlay));
        request.exchange().respond(200);
    }

    /** Ended containers of services need no pruning: they are removed automatically. */
    private void prune(DockerRequest request) throws IOException, InterruptedException {
        var pruning = Pruning.of(request.filters(), containers.node().clock().instant());
        var json = DockerJson.object();
        var deleted = json.putArray("ContainersDeleted");
        long bytes = 0;
        for (var container : containers.all()) {
            boolean rests = container
                    .standalone()
                    .filter(own -> own.getPhase() == StandaloneContainer.Phase.RESTING)
                    .isPresent();
            if (rests && pruning.matches(container.labels(), container.createdAt())) {
                var freed = remove(container);
                freed.ifPresent(_ -> deleted.add(container.id()));
                bytes += freed.orElse(0L);
            }
        }
        request.respond(json.put("SpaceReclaimed", bytes));
    }

    /**
     * Returns the number of bytes that the container had written; empty if it has been started or removed since it was
     * listed.
     */
    private Optional<Long> remove(TaskContainer container) throws InterruptedException {
        try {
            record.accept(container.id(), "RemoveContainer");
            long bytes = containers.node().runtime().size(container.id()).writtenBytes();
            containers.standalone(container).orElseThrow().remove(false, false);
            return Optional.of(bytes);
        } catch (ContainerFailure _) {
            return Optional.empty();
        }
    }
}
