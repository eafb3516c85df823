package dev.muster.docker.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.muster.api.ContainerLimits;
import dev.muster.api.ContainerRestart;
import dev.muster.api.ContainerSpec;
import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.PortConfig;
import dev.muster.api.StandaloneSpec;
import dev.muster.http.HttpFailure;
import dev.muster.stack.grammar.ExtraHost;
import dev.muster.stack.grammar.PortSpec;
import dev.muster.stack.grammar.SyntaxFailure;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the settings that Docker's clients send for a stand-alone container. An unsupported option is refused with an
 * error that names it. Pure.
 */
public final class StandaloneForms {
    private static final String HOST_CONFIG = "HostConfig";
    private static final int SHORT_ID = 12;

    /**
     * Unsupported fields of HostConfig. Each must be unset, or have the value after its equals sign, which applies
     * anyway.
     */
    private static final List<String> NOT_HERE = List.of("""
        Annotations BlkioDeviceReadBps BlkioDeviceReadIOps BlkioDeviceWriteBps BlkioDeviceWriteIOps BlkioWeightDevice Cgroup
        CgroupParent CgroupnsMode=private CpuCount CpuPercent CpuRealtimePeriod CpuRealtimeRuntime DeviceCgroupRules DeviceRequests
        IOMaximumBandwidth IOMaximumIOps IpcMode=private Isolation=default KernelMemory KernelMemoryTCP Links MaskedPaths
        MemorySwappiness=-1 OomKillDisable PidMode ReadonlyPaths Runtime=runc StorageOpt UTSMode UsernsMode=host VolumeDriver=local""".split("\\s+"));

    private static final Codec<String> EXTRA_HOST = Codec.of(
            TextNode::valueOf,
            (json, where) -> ExtraHost.parse(PlainCodecs.text(json, where)).line());

    private static final Form<ContainerSpec> CONTAINER = Form.of(ContainerSpec.getDefaultInstance())
            .some("Image")
            .some("Labels")
            .some("Entrypoint", "command")
            .some("Cmd", "args")
            .some("Hostname")
            .some("Env")
            .some("WorkingDir", "dir")
            .some("User")
            .some("StopSignal")
            .some("Tty")
            .some("OpenStdin")
            .some("Healthcheck", "healthcheck", ContainerForms.HEALTH)
            .group(
                    HOST_CONFIG,
                    Form.of(ContainerSpec.getDefaultInstance())
                            .some("GroupAdd", "groups")
                            .some("Init")
                            .some("ReadonlyRootfs", "read_only")
                            .some("Mounts", "mounts", ContainerForms.MOUNT)
                            .some("ExtraHosts", "hosts", EXTRA_HOST)
                            .inline(
                                    "dns",
                                    Form.of(DnsConfig.getDefaultInstance())
                                            .some("Dns", "nameservers")
                                            .some("DnsSearch", "search")
                                            .some("DnsOptions", "options"))
                            .some("Sysctls")
                            .some("CapAdd", "capability_add")
                            .some("CapDrop", "capability_drop")
                            .some("Ulimits", "ulimits", ContainerForms.ULIMIT)
                            .some("OomScoreAdj")
                            .some("Isolation")
                            .some("Privileged")
                            .some("Devices", "devices", ContainerForms.DEVICE));

    private static final Form<StandaloneSpec> CHANGEABLE = Form.of(StandaloneSpec.getDefaultInstance())
            .some(
                    "RestartPolicy",
                    "restart",
                    Form.of(ContainerRestart.getDefaultInstance()).some("Name").some("MaximumRetryCount"))
            .inline(
                    "limits",
                    Form.of(ContainerLimits.getDefaultInstance())
                            .some("Memory")
                            .some("MemoryReservation")
                            .some("MemorySwap")
                            .some("NanoCpus")
                            .some("CpuShares")
                            .some("CpuPeriod")
                            .some("CpuQuota")
                            .some("CpusetCpus")
                            .some("CpusetMems")
                            .some("PidsLimit")
                            .some("BlkioWeight"));

    private static final Form<StandaloneSpec> SPEC = Form.of(StandaloneSpec.getDefaultInstance())
            .inline("container", CONTAINER)
            .some("StdinOnce")
            .some("AttachStdin")
            .some("AttachStdout")
            .some("AttachStderr")
            .group(
                    HOST_CONFIG,
                    CHANGEABLE
                            .some("AutoRemove")
                            .some("PublishAllPorts")
                            .some("Binds")
                            .some("Tmpfs")
                            .some("VolumesFrom")
                            .some("SecurityOpt")
                            .some("ShmSize")
                            .some(
                                    "LogConfig",
                                    "log_driver",
                                    Form.of(Driver.getDefaultInstance())
                                            .some("Type", "name")
                                            .some("Config", "options")));

    private static final Form<NetworkAttachmentConfig> ENDPOINT = Form.of(NetworkAttachmentConfig.getDefaultInstance())
            .some("Aliases")
            .some("DriverOpts");

    private StandaloneForms() {}

    /** The body of {@code POST /containers/create}. */
    public static StandaloneSpec created(JsonNode sent) {
        var body = Part.object(sent, "").deepCopy();
        for (var words : List.of("Cmd", "Entrypoint")) {
            if (body.path(words).isTextual()) {
                body.putArray(words).add(sent.get(words));
            }
        }
        var host = at(body, HOST_CONFIG);
        refuse(body, List.of("Domainname", "MacAddress"));
        refuse(host, NOT_HERE);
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
            return spec.addAllNetworks(networks(body)).build();
        } catch (SyntaxFailure e) {
            throw new HttpFailure(400, String.valueOf(e.getMessage()));
        }
    }

    /** The body of {@code POST /containers/ID/update}. */
    public static StandaloneSpec updated(JsonNode body) {
        refuse(body, NOT_HERE);
        refuse(body, List.of("Devices", "Ulimits"));
        var spec = CHANGEABLE.read(body, "").toBuilder();
        // For this limit only, 0 removes the limit and null keeps it.
        if (at(body, "PidsLimit").isNumber() && spec.getLimits().getPidsLimit() == 0) {
            spec.getLimitsBuilder().setPidsLimit(-1);
        }
        return spec.build();
    }

    /** A container's settings for one network; they may be missing. */
    public static NetworkAttachmentConfig endpoint(String network, JsonNode settings) {
        refuse(
                settings,
                List.of(
                        "Links",
                        "GwPriority",
                        "MacAddress=" + derivedMac(at(settings, "IPAddress").asText(""))));
        refuse(at(settings, "IPAMConfig"), List.of("IPv4Address", "IPv6Address", "LinkLocalIPs"));
        if (network.startsWith("container:")) {
            throw new HttpFailure(
                    501, "not supported: the network of another container. Use an attachable overlay network");
        }
        var read =
                settings.isObject() ? ENDPOINT.read(settings, network) : NetworkAttachmentConfig.getDefaultInstance();
        return read.toBuilder()
                .setTarget(network.equals("default") ? "bridge" : network)
                .build();
    }

    /**
     * The hardware address that a container with this IP address has. Next to that address it is no wish: a client has
     * copied both from the description of another container.
     */
    private static String derivedMac(String address) {
        return address.matches("([0-9]{1,3}\\.){3}[0-9]{1,3}")
                ? Stream.of(address.split("\\.", -1))
                        .map(octet -> String.format("%02x", Integer.parseInt(octet)))
                        .collect(Collectors.joining(":", "02:42:", ""))
                : "";
    }

    private static Collection<NetworkAttachmentConfig> networks(JsonNode body) {
        var endpoints = at(at(body, "NetworkingConfig"), "EndpointsConfig");
        var mode = at(body, "NetworkDisabled").asBoolean()
                ? "none"
                : at(at(body, HOST_CONFIG), "NetworkMode").asText("");
        var names = new LinkedHashSet<String>();
        if (!mode.isEmpty() && !mode.equals("default")) {
            // In a copied description, the mode may be the id of a network that is listed by its name.
            names.add(endpoints.properties().stream()
                    .filter(each -> mode.length() >= SHORT_ID
                            && at(each.getValue(), "NetworkID").asText("").startsWith(mode))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(mode));
        }
        endpoints.fieldNames().forEachRemaining(names::add);
        return names.stream()
                .map(name -> endpoint(name, endpoints.path(name)))
                .distinct()
                .toList();
    }

    private static List<PortConfig> ports(String target, JsonNode binding) {
        var address = at(binding, "HostIp").asText("");
        var published = at(binding, "HostPort").asText("");
        return PortSpec.parse(address + ":" + (published.equals("0") ? "" : published) + ":" + target)
                .ports();
    }

    private static void refuse(JsonNode json, List<String> fields) {
        for (var field : fields) {
            var name = field.split("=", 2)[0];
            var value = at(json, name);
            var text = value.asText("");
            if (!value.isEmpty() || !(Set.of("", "0", "false").contains(text) || field.equals(name + "=" + text))) {
                throw new HttpFailure(501, "not supported: a container with " + name + ". Leave that option out");
            }
        }
    }

    private static JsonNode at(JsonNode json, String name) {
        return json instanceof ObjectNode object ? Part.find(object, name) : json.path(name);
    }
}
