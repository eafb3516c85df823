package dev.muster.worker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.muster.api.MountSecretsRequest;
import dev.muster.api.SecretSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Gets the values of a swarm's secrets, which only tasks can see. A task mounts them and runs its host's {@code sleep},
 * and this process reads them from that task's tmpfs. Docker's API for copying files would return them empty.
 */
record SwarmSecrets(DockerEngine docker) {
    static final String SERVICE = "muster-migrate-secrets";
    static final String LABEL = "dev.muster.migrate";

    /** A swarm tries to pull each image. No registry can listen on port 0, so that fails at once. */
    static final String IMAGE = "127.0.0.1:0/muster-migrate:empty";

    /** The task is rejected until a read on its node has imported the image. Its orderly end is final. */
    private static final String SPEC = """
            {"Name": "%1$s", "Labels": {"%2$s": "secrets"}, "TaskTemplate": {
              "ContainerSpec": {"Image": "%3$s", "Labels": {"%2$s": "secrets"}, "Command": ["/bin/sleep", "600"],
                "User": "65534:65534", "ReadOnly": true, "CapabilityDrop": ["ALL"], "StopSignal": "SIGKILL"},
              "RestartPolicy": {"Condition": "on-failure", "Delay": 1000000000, "MaxAttempts": 120},
              "LogDriver": {"Name": "none"}}}
            """.formatted(SERVICE, LABEL, IMAGE);

    void mount(MountSecretsRequest request) throws IOException {
        if (request.getSecretsCount() == 0) {
            remove();
            return;
        }
        removeService();
        if (docker.get("/info").at("/Swarm/NodeID").asText().equals(request.getNodeId())) {
            requireImage();
        }
        var spec = DockerEngine.JSON.readValue(SPEC, ObjectNode.class);
        spec.withArray("/TaskTemplate/Placement/Constraints").add("node.id==" + request.getNodeId());
        var container = spec.withObject("/TaskTemplate/ContainerSpec");
        var directories = new ArrayList<>(List.of("/usr", "/bin", "/lib"));
        var node = docker.get("/nodes/" + DockerEngine.encode(request.getNodeId()));
        if (node.at("/Description/Platform/Architecture").asText().equals("x86_64")) {
            directories.add("/lib64");
        }
        for (var directory : directories) {
            container
                    .withArrayProperty("Mounts")
                    .addObject()
                    .put("Type", "bind")
                    .put("Source", directory)
                    .put("Target", directory)
                    .put("ReadOnly", true);
        }
        for (var secret : request.getSecretsList()) {
            container
                    .withArrayProperty("Secrets")
                    .addObject()
                    .put("SecretID", secret.getId())
                    .put("SecretName", secret.getSpec().getAnnotations().getName())
                    .putObject("File")
                    .put("Name", secret.getId())
                    .put("UID", "0")
                    .put("GID", "0")
                    .put("Mode", 0400);
        }
        docker.post("/services/create", spec);
    }

    private void remove() {
        if (isManager()) {
            removeService();
        }
        containers().forEach(container -> docker.delete("/containers/" + container.id() + "?force=1"));
        docker.delete("/images/" + IMAGE + "?force=1");
    }

    private boolean isManager() {
        var swarm = docker.get("/info").path("Swarm");
        // Until its swarm is active, a manager does not say that it is one.
        return swarm.path("ControlAvailable").asBoolean()
                || !swarm.path("LocalNodeState").asText().matches("active|inactive");
    }

    private void removeService() {
        docker.find("/services/" + SERVICE)
                .filter(service -> service.at("/Spec/Labels").has(LABEL))
                .ifPresent(service ->
                        docker.delete("/services/" + service.path("ID").asText()));
    }

    private void requireImage() {
        if (docker.find("/images/" + IMAGE + "/json").isEmpty()) {
            docker.importEmptyImage(IMAGE);
        }
    }

    private List<DockerContainer> containers() {
        return DockerContainer.all(docker).stream()
                .filter(container -> !container.label(LABEL).isEmpty())
                .toList();
    }

    SecretSpec read(String id) throws IOException {
        if (!id.matches("[a-z0-9]+")) {
            throw docker.refusal("has no secret with the id " + id);
        }
        var error = "";
        for (var container : containers()) {
            var state = container.details(docker).path("State");
            error = error.isEmpty() ? state.path("Error").asText() : error;
            if (state.path("Running").asBoolean()) {
                var file = Path.of("/proc", state.path("Pid").asText(), "root/run/secrets", id);
                try {
                    return SecretSpec.newBuilder()
                            .setData(ByteString.copyFrom(Files.readAllBytes(file)))
                            .build();
                } catch (NoSuchFileException _) {
                    // The task has just ended, or is the previous one.
                }
            }
        }
        requireImage();
        throw notRunning(error);
    }

    /** Only a manager knows about a task that has no container. Empty if this Docker cannot tell. */
    private Optional<String> lastTaskError() {
        if (!isManager()) {
            return Optional.empty();
        }
        return docker.find("/tasks?" + DockerEngine.filter("service", List.of(SERVICE)))
                .map(SwarmSecrets::lastError);
    }

    private static String lastError(JsonNode tasks) {
        return tasks.valueStream()
                .map(SwarmJson::task)
                .filter(TaskStates::failed)
                .max(Comparator.comparing(
                        task -> Timestamps.instant(task.getMeta().getCreatedAt())))
                .map(task -> task.getStatus().getErr())
                .orElse("");
    }

    /** A killed task does, as after a restart of Docker. Docker's errors of tasks have no codes. */
    private static boolean getsSuccessor(String error) {
        return error.contains("No such") || error.contains("exit (137)") || error.contains("exit (255)");
    }

    private RpcFailure notRunning(String containerError) {
        var error = lastTaskError().orElse(containerError);
        return error.isEmpty() || getsSuccessor(error)
                ? docker.unavailable(
                        "does not run the task that mounts the secrets yet: see `docker service ps --no-trunc "
                                + SERVICE + "`")
                : docker.refusal("cannot run the task that mounts the secrets (" + error
                        + "): pass them with --secret NAME=FILE");
    }
}
