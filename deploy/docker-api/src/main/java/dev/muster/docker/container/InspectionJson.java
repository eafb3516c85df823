package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Durations;
import dev.muster.api.HealthConfig;
import dev.muster.api.StandaloneContainer;
import dev.muster.docker.request.DockerJson;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.container.TaskContainer.State;
import dev.muster.worker.runtime.ImageConfig;
import dev.muster.worker.task.NodeServices;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** All details of a container, as {@code docker inspect} shows them. */
record InspectionJson(NodeServices node, TaskContainer container, boolean idsAsAliases) {
    private static final String NEVER = "0001-01-01T00:00:00Z";

    ObjectNode json() {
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
                .set("HostConfig", HostConfigJson.of(container));
        json.putObject("GraphDriver").put("Name", "overlayfs").putNull("Data");
        json.set("Mounts", MountPoints.json(MountPoints.of(node, container)));
        json.set("Config", config());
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

    private ObjectNode config() {
        var spec = container.spec();
        var image = container.image().map(found -> found.config());
        var json = DockerJson.object()
                .put("Hostname", spec.getHostname())
                .put("Domainname", "")
                .put("User", or(spec.getUser(), image.map(ImageConfig::user)))
                .put("AttachStdin", container.own().getAttachStdin())
                .put("AttachStdout", container.own().getAttachStdout())
                .put("AttachStderr", container.own().getAttachStderr());
        var exposed = SummaryJson.exposed(container);
        if (!exposed.isEmpty()) {
            var ports = json.putObject("ExposedPorts");
            exposed.forEach(port -> ports.putObject(port.contains("/") ? port : port + "/tcp"));
        }
        json.put("Tty", spec.getTty())
                .put("OpenStdin", spec.getOpenStdin())
                .put("StdinOnce", container.own().getStdinOnce());
        environment(image).forEach(json.putArray("Env")::add);
        boolean ownCommand = spec.getCommandCount() > 0 || spec.getArgsCount() > 0;
        list(
                json,
                "Cmd",
                ownCommand ? spec.getArgsList() : image.map(ImageConfig::cmd).orElse(List.of()));
        if (!spec.getHealthcheck().getTestList().isEmpty()) {
            json.set("Healthcheck", health(spec.getHealthcheck()));
        }
        json.put("Image", spec.getImage());
        var volumes = new TreeSet<>(image.map(ImageConfig::volumes).orElse(Set.of()));
        container.own().getBindsList().stream()
                .filter(bind -> !bind.contains(":"))
                .forEach(volumes::add);
        if (volumes.isEmpty()) {
            json.putNull("Volumes");
        } else {
            var targets = json.putObject("Volumes");
            volumes.forEach(targets::putObject);
        }
        json.put("WorkingDir", or(spec.getDir(), image.map(ImageConfig::workingDir)));
        list(
                json,
                "Entrypoint",
                spec.getCommandCount() > 0
                        ? spec.getCommandList()
                        : image.map(ImageConfig::entrypoint).orElse(List.of()));
        json.putNull("OnBuild");
        container.labels().forEach(json.putObject("Labels")::put);
        if (!spec.getStopSignal().isEmpty()) {
            json.put("StopSignal", spec.getStopSignal());
        }
        if (spec.hasStopGracePeriod()) {
            json.put(
                    "StopTimeout", Durations.duration(spec.getStopGracePeriod()).toSeconds());
        }
        return json;
    }

    private static String or(String own, Optional<String> image) {
        return own.isEmpty() ? image.orElse("") : own;
    }

    /** An empty list becomes {@code null}, as in Docker. */
    static void list(ObjectNode json, String name, List<String> texts) {
        if (texts.isEmpty()) {
            json.putNull(name);
        } else {
            texts.forEach(json.putArray(name)::add);
        }
    }

    /** The container's own variables, then the image's others. Those that each start adds, such as HOSTNAME, are left out. */
    private List<String> environment(Optional<ImageConfig> image) {
        var all = new ArrayList<>(container.spec().getEnvList());
        var own = all.stream().map(variable -> variable.split("=", 2)[0]).collect(Collectors.toSet());
        image.map(ImageConfig::env).orElse(List.of()).stream()
                .filter(variable -> !own.contains(variable.split("=", 2)[0]))
                .forEach(all::add);
        return all;
    }

    private static ObjectNode health(HealthConfig health) {
        var json = DockerJson.object();
        health.getTestList().forEach(json.putArray("Test")::add);
        if (health.hasInterval()) {
            json.put("Interval", Durations.duration(health.getInterval()).toNanos());
        }
        if (health.hasTimeout()) {
            json.put("Timeout", Durations.duration(health.getTimeout()).toNanos());
        }
        if (health.hasStartPeriod()) {
            json.put("StartPeriod", Durations.duration(health.getStartPeriod()).toNanos());
        }
        if (health.hasStartInterval()) {
            json.put(
                    "StartInterval",
                    Durations.duration(health.getStartInterval()).toNanos());
        }
        if (health.getRetries() > 0) {
            json.put("Retries", health.getRetries());
        }
        return json;
    }

    private ObjectNode network() {
        var json = DockerJson.object()
                .put("Bridge", "")
                .put("SandboxID", container.id())
                .put("SandboxKey", container.runs() ? "/proc/" + container.pid() + "/ns/net" : "");
        var ports = json.putObject("Ports");
        for (var port : SummaryJson.ports(container)) {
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
