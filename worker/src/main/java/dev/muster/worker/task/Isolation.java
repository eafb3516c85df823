package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.KernelSettings;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.container.DeviceRules;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.worker.mount.UserNamespace;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.ContainerSummary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a container shares with its host and with other containers, and whether it may.
 *
 * @param kernel the default instance for a task of a service
 */
record Isolation(NodeServices node, AssignedTask assigned, KernelSettings kernel) {
    private static final String SHARED_MEMORY = "/dev/shm";
    private static final long SHARED_MEMORY_BYTES = 64L << 20;

    /** Refuses what the operator of this node does not allow, and what the kernel cannot do for a user other than its root. */
    void check(ContainerSpec spec) {
        var ofHost = new ArrayList<String>();
        SharedNamespaces.byFlag(kernel).forEach((flag, mode) -> {
            if (mode.equals(SharedNamespaces.HOST) && (node.users().isPresent() || !flag.equals("--userns"))) {
                ofHost.add(flag + " host");
            }
        });
        if (kernel.getDeviceCgroupRulesCount() > 0) {
            ofHost.add("--device-cgroup-rule");
        }
        if (DeviceRules.needsPermission(spec)) {
            ofHost.add("privileged containers or containers with host devices");
        }
        if (!ofHost.isEmpty() && !node.allowsPrivileged()) {
            throw TaskFailure.fatal(
                    "this node does not allow " + ofHost.getFirst() + ": start musterd with --allow-privileged");
        }
        boolean inHostNetwork = assigned.task().getNetworksList().stream()
                .anyMatch(place -> place.getNetworkId().equals(PredefinedNetwork.HOST.id()));
        var modes = List.of(kernel.getPidMode(), kernel.getIpcMode());
        if (users().isPresent() && (spec.getPrivileged() || inHostNetwork || modes.contains(SharedNamespaces.HOST))) {
            throw TaskFailure.fatal(
                    "this node maps users (userns-remap), so a container cannot be privileged, or use the"
                            + " network, the processes or the IPC of the host. A stand-alone container can, if you"
                            + " use --userns host");
        }
    }

    /** Empty if the container's users are those of the host. */
    Optional<UserNamespace> users() {
        return kernel.getUsernsMode().equals(SharedNamespaces.HOST) ? Optional.empty() : node.users();
    }

    /** The namespaces of other containers that it joins, by their types in an OCI spec. */
    Map<String, Path> joined() {
        var paths = new TreeMap<String, Path>();
        SharedNamespaces.container(kernel.getPidMode())
                .ifPresent(id -> paths.put("pid", namespace(id, "pid", "--pid")));
        SharedNamespaces.container(kernel.getIpcMode())
                .ifPresent(id -> paths.put("ipc", namespace(id, "ipc", "--ipc")));
        return paths;
    }

    /** A namespace of a running container, by its name below /proc. */
    Path namespace(String containerId, String name, String flag) {
        return node.runtime()
                .find(containerId)
                .filter(ContainerSummary::runs)
                .map(found -> Path.of("/proc/" + found.pid() + "/ns/" + name))
                .orElseThrow(() -> TaskFailure.fatal(
                        flag + " container:" + ContainerIds.shortId(containerId) + ": that container is not running"));
    }

    /** The files below /etc of the container whose network it uses, by name. */
    Map<String, Path> networkFiles(String containerId) {
        var files = new TreeMap<String, Path>();
        for (var name : List.of("hosts", "resolv.conf")) {
            taskOf(containerId)
                    .flatMap(task -> node.directories().networkFile(task, name))
                    .ifPresent(path -> files.put(name, path));
        }
        return files;
    }

    private Optional<String> taskOf(String containerId) {
        return node.directories().memory().tasks().stream()
                .filter(task -> ContainerIds.of(task).equals(containerId))
                .findFirst();
    }

    /** Mounts shared memory that is not the container's alone. It takes the place of a tmpfs there, but not of a bind. */
    void addSharedMemory(List<ContainerMount> mounts) {
        var given = mounts.stream()
                .filter(mount -> TaskMounts.clean(mount.target()).equals(SHARED_MEMORY))
                .findFirst();
        if (given.filter(ContainerMount.Bind.class::isInstance).isPresent()) {
            return;
        }
        var memory = node.directories().memory();
        var shared = switch (kernel.getIpcMode()) {
            case SharedNamespaces.HOST -> Optional.of(Path.of(SHARED_MEMORY));
            case SharedNamespaces.SHAREABLE -> {
                long bytes = given.map(mount -> ((ContainerMount.Tmpfs) mount).sizeBytes())
                        .filter(size -> size > 0)
                        .orElse(SHARED_MEMORY_BYTES);
                yield Optional.of(memory.makeSharedMemory(assigned.id(), bytes));
            }
            default -> SharedNamespaces.container(kernel.getIpcMode()).map(this::sharedMemoryOf);
        };
        shared.ifPresent(path -> {
            given.ifPresent(mounts::remove);
            mounts.add(ContainerMount.Bind.of(path, SHARED_MEMORY, false));
        });
    }

    private Path sharedMemoryOf(String containerId) {
        var path = taskOf(containerId).map(node.directories().memory()::sharedMemory);
        if (path.isEmpty() || !Files.exists(path.get())) {
            throw TaskFailure.fatal("--ipc container:" + ContainerIds.shortId(containerId)
                    + ": that container must be running, with --ipc shareable");
        }
        return path.get();
    }
}
