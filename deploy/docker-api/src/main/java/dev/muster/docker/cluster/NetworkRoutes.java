package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.ControlCalls;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.Filter;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.Network;
import dev.muster.api.PredefinedNetwork;
import dev.muster.api.RemoveNetworkRequest;
import dev.muster.api.SubnetUse;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.docker.form.NetworkForms;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.Pruning;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.network.Networks;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.gate.Calls;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.Rule;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Overlay networks. */
record NetworkRoutes(NodeNetworks here, InstantSource clock) {

    void addTo(ManagerRoutes routes) {
        routes.get(
                "/networks",
                ControlCalls.listNetworks().rule(),
                (calls, request) -> Json.array(
                        calls.call(
                                        ControlCalls.listNetworks(),
                                        ListNetworksRequest.newBuilder()
                                                .addAllFilters(request.filters())
                                                .build())
                                .getNetworksList(),
                        here::json),
                request -> Json.array(here.list(request.filters()), here::json));
        routes.get(
                "/networks/{id}",
                ControlCalls.getNetwork().rule(),
                this::inspect,
                request -> inFull(findHere(request), request).node());
        routes.withoutManager(403)
                .post(
                        "/networks/create",
                        ControlCalls.createNetwork().rule().objectIn(Rule.Place.BODY, "Name"),
                        201,
                        NetworkRoutes::create);
        routes.withoutBody(
                "DELETE",
                "/networks/{id}",
                ControlCalls.removeNetwork().rule(),
                204,
                (calls, request) -> remove(calls, request.id()),
                this::checkHere);
        routes.post(
                "/networks/prune",
                ControlCalls.removeNetwork().rule().named("PruneNetwork"),
                (calls, request) -> prune(calls, pruning(request)),
                this::pruneHere);
    }

    private Network findHere(DockerRequest request) {
        return here.find(request.id()).orElseThrow(() -> notFound(request));
    }

    private static HttpFailure notFound(DockerRequest request) {
        return new HttpFailure(404, "network " + request.id() + " not found");
    }

    private Json inFull(Network network, DockerRequest request) {
        var scope = request.query("scope");
        // Clients look for the networks of a service in the scope "swarm", so the predefined ones are in both.
        if (!scope.isEmpty() && !scope.equals("swarm") && !(scope.equals("local") && PredefinedNetwork.is(network))) {
            throw notFound(request);
        }
        return here.json(network).put("Containers", here.containers().apply(network.getId()));
    }

    /** Only a manager can remove a network, but clean-up scripts expect 404 for one that is not there. */
    private void checkHere(DockerRequest request) {
        var network = findHere(request);
        if (PredefinedNetwork.is(network)) {
            throw new HttpFailure(403, Networks.notRemovable(network));
        }
    }

    /** A node has no networks of its own to prune. {@code system prune} would stop at an error. */
    private JsonNode pruneHere(DockerRequest request) {
        var _ = pruning(request);
        return Json.object().orNull("NetworksDeleted", List.of()).node();
    }

    private Pruning pruning(DockerRequest request) {
        return Pruning.of(request.filters(), clock.instant());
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

    private JsonNode inspect(Calls calls, DockerRequest request) {
        var found = calls.call(
                ControlCalls.getNetwork(),
                GetNetworkRequest.newBuilder().setId(request.id()).build());
        var network = found.getNetwork();
        var use = new NetworkUse(
                network,
                calls.call(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance())
                        .getNodesList());
        Json json = use.addPeers(inFull(network, request));
        if (found.getSubnetsCount() > 0) {
            json.put("Status", status(found.getSubnetsList()));
        }
        if (request.isOn("verbose")) {
            addServices(calls, use, json);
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

    private static JsonNode create(Calls calls, DockerRequest request) {
        var spec = request.body(NetworkForms.CREATED);
        try {
            var network = calls.call(
                            ControlCalls.createNetwork(),
                            CreateNetworkRequest.newBuilder().setSpec(spec).build())
                    .getNetwork();
            return Json.object().put("Id", network.getId()).put("Warning", "").node();
        } catch (ControlFailure failure) {
            // Docker's daemon checks for a duplicate name itself, and reports it in its own words.
            boolean named = failure.code() == RpcCode.ALREADY_EXISTS && !spec.getIngress();
            throw named ? new HttpFailure(409, failure.text()) : failure;
        }
    }

    private static void remove(Calls calls, String id) {
        calls.call(
                ControlCalls.removeNetwork(),
                RemoveNetworkRequest.newBuilder().setId(id).build());
    }

    private static JsonNode prune(Calls calls, Pruning pruning) {
        var unused = calls.call(
                ControlCalls.listNetworks(),
                ListNetworksRequest.newBuilder()
                        .addFilters(Filter.newBuilder().setKey("dangling").addValues("true"))
                        .build());
        List<String> removed = new ArrayList<>();
        for (var network : unused.getNetworksList()) {
            if (matches(pruning, network) && removed(calls, network)) {
                removed.add(network.getSpec().getAnnotations().getName());
            }
        }
        return Json.object().orNull("NetworksDeleted", removed).node();
    }

    /** Whether to prune the network. The ingress network is never pruned. */
    private static boolean matches(Pruning pruning, Network network) {
        return !network.getSpec().getIngress()
                && pruning.matches(
                        network.getSpec().getAnnotations().getLabelsMap(),
                        Timestamps.instant(network.getMeta().getCreatedAt()));
    }

    /** False if the network has come into use, or was removed, since it was listed. */
    private static boolean removed(Calls calls, Network network) {
        try {
            remove(calls, network.getId());
            return true;
        } catch (ControlFailure failure) {
            if (failure.code() == RpcCode.FAILED_PRECONDITION || failure.code() == RpcCode.NOT_FOUND) {
                return false;
            }
            throw failure;
        }
    }
}
