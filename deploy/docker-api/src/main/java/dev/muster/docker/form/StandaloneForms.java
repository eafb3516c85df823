package dev.muster.docker.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.muster.api.ContainerLimits;
import dev.muster.api.ContainerRestart;
import dev.muster.api.ContainerSpec;
import dev.muster.api.DeviceLimit;
import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.KernelSettings;
import dev.muster.api.PortConfig;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.http.HttpFailure;
import dev.muster.stack.grammar.ExtraHost;
import dev.muster.stack.grammar.PortSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The forms of a single container's settings, as Docker's clients send them and as {@code inspect} shows them. An
 * unsupported option is refused with an error that names it. Pure.
 */
public final class StandaloneForms {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /**
     * Unsupported fields of HostConfig, each with the flag that sets it. A field must be unset, or have the value after its
     * equals sign, which applies anyway.
     */
    private static final Map<String, String> UNSUPPORTED = new TreeMap<>(Map.ofEntries(
            Map.entry("Cgroup", "Cgroup"),
            Map.entry("CpuCount", "--cpu-count"),
            Map.entry("CpuPercent", "--cpu-percent"),
            Map.entry("CpuRealtimePeriod", "--cpu-rt-period"),
            Map.entry("CpuRealtimeRuntime", "--cpu-rt-runtime"),
            Map.entry("IOMaximumBandwidth", "--io-maxbandwidth"),
            Map.entry("IOMaximumIOps", "--io-maxiops"),
            Map.entry("Isolation=default", "--isolation"),
            Map.entry("KernelMemory", "--kernel-memory"),
            Map.entry("KernelMemoryTCP", "KernelMemoryTCP"),
            Map.entry("MaskedPaths", "MaskedPaths"),
            Map.entry("ReadonlyPaths", "ReadonlyPaths"),
            Map.entry("Runtime=runc", "--runtime (for GPUs, use --gpus)"),
            Map.entry("StorageOpt", "--storage-opt")));

    /** {@code NAME:ADDRESS} in JSON; a line of /etc/hosts with one name in the spec. */
    private static final Codec<String> EXTRA_HOST = Codec.of(
            line -> TextNode.valueOf(line.replaceFirst("(.*) (.*)", "$2:$1")),
            (json, where) -> ExtraHost.parse(PlainCodecs.text(json, where)).line());

    private static final Form<ContainerRestart> RESTART =
            Form.of(ContainerRestart.getDefaultInstance()).always("Name").always("MaximumRetryCount");

    private static final Form<Driver> LOG =
            Form.of(Driver.getDefaultInstance()).always("Type", "name").always("Config", "options");

    private static final Form<DnsConfig> DNS = Form.of(DnsConfig.getDefaultInstance())
            .always("Dns", "nameservers")
            .always("DnsOptions", "options")
            .always("DnsSearch", "search");

    private static final Form<ContainerLimits> LIMITS = Form.of(ContainerLimits.getDefaultInstance())
            .always("CpuShares")
            .always("Memory")
            .always("NanoCpus")
            .always("BlkioWeight")
            .always("CpuPeriod")
            .always("CpuQuota")
            .always("CpusetCpus")
            .always("CpusetMems")
            .always("MemoryReservation")
            .always("MemorySwap")
            .orNull("PidsLimit", "pids_limit");

    private static final Form<ContainerSpec> ISOLATION = container()
            .orNull("CapAdd", "capability_add")
            .orNull("CapDrop", "capability_drop")
            .inline("dns", DNS)
            .orElse("ExtraHosts", "hosts", EXTRA_HOST, JSON.nullNode())
            .orNull("GroupAdd", "groups")
            .output("Cgroup", "")
            .always("OomScoreAdj")
            .always("Privileged")
            .always("ReadonlyRootfs", "read_only");

    private static final Form<DeviceLimit> RATE =
            Form.of(DeviceLimit.getDefaultInstance()).always("Path").always("Rate", "value");

    private static final Form<DeviceLimit> WEIGHT =
            Form.of(DeviceLimit.getDefaultInstance()).always("Path").always("Weight", "value");

    private static final Form<KernelSettings> KERNEL = kernel().some("Annotations")
            .always("CgroupnsMode")
            .always("IpcMode")
            .always("PidMode")
            .always("UTSMode")
            .always("UsernsMode")
            .always("CgroupParent")
            .always("BlkioWeightDevice", "blkio_weight_device", WEIGHT)
            .always("BlkioDeviceReadBps", "blkio_device_read_bps", RATE)
            .always("BlkioDeviceWriteBps", "blkio_device_write_bps", RATE)
            .always("BlkioDeviceReadIOps", "blkio_device_read_iops", RATE)
            .always("BlkioDeviceWriteIOps", "blkio_device_write_iops", RATE)
            .orNull("DeviceCgroupRules", "device_cgroup_rules")
            .orNull("MemorySwappiness", "memory_swappiness")
            .always("OomKillDisable");

    /** {@link #created} reads the network mode, the ports and the console size. */
    public static final Form<StandaloneSpec> HOST_CONFIG = Form.of(StandaloneSpec.getDefaultInstance())
            .output("ContainerIDFile", "")
            .orNull("Binds", "binds")
            .some("LogConfig", "log_driver", LOG)
            .output("NetworkMode", "default")
            .output("Links", EndpointForms::legacyLinks)
            .output("PortBindings", StandaloneForms::portBindings)
            .some("RestartPolicy", "restart", RESTART)
            .always("AutoRemove")
            .always("VolumeDriver")
            .always("PublishAllPorts")
            .orNull("VolumesFrom", "volumes_from")
            .some("Tmpfs")
            .inline("container", container().some("Mounts", "mounts", ContainerForms.MOUNT))
            .output("ConsoleSize", _ -> JSON.arrayNode().add(0).add(0))
            .inline("container", ISOLATION)
            .inline("kernel", KERNEL)
            .always("ShmSize")
            .inline(
                    "container",
                    container()
                            .some("Sysctls")
                            .output("Runtime", "runc")
                            .always("Isolation")
                            .some("Init"))
            .orNull("SecurityOpt", "security_opt")
            .inline("limits", LIMITS)
            .inline(
                    "container",
                    container()
                            .always("Devices", "devices", ContainerForms.DEVICE)
                            .orElse(
                                    "DeviceRequests",
                                    "device_requests",
                                    ContainerForms.DEVICE_REQUEST,
                                    JSON.nullNode()))
            .inline("container", container().always("Ulimits", "ulimits", ContainerForms.ULIMIT));

    private static final Form<ContainerSpec> PROCESS = container()
            .always("Env")
            .orNull("Cmd", "args")
            .some("Healthcheck", "healthcheck", ContainerForms.HEALTH)
            .always("Image");

    /** {@link #created} reads the ports, the volumes and the timeout. Here, the binds are the paths of volumes. */
    public static final Form<StandaloneSpec> CONFIG = Form.of(StandaloneSpec.getDefaultInstance())
            .inline("container", container().always("Hostname"))
            .inline("kernel", kernel().always("Domainname"))
            .inline("container", container().always("User"))
            .always("AttachStdin")
            .always("AttachStdout")
            .always("AttachStderr")
            .output("ExposedPorts", spec -> set(spec.getExposedPortsList(), JSON.missingNode()))
            .inline("container", container().always("Tty").always("OpenStdin"))
            .always("StdinOnce")
            .inline("container", PROCESS)
            .output("Volumes", spec -> set(spec.getBindsList(), JSON.nullNode()))
            .inline("container", container().always("WorkingDir", "dir").orNull("Entrypoint", "command"))
            .output("OnBuild", _ -> JSON.nullNode())
            .inline("container", container().always("Labels").some("StopSignal"))
            .output("StopTimeout", spec -> stopTimeout(spec.getContainer()));

    private static final Form<StandaloneSpec> SPEC = CONFIG.group("HostConfig", HOST_CONFIG);

    private static final Form<StandaloneSpec> CHANGEABLE = Form.of(StandaloneSpec.getDefaultInstance())
            .some("RestartPolicy", "restart", RESTART)
            .inline("limits", LIMITS);

    private StandaloneForms() {}

    private static Form<ContainerSpec> container() {
        return Form.of(ContainerSpec.getDefaultInstance());
    }

    private static Form<KernelSettings> kernel() {
        return Form.of(KernelSettings.getDefaultInstance());
    }

    /** Go's form of a set: an object whose values are empty. */
    private static JsonNode set(List<String> members, JsonNode ifEmpty) {
        var json = JSON.objectNode();
        members.forEach(json::putObject);
        return members.isEmpty() ? ifEmpty : json;
    }

    private static JsonNode stopTimeout(ContainerSpec spec) {
        return spec.hasStopGracePeriod()
                ? JSON.numberNode(spec.getStopGracePeriod().getSeconds())
                : JSON.missingNode();
    }

    private static JsonNode portBindings(StandaloneSpec spec) {
        var json = JSON.objectNode();
        for (var port : spec.getPortsList()) {
            json.withArrayProperty(port.getTargetPort() + "/" + protocol(port))
                    .addObject()
                    .put("HostIp", port.getHostIp())
                    .put("HostPort", PortSpec.published(port));
        }
        return json;
    }

    public static String protocol(PortConfig port) {
        return LetterCase.lower(port.getProtocol().name()).replaceFirst(".*_", "");
    }

    /** The body of {@code POST /containers/create}. */
    public static StandaloneSpec created(JsonNode sent) {
        var body = Part.object(sent, "").deepCopy();
        for (var words : List.of("Cmd", "Entrypoint")) {
            if (body.path(words).isTextual()) {
                body.putArray(words).add(sent.get(words));
            }
        }
        var host = at(body, "HostConfig");
        refuse(host, UNSUPPORTED);
        if (at(host, "MaskedPaths").isArray() && !at(host, "Privileged").asBoolean()) {
            throw unsupported("--security-opt systempaths=unconfined");
        }
        try {
            var spec = SPEC.read(body, "").toBuilder();
            if (at(body, "Entrypoint").isArray() && spec.getContainer().getCommandCount() == 0) {
                spec.getContainerBuilder().addCommand("");
            }
            if (at(body, "StopTimeout").isInt()) {
                int seconds = at(body, "StopTimeout").intValue();
                spec.getContainerBuilder()
                        .getStopGracePeriodBuilder()
                        .setSeconds(seconds < 0 ? Integer.MAX_VALUE : seconds);
            }
            if (spec.getKernel().getMemorySwappiness() == -1) {
                spec.getKernelBuilder().clearMemorySwappiness();
            }
            var size = at(host, "ConsoleSize");
            if (size.path(0).asInt() > 0 && size.path(1).asInt() > 0) {
                spec.getTerminalSizeBuilder()
                        .setRows(size.path(0).asInt())
                        .setColumns(size.path(1).asInt());
            }
            at(body, "Volumes").fieldNames().forEachRemaining(spec::addBinds);
            at(body, "ExposedPorts").fieldNames().forEachRemaining(spec::addExposedPorts);
            at(host, "PortBindings")
                    .properties()
                    .forEach(port ->
                            port.getValue().forEach(binding -> spec.addAllPorts(ports(port.getKey(), binding))));
            return spec.addAllNetworks(EndpointForms.created(body)).build();
        } catch (SyntaxFailure e) {
            throw new HttpFailure(400, String.valueOf(e.getMessage()));
        }
    }

    /** The body of {@code POST /containers/ID/update}. */
    public static StandaloneSpec updated(JsonNode body) {
        refuse(body, UNSUPPORTED);
        refuse(
                body,
                Stream.of(
                                "Devices",
                                "DeviceRequests",
                                "Ulimits",
                                "BlkioWeightDevice",
                                "BlkioDeviceReadBps",
                                "BlkioDeviceWriteBps",
                                "BlkioDeviceReadIOps",
                                "BlkioDeviceWriteIOps",
                                "CgroupParent",
                                "DeviceCgroupRules",
                                "MemorySwappiness=-1",
                                "OomKillDisable")
                        .collect(Collectors.toMap(field -> field, field -> "a changed " + field.split("=", 2)[0])));
        var spec = CHANGEABLE.read(body, "").toBuilder();
        // For this limit only, 0 removes the limit and null keeps it.
        if (at(body, "PidsLimit").isNumber() && spec.getLimits().getPidsLimit() == 0) {
            spec.getLimitsBuilder().setPidsLimit(-1);
        }
        return spec.build();
    }

    private static List<PortConfig> ports(String target, JsonNode binding) {
        var address = at(binding, "HostIp").asText("");
        var published = at(binding, "HostPort").asText("");
        return PortSpec.standalone(
                PortSpec.parse(address + ":" + (published.equals("0") ? "" : published) + ":" + target)
                        .ports());
    }

    private static void refuse(JsonNode json, Map<String, String> flags) {
        flags.forEach((field, flag) -> {
            var name = field.split("=", 2)[0];
            var value = at(json, name);
            var text = value.asText("");
            if (!value.isEmpty() || !(Set.of("", "0", "false").contains(text) || field.equals(name + "=" + text))) {
                throw unsupported(flag);
            }
        });
    }

    private static HttpFailure unsupported(String flag) {
        return new HttpFailure(501, "not supported: a container with " + flag + ". Remove that option");
    }

    static JsonNode at(JsonNode json, String name) {
        return json instanceof ObjectNode object ? Part.find(object, name) : json.path(name);
    }
}
