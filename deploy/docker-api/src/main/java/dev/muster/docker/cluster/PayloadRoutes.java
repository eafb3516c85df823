package dev.muster.docker.cluster;

import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.GetConfigRequest;
import dev.muster.api.GetSecretRequest;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.ListSecretsRequest;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.docker.form.ClusterForms;

/** Secrets and configs. */
final class PayloadRoutes {
    private PayloadRoutes() {}

    static void add(DockerRoutes routes) {
        secrets(routes);
        configs(routes);
    }

    private static void secrets(DockerRoutes routes) {
        routes.list("/secrets", (control, request) -> {
            var asked = ListSecretsRequest.newBuilder().addAllFilters(request.filters());
            return control.secrets().list(asked.build()).getSecretsList().stream()
                    .map(ObjectJson::secret);
        });
        routes.get("/secrets/{id}", (control, request) -> {
            var asked = GetSecretRequest.newBuilder().setId(request.id());
            return ObjectJson.secret(control.secrets().get(asked.build()).getSecret())
                    .node();
        });
        routes.post("/secrets/create", 201, (control, request) -> {
            var asked = CreateSecretRequest.newBuilder().setSpec(request.body(ClusterForms.SECRET));
            var secret = control.secrets().create(asked.build()).getSecret();
            return Json.object().put("ID", secret.getId()).node();
        });
        routes.silent(
                "POST",
                "/secrets/{id}/update",
                200,
                (control, request) -> control.secrets()
                        .update(UpdateSecretRequest.newBuilder()
                                .setId(request.id())
                                .setVersion(request.version("secret"))
                                .setSpec(request.body(ClusterForms.SECRET))
                                .build()));
        routes.silent(
                "DELETE",
                "/secrets/{id}",
                204,
                (control, request) -> control.secrets()
                        .remove(RemoveSecretRequest.newBuilder()
                                .setId(request.id())
                                .build()));
    }

    private static void configs(DockerRoutes routes) {
        routes.list("/configs", (control, request) -> {
            var asked = ListConfigsRequest.newBuilder().addAllFilters(request.filters());
            return control.configs().list(asked.build()).getConfigsList().stream()
                    .map(ObjectJson::config);
        });
        routes.get("/configs/{id}", (control, request) -> {
            var asked = GetConfigRequest.newBuilder().setId(request.id());
            return ObjectJson.config(control.configs().get(asked.build()).getConfig())
                    .node();
        });
        routes.post("/configs/create", 201, (control, request) -> {
            var asked = CreateConfigRequest.newBuilder().setSpec(request.body(ClusterForms.CONFIG));
            var config = control.configs().create(asked.build()).getConfig();
            return Json.object().put("ID", config.getId()).node();
        });
        routes.silent(
                "POST",
                "/configs/{id}/update",
                200,
                (control, request) -> control.configs()
                        .update(UpdateConfigRequest.newBuilder()
                                .setId(request.id())
                                .setVersion(request.version("config"))
                                .setSpec(request.body(ClusterForms.CONFIG))
                                .build()));
        routes.silent(
                "DELETE",
                "/configs/{id}",
                204,
                (control, request) -> control.configs()
                        .remove(RemoveConfigRequest.newBuilder()
                                .setId(request.id())
                                .build()));
    }
}
