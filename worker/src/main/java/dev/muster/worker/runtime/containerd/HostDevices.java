package dev.muster.worker.runtime.containerd;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Device;
import dev.muster.api.DeviceLimit;
import dev.muster.api.KernelSettings;
import dev.muster.api.container.DeviceRules;
import dev.muster.worker.device.CdiDirectories;
import dev.muster.worker.device.DeviceEdits;
import dev.muster.worker.device.DeviceFailure;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.oci.ContainerUser;
import dev.muster.worker.runtime.oci.HostDevice;
import dev.muster.worker.runtime.oci.OciSpec;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Looks up the devices that a container's spec asks for. A directory stands for all devices in it. */
final class HostDevices {

    /** The devices of which every container has its own. */
    private static final Set<String> OWN = Set.of(
            "/dev/null",
            "/dev/zero",
            "/dev/full",
            "/dev/random",
            "/dev/urandom",
            "/dev/tty",
            "/dev/console",
            "/dev/ptmx",
            "/dev/pts",
            "/dev/shm",
            "/dev/fd",
            "/dev/mqueue");

    private static final int TYPE = 0170000;
    private static final int CHARACTERS = 0020000;
    private static final int BLOCKS = 0060000;
    private static final int MAX_DEPTH = 8;

    private HostDevices() {}

    /** What the CDI files say about the devices that the spec requests. */
    static DeviceEdits edits(ContainerSpec spec, CdiDirectories directories) {
        try {
            return directories.edits(spec.getDeviceRequestsList());
        } catch (DeviceFailure e) {
            throw new RuntimeFailure(RuntimeFailure.Kind.INVALID, String.valueOf(e.getMessage()), e);
        }
    }

    /** All devices of a container. */
    static OciSpec.Devices of(ContainerPlan plan, DeviceEdits edits, ContainerUser user) {
        Map<String, HostDevice> byPath = new LinkedHashMap<>();
        of(plan.spec()).forEach(device -> byPath.put(device.path(), device));
        edits.files().stream()
                .flatMap(file -> find(file, user).stream())
                .forEach(device -> byPath.put(device.path(), device));
        return new OciSpec.Devices(List.copyOf(byPath.values()), limited(plan.kernel()), edits);
    }

    /** As in Docker and Podman, the container's user owns a device for which the CDI file names no owner. */
    private static List<HostDevice> find(DeviceEdits.File file, ContainerUser user) {
        var wanted = Device.newBuilder().setSource(file.hostPath()).setTarget(file.path());
        return find(wanted.build()).stream()
                .map(found -> new HostDevice(
                        found.path(),
                        found.type(),
                        found.major(),
                        found.minor(),
                        file.mode().map(Long::intValue).orElse(found.mode()),
                        file.uid().orElse(user.uid() > 0 ? user.uid() : found.uid()),
                        file.gid().orElse(user.gid() > 0 ? user.gid() : found.gid()),
                        file.access()))
                .toList();
    }

    /** Those that the spec names by their paths, or all if it is privileged. */
    static List<HostDevice> of(ContainerSpec spec) {
        List<HostDevice> found = new ArrayList<>();
        if (spec.getPrivileged()) {
            addBelow(Path.of("/dev"), Path.of("/dev"), DeviceRules.ALL_PERMISSIONS, 0, found);
            found.removeIf(device -> OWN.contains(device.path()));
        }
        for (Device device : spec.getDevicesList()) {
            List<HostDevice> wanted = find(device);
            found.removeIf(
                    earlier -> wanted.stream().anyMatch(each -> each.path().equals(earlier.path())));
            found.addAll(wanted);
        }
        return List.copyOf(found);
    }

    /** The block devices for which a container has limits, by their paths. */
    private static Map<String, HostDevice> limited(KernelSettings kernel) {
        var found = new HashMap<String, HostDevice>();
        DeviceRules.limits(kernel).values().stream()
                .flatMap(List::stream)
                .map(DeviceLimit::getPath)
                .forEach(path -> {
                    var devices = find(Device.newBuilder().setSource(path).build());
                    if (devices.size() > 1 || !devices.getFirst().type().equals("b")) {
                        throw RuntimeFailure.invalid("cannot limit " + path + ": it is not a block device");
                    }
                    found.put(path, devices.getFirst());
                });
        return found;
    }

    private static List<HostDevice> find(Device device) {
        Path target = Path.of(device.getTarget().isEmpty() ? device.getSource() : device.getTarget());
        String access = device.getPermissions().isEmpty() ? DeviceRules.ALL_PERMISSIONS : device.getPermissions();
        List<HostDevice> found = new ArrayList<>();
        try {
            Path source = Path.of(device.getSource()).toRealPath();
            if (Files.isDirectory(source)) {
                addBelow(source, target, access, 0, found);
            } else {
                read(source, target, access).ifPresent(found::add);
            }
        } catch (NoSuchFileException e) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.INVALID, "device " + device.getSource() + " does not exist on this node", e);
        } catch (IOException e) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.INVALID, "device " + device.getSource() + " cannot be read: " + e, e);
        }
        if (found.isEmpty()) {
            throw RuntimeFailure.invalid(device.getSource() + " is not a device of this node");
        }
        return found;
    }

    private static void addBelow(Path source, Path target, String access, int depth, List<HostDevice> found) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(source)) {
            for (Path entry : entries) {
                Path inside = target.resolve(source.relativize(entry));
                if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    read(entry, inside, access).ifPresent(found::add);
                } else if (depth < MAX_DEPTH && !OWN.contains(inside.toString())) {
                    addBelow(entry, inside, access, depth + 1, found);
                }
            }
        } catch (IOException e) {
            throw new RuntimeFailure(RuntimeFailure.Kind.INTERNAL, "the devices in " + source + " cannot be listed", e);
        }
    }

    /** Empty if the file is not a device or no longer exists. */
    private static Optional<HostDevice> read(Path source, Path target, String access) throws IOException {
        Map<String, Object> attributes;
        try {
            attributes = Files.readAttributes(source, "unix:mode,rdev,uid,gid", LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        int mode = attribute(attributes, "mode").intValue();
        if ((mode & TYPE) != CHARACTERS && (mode & TYPE) != BLOCKS) {
            return Optional.empty();
        }
        long number = attribute(attributes, "rdev").longValue();
        return Optional.of(new HostDevice(
                target.toString(),
                (mode & TYPE) == CHARACTERS ? "c" : "b",
                major(number),
                minor(number),
                mode & ~TYPE,
                attribute(attributes, "uid").intValue(),
                attribute(attributes, "gid").intValue(),
                access));
    }

    private static Number attribute(Map<String, Object> attributes, String name) {
        return (Number) Objects.requireNonNull(attributes.get(name), name);
    }

    /** As in glibc's sys/sysmacros.h. */
    private static long major(long number) {
        return ((number >>> 8) & 0xfff) | ((number >>> 32) & 0xfffff000L);
    }

    private static long minor(long number) {
        return (number & 0xff) | ((number >>> 12) & 0xffffff00L);
    }
}
