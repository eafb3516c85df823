package dev.muster.worker.runtime.oci;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Privileges;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.worker.device.DeviceEdits;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.seccomp.SeccompFilters;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A container's OCI runtime spec. Pure: same input, same bytes. Anything in the plan that cannot be provided is refused
 * with a {@link RuntimeFailure} that names it; nothing is silently ignored.
 */
public final class OciSpec {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The paths that Docker hides from a container, because they leak host state or allow acting on the host. */
    private static final List<String> MASKED_PATHS = List.of(
            "/proc/acpi",
            "/proc/asound",
            "/proc/interrupts",
            "/proc/kcore",
            "/proc/keys",
            "/proc/latency_stats",
            "/proc/sched_debug",
            "/proc/scsi",
            "/proc/timer_list",
            "/proc/timer_stats",
            "/sys/devices/virtual/powercap",
            "/sys/firmware");

    private static final List<String> READONLY_PATHS =
            List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

    private OciSpec() {}

    /**
     * The devices of the host that a plan names.
     *
     * @param given those that the container gets
     * @param limited those whose use is limited, by their paths in the plan
     * @param edits what else the devices from CDI files need
     */
    public record Devices(List<HostDevice> given, Map<String, HostDevice> limited, DeviceEdits edits) {
        static final Devices NONE = new Devices(List.of(), Map.of(), DeviceEdits.NONE);
    }

    /**
     * The whole spec as JSON.
     *
     * @param filters for OCI runtimes that accept compiled seccomp filters
     */
    public static byte[] write(
            ContainerPlan plan,
            ContainerUser user,
            Devices devices,
            HostFeatures host,
            Optional<SeccompFilters> filters) {
        ContainerSpec spec = plan.spec();
        DeviceEdits edits = devices.edits();
        refuseUnsupported(spec);
        List<String> capabilities = Capabilities.of(spec, host);
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("ociVersion", "1.0.2");
        root.set("process", OciProcess.of(plan, user.with(edits.groups()), edits.env(), capabilities, host));
        root.putObject("root").put("path", "rootfs").put("readonly", spec.getReadOnly());
        var kernel = plan.kernel();
        if (!kernel.getUtsMode().equals(SharedNamespaces.HOST)) {
            root.put("hostname", plan.hostname());
        }
        if (!kernel.getDomainname().isEmpty()) {
            root.put("domainname", kernel.getDomainname());
        }
        kernel.getAnnotationsMap()
                .forEach((key, value) -> root.withObjectProperty("annotations").put(key, value));
        DefaultHome.addTo(root, plan, user);
        OciDevices.addTo(root, edits);
        root.set("mounts", OciMounts.of(plan, edits.mounts(), host));
        ObjectNode linux = root.putObject("linux");
        linux.set("devices", OciDevices.nodes(devices.given()));
        var rules = OciDevices.rules(spec.getPrivileged(), devices.given(), kernel.getDeviceCgroupRulesList());
        linux.set("resources", OciResources.of(plan, rules, devices.limited(), host));
        linux.put("cgroupsPath", host.cgroupOf(plan.id(), plan.cgroupParent()));
        OciNamespaces.addTo(linux, plan, host);
        if (!spec.getPrivileged()) {
            ArrayNode masked = OciProcess.strings(MASKED_PATHS);
            host.thermalPaths().forEach(masked::add);
            linux.set("maskedPaths", masked);
            linux.set("readonlyPaths", OciProcess.strings(READONLY_PATHS));
        }
        ObjectNode sysctls = linux.putObject("sysctl");
        Sysctls.of(plan).forEach(sysctls::put);
        OciMounts.rootPropagation(plan).ifPresent(each -> linux.put("rootfsPropagation", each));
        seccomp(spec, capabilities, host).ifPresent(profile -> {
            linux.set("seccomp", profile);
            filters.ifPresent(
                    each -> root.withObjectProperty("annotations").put(SeccompFilters.ANNOTATION, each.of(profile)));
        });
        return bytes(root);
    }

    /**
     * The process of a command that runs inside a container, from that container's spec.
     *
     * @param users resolves a user in the running container
     */
    public static byte[] writeExec(byte[] containerSpec, ExecCommand command, Function<String, ContainerUser> users) {
        ObjectNode process;
        List<Long> deviceGroups;
        boolean defaultHome;
        Optional<ContainerUser> user = command.user().map(users);
        // Reads no further than the process: most of a spec is its seccomp profile.
        try {
            process = (ObjectNode) JSON.reader().at("/process").readTree(containerSpec);
            deviceGroups = user.isEmpty() ? List.of() : OciDevices.groups(JSON.readTree(containerSpec));
            defaultHome = DefaultHome.isIn(process) && DefaultHome.isMarked(JSON.readTree(containerSpec));
        } catch (java.io.IOException | ClassCastException e) {
            throw new RuntimeFailure(RuntimeFailure.Kind.INTERNAL, "the container's stored spec cannot be read", e);
        }
        process.put("terminal", command.terminal().isPresent());
        process.remove("consoleSize");
        command.terminal()
                .filter(screen -> screen.rows() > 0 && screen.columns() > 0)
                .ifPresent(screen -> process.putObject("consoleSize")
                        .put("height", screen.rows())
                        .put("width", screen.columns()));
        process.set("args", OciProcess.strings(command.args()));
        command.directory().ifPresent(directory -> process.put("cwd", directory));
        user.ifPresent(each -> process.set("user", OciProcess.user(each.with(deviceGroups))));
        Map<String, String> environment = new LinkedHashMap<>();
        process.path("env").forEach(each -> OciProcess.setVariable(environment, each.asText()));
        if (defaultHome) {
            environment.remove("HOME");
        }
        if (command.terminal().isPresent()) {
            environment.putIfAbsent("TERM", "TERM=xterm");
        }
        command.environment().forEach(entry -> OciProcess.setVariable(environment, entry));
        // The container may have added its user to /etc/passwd since it started.
        if (user.isPresent() || defaultHome) {
            var runsAs =
                    user.orElseGet(() -> users.apply(process.at("/user/uid").asText()));
            if (!runsAs.listed()) {
                environment.putIfAbsent("HOME", DefaultHome.VARIABLE);
            }
        }
        process.set("env", OciProcess.strings(environment.values()));
        return bytes(process);
    }

    private static void refuseUnsupported(ContainerSpec spec) {
        Privileges privileges = spec.getPrivileges();
        if (privileges.hasCredentialSpec()) {
            throw unsupported("credential specs are for Windows containers, and not supported: remove it");
        }
        if (privileges.hasSelinux()
                && !privileges.getSelinux().getDisable()
                && privileges.getSelinux().getSerializedSize() > 0) {
            throw unsupported("SELinux labels are not supported yet: remove them");
        }
        if (!spec.getIsolation().isEmpty() && !spec.getIsolation().equals("default")) {
            throw unsupported("isolation '" + spec.getIsolation() + "' is for Windows containers: use default");
        }
    }

    private static Optional<ObjectNode> seccomp(ContainerSpec spec, List<String> capabilities, HostFeatures host) {
        Privileges privileges = spec.getPrivileges();
        return switch (privileges.getSeccomp()) {
            case SECCOMP_DEFAULT ->
                spec.getPrivileged()
                        ? Optional.empty()
                        : Optional.of(SeccompProfile.standard().resolve(capabilities, host));
            case SECCOMP_UNCONFINED -> Optional.empty();
            case SECCOMP_CUSTOM ->
                Optional.of(SeccompProfile.parse(privileges.getSeccompProfile().toString(StandardCharsets.UTF_8))
                        .resolve(capabilities, host));
            case UNRECOGNIZED -> throw unsupported("unknown seccomp mode: this node is older than the service's spec");
        };
    }

    private static RuntimeFailure unsupported(String message) {
        return new RuntimeFailure(RuntimeFailure.Kind.UNSUPPORTED, message);
    }

    private static byte[] bytes(JsonNode node) {
        try {
            return JSON.writeValueAsBytes(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a JSON tree can always be written", e);
        }
    }
}
