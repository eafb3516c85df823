package dev.muster.manager.monitoring.metrics;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.muster.api.Names;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.NetworkUse;
import dev.muster.manager.state.query.StackDeploys;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The targets for Prometheus, in the format of its {@code http_sd_configs}: each daemon that serves metrics, and the
 * tasks of services with the label {@code prometheus.port}, once for each of their networks. Pure.
 */
public final class ScrapeTargets {
    private static final String PORT = "prometheus.port";
    private static final String PATH = "prometheus.path";
    private static final String META = "__meta_muster_";

    private static final Pattern NOT_IN_LABEL = Pattern.compile("[^a-zA-Z0-9_]");

    private ScrapeTargets() {}

    /** Writes one target at a time: there may be one for each task of the cluster. */
    public static void write(ClusterState state, JsonGenerator json) throws IOException {
        json.writeStartArray();
        for (var node : state.nodes().values()) {
            int port = node.getDescription().getMetricsPort();
            if (port > 0 && !node.getStatus().getAddress().isEmpty()) {
                write(json, node.getStatus().getAddress(), port, labels(node));
            }
        }
        for (var service : state.services().values()) {
            var label = service.getSpec().getAnnotations().getLabelsOrDefault(PORT, "");
            int port = !label.isEmpty() && label.matches("\\d{1,5}") ? Integer.parseInt(label) : 0;
            // Without a valid port, a service has no targets.
            if (port > 0 && port < 65536 && !service.getPendingDelete()) {
                addTasks(state, service, port, json);
            }
        }
        json.writeEndArray();
    }

    private static void addTasks(ClusterState state, Service service, int port, JsonGenerator json) throws IOException {
        for (var task : state.tasksByService(service.getId())) {
            if (TaskStates.active(task)
                    && !Hooks.isPreStart(task)
                    && task.getStatus().getState() == TaskState.TASK_RUNNING) {
                for (var attached : task.getNetworksList()) {
                    addTask(state, service, task, attached, port, json);
                }
            }
        }
    }

    private static void addTask(
            ClusterState state, Service service, Task task, NetworkAttachment attached, int port, JsonGenerator json)
            throws IOException {
        var network = state.network(attached.getNetworkId());
        // In the ingress network, a task is reachable only through the published ports.
        if (attached.getAddress().isEmpty()
                || network.filter(found -> !found.getSpec().getIngress()).isEmpty()) {
            return;
        }
        var node = state.node(task.getNodeId()).orElse(Node.getDefaultInstance());
        var labels = labels(node);
        var annotations = service.getSpec().getAnnotations();
        labels.put(META + "stack", StackDeploys.stackOf(service));
        labels.put(META + "service", annotations.getName());
        labels.put(META + "network", Names.of(network.orElseThrow()));
        var path = annotations.getLabelsOrDefault(PATH, "");
        if (!path.isEmpty()) {
            labels.put("__metrics_path__", path);
        }
        write(json, NetworkUse.bare(attached.getAddress()), port, labels);
    }

    private static void write(JsonGenerator json, String host, int port, Map<String, String> labels)
            throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("targets");
        json.writeString((host.contains(":") ? "[" + host + "]" : host) + ":" + port);
        json.writeEndArray();
        json.writeObjectFieldStart("labels");
        for (var label : labels.entrySet()) {
            json.writeStringField(label.getKey(), label.getValue());
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    private static Map<String, String> labels(Node node) {
        var labels = new LinkedHashMap<String, String>();
        labels.put(META + "node_id", node.getId());
        labels.put(META + "node_name", node.getDescription().getHostname());
        labels.put(META + "node_role", LetterCase.word(node.getRole(), "ROLE_"));
        for (Map.Entry<String, String> label :
                node.getSpec().getAnnotations().getLabelsMap().entrySet()) {
            labels.put(
                    META + "node_label_" + NOT_IN_LABEL.matcher(label.getKey()).replaceAll("_"), label.getValue());
        }
        return labels;
    }
}
