package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Filter;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.GetTaskRequest;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.PortAddresses;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateServiceRequest.AuthFrom;
import dev.muster.docker.form.ServiceForms;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.Control;
import dev.muster.manager.gate.ResponderUpdate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Services and their tasks. */
final class ServiceRoutes {
    private static final List<String> MODES = List.of("Replicated", "Global", "ReplicatedJob", "GlobalJob");

    /** From this API version on, clients resolve an image's digest themselves, so the image is used as sent. */
    private static final String CLIENTS_RESOLVE = "1.30";

    private ServiceRoutes() {}

    static void add(DockerRoutes routes) {
        routes.list("/services", ServiceRoutes::list);
        routes.get("/services/{id}", (control, request) -> {
            var service = control.services()
                    .get(GetServiceRequest.newBuilder().setId(request.id()).build())
                    .getService();
            return ObjectJson.service(
                            request.isOn("insertDefaults") ? SpecDefaults.fill(service) : service, Optional.empty())
                    .node();
        });
        routes.post("/services/create", 201, ServiceRoutes::create);
        routes.post("/services/{id}/update", 200, ServiceRoutes::update);
        routes.silent(
                "DELETE",
                "/services/{id}",
                200,
                (control, request) -> control.services()
                        .remove(RemoveServiceRequest.newBuilder()
                                .setId(request.id())
                                .build()));
        routes.list("/tasks", ServiceRoutes::tasks);
        routes.get("/tasks/{id}", (control, request) -> {
            var response = control.tasks()
                    .get(GetTaskRequest.newBuilder().setId(request.id()).build());
            return taskForms(control)
                    .of(response.getTask(), _ -> response.getRevision())
                    .node();
        });
    }

    private static Stream<Json> list(Control control, DockerRequest request) {
        var response = control.services()
                .list(ListServicesRequest.newBuilder()
                        .addAllFilters(request.filters())
                        .build());
        boolean counts = request.isTrue("status");
        return response.getServicesList().stream()
                .map(service -> ObjectJson.service(
                        service,
                        counts ? Optional.ofNullable(response.getCountsMap().get(service.getId())) : Optional.empty()));
    }

    private static JsonNode create(Control control, DockerRequest request) {
        var response = control.services()
                .create(CreateServiceRequest.newBuilder()
                        .setSpec(PortAddresses.keeping(ServiceSpec.getDefaultInstance(), spec(request)))
                        .setRegistryAuth(request.registryAuth())
                        .setResolveImage(request.isOlderThan(CLIENTS_RESOLVE))
                        .build());
        return warnings(Json.object().put("ID", response.getService().getId()), response.getWarningsList());
    }

    private static JsonNode update(Control control, DockerRequest request) {
        var asked = UpdateServiceRequest.newBuilder()
                .setId(request.id())
                .setVersion(request.version("service"))
                .setRegistryAuth(request.registryAuth())
                .setRegistryAuthFrom(authFrom(request.query("registryAuthFrom")));
        switch (request.query("rollback")) {
            case "", "none" ->
                asked.setSpec(withAddresses(control, request.id(), spec(request)))
                        .setResolveImage(request.isOlderThan(CLIENTS_RESOLVE));
            case "previous" -> asked.setRollback(true);
            case String unknown -> throw new HttpFailure(500, "unrecognized rollback option " + unknown);
        }
        return warnings(
                Json.object(),
                control.services()
                        .update(ResponderUpdate.allowed(request.exchange().caller(), control, asked.build()))
                        .getWarningsList());
    }

    private static ServiceSpec withAddresses(Control control, String service, ServiceSpec sent) {
        var stored = control.services()
                .get(GetServiceRequest.newBuilder().setId(service).build());
        return PortAddresses.keeping(stored.getService().getSpec(), sent);
    }

    /** Clients for API versions before 1.44 may put the networks next to the task template instead of inside it. */
    private static ServiceSpec spec(DockerRequest request) {
        JsonNode body = request.body();
        if (MODES.stream().filter(body.path("Mode")::hasNonNull).count() > 1) {
            throw new HttpFailure(400, "must specify only one service mode");
        }
        if (!body.path("TaskTemplate").hasNonNull("ContainerSpec")) {
            throw new HttpFailure(400, "mismatched Runtime and *Spec fields: TaskTemplate has no ContainerSpec");
        }
        var spec = ServiceForms.SERVICE.read(body, "").toBuilder();
        // An empty ContainerSpec still counts as present, so the error is about its missing image.
        spec.getTaskBuilder().getContainerBuilder();
        if (spec.getTask().getNetworksCount() == 0) {
            spec.getTaskBuilder()
                    .addAllNetworks(ServiceForms.NETWORKS.read(body, "").getNetworksList());
        }
        return spec.build();
    }

    private static AuthFrom authFrom(String word) {
        return switch (word) {
            case "", "spec" -> AuthFrom.SPEC;
            case "previous-spec" -> AuthFrom.PREVIOUS_SPEC;
            default -> throw new HttpFailure(400, "unsupported registryAuthFrom value");
        };
    }

    private static JsonNode warnings(Json json, List<String> warnings) {
        return json.orNull("Warnings", warnings).node();
    }

    private static Stream<Json> tasks(Control control, DockerRequest request) {
        for (Filter filter : request.filters()) {
            if (filter.getKey().equals("service")) {
                // An unknown service gives an error, not an empty list.
                filter.getValuesList()
                        .forEach(service -> control.services()
                                .get(GetServiceRequest.newBuilder()
                                        .setId(service)
                                        .build()));
            }
        }
        var response = control.tasks()
                .list(ListTasksRequest.newBuilder()
                        .addAllFilters(request.filters())
                        .build());
        var forms = taskForms(control);
        return response.getTasksList().stream()
                .map(task ->
                        forms.of(task, id -> response.getRevisionsOrDefault(id, ServiceRevision.getDefaultInstance())));
    }

    private static TaskJson taskForms(Control control) {
        return new TaskJson(control.networks()
                .list(ListNetworksRequest.getDefaultInstance())
                .getNetworksList());
    }
}
