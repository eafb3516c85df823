package dev.muster.docker.container;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.docker.form.StandaloneForms;
import dev.muster.docker.image.DockerImages;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.image.local.ImageAssembly;
import dev.muster.worker.image.local.UserImages;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code docker commit}: makes an image of a container of this node. Its mounts, and so its secrets, are left out. */
public record DockerCommits(Containers containers, UserImages images) {
    /** The fields of a container's configuration that an image has too. */
    private static final List<String> FIELDS = List.of(
            "User",
            "ExposedPorts",
            "Env",
            "Cmd",
            "Healthcheck",
            "Volumes",
            "WorkingDir",
            "Entrypoint",
            "Labels",
            "StopSignal",
            "OnBuild",
            "Shell");

    public void addTo(Router router) {
        var rule = ContainerApi.operating("CommitContainer")
                .recording(Recorded.OUTCOME)
                .objectIn(Rule.Place.QUERY, "container");
        new DockerRouter(router, ContainerApi::status).add("POST", "/commit", rule, this::commit);
    }

    private void commit(DockerRequest request) throws IOException, InterruptedException {
        var name = Optional.of(request.query("repo"))
                .filter(repo -> !repo.isEmpty())
                .map(repo -> DockerImages.newName(repo, request.query("tag")));
        var container = containers
                .find(request.query("container"))
                .orElseThrow(() -> new HttpFailure(
                        404,
                        "No such container: " + request.query("container")
                                + " (commit works on the container's own node)"));
        if (container.standalone().isEmpty() && !container.runs()) {
            throw new HttpFailure(409, "a service's container has files only while it is running");
        }
        var image =
                container.image().orElseThrow(() -> new HttpFailure(409, "the container's image is not on this node"));
        var changes = request.exchange().queryAll("changes").stream()
                .flatMap(String::lines)
                .filter(line -> !line.isBlank())
                .toList();
        var commit = new ImageAssembly.Commit(
                config(container, request.options()), changes, request.query("author"), request.query("comment"));
        boolean pause = request.query("pause").isEmpty() || request.isOn("pause");
        var runtime = containers.node().runtime();
        var id = images.assembly()
                .ofContainer(
                        image.digest(),
                        runtime.disk(container.id()),
                        runtime.size(container.id()).writtenBytes(),
                        commit,
                        () -> pause ? freeze(containers.get(container.id())) : () -> {});
        containers.events(container).publish("commit", Map.of("comment", commit.message(), "imageID", id));
        name.ifPresent(given -> {
            images.tag(id, given);
            containers.node().events().image("tag", id, given.familiar());
        });
        request.respond(201, DockerJson.object().put("Id", id));
    }

    private Runnable freeze(TaskContainer container) {
        var lifecycle = new LifecycleRoutes(containers);
        if (container.state() != TaskContainer.State.RUNNING || !lifecycle.freeze(container)) {
            return () -> {};
        }
        return () -> {
            // A daemon that is stopping must not leave the container paused.
            boolean interrupted = Thread.interrupted();
            var _ = lifecycle.resume(container);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        };
    }

    /** The container's settings, and over them those of the request. */
    private static ObjectNode config(TaskContainer container, JsonNode sent) {
        var config = DockerJson.object();
        merge(config, StandaloneForms.CONFIG.write(EffectiveSpec.config(container)));
        // Containers of the new image are no tasks of this one's service.
        config.withObject("/Labels")
                .properties()
                .removeIf(label -> label.getKey().matches("com[.]docker[.](swarm|stack)[.].*"));
        // Refuses values of the wrong type.
        var _ = StandaloneForms.CONFIG.read(sent, "");
        merge(config, sent);
        if (config.path("Entrypoint").path(0).asText().isEmpty()) {
            config.putNull("Entrypoint");
        }
        return config;
    }

    private static void merge(ObjectNode config, JsonNode over) {
        if (!over.path("Entrypoint").isEmpty()) {
            config.putNull("Cmd");
        }
        for (var field : FIELDS) {
            var value = over.path(field);
            if (field.equals("Env")) {
                var variables = new LinkedHashMap<String, JsonNode>();
                for (var list : List.of(config.path(field), value)) {
                    list.forEach(variable -> variables.put(variable.asText().split("=", 2)[0], variable));
                }
                config.putArray(field).addAll(variables.values());
            } else if (value instanceof ObjectNode entries) {
                config.withObjectProperty(field).setAll(entries);
            } else if (!value.isEmpty() || !value.asText("").isEmpty()) {
                config.set(field, value);
            }
        }
    }
}
