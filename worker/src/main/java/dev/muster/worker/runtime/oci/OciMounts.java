package dev.muster.worker.runtime.oci;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.muster.api.ContainerSpec;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.host.Distribution;
import dev.muster.worker.device.DeviceEdits;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.ContainerMount.Propagation;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.RuntimeFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The mounts of a spec: the kernel's file systems as Docker mounts them, then the plan's, parents before children. */
final class OciMounts {

    /** These paths stay writable under a read-only root, as in Docker. */
    private static final Set<String> NEVER_READ_ONLY = Set.of("/proc", "/dev", "/dev/pts", "/dev/shm", "/dev/mqueue");

    private static final long SHM_BYTES = 64L << 20;

    private OciMounts() {}

    private record Entry(String target, String type, String source, List<String> options) {}

    /** @param ofDevices each is left out if the container has a mount of its own there */
    static ArrayNode of(ContainerPlan plan, List<DeviceEdits.Mount> ofDevices, HostFeatures host) {
        Set<String> wanted = new HashSet<>();
        for (ContainerMount mount : plan.mounts()) {
            if (!wanted.add(normal(mount.target()))) {
                throw RuntimeFailure.invalid("duplicate mount point: " + mount.target());
            }
        }
        if (plan.kernel().getIpcMode().equals(SharedNamespaces.NONE)) {
            wanted.add("/dev/shm");
        }
        List<Entry> entries = new ArrayList<>();
        for (Entry each : defaults()) {
            if (!wanted.contains(each.target())) {
                entries.add(access(each, plan.spec()));
            }
        }
        List<Entry> own = new ArrayList<>();
        for (var mount : ofDevices) {
            if (wanted.add(normal(mount.target()))) {
                own.add(new Entry(normal(mount.target()), mount.type(), mount.source(), mount.options()));
            }
        }
        plan.mounts().forEach(mount -> own.add(entry(mount)));
        if (plan.spec().getInit()) {
            own.add(init(host.initBinary()));
        }
        own.sort(Comparator.comparingInt(each -> Path.of(each.target()).getNameCount()));
        entries.addAll(own);
        ArrayNode result = JsonNodeFactory.instance.arrayNode();
        for (Entry each : entries) {
            result.addObject()
                    .put("destination", each.target())
                    .put("type", each.type())
                    .put("source", each.source())
                    .set("options", OciProcess.strings(each.options()));
        }
        return result;
    }

    private static List<Entry> defaults() {
        return List.of(
                new Entry("/proc", "proc", "proc", List.of("nosuid", "noexec", "nodev")),
                new Entry("/dev", "tmpfs", "tmpfs", List.of("nosuid", "strictatime", "mode=755", "size=65536k")),
                new Entry(
                        "/dev/pts",
                        "devpts",
                        "devpts",
                        List.of("nosuid", "noexec", "newinstance", "ptmxmode=0666", "mode=0620", "gid=5")),
                new Entry("/sys", "sysfs", "sysfs", List.of("nosuid", "noexec", "nodev", "ro")),
                new Entry("/sys/fs/cgroup", "cgroup", "cgroup", List.of("ro", "nosuid", "noexec", "nodev")),
                new Entry("/dev/mqueue", "mqueue", "mqueue", List.of("nosuid", "noexec", "nodev")),
                new Entry(
                        "/dev/shm",
                        "tmpfs",
                        "shm",
                        List.of("nosuid", "noexec", "nodev", "mode=1777", "size=" + SHM_BYTES)));
    }

    /** Privileged containers may write to the kernel's file systems, unless their root is read-only. */
    private static Entry access(Entry entry, ContainerSpec spec) {
        List<String> options = new ArrayList<>(entry.options());
        if (spec.getReadOnly()) {
            if (!NEVER_READ_ONLY.contains(entry.target()) && !options.contains("ro")) {
                options.add("ro");
            }
        } else if (spec.getPrivileged()) {
            options.remove("ro");
        }
        return new Entry(entry.target(), entry.type(), entry.source(), options);
    }

    private static Entry entry(ContainerMount mount) {
        return switch (mount) {
            case ContainerMount.Bind bind -> bind(bind);
            case ContainerMount.Tmpfs tmpfs -> tmpfs(tmpfs);
        };
    }

    private static Entry bind(ContainerMount.Bind bind) {
        List<String> options = new ArrayList<>();
        options.add(bind.recursive() ? "rbind" : "bind");
        // crun treats a bind with a recursive propagation as a recursive mount.
        options.add((bind.recursive() ? bind.propagation() : bind.propagation().ofOne()).word());
        if (bind.readOnly()) {
            options.add("ro");
            if (bind.recursive() && !bind.writableBelow()) {
                // runc before 1.1 silently ignores this option, so "ro" is also set for the mount itself.
                options.add("rro");
            }
        }
        return new Entry(normal(bind.target()), "bind", bind.source().toString(), options);
    }

    /** The plan's options come after Docker's defaults and take the place of their opposites. */
    private static Entry tmpfs(ContainerMount.Tmpfs tmpfs) {
        Set<String> options = new LinkedHashSet<>(List.of("noexec", "nosuid", "nodev"));
        for (String option : tmpfs.options()) {
            options.remove(option.startsWith("no") ? option.substring(2) : "no" + option);
            options.add(option);
        }
        options.add(Propagation.RPRIVATE.word());
        if (tmpfs.readOnly()) {
            options.add("ro");
        }
        if (tmpfs.sizeBytes() > 0) {
            options.add("size=" + tmpfs.sizeBytes());
        }
        if (tmpfs.mode() != 0) {
            options.add("mode=" + Integer.toOctalString(tmpfs.mode()));
        }
        return new Entry(normal(tmpfs.target()), "tmpfs", "tmpfs", List.copyOf(options));
    }

    private static Entry init(Optional<Path> binary) {
        Path source = binary.orElseThrow(
                () -> RuntimeFailure.invalid("the service needs an init process, but this node has none: "
                        + Distribution.ofHost().install("tini") + ", and restart musterd"));
        return new Entry(
                OciProcess.INIT_IN_CONTAINER, "bind", source.toString(), List.of("bind", "ro", "nosuid", "nodev"));
    }

    /** The propagation that the root needs so that the plan's binds can propagate. */
    static Optional<String> rootPropagation(ContainerPlan plan) {
        Set<Propagation> wanted = new HashSet<>();
        for (ContainerMount mount : plan.mounts()) {
            if (mount instanceof ContainerMount.Bind bind) {
                wanted.add(bind.propagation().ofOne());
            }
        }
        if (wanted.contains(Propagation.SHARED)) {
            return Optional.of("shared");
        }
        return wanted.contains(Propagation.SLAVE) ? Optional.of("rslave") : Optional.empty();
    }

    private static String normal(String target) {
        return Path.of(target).normalize().toString();
    }
}
