package dev.muster.docker.cluster;

import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.GetUnlockKeyRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.docker.form.ClusterForms;
import dev.muster.rpc.UserRole;

/** The routes that managers serve for the cluster itself and for its nodes. */
final class SwarmRoutes {
    private SwarmRoutes() {}

    static void add(ManagerRoutes routes) {
        // It has the join tokens.
        routes.get(
                "/swarm",
                ControlCalls.getCluster().rule().needing(UserRole.ADMIN),
                (calls, request) -> ObjectJson.swarm(
                        calls.call(ControlCalls.getCluster(), GetClusterRequest.getDefaultInstance())));
        routes.withoutBody(
                "POST",
                "/swarm/update",
                ControlCalls.updateCluster().rule().named("UpdateSwarm"),
                200,
                (calls, request) -> calls.call(
                        ControlCalls.updateCluster(),
                        UpdateClusterRequest.newBuilder()
                                .setVersion(request.version("swarm"))
                                .setSpec(request.body(ClusterForms.CLUSTER))
                                .setRotateWorkerToken(request.isTrue("rotateWorkerToken"))
                                .setRotateManagerToken(request.isTrue("rotateManagerToken"))
                                .setRotateUnlockKey(request.isTrue("rotateManagerUnlockKey"))
                                .build()));
        routes.get("/swarm/unlockkey", ControlCalls.getUnlockKey().rule(), (calls, request) -> {
            var key = calls.call(ControlCalls.getUnlockKey(), GetUnlockKeyRequest.getDefaultInstance());
            return Json.object().put("UnlockKey", key.getUnlockKey());
        });
        nodes(routes);
    }

    private static void nodes(ManagerRoutes routes) {
        routes.list("/nodes", ControlCalls.listNodes().rule(), (calls, request) -> {
            var message = ListNodesRequest.newBuilder().addAllFilters(request.filters());
            return calls.call(ControlCalls.listNodes(), message.build()).getNodesList().stream()
                    .map(ObjectJson::node);
        });
        routes.get("/nodes/{id}", ControlCalls.getNode().rule(), (calls, request) -> {
            var message = GetNodeRequest.newBuilder().setId(request.id());
            var found = calls.call(ControlCalls.getNode(), message.build());
            return ObjectJson.node(found.getNode());
        });
        routes.withoutBody(
                "POST", "/nodes/{id}/update", ControlCalls.updateNode().rule(), 200, (calls, request) -> {
                    var message = UpdateNodeRequest.newBuilder()
                            .setId(request.id())
                            .setVersion(request.version("node"))
                            .setSpec(request.body(ClusterForms.NODE));
                    calls.call(ControlCalls.updateNode(), message.build());
                });
        routes.call(
                "DELETE",
                "/nodes/{id}",
                200,
                ControlCalls.removeNode(),
                request -> RemoveNodeRequest.newBuilder()
                        .setId(request.id())
                        .setForce(request.isOn("force"))
                        .build());
    }
}
