package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.StandaloneContainer;
import dev.muster.docker.form.StandaloneForms;
import dev.muster.docker.request.DockerJson;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.container.TaskContainer.State;
import dev.muster.worker.task.NodeServices;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** All details of a container, as {@code docker inspect} shows them. */
record InspectionJson(NodeServices node, TaskContainer container, boolean idsAsAliases) {
    private static final String NEVER = "0001-01-01T00:00:00Z";

    ObjectNode json() {
        var hostConfig = StandaloneForms.HOST_CONFIG.write(EffectiveSpec.hostConfig(container));
        var command = SummaryJson.command(container);
        var json = DockerJson.object()
                .put("Id", container.id())
                .put("Created", container.createdAt().toString())
                .put("Path", command.isEmpty() ? "" : command.getFirst());
        command.stream().skip(1).forEach(json.putArray("Args")::add);
        json.set("State", state());
        json.put("Image", SummaryJson.imageId(container))
                .put("ResolvConfPath", networkFile("resolv.conf"))
                .put("HostnamePath", networkFile("hostname"))
                .put("HostsPath", networkFile("hosts"))
                .put(
                        "LogPath",
                        node.logs().file(container.id()).map(Path::toString).orElse(""))
                .put("Name", "/" + container.name())
                .put(
                        "RestartCount",
                        container
                                .standalone()
                                .map(StandaloneContainer::getRestartCount)
                                .orElse(0))
                .put("Driver", "overlayfs")
                .put("Platform", "linux")
                .put("MountLabel", "")
                .put("ProcessLabel", "")
                .put("AppArmorProfile", "")
                .putNull("ExecIDs")
                .set("HostConfig", hostConfig.put("NetworkMode", EffectiveSpec.networkMode(container)));
        json.putObject("GraphDriver").put("Name", "overlayfs").putNull("Data");
        json.set("Mounts", MountPoints.json(node, container));
        json.set("Config", StandaloneForms.CONFIG.write(EffectiveSpec.config(container)));
        json.set("NetworkSettings", network());
        return json;
    }

    /** Empty unless the container runs. */
    private String networkFile(String name) {
        return node.directories()
                .networkFile(container.assigned().id(), name)
                .map(Path::toString)
                .orElse("");
    }

    private ObjectNode state() {
        var state = container.state();
        var json = DockerJson.object()
                .put("Status", SummaryJson.word(state))
                .put("Running", container.runs())
                .put("Paused", state == State.PAUSED)
                .put("Restarting", state == State.RESTARTING)
                .put("OOMKilled", container.oomKilled())
                .put("Dead", false)
                .put("Pid", container.pid())
                .put("ExitCode", container.exitCode())
                .put("Error", container.error())
                .put("StartedAt", time(container.startedAt()))
                .put("FinishedAt", time(container.finishedAt()));
        container.health().ifPresent(health -> {
            var shown = json.putObject("Health")
                    .put("Status", ContainerFilter.health(container))
                    .put("FailingStreak", health.state().failingStreak());
            var log = shown.putArray("Log");
            health.probes()
                    .forEach(probe -> log.addObject()
                            .put("Start", probe.start().toString())
                            .put("End", probe.end().toString())
                            .put("ExitCode", probe.exitCode())
                            .put("Output", probe.output()));
        });
        return json;
    }

    private static String time(Optional<Instant> time) {
        return time.map(Instant::toString).orElse(NEVER);
    }

    private ObjectNode network() {
        var json = DockerJson.object()
                .put("Bridge", "")
                .put("SandboxID", container.id())
                .put("SandboxKey", container.runs() ? "/proc/" + container.pid() + "/ns/net" : "");
        var ports = json.putObject("Ports");
        for (var port : new SummaryJson(node).bindings(container)) {
            var name = port.privatePort() + "/" + port.protocol();
            if (port.publicPort() > 0) {
                ports.withArray(name)
                        .addObject()
                        .put("HostIp", port.address())
                        .put("HostPort", Integer.toString(port.publicPort()));
            } else if (!ports.has(name)) {
                ports.putNull(name);
            }
        }
        var networks = new Attachments(node).json(container, idsAsAliases);
        var bridge = networks.path("bridge");
        for (var name : List.of("Gateway", "IPAddress", "MacAddress")) {
            json.put(name, bridge.path(name).asText(""));
        }
        json.put("IPPrefixLen", bridge.path("IPPrefixLen").asInt()).set("Networks", networks);
        return json;
    }
}
