package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.Filter;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.SubnetUse;
import dev.muster.api.Task;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.network.NetworkDriver;
import dev.muster.docker.form.NetworkForms;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.Pruning;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.Rule;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** The networks of the cluster and of this host. */
record NetworkRoutes(ManagerRoutes routes, NodeNetworks here, InstantSource clock) {
    private static final String STACK_LABEL = "com.docker.stack.namespace";

    void add() {
        var remove = ControlCalls.removeNetwork().rule();
        routes.router()
                .get(
                        "/networks",
                        ControlCalls.listNetworks().rule(),
                        request -> Json.array(calls(request).list(request.filters()), here::json))
                .get("/networks/{id}", ControlCalls.getNetwork().rule(), this::inspect)
                .add(
                        "POST",
                        "/networks/create",
                        ControlCalls.createNetwork().rule().objectIn(Rule.Place.BODY, "Name"),
                        request -> request.respond(201, ManagerRoutes.inSwarmsWords(() -> create(request))))
                .add("DELETE", "/networks/{id}", remove, request -> {
                    ManagerRoutes.inSwarmsWords(() -> calls(request).remove(request.id()));
                    request.exchange().respond(204);
                })
                .add(
                        "POST",
                        "/networks/prune",
                        remove.named("PruneNetwork"),
                        request -> request.respond(ManagerRoutes.inSwarmsWords(() -> prune(request))));
    }

    private NetworkCalls calls(DockerRequest request) {
        return new NetworkCalls(here, () -> routes.calls(request));
    }

    private JsonNode prune(DockerRequest request) {
        var removed = calls(request).prune(Pruning.of(request.filters(), clock.instant()));
        return Json.object().orNull("NetworksDeleted", removed).node();
    }

    private static Json status(List<SubnetUse> subnets) {
        var json = Json.object();
        for (var use : subnets) {
            json.put(
                    use.getSubnet(),
                    Json.object().put("IPsInUse", use.getUsed()).put("DynamicIPsAvailable", use.getFree()));
        }
        return Json.object().put("IPAM", Json.object().put("Subnets", json));
    }

    private JsonNode inspect(DockerRequest request) {
        var calls = calls(request);
        var scope = request.query("scope");
        var found = calls.get(request.id(), scope);
        var network = found.getNetwork();
        // Clients look for the networks of a service in the scope "swarm", so the predefined ones are in both.
        if (!Set.of("", NetworkDriver.SWARM).contains(scope) && !scope.equals(NetworkDriver.scope(network.getSpec()))) {
            throw new HttpFailure(404, "network " + request.id() + " not found");
        }
        var json = here.json(network).put("Containers", here.containers().apply(network.getId()));
        var manager = calls.cluster();
        if (manager.isPresent() && !NetworkDriver.isLocal(network.getSpec())) {
            var cluster = manager.get();
            var use = new NetworkUse(
                    network,
                    cluster.call(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance())
                            .getNodesList());
            use.addPeers(json);
            if (found.getSubnetsCount() > 0) {
                var status = status(found.getSubnetsList());
                json.put("Status", network.getMtu() == 0 ? status : status.put("MTU", network.getMtu()));
            }
            if (request.isOn("verbose")) {
                addServices(cluster, use, json);
            }
        }
        return json.node();
    }

    private static void addServices(Calls calls, NetworkUse use, Json json) {
        var members = ListTasksRequest.newBuilder()
                .addFilters(Filter.newBuilder()
                        .setKey("_network")
                        .addValues(use.network().getId()));
        var tasks = calls.call(ControlCalls.listTasks(), members.build()).getTasksList();
        var owners = ListServicesRequest.newBuilder()
                .addFilters(Filter.newBuilder()
                        .setKey("id")
                        .addAllValues(tasks.stream()
                                .map(Task::getServiceId)
                                .distinct()
                                .toList()));
        use.addServices(
                json,
                tasks.isEmpty()
                        ? List.of()
                        : calls.call(ControlCalls.listServices(), owners.build())
                                .getServicesList(),
                tasks);
    }

    private JsonNode create(DockerRequest request) {
        var spec = request.body(NetworkForms.CREATED).toBuilder();
        // Services need an overlay, also where their stack file says "bridge".
        if (spec.getAnnotations().containsLabels(STACK_LABEL)
                && spec.getDriver().getName().matches("bridge|")) {
            spec.getDriverBuilder().setName(NetworkDriver.OVERLAY.word());
        }
        var calls = calls(request);
        try {
            var response = calls.create(spec.build(), false);
            return Json.object()
                    .put("Id", response.getNetwork().getId())
                    .put("Warning", String.join("; ", response.getWarningsList()))
                    .node();
        } catch (ControlFailure failure) {
            if (calls.cluster().isEmpty()) {
                throw new HttpFailure(403, failure.text());
            }
            // Docker's daemon checks for a duplicate name itself, and reports it in its own words.
            boolean named = failure.code() == RpcCode.ALREADY_EXISTS && !spec.getIngress();
            throw named ? new HttpFailure(409, failure.text()) : failure;
        }
    }
}
