package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.PortConfig;
import dev.muster.api.container.ExposedPorts;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.LetterCase;
import dev.muster.docker.form.StandaloneForms;
import dev.muster.docker.request.DockerJson;
import dev.muster.host.DurationText;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.container.TaskContainer.State;
import dev.muster.worker.health.HealthState;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.oci.OciProcess;
import dev.muster.worker.task.NodeServices;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A container as a list shows it. */
record SummaryJson(NodeServices node) {
    private static final String ALL_IPV4 = "0.0.0.0";

    ObjectNode of(TaskContainer container) {
        var json = DockerJson.object().put("Id", container.id());
        json.putArray("Names").add("/" + container.name());
        json.put("Image", container.spec().getImage())
                .put("ImageID", imageId(container))
                .put(
                        "Command",
                        command(container).stream().map(SummaryJson::quoted).collect(Collectors.joining(" ")))
                .put("Created", container.createdAt().getEpochSecond())
                .set("Ports", portsJson(container));
        container.labels().forEach(json.putObject("Labels")::put);
        json.put("State", word(container.state()))
                .put("Status", status(container, node.clock().instant()));
        json.putObject("HostConfig").put("NetworkMode", EffectiveSpec.networkMode(container));
        json.putObject("NetworkSettings").set("Networks", new Attachments(node).json(container, false));
        json.set("Mounts", MountPoints.json(node, container));
        return json;
    }

    static String imageId(TaskContainer container) {
        return container.image().map(image -> image.digest()).orElse("");
    }

    static String word(State state) {
        return LetterCase.lower(state.name());
    }

    /** The command of the container's first process, with its arguments. */
    static List<String> command(TaskContainer container) {
        // Leave out the init process, which is not the service's command.
        var spec = container.spec().toBuilder().clearInit().build();
        if (container.image().isEmpty()) {
            var known = new ArrayList<>(spec.getCommandList());
            known.addAll(spec.getArgsList());
            return known;
        }
        try {
            return OciProcess.arguments(spec, container.image().get().config());
        } catch (RuntimeFailure e) {
            return List.of();
        }
    }

    private static String quoted(String word) {
        return word.isEmpty() || word.indexOf(' ') >= 0 ? "'" + word + "'" : word;
    }

    /** Uses Docker's wording, which {@code docker ps} prints unchanged. */
    static String status(TaskContainer container, Instant now) {
        return switch (container.state()) {
            case CREATED -> "Created";
            case RUNNING -> "Up " + since(container, now) + health(container);
            case PAUSED -> "Up " + since(container, now) + " (Paused)";
            case EXITED, RESTARTING ->
                (container.state() == State.EXITED ? "Exited (" : "Restarting (") + container.exitCode() + ") "
                        + DurationText.rough(
                                Duration.between(container.finishedAt().orElse(now), now)) + " ago";
        };
    }

    private static String since(TaskContainer container, Instant now) {
        return DurationText.rough(Duration.between(container.startedAt().orElse(container.createdAt()), now));
    }

    private static String health(TaskContainer container) {
        return container
                .health()
                .map(health -> health.state().phase() == HealthState.Phase.STARTING
                        ? " (health: starting)"
                        : " (" + ContainerFilter.health(container) + ")")
                .orElse("");
    }

    /**
     * A port of a container.
     *
     * @param publicPort on the host; 0: none
     */
    record Port(int privatePort, int publicPort, String protocol, String address) {
        boolean isOpenEverywhere() {
            return publicPort > 0 && address.equals(ALL_IPV4);
        }
    }

    /** The ports published on this host and those that the image exposes. Cluster-wide ports belong to the service. */
    static List<Port> ports(TaskContainer container) {
        List<Port> ports = new ArrayList<>();
        for (PortConfig port : container.status().getHostPortsList()) {
            ports.add(new Port(
                    port.getTargetPort(),
                    container.runs() ? port.getPublishedPort() : 0,
                    StandaloneForms.protocol(port),
                    PortAddresses.shown(port, ALL_IPV4)));
        }
        for (String exposed : exposed(container)) {
            var parts = exposed.split("/", 2);
            if (parts[0].matches("[0-9]{1,5}")) {
                int port = Integer.parseInt(parts[0]);
                var protocol = parts.length > 1 ? parts[1] : "tcp";
                if (ports.stream()
                        .noneMatch(known ->
                                known.privatePort() == port && known.protocol().equals(protocol))) {
                    ports.add(new Port(port, 0, protocol, ""));
                }
            }
        }
        return ports;
    }

    /** Like {@link #ports}, with a second entry for each port that is also open on all IPv6 addresses. */
    List<Port> bindings(TaskContainer container) {
        List<Port> bindings = new ArrayList<>();
        var ports = ports(container);
        boolean ipv6 = ports.stream().anyMatch(Port::isOpenEverywhere)
                && node.networks().publishesOverIpv6(container.assigned().id());
        for (Port port : ports) {
            bindings.add(port);
            if (ipv6 && port.isOpenEverywhere()) {
                bindings.add(new Port(port.privatePort(), port.publicPort(), port.protocol(), "::"));
            }
        }
        return bindings;
    }

    static List<String> exposed(TaskContainer container) {
        return Stream.concat(
                        ExposedPorts.each(container.own().getExposedPortsList()).stream(),
                        container.image().stream().flatMap(image -> image.config().exposedPorts().stream()))
                .distinct()
                .sorted()
                .toList();
    }

    private ArrayNode portsJson(TaskContainer container) {
        var json = DockerJson.array();
        for (Port port : bindings(container)) {
            var one = json.addObject();
            if (port.publicPort() > 0) {
                one.put("IP", port.address());
            }
            one.put("PrivatePort", port.privatePort());
            if (port.publicPort() > 0) {
                one.put("PublicPort", port.publicPort());
            }
            one.put("Type", port.protocol());
        }
        return json;
    }

    /** A container whose files were removed has size zero. */
    static void addSize(ObjectNode json, Containers containers, TaskContainer container) {
        if (container.runtime().isPresent() || container.standalone().isPresent()) {
            var size = containers.node().runtime().size(container.id());
            json.put("SizeRw", size.writtenBytes()).put("SizeRootFs", size.totalBytes());
        } else {
            json.put("SizeRw", 0).put("SizeRootFs", 0);
        }
    }
}
