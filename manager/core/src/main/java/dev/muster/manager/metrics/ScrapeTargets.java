package dev.muster.manager.metrics;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.LetterCase;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NetworkUse;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The targets for Prometheus, in the format of its {@code http_sd_configs}: each daemon that serves metrics, and the
 * tasks of services with the label {@code prometheus.port}, once for each of their networks. Pure.
 */
public final class ScrapeTargets {
    private static final String PORT = "prometheus.port";
    private static final String PATH = "prometheus.path";
    private static final String META = "__meta_muster_";

    private ScrapeTargets() {}

    public static ArrayNode of(ClusterState state) {
        var targets = JsonNodeFactory.instance.arrayNode();
        state.nodes().values().stream()
                .filter(node -> node.getDescription().getMetricsPort() > 0
                        && !node.getStatus().getAddress().isEmpty())
                .forEach(node -> add(
                        targets,
                        node.getStatus().getAddress(),
                        node.getDescription().getMetricsPort(),
                        node));
        for (var service : state.services().values()) {
            port(service).ifPresent(port -> addTasks(state, service, port, targets));
        }
        return targets;
    }

    /** Empty if the service has no such label, or the label is not a valid port: then it has no targets. */
    private static OptionalInt port(Service service) {
        var port = service.getSpec().getAnnotations().getLabelsOrDefault(PORT, "");
        int number = port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0;
        return number > 0 && number < 65536 && !service.getPendingDelete()
                ? OptionalInt.of(number)
                : OptionalInt.empty();
    }

    private static void addTasks(ClusterState state, Service service, int port, ArrayNode targets) {
        for (var task : state.tasksByService(service.getId())) {
            if (TaskStates.active(task) && task.getStatus().getState() == TaskState.TASK_RUNNING) {
                task.getNetworksList().forEach(attached -> addTask(state, service, task, attached, port, targets));
            }
        }
    }

    private static void addTask(
            ClusterState state, Service service, Task task, NetworkAttachment attached, int port, ArrayNode targets) {
        var network = state.network(attached.getNetworkId());
        // In the ingress network, a task is reachable only through the published ports.
        if (attached.getAddress().isEmpty()
                || network.filter(found -> !found.getSpec().getIngress()).isEmpty()) {
            return;
        }
        var node = state.node(task.getNodeId()).orElse(Node.getDefaultInstance());
        var labels = add(targets, NetworkUse.bare(attached.getAddress()), port, node);
        var annotations = service.getSpec().getAnnotations();
        labels.put(META + "stack", ServiceLabels.stackOf(service))
                .put(META + "service", annotations.getName())
                .put(
                        META + "network",
                        network.orElseThrow().getSpec().getAnnotations().getName());
        var path = annotations.getLabelsOrDefault(PATH, "");
        if (!path.isEmpty()) {
            labels.put("__metrics_path__", path);
        }
    }

    private static ObjectNode add(ArrayNode targets, String host, int port, Node node) {
        var target = targets.addObject();
        target.putArray("targets").add((host.contains(":") ? "[" + host + "]" : host) + ":" + port);
        var labels = target.putObject("labels")
                .put(META + "node_id", node.getId())
                .put(META + "node_name", node.getDescription().getHostname())
                .put(META + "node_role", LetterCase.lower(node.getRole().name().substring("ROLE_".length())));
        for (Map.Entry<String, String> label :
                node.getSpec().getAnnotations().getLabelsMap().entrySet()) {
            labels.put(META + "node_label_" + label.getKey().replaceAll("[^a-zA-Z0-9_]", "_"), label.getValue());
        }
        return labels;
    }
}
