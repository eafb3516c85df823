package dev.muster.docker.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Message;
import dev.muster.api.Config;
import dev.muster.api.Ipam;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.SwarmSnapshot;
import dev.muster.api.UpdateStatus;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.network.Subnet;
import dev.muster.api.service.TaskStates;
import dev.muster.docker.form.ClusterForms;
import dev.muster.docker.form.Form;
import dev.muster.docker.form.NetworkForms;
import dev.muster.docker.form.ServiceForms;
import dev.muster.http.HttpFailure;
import dev.muster.worker.migration.HostDocker;
import dev.muster.worker.migration.SwarmJson;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a swarm through one of its managers. A setting that its message cannot hold becomes a refusal. Used once. */
public final class SwarmReader {
    /** A swarm has such a task for each stand-alone container on one of its networks. */
    private static final String ATTACHMENTS =
            "/tasks?filters=" + URLEncoder.encode("{\"runtime\":[\"attachment\"]}", UTF_8);

    /** The fields of a network that are no settings. */
    private static final List<String> NETWORK_STATE =
            List.of("Id", "Created", "Containers", "Peers", "Services", "Status");

    private final Function<String, JsonNode> docker;
    private final SwarmSnapshot.Builder swarm = SwarmSnapshot.newBuilder();

    /** By id. */
    private final Map<String, String> networkNames = new HashMap<>();

    /** @param docker answers a GET of a path */
    SwarmReader(Function<String, JsonNode> docker) {
        this.docker = docker;
    }

    /** Throws {@link dev.muster.rpc.RpcFailure} if this host is not a swarm manager, or cannot read it. */
    public static SwarmSnapshot read(HostDocker docker) {
        return new SwarmReader(docker::get).read();
    }

    SwarmSnapshot read() {
        docker.apply("/nodes").forEach(this::node);
        swarm.setNodeId(docker.apply("/info").at("/Swarm/NodeID").asText());
        // Services first: what they refer to exists by then.
        var services = docker.apply("/services");
        var tasks = docker.apply("/tasks");
        var asked = AskedNetworks.of(docker.apply("/swarm"), tasks);
        for (var network : docker.apply("/networks")) {
            if (network.path("Scope").asText().equals("swarm")) {
                network(network, asked);
            }
        }
        for (var service : services) {
            if (!HostDocker.mountsSecrets(service)) {
                service(service);
            }
        }
        swarm.addAllTasks(tasks.valueStream()
                .map(SwarmJson::task)
                .filter(task -> swarm.containsStoredSpecs(task.getServiceId()))
                .toList());
        for (var secret : docker.apply("/secrets")) {
            swarm.addSecrets(Secret.newBuilder()
                    .setId(id(secret))
                    .setSpec(spec(id(secret), ClusterForms.SECRET, secret.path("Spec"))));
        }
        for (var config : docker.apply("/configs")) {
            swarm.addConfigs(Config.newBuilder()
                    .setId(id(config))
                    .setSpec(spec(id(config), ClusterForms.CONFIG, config.path("Spec"))));
        }
        swarm.addAllAttachedNetworks(docker.apply(ATTACHMENTS)
                .valueStream()
                .filter(task -> !TaskStates.ended(SwarmJson.task(task)))
                .flatMap(task -> task.path("NetworksAttachments").valueStream())
                .map(attachment -> id(attachment.path("Network")))
                .distinct()
                .toList());
        return swarm.build();
    }

    private static String id(JsonNode object) {
        return object.path("ID").asText();
    }

    private void node(JsonNode json) {
        var node = Node.newBuilder().setId(id(json)).setSpec(ClusterForms.NODE.read(json.path("Spec"), ""));
        node.getDescriptionBuilder()
                .setHostname(json.at("/Description/Hostname").asText());
        // A leader may not know the address of its own agent.
        var address = json.at("/Status/Addr").asText();
        node.getStatusBuilder()
                .setAddress(
                        address.equals("0.0.0.0")
                                ? json.at("/ManagerStatus/Addr").asText().replaceFirst(":\\d+$", "")
                                : address)
                .setState(
                        switch (json.at("/Status/State").asText()) {
                            case "ready" -> NodeState.NODE_READY;
                            case "down" -> NodeState.NODE_DOWN;
                            case "disconnected" -> NodeState.NODE_DISCONNECTED;
                            default -> NodeState.NODE_UNKNOWN;
                        });
        swarm.addNodes(node);
    }

    private void network(JsonNode json, AskedNetworks asked) {
        var id = json.path("Id").asText();
        var inUse = spec(id, NetworkForms.CREATED, ((ObjectNode) SwarmJson.withoutEmpty(json)).remove(NETWORK_STATE));
        var subnets = inUse.getIpam().getConfigsList().stream()
                .filter(config -> Subnet.parse(config.getSubnet()).isPresent());
        swarm.addNetworks(Network.newBuilder()
                .setId(id)
                .setSpec(asked.spec(id, inUse))
                .setIpam(Ipam.newBuilder().addAllConfigs(subnets.toList())));
        networkNames.put(id, inUse.getAnnotations().getName());
    }

    private void service(JsonNode json) {
        var id = id(json);
        swarm.putStoredSpecs(id, json.path("Spec").toString());
        ObjectNode written = json.path("Spec").deepCopy();
        // Old clients put the networks here. The swarm uses them only if the task has none.
        var networks = written.remove("Networks");
        if (networks != null && written.at("/TaskTemplate/Networks").isEmpty()) {
            written.withObjectProperty("TaskTemplate").set("Networks", networks);
        }
        var spec = spec(id, ServiceForms.SERVICE, written).toBuilder();
        for (var network : spec.getTaskBuilder().getNetworksBuilderList()) {
            if (!networkNames.containsKey(network.getTarget())) {
                // Lists leave out the swarm's own objects for "host" and "bridge".
                var name = docker.apply("/networks/" + network.getTarget())
                        .path("Name")
                        .asText();
                PredefinedNetwork.of(name).ifPresent(predefined -> network.setTarget(predefined.id()));
            }
        }
        var service = Service.newBuilder().setId(id).setSpec(StackOrder.of(spec.build(), networkNames));
        if (!swarm.containsRefusals(id)) {
            json.at("/Endpoint/Ports")
                    .forEach(port ->
                            service.getEndpointBuilder().addPorts(ServiceForms.PORT.read(port, "Endpoint.Ports")));
        }
        if (json.at("/UpdateStatus/State").asText().matches("updating|paused|rollback_started|rollback_paused")) {
            service.getUpdateStatusBuilder().setState(UpdateStatus.State.UPDATING);
        }
        if (json.hasNonNull("JobStatus")) {
            service.getJobStatusBuilder()
                    .setIteration(json.at("/JobStatus/JobIteration/Index").asLong())
                    .setLastExecution(SwarmJson.time(json.at("/JobStatus/LastExecution")));
        }
        swarm.addServices(service);
    }

    private <M extends Message> M spec(String id, Form<M> form, JsonNode json) {
        try {
            var spec = form.read(json, "");
            var lost = lost(SwarmJson.withoutEmpty(json), form.write(spec), "").toList();
            if (!lost.isEmpty()) {
                swarm.putRefusals(id, "has the setting " + String.join(", ", lost));
            }
            return spec;
        } catch (HttpFailure e) {
            swarm.putRefusals(id, "has a setting that Muster does not support (" + e.getMessage() + ")");
            return form.read(outline(json), "");
        }
    }

    /** The paths of the values that have not survived reading and writing. */
    private static Stream<String> lost(JsonNode read, JsonNode written, String path) {
        if (read.isObject()) {
            return read.propertyStream()
                    .flatMap(field -> lost(
                            field.getValue(),
                            written.path(field.getKey()),
                            (path.isEmpty() ? "" : path + ".") + field.getKey()));
        }
        if (read.isArray()) {
            return IntStream.range(0, read.size())
                    .boxed()
                    .flatMap(i -> lost(read.get(i), written.path(i), path + "[" + i + "]"));
        }
        boolean kept = read.isNumber()
                ? written.isNumber() && read.decimalValue().compareTo(written.decimalValue()) == 0
                : read.equals(written)
                        || (path.matches(".*[.](Seccomp|AppArmor)[.]Mode")
                                && read.asText().equals("default"));
        return kept ? Stream.empty() : Stream.of(path);
    }

    /** Only what says to which group an object belongs. */
    private static JsonNode outline(JsonNode json) {
        var outline = json.<ObjectNode>deepCopy().retain("Name", "Labels");
        var task = outline.putObject("TaskTemplate");
        for (var network : json.at("/TaskTemplate/Networks")) {
            task.withArrayProperty("Networks")
                    .add(network.<ObjectNode>deepCopy().retain("Target"));
        }
        for (var mount : json.at("/TaskTemplate/ContainerSpec/Mounts")) {
            if (mount.path("Type").asText().matches("volume|bind")) {
                task.withArray("/ContainerSpec/Mounts")
                        .add(mount.<ObjectNode>deepCopy().retain("Type", "Source", "Target"));
            }
        }
        return outline;
    }
}
