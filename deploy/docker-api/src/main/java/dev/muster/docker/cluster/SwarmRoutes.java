package dev.muster.docker.cluster;

import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.GetUnlockKeyRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.docker.form.ClusterForms;

/** The routes that managers serve for the cluster itself and for its nodes. */
final class SwarmRoutes {
    private SwarmRoutes() {}

    static void add(DockerRoutes routes) {
        routes.get(
                "/swarm",
                (control, request) -> ObjectJson.swarm(control.clusters().get(GetClusterRequest.getDefaultInstance()))
                        .node());
        routes.silent(
                "POST",
                "/swarm/update",
                200,
                (control, request) -> control.clusters()
                        .update(UpdateClusterRequest.newBuilder()
                                .setVersion(request.version("swarm"))
                                .setSpec(request.body(ClusterForms.CLUSTER))
                                .setRotateWorkerToken(request.isTrue("rotateWorkerToken"))
                                .setRotateManagerToken(request.isTrue("rotateManagerToken"))
                                .setRotateUnlockKey(request.isTrue("rotateManagerUnlockKey"))
                                .build()));
        routes.get("/swarm/unlockkey", (control, request) -> {
            var key = control.clusters().unlockKey(GetUnlockKeyRequest.getDefaultInstance());
            return Json.object().put("UnlockKey", key.getUnlockKey()).node();
        });
        nodes(routes);
    }

    private static void nodes(DockerRoutes routes) {
        routes.list("/nodes", (control, request) -> {
            var asked = ListNodesRequest.newBuilder().addAllFilters(request.filters());
            return control.nodes().list(asked.build()).getNodesList().stream().map(ObjectJson::node);
        });
        routes.get("/nodes/{id}", (control, request) -> {
            var asked = GetNodeRequest.newBuilder().setId(request.id());
            return ObjectJson.node(control.nodes().get(asked.build()).getNode()).node();
        });
        routes.silent(
                "POST",
                "/nodes/{id}/update",
                200,
                (control, request) -> control.nodes()
                        .update(UpdateNodeRequest.newBuilder()
                                .setId(request.id())
                                .setVersion(request.version("node"))
                                .setSpec(request.body(ClusterForms.NODE))
                                .build()));
        routes.silent(
                "DELETE",
                "/nodes/{id}",
                200,
                (control, request) -> control.nodes()
                        .remove(RemoveNodeRequest.newBuilder()
                                .setId(request.id())
                                .setForce(request.isOn("force"))
                                .build()));
    }
}
