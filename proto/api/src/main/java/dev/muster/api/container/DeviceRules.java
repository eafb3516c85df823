package dev.muster.api.container;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Device;
import dev.muster.api.DeviceLimit;
import dev.muster.api.KernelSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Rules for a container's access to its host: devices and privileged mode. */
public final class DeviceRules {
    /** The default permissions for a device: read, write, and create the device node. */
    public static final String ALL_PERMISSIONS = "rwm";

    /** Allows access to devices by their type and their numbers. */
    public static final Pattern CGROUP_RULE = Pattern.compile("([acb]) ([0-9]{1,9}|\\*):([0-9]{1,9}|\\*) ([rwm]{1,3})");

    private static final Pattern PERMISSIONS = Pattern.compile("(?!.*(.).*\\1)[rwm]*");

    private DeviceRules() {}

    /** Whether the container may run only on nodes whose operator allows privileged containers. */
    public static boolean needsPermission(ContainerSpec spec) {
        return spec.getPrivileged()
                || spec.getDevicesCount() > 0
                || spec.getHooks().getPreStartList().stream()
                        .anyMatch(step -> step.getPrivileged() && step.getPerReplica());
    }

    /** The limits for block devices, by their names in an OCI spec. */
    public static SortedMap<String, List<DeviceLimit>> limits(KernelSettings kernel) {
        return new TreeMap<>(Map.of(
                "weightDevice", kernel.getBlkioWeightDeviceList(),
                "throttleReadBpsDevice", kernel.getBlkioDeviceReadBpsList(),
                "throttleWriteBpsDevice", kernel.getBlkioDeviceWriteBpsList(),
                "throttleReadIOPSDevice", kernel.getBlkioDeviceReadIopsList(),
                "throttleWriteIOPSDevice", kernel.getBlkioDeviceWriteIopsList()));
    }

    /** A device as users write it: {@code /dev/ttyUSB0}, {@code /dev/sda:/dev/disk:r}. */
    public static Device parse(String text) {
        var parts = text.split(":", -1);
        if (parts.length > 3) {
            throw new IllegalArgumentException(
                    "invalid device \"" + text + "\": expected PATH[:PATH_IN_CONTAINER][:PERMISSIONS]");
        }
        var last = parts[parts.length - 1];
        var device =
                Device.newBuilder().setSource(parts[0]).setPermissions(last.startsWith("/") ? ALL_PERMISSIONS : last);
        boolean renamed = parts.length == 3 || (parts.length == 2 && last.startsWith("/"));
        device.setTarget(renamed ? parts[1] : parts[0]);
        problem(device.build()).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        return device.build();
    }

    static Optional<String> problem(ContainerSpec spec) {
        return spec.getDevicesList().stream()
                .flatMap(device -> problem(device).stream())
                .findFirst()
                .or(() -> spec.getDeviceRequestsList().stream()
                        .flatMap(request -> DeviceRequests.problem(request).stream())
                        .findFirst());
    }

    private static Optional<String> problem(Device device) {
        if (!device.getSource().startsWith("/")) {
            return Optional.of("invalid device, must be an absolute path on the host: \"" + device.getSource() + "\"");
        }
        if (!device.getTarget().isEmpty() && !device.getTarget().startsWith("/")) {
            return Optional.of(
                    "invalid device, must be an absolute path in the container: \"" + device.getTarget() + "\"");
        }
        return PERMISSIONS.matcher(device.getPermissions()).matches()
                ? Optional.empty()
                : Optional.of("invalid permissions of device " + device.getSource() + ": \"" + device.getPermissions()
                        + "\" (expected a combination of r, w and m)");
    }
}
