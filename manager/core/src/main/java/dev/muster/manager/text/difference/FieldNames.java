package dev.muster.manager.text.difference;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.Map;
import java.util.Set;

/** The names that stack files use for the fields of specs. A field that is in no table here has its own name. */
final class FieldNames {
    /** The name of a field whose parts are shown at the level of the field itself, without a prefix. */
    private static final String NOTHING = "";

    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("ServiceSpec.annotations", "deploy"),
            Map.entry("ServiceSpec.task", NOTHING),
            Map.entry("ServiceSpec.replicated", "deploy"),
            Map.entry("ServiceSpec.replicated_job", "deploy"),
            Map.entry("ServiceSpec.update", "deploy.update_config"),
            Map.entry("ServiceSpec.rollback", "deploy.rollback_config"),
            Map.entry("ServiceSpec.endpoint", NOTHING),
            Map.entry("ServiceSpec.dependencies", "depends_on"),
            Map.entry("NetworkSpec.annotations", NOTHING),
            Map.entry("NetworkSpec.driver", NOTHING),
            Map.entry("VolumeOptions.driver", NOTHING),
            Map.entry("SecretSpec.annotations", NOTHING),
            Map.entry("SecretSpec.data", "content"),
            Map.entry("SecretSpec.templating", "template_driver"),
            Map.entry("ConfigSpec.annotations", NOTHING),
            Map.entry("ConfigSpec.data", "content"),
            Map.entry("ConfigSpec.templating", "template_driver"),
            Map.entry("EndpointSpec.mode", "deploy.endpoint_mode"),
            Map.entry("TaskSpec.container", NOTHING),
            Map.entry("TaskSpec.resources", "deploy.resources"),
            Map.entry("TaskSpec.restart", "deploy.restart_policy"),
            Map.entry("TaskSpec.placement", "deploy.placement"),
            Map.entry("TaskSpec.log_driver", "logging"),
            Map.entry("TaskSpec.force_update", "forced restarts"),
            Map.entry("Placement.spread", "preferences"),
            Map.entry("Placement.max_replicas", "max_replicas_per_node"),
            Map.entry("Limits.nano_cpus", "cpus"),
            Map.entry("Limits.memory_bytes", "memory"),
            Map.entry("Resources.nano_cpus", "cpus"),
            Map.entry("Resources.memory_bytes", "memory"),
            Map.entry("Resources.generic", "generic_resources"),
            Map.entry("Driver.name", "driver"),
            Map.entry("ContainerSpec.image_id", "image id"),
            Map.entry("ContainerSpec.command", "entrypoint"),
            Map.entry("ContainerSpec.args", "command"),
            Map.entry("ContainerSpec.env", "environment"),
            Map.entry("ContainerSpec.dir", "working_dir"),
            Map.entry("ContainerSpec.groups", "group_add"),
            Map.entry("ContainerSpec.privileges", "security"),
            Map.entry("ContainerSpec.open_stdin", "stdin_open"),
            Map.entry("ContainerSpec.mounts", "volumes"),
            Map.entry("ContainerSpec.hosts", "extra_hosts"),
            Map.entry("ContainerSpec.dns", NOTHING),
            Map.entry("ContainerSpec.capability_add", "cap_add"),
            Map.entry("ContainerSpec.capability_drop", "cap_drop"),
            Map.entry("ContainerSpec.pull", "registry credentials"),
            Map.entry("ContainerSpec.hooks", NOTHING),
            Map.entry("ContainerSpec.device_requests", "devices"),
            Map.entry("Hook.env", "environment"),
            Map.entry("Hook.dir", "working_dir"),
            Map.entry("Hook.timeout", "x-timeout"),
            Map.entry("SecretReference.file", NOTHING),
            Map.entry("ConfigReference.file", NOTHING),
            Map.entry("FileTarget.name", "target"),
            Map.entry("DnsConfig.nameservers", "dns"),
            Map.entry("DnsConfig.search", "dns_search"),
            Map.entry("DnsConfig.options", "dns_opt"));

    /** The field that identifies the elements of each list. Other lists are compared as a whole. */
    private static final Map<String, String> KEYS = Map.of(
            "Mount", "target",
            "NetworkAttachmentConfig", "target",
            "SecretReference", "secret_name",
            "ConfigReference", "config_name",
            "Ulimit", "name",
            "Device", "target",
            "Dependency", "service",
            "GenericResource", "kind",
            "IpamConfig", "subnet");

    /** Fields where an absent value means the first value, so that both sides of a difference can be shown. */
    private static final Set<String> ALWAYS_SHOWN = Set.of(
            "UpdateConfig.parallelism",
            "UpdateConfig.failure_action",
            "UpdateConfig.order",
            "RestartPolicy.condition",
            "EndpointSpec.mode",
            "Mount.type",
            "NodeSpec.role",
            "NodeSpec.availability");

    /** Fields that are never shown to anybody. */
    private static final Set<String> SECRET = Set.of("SecretSpec.data", "ContainerSpec.pull");

    /** Fields that often hold passwords, although secrets exist for that. */
    private static final Set<String> CONFIDENTIAL = Set.of("ContainerSpec.env", "Hook.env", "Driver.options");

    /** The name says which object it is, and ids say which version. */
    private static final Set<String> LEFT_OUT =
            Set.of("Annotations.name", "SecretReference.secret_id", "ConfigReference.config_id");

    private FieldNames() {}

    private static String qualified(FieldDescriptor field) {
        return field.getContainingType().getName() + "." + field.getName();
    }

    static String path(String parent, FieldDescriptor field) {
        return join(parent, NAMES.getOrDefault(qualified(field), field.getName()));
    }

    static String join(String parent, String child) {
        return parent.isEmpty() || child.isEmpty() ? parent + child : parent + "." + child;
    }

    /** The field by which elements of a list are known; empty if there is none. */
    static String key(FieldDescriptor list) {
        return KEYS.getOrDefault(list.getMessageType().getName(), "");
    }

    static boolean isAlwaysShown(FieldDescriptor field) {
        return ALWAYS_SHOWN.contains(qualified(field));
    }

    static boolean isSecret(FieldDescriptor field) {
        return SECRET.contains(qualified(field));
    }

    static boolean isConfidential(FieldDescriptor field) {
        return CONFIDENTIAL.contains(qualified(field));
    }

    static boolean isLeftOut(FieldDescriptor field) {
        return LEFT_OUT.contains(qualified(field));
    }
}
