package dev.muster.worker.device;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a container needs to use some devices.
 *
 * @param env as KEY=VALUE; they replace the container's own
 * @param groups more groups for the container's user
 */
public record DeviceEdits(List<String> env, List<File> files, List<Mount> mounts, List<Hook> hooks, List<Long> groups) {
    public static final DeviceEdits NONE = new DeviceEdits(List.of(), List.of(), List.of(), List.of(), List.of());

    /**
     * A device file. Its type and numbers are always those on the host, where they can change with each boot.
     *
     * @param access any of r, w and m; empty if the file only exists, and cannot be opened
     */
    public record File(
            String hostPath, String path, String access, Optional<Long> mode, Optional<Long> uid, Optional<Long> gid) {}

    /** As in an OCI spec. */
    public record Mount(String source, String target, String type, List<String> options) {}

    /** A program of the host that the OCI runtime runs at a stage of the container's life. */
    public record Hook(String stage, String path, List<String> args, List<String> env, Optional<Long> timeoutSeconds) {}

    /** These edits, followed by those of the others that are new. */
    DeviceEdits and(DeviceEdits other) {
        return new DeviceEdits(
                both(env, other.env),
                both(files, other.files),
                both(mounts, other.mounts),
                both(hooks, other.hooks),
                both(groups, other.groups));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** What the host lacks for these edits. A hook of the stage startContainer is a program of the container. */
    Optional<String> lack(HostFiles host) {
        return Stream.of(
                        files.stream().map(file -> host.lack(file.hostPath(), HostFiles.Type.DEVICE)),
                        mounts.stream()
                                .filter(mount -> mount.type().equals("bind"))
                                .map(mount -> host.lack(mount.source(), HostFiles.Type.ANY)),
                        hooks.stream()
                                .filter(hook -> !hook.stage().equals("startContainer"))
                                .map(hook -> host.lack(hook.path(), HostFiles.Type.PROGRAM)))
                .flatMap(lacks -> lacks.flatMap(Optional::stream))
                .findFirst();
    }
}
