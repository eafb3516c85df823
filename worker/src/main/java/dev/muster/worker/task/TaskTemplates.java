package dev.muster.worker.task;

import com.google.protobuf.ByteString;
import dev.muster.api.Config;
import dev.muster.api.ConfigReference;
import dev.muster.api.ContainerSpec;
import dev.muster.api.GenericResource;
import dev.muster.api.Secret;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.NameRules;
import dev.muster.api.template.Expansion;
import dev.muster.api.template.PayloadTemplates;
import dev.muster.api.template.PayloadTemplates.Payload;
import dev.muster.api.template.Placeholders;
import dev.muster.api.template.Placeholders.HostFacts;
import dev.muster.api.template.Placeholders.ServiceFacts;
import dev.muster.api.template.Placeholders.TaskFacts;
import dev.muster.api.template.SpecTemplates;
import dev.muster.api.text.LetterCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Expands the placeholders of one task: in its spec, and in payloads of secrets and configs that ask for it. Pure. */
final class TaskTemplates {
    private final AssignedTask assigned;
    private final Map<String, Object> values;

    TaskTemplates(AssignedTask assigned, NodeFacts node) {
        this.assigned = assigned;
        this.values = values(assigned, node);
    }

    private static Map<String, Object> values(AssignedTask assigned, NodeFacts node) {
        Task task = assigned.task();
        var labels =
                assigned.revision().map(ServiceRevision::getServiceLabelsMap).orElse(Map.of());
        return Placeholders.of(
                new ServiceFacts(task.getServiceId(), task.getServiceName(), labels),
                new HostFacts(task.getNodeId(), node.hostname(), node.architecture(), node.os()),
                new TaskFacts(task.getId(), TaskNames.containerName(task), TaskNames.slot(task)));
    }

    /** The container's spec with its placeholders expanded, its devices, and its generic resources in the environment. */
    ContainerSpec spec() {
        var expanded =
                SpecTemplates.expand(assigned.container(), values).toBuilder().clearPull();
        expanded.clearDeviceRequests().addAllDeviceRequests(assigned.deviceRequests());
        genericResources().forEach((kind, values) -> expanded.addEnv("DOCKER_RESOURCE_" + kind + "=" + values));
        return expanded.build();
    }

    /**
     * The problem of a hostname that only this task's values make invalid. Managers have judged it with a sample's
     * values: if it is invalid with those too, the service is older than the rule, and runs as before.
     */
    Optional<String> problemOfHostname(String hostname) {
        var problem = NameRules.problem("hostname", hostname);
        if (problem.isEmpty()) {
            return problem;
        }
        var labels =
                assigned.revision().map(ServiceRevision::getServiceLabelsMap).orElse(Map.of());
        var sample = Placeholders.example(assigned.task().getServiceName(), labels);
        var judged = Expansion.text(assigned.container().getHostname(), sample);
        return judged.isEmpty() || NameRules.problem("hostname", judged).isEmpty() ? problem : Optional.empty();
    }

    private Map<String, String> genericResources() {
        var kinds = new TreeMap<String, List<String>>();
        for (var resource : assigned.task().getAssignedResourcesList()) {
            if (!DeviceNames.isDevice(resource)) {
                kinds.computeIfAbsent(LetterCase.upper(resource.getKind()), any -> new ArrayList<>())
                        .add(value(resource));
            }
        }
        var joined = new TreeMap<String, String>();
        kinds.forEach((kind, list) -> joined.put(kind, String.join(",", list)));
        return joined;
    }

    private static String value(GenericResource resource) {
        return switch (resource.getResourceCase()) {
            case DISCRETE -> Long.toString(resource.getDiscrete());
            case NAMED -> resource.getNamed();
            case RESOURCE_NOT_SET -> "";
        };
    }

    /**
     * The payload of a secret.
     *
     * @param effective as {@link #spec} returned it: its environment is what {@code env} finds
     */
    ByteString secret(SecretReference reference, ContainerSpec effective) {
        var spec = secret(reference.getSecretId()).getSpec();
        return payloads(effective)
                .expand("secret " + reference.getSecretName(), spec.getTemplating(), spec.getData())
                .content();
    }

    Payload config(ConfigReference reference, ContainerSpec effective) {
        var spec = config(reference.getConfigId()).getSpec();
        return payloads(effective).expand("config " + reference.getConfigName(), spec.getTemplating(), spec.getData());
    }

    private PayloadTemplates payloads(ContainerSpec effective) {
        return new PayloadTemplates(
                values,
                effective,
                id -> secret(id).getSpec().getData(),
                id -> config(id).getSpec().getData());
    }

    private Secret secret(String id) {
        return Objects.requireNonNull(assigned.secrets().get(id));
    }

    private Config config(String id) {
        return Objects.requireNonNull(assigned.configs().get(id));
    }
}
