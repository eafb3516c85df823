package dev.muster.docker.cluster;

import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.muster.api.Ids;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskStatus;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.service.TaskStates;
import dev.muster.docker.form.ServiceForms;
import dev.muster.docker.form.SharedForms;
import dev.muster.docker.request.DockerJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The Docker form of the tasks in one response. Each task repeats its spec and its networks, so these are
 * written once and copied. One thread.
 */
final class TaskJson {
    /** Limits the memory of one response. Forms that do not fit are made for each task. */
    private static final int MAX_KEPT_CHARS = 8 << 20;

    private final Map<String, Network> networks;
    private final Map<String, JsonNode> specForms = new HashMap<>();
    private final Map<String, JsonNode> networkForms = new HashMap<>();
    private long keptChars;

    TaskJson(List<Network> networks) {
        this.networks = networks.stream().collect(Collectors.toMap(Network::getId, Function.identity()));
    }

    /** @param revisions finds a revision by its id */
    Json of(Task task, Function<String, ServiceRevision> revisions) {
        var revision = revisions.apply(Ids.revision(task));
        var spec = Hooks.isPreStart(task) && revision.hasTask()
                ? ServiceForms.TASK.write(Hooks.runBy(task, revision).getTask())
                : shared(specForms, Ids.revision(task), _ -> ServiceForms.TASK.write(revision.getTask()));
        Json json = ObjectJson.identity(task.getId(), task.getMeta())
                .put(
                        "Labels",
                        Json.object().some("muster.purpose", TaskStates.extra(task) ? ReleaseText.purpose(task) : ""))
                .put("Spec", spec)
                .some("ServiceID", task.getServiceId())
                .some("Slot", task.getSlot())
                .some("NodeID", task.getNodeId())
                .put("Status", status(task.getStatus(), task.getPlacementNote()))
                .put("DesiredState", Json.word(task.getDesiredState(), "TASK_"))
                .some("NetworksAttachments", task.getNetworksList(), this::attachment)
                .some("GenericResources", SharedForms.GENERIC_RESOURCE.writeAll(task.getAssignedResourcesList()));
        if (task.getJobIteration() > 0) {
            json.put("JobIteration", Json.object().put("Index", task.getJobIteration()));
        }
        return json.orNull("Volumes", List.of());
    }

    private JsonNode shared(Map<String, JsonNode> kept, String id, Function<String, JsonNode> make) {
        JsonNode form = kept.get(id);
        if (form != null) {
            return form;
        }
        if (keptChars >= MAX_KEPT_CHARS) {
            return make.apply(id);
        }
        String text = DockerJson.text(make.apply(id));
        keptChars += text.length();
        form = new POJONode(new RawValue(new SerializedString(text)));
        kept.put(id, form);
        return form;
    }

    private static Json status(TaskStatus status, String note) {
        Json json = Json.object()
                .time("Timestamp", status.getTimestamp())
                .put("State", Json.word(status.getState(), "TASK_"))
                .some("Message", status.getMessage() + (note.isEmpty() ? "" : "; " + note))
                .some("Err", status.getErr());
        if (status.hasContainer()) {
            json.put(
                    "ContainerStatus",
                    Json.object()
                            .put("ContainerID", status.getContainer().getContainerId())
                            .put("PID", status.getContainer().getPid())
                            .put("ExitCode", status.getContainer().getExitCode()));
        }
        return json.put(
                "PortStatus", Json.object().some("Ports", ServiceForms.PORT.writeAll(status.getHostPortsList())));
    }

    private Json attachment(NetworkAttachment attachment) {
        var network = shared(
                networkForms,
                attachment.getNetworkId(),
                id -> networks.containsKey(id)
                        ? ObjectJson.swarmNetwork(networks.get(id)).node()
                        : Json.object().put("ID", id).node());
        var addresses = attachment.getAddress6().isEmpty()
                ? List.of(attachment.getAddress())
                : List.of(attachment.getAddress(), attachment.getAddress6());
        return Json.object().put("Network", network).some("Addresses", addresses);
    }
}
