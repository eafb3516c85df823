package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Driver;
import dev.muster.api.LogSettings;
import dev.muster.api.Mount;
import dev.muster.docker.form.ContainerForms;
import dev.muster.docker.request.DockerJson;
import dev.muster.worker.container.StandaloneChanges;
import dev.muster.worker.container.TaskContainer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A container's host configuration: limits, privileges and logging. Pure. */
final class HostConfigJson {
    private static final String SHARED_MEMORY = "/dev/shm";

    /** The size of the shared memory, unless something else is mounted in its place. */
    private static final long SHARED_MEMORY_BYTES = 64L << 20;

    private HostConfigJson() {}

    static ObjectNode of(TaskContainer container) {
        var own = container.own();
        var json = DockerJson.object().put("ContainerIDFile", "");
        InspectionJson.list(
                json,
                "Binds",
                own.getBindsList().stream().filter(bind -> bind.contains(":")).toList());
        log(json, container);
        var bindings = json.put("NetworkMode", networkMode(container)).putObject("PortBindings");
        for (var port : own.getPortsList()) {
            bindings.withArrayProperty(port.getTargetPort() + "/" + SummaryJson.protocol(port))
                    .addObject()
                    .put("HostIp", port.getHostIp())
                    .put("HostPort", port.getPublishedPort() == 0 ? "" : Integer.toString(port.getPublishedPort()));
        }
        json.putObject("RestartPolicy")
                .put(
                        "Name",
                        own.getRestart().getName().isEmpty()
                                ? "no"
                                : own.getRestart().getName())
                .put("MaximumRetryCount", own.getRestart().getMaximumRetryCount());
        json.put("AutoRemove", own.getAutoRemove())
                .put("VolumeDriver", "")
                .put("PublishAllPorts", own.getPublishAllPorts());
        InspectionJson.list(json, "VolumesFrom", own.getVolumesFromList());
        own.getTmpfsMap()
                .forEach((target, options) -> json.withObjectProperty("Tmpfs").put(target, options));
        mounts(container).forEach(mount -> json.withArrayProperty("Mounts").add(MountPoints.asked(mount)));
        json.putArray("ConsoleSize").add(0).add(0);
        rights(json, container.spec());
        InspectionJson.list(
                json,
                "SecurityOpt",
                container.standalone().isPresent() ? own.getSecurityOptList() : security(container.spec()));
        resources(json, container);
        return json;
    }

    /** The mounts that were given in the long form. The container's spec has them first, with templates expanded. */
    private static List<Mount> mounts(TaskContainer container) {
        var given = container.standalone().isPresent()
                ? container.own().getContainer()
                : container.service().getContainer();
        return container.spec().getMountsList().stream()
                .limit(given.getMountsCount())
                .toList();
    }

    static String networkMode(TaskContainer container) {
        return container.standalone().map(StandaloneChanges::networkMode).orElse("default");
    }

    private static void log(ObjectNode json, TaskContainer container) {
        Driver driver = container.logDriver();
        var log = json.putObject("LogConfig").put("Type", LogSettings.name(driver));
        driver.getOptionsMap().forEach(log.putObject("Config")::put);
    }

    private static void rights(ObjectNode json, ContainerSpec spec) {
        InspectionJson.list(json, "CapAdd", spec.getCapabilityAddList());
        InspectionJson.list(json, "CapDrop", spec.getCapabilityDropList());
        json.put("CgroupnsMode", "private");
        spec.getDns().getNameserversList().forEach(json.putArray("Dns")::add);
        spec.getDns().getOptionsList().forEach(json.putArray("DnsOptions")::add);
        spec.getDns().getSearchList().forEach(json.putArray("DnsSearch")::add);
        InspectionJson.list(
                json,
                "ExtraHosts",
                spec.getHostsList().stream().flatMap(HostConfigJson::extraHosts).toList());
        InspectionJson.list(json, "GroupAdd", spec.getGroupsList());
        json.put("IpcMode", "private")
                .put("Cgroup", "")
                .putNull("Links")
                .put("OomScoreAdj", spec.getOomScoreAdj())
                .put("PidMode", "")
                .put("Privileged", spec.getPrivileged())
                .put("ReadonlyRootfs", spec.getReadOnly());
        json.put("UTSMode", "").put("UsernsMode", "").put("ShmSize", sharedMemory(spec));
        if (spec.getSysctlsCount() > 0) {
            spec.getSysctlsMap().forEach(json.putObject("Sysctls")::put);
        }
        json.put("Runtime", "runc").put("Isolation", spec.getIsolation());
        if (spec.hasInit()) {
            json.put("Init", spec.getInit());
        }
    }

    /** {@code NAME:ADDRESS} for each name in a line of /etc/hosts. */
    private static Stream<String> extraHosts(String line) {
        var words = List.of(line.strip().split("\\s+"));
        return words.stream().skip(1).map(name -> name + ":" + words.getFirst());
    }

    private static long sharedMemory(ContainerSpec spec) {
        return spec.getMountsList().stream()
                .filter(mount -> mount.getTarget().equals(SHARED_MEMORY))
                .map(mount -> mount.getTmpfs().getSizeBytes())
                .findFirst()
                .orElse(SHARED_MEMORY_BYTES);
    }

    private static List<String> security(ContainerSpec spec) {
        List<String> options = new ArrayList<>();
        if (spec.getPrivileges().getNoNewPrivileges()) {
            options.add("no-new-privileges");
        }
        if (spec.getPrivileges().getApparmorDisabled()) {
            options.add("apparmor=unconfined");
        }
        return options;
    }

    private static void resources(ObjectNode json, TaskContainer container) {
        var limits = container.limits();
        json.put("CpuShares", limits.getCpuShares())
                .put("Memory", limits.getMemory())
                .put("NanoCpus", limits.getNanoCpus())
                .put("CgroupParent", "")
                .put("BlkioWeight", limits.getBlkioWeight())
                .put("CpuPeriod", limits.getCpuPeriod())
                .put("CpuQuota", limits.getCpuQuota())
                .put("CpusetCpus", limits.getCpusetCpus())
                .put("CpusetMems", limits.getCpusetMems())
                .put("MemoryReservation", limits.getMemoryReservation())
                .put("MemorySwap", limits.getMemorySwap())
                .putNull("MemorySwappiness")
                .put("OomKillDisable", false);
        if (limits.getPidsLimit() > 0) {
            json.put("PidsLimit", limits.getPidsLimit());
        } else {
            json.putNull("PidsLimit");
        }
        json.set("Devices", ContainerForms.DEVICE.writeAll(container.spec().getDevicesList()));
        json.set("Ulimits", ContainerForms.ULIMIT.writeAll(container.spec().getUlimitsList()));
    }
}
