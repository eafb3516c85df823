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
import dev.muster.api.call.ControlCalls;
import dev.muster.docker.form.ClusterForms;
import dev.muster.rpc.Rule;

/** Secrets and configs. */
final class PayloadRoutes {
    private PayloadRoutes() {}

    static void add(ManagerRoutes routes) {
        secrets(routes);
        configs(routes);
    }

    private static void secrets(ManagerRoutes routes) {
        routes.list("/secrets", ControlCalls.listSecrets().rule(), (calls, request) -> {
            var message = ListSecretsRequest.newBuilder().addAllFilters(request.filters());
            return calls.call(ControlCalls.listSecrets(), message.build()).getSecretsList().stream()
                    .map(ObjectJson::secret);
        });
        routes.get("/secrets/{id}", ControlCalls.getSecret().rule(), (calls, request) -> {
            var message = GetSecretRequest.newBuilder().setId(request.id());
            var found = calls.call(ControlCalls.getSecret(), message.build());
            return ObjectJson.secret(found.getSecret());
        });
        routes.post(
                "/secrets/create",
                ControlCalls.createSecret().rule().objectIn(Rule.Place.BODY, "Name"),
                201,
                (calls, request) -> {
                    var message = CreateSecretRequest.newBuilder().setSpec(request.body(ClusterForms.SECRET));
                    var secret = calls.call(ControlCalls.createSecret(), message.build())
                            .getSecret();

                    return Json.object().put("ID", secret.getId());
                });
        routes.call(
                "POST",
                "/secrets/{id}/update",
                200,
                ControlCalls.updateSecret(),
                request -> UpdateSecretRequest.newBuilder()
                        .setId(request.id())
                        .setVersion(request.version("secret"))
                        .setSpec(request.body(ClusterForms.SECRET))
                        .build());
        routes.call(
                "DELETE",
                "/secrets/{id}",
                204,
                ControlCalls.removeSecret(),
                request -> RemoveSecretRequest.newBuilder()
                        .setId(request.id())
                        .setFromDocker(true)
                        .build());
    }

    private static void configs(ManagerRoutes routes) {
        routes.list("/configs", ControlCalls.listConfigs().rule(), (calls, request) -> {
            var message = ListConfigsRequest.newBuilder().addAllFilters(request.filters());
            return calls.call(ControlCalls.listConfigs(), message.build()).getConfigsList().stream()
                    .map(ObjectJson::config);
        });
        routes.get("/configs/{id}", ControlCalls.getConfig().rule(), (calls, request) -> {
            var message = GetConfigRequest.newBuilder().setId(request.id());
            var found = calls.call(ControlCalls.getConfig(), message.build());
            return ObjectJson.config(found.getConfig());
        });
        routes.post(
                "/configs/create",
                ControlCalls.createConfig().rule().objectIn(Rule.Place.BODY, "Name"),
                201,
                (calls, request) -> {
                    var message = CreateConfigRequest.newBuilder().setSpec(request.body(ClusterForms.CONFIG));
                    var config = calls.call(ControlCalls.createConfig(), message.build())
                            .getConfig();

                    return Json.object().put("ID", config.getId());
                });
        routes.call(
                "POST",
                "/configs/{id}/update",
                200,
                ControlCalls.updateConfig(),
                request -> UpdateConfigRequest.newBuilder()
                        .setId(request.id())
                        .setVersion(request.version("config"))
                        .setSpec(request.body(ClusterForms.CONFIG))
                        .build());
        routes.call(
                "DELETE",
                "/configs/{id}",
                204,
                ControlCalls.removeConfig(),
                request -> RemoveConfigRequest.newBuilder().setId(request.id()).build());
    }
}
