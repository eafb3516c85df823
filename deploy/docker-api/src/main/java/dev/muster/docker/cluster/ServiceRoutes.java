package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Filter;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.GetTaskRequest;
import dev.muster.api.GetTaskResponse;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateServiceRequest.AuthFrom;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.image.ImageBuilds;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.docker.form.ServiceForms;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.WarningLog;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.rpc.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Services and their tasks. */
final class ServiceRoutes {
    private static final List<String> MODES = List.of("Replicated", "Global", "ReplicatedJob", "GlobalJob");

    /** From this API version on, clients resolve an image's digest themselves, so the image is used as sent. */
    private static final String CLIENTS_RESOLVE = "1.30";

    private ServiceRoutes() {}

    static void add(ManagerRoutes routes) {
        routes.list("/services", ControlCalls.listServices().rule(), ServiceRoutes::list);
        routes.get("/services/{id}", ControlCalls.getService().rule(), (calls, request) -> {
            var service = service(calls, request.id());
            return ObjectJson.service(
                    request.isOn("insertDefaults") ? SpecDefaults.fill(service) : service, Optional.empty());
        });
        routes.post(
                "/services/create",
                ControlCalls.createService().rule().objectIn(Rule.Place.BODY, "Name"),
                201,
                ServiceRoutes::create);
        routes.post("/services/{id}/update", ControlCalls.updateService().rule(), 200, ServiceRoutes::update);
        routes.call(
                "DELETE",
                "/services/{id}",
                200,
                ControlCalls.removeService(),
                request -> RemoveServiceRequest.newBuilder().setId(request.id()).build());
        routes.list("/tasks", ControlCalls.listTasks().rule(), ServiceRoutes::tasks);
        routes.get("/tasks/{id}", ControlCalls.getTask().rule(), (calls, request) -> {
            var response = task(calls, request.id());
            return taskForms(calls, List.of(response.getTask())).of(response.getTask(), _ -> response.getRevision());
        });
    }

    static Service service(Calls calls, String reference) {
        var message = GetServiceRequest.newBuilder().setId(reference).build();
        return calls.call(ControlCalls.getService(), message).getService();
    }

    static GetTaskResponse task(Calls calls, String reference) {
        var message = GetTaskRequest.newBuilder().setId(reference).build();
        return calls.call(ControlCalls.getTask(), message);
    }

    private static Stream<Json> list(Calls calls, DockerRequest request) {
        var response = calls.call(
                ControlCalls.listServices(),
                ListServicesRequest.newBuilder()
                        .addAllFilters(request.filters())
                        .build());
        boolean counts = request.isTrue("status");
        return response.getServicesList().stream()
                .map(service -> ObjectJson.service(
                        service,
                        counts ? Optional.ofNullable(response.getCountsMap().get(service.getId())) : Optional.empty()));
    }

    private static Json create(Calls calls, DockerRequest request) {
        var response = calls.call(
                ControlCalls.createService(),
                CreateServiceRequest.newBuilder()
                        .setSpec(PortAddresses.keeping(ServiceSpec.getDefaultInstance(), spec(request.body())))
                        .setRegistryAuth(request.registryAuth())
                        .setResolveImage(request.isOlderThan(CLIENTS_RESOLVE))
                        .build());
        // `docker stack deploy` prints only those of updates.
        WarningLog.write(response.getWarningsList());
        return Json.object().put("ID", response.getService().getId()).orNull("Warnings", response.getWarningsList());
    }

    private static Json update(Calls calls, DockerRequest request) {
        var message = UpdateServiceRequest.newBuilder()
                .setId(request.id())
                .setVersion(request.version("service"))
                .setRegistryAuth(request.registryAuth())
                .setRegistryAuthFrom(authFrom(request.query("registryAuthFrom")));
        switch (request.query("rollback")) {
            case "", "none" ->
                message.setSpec(withKept(calls, request.id(), request.body()))
                        .setResolveImage(request.isOlderThan(CLIENTS_RESOLVE));
            case "previous" -> message.setRollback(true);
            case String unknown -> throw new HttpFailure(500, "unrecognized rollback option " + unknown);
        }
        var response = calls.call(ControlCalls.updateService(), message.build());
        return Json.object().orNull("Warnings", response.getWarningsList());
    }

    /**
     * The spec with what Docker's clients drop. A client that sends back what it has read, as for scaling, keeps the id of
     * the image, privileges, devices by path and dependencies; a deploy replaces them. Only a spec that was read names its runtime.
     */
    private static ServiceSpec withKept(Calls calls, String service, JsonNode body) {
        var sent = spec(body);
        var before = service(calls, service).getSpec();
        var kept = Hooks.keeping(before, PortAddresses.keeping(before, sent)).toBuilder();
        var written = body.at("/TaskTemplate/ContainerSpec");
        var stored = before.getTask().getContainer();
        var container = kept.getTaskBuilder().getContainerBuilder();
        if (!written.has("DeviceRequests")) {
            container.addAllDeviceRequests(stored.getDeviceRequestsList());
        }
        if (body.at("/TaskTemplate/Runtime").asText("").isEmpty()) {
            return kept.build();
        }
        if (!written.has("Privileged")) {
            container.setPrivileged(stored.getPrivileged());
        }
        if (!written.has("Devices")) {
            container.addAllDevices(stored.getDevicesList());
        }
        if (!body.has("Dependencies")) {
            kept.addAllDependencies(before.getDependenciesList());
        }
        return ImageBuilds.withId(kept.build(), ImageBuilds.id(before));
    }

    /** Clients for API versions before 1.44 may put the networks next to the task template instead of inside it. */
    private static ServiceSpec spec(JsonNode body) {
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

    private static Stream<Json> tasks(Calls calls, DockerRequest request) {
        for (Filter filter : request.filters()) {
            if (filter.getKey().equals("service")) {
                // An unknown service gives an error, not an empty list.
                filter.getValuesList().forEach(service -> service(calls, service));
            }
        }
        var response = calls.call(
                ControlCalls.listTasks(),
                ListTasksRequest.newBuilder().addAllFilters(request.filters()).build());
        var forms = taskForms(calls, response.getTasksList());
        // Proxies such as Traefik ask in this way for a service's backends, and give each an equal share.
        boolean onlyReplicas =
                request.filters().stream().anyMatch(filter -> filter.getKey().equals("service"))
                        && request.filters().stream()
                                .anyMatch(filter -> filter.getKey().equals("desired-state")
                                        && filter.getValuesList().equals(List.of("running")));
        return response.getTasksList().stream()
                .filter(task -> !onlyReplicas || !TaskStates.extra(task))
                .map(task ->
                        forms.of(task, id -> response.getRevisionsOrDefault(id, ServiceRevision.getDefaultInstance())));
    }

    private static TaskJson taskForms(Calls calls, List<Task> tasks) {
        Set<String> ids = new HashSet<>();
        for (Task task : tasks) {
            task.getNetworksList().forEach(attachment -> ids.add(attachment.getNetworkId()));
        }
        var request = ListNetworksRequest.newBuilder()
                .addFilters(Filter.newBuilder().setKey("id").addAllValues(ids))
                .build();
        return new TaskJson(
                ids.isEmpty()
                        ? List.of()
                        : calls.call(ControlCalls.listNetworks(), request).getNetworksList());
    }
}
