package dev.muster.worker.runtime.containerd;

import dev.muster.containerd.types.Mount;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.mount.Mounts;
import dev.muster.worker.mount.UserNamespace;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.RuntimeFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Shows a container with mapped users its image and its volumes with the owners that they have on disk. The mounts on
 * the host are needed only until the container has been created. Without such users it changes nothing. One thread.
 */
final class MappedMounts implements AutoCloseable {
    private static final Pattern DIRECTORIES = Pattern.compile("(lower|upper|work)dir=(.*)");

    private final ContainerPlan plan;
    private final List<Path> places = new ArrayList<>();

    MappedMounts(ContainerPlan plan) {
        this.plan = plan;
    }

    /** The snapshotter's mounts, with their directories seen through one mapped mount. */
    List<Mount> root(List<Mount> mounts) {
        return plan.users()
                .map(users -> mounts.stream().map(mount -> root(mount, users)).toList())
                .orElse(mounts);
    }

    private Mount root(Mount mount, UserNamespace users) {
        var directories = mount.getOptionsList().stream()
                .map(DIRECTORIES::matcher)
                .filter(Matcher::matches)
                .flatMap(option -> Stream.of(option.group(2).split(":", -1)))
                .map(Path::of)
                .toList();
        var common = directories.stream()
                .reduce(MappedMounts::commonParent)
                .orElseThrow(() -> new RuntimeFailure(
                        RuntimeFailure.Kind.UNSUPPORTED, "userns-remap needs an image with at least one layer"));
        try {
            var mapped = map(common, users);
            return mount.toBuilder()
                    .clearOptions()
                    .addAllOptions(mount.getOptionsList().stream()
                            .map(option -> option.replace(common + "/", mapped + "/"))
                            .toList())
                    .build();
        } catch (MountFailure e) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.UNSUPPORTED,
                    "userns-remap needs Linux 5.19, and a data directory on ext4, xfs or btrfs: " + e.getMessage(),
                    e);
        }
    }

    private static Path commonParent(Path one, Path other) {
        return other.startsWith(one) ? one : commonParent(Objects.requireNonNull(one.getParent()), other);
    }

    /** Binds of the host's own files are not mapped: the container's root must not be their owner. */
    List<ContainerMount> binds(List<ContainerMount> mounts) {
        return mounts.stream()
                .map(mount -> mount instanceof ContainerMount.Bind bind && bind.own()
                        ? plan.users().map(users -> bind(bind, users)).orElse(bind)
                        : mount)
                .toList();
    }

    /** A file system that cannot be mapped, such as NFS, is mounted as it is. */
    private ContainerMount.Bind bind(ContainerMount.Bind bind, UserNamespace users) {
        try {
            return ContainerMount.Bind.own(map(bind.source(), users), bind.target(), bind.readOnly());
        } catch (MountFailure e) {
            if (e.errno() != Mounts.EINVAL) {
                throw e;
            }
            return bind;
        }
    }

    private Path map(Path source, UserNamespace users) {
        places.add(users.place(plan.id() + "-" + places.size()));
        users.mount(source, places.getLast());
        return places.getLast();
    }

    @Override
    public void close() {
        places.forEach(UserNamespace::release);
    }
}
