package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.FoundMount;
import dev.muster.api.Mount;
import dev.muster.api.Reason.Code;
import dev.muster.api.container.MountRules;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.host.DurationText;
import dev.muster.worker.mount.BlockingCalls;
import dev.muster.worker.mount.MountTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds out where the data behind a task's mounts is, and keeps the task from starting on other data than it had. Any thread. */
record FoundMounts(NodeServices node, AssignedTask assigned) {
    /** The timeout for a directory on a file server. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** They are part of the task's status. */
    private static final int MAX_REPORTED = 64;

    /** Fails if a mount's source would be created although it has to exist. */
    void requireSources(ContainerSpec spec) {
        for (var mount : spec.getMountsList()) {
            var expected = expected(mount);
            boolean external = assigned.revision()
                    .filter(revision -> ServiceMounts.isExternal(revision, mount))
                    .isPresent();
            if (mount.getType() == Mount.Type.BIND) {
                if (expected.isPresent() && Files.notExists(Path.of(mount.getSource()))) {
                    throw otherData(mount, expected.get(), "does not exist");
                }
            } else if ((external || (expected.isPresent() && !mount.getVolume().hasDriver()))
                    && node.volumes().inspect(mount.getSource()).isEmpty()) {
                throw TaskFailure.fatal(
                        Code.MOUNT_FAILED,
                        "volume " + mount.getSource() + " does not exist on "
                                + node.facts().hostname()
                                + ", and is not created for a task: run `muster volume create` there");
            }
        }
    }

    /** What the managers cannot tell from the spec. The volumes must be mounted. */
    List<FoundMount> look(ContainerSpec spec) throws InterruptedException {
        var all = new ArrayList<FoundMount>();
        for (var mount : spec.getMountsList()) {
            if (ServiceMounts.holdsData(mount) && all.size() < MAX_REPORTED) {
                look(mount)
                        .ifPresent(found -> all.add(found.setTarget(TaskMounts.clean(mount.getTarget()))
                                .build()));
            }
        }
        return all;
    }

    private Optional<FoundMount.Builder> look(Mount mount) throws InterruptedException {
        if (ServiceMounts.isKept(mount)) {
            return Optional.of(FoundMount.newBuilder().setKeptVolume(mount.getSource()));
        }
        if (mount.getType() == Mount.Type.BIND) {
            if (expected(mount).isEmpty() && isUnwrittenFile(mount)) {
                return Optional.empty();
            }
            return fileSystem(Path.of(mount.getSource()))
                    .map(found -> shared(found).setMountPoint(found.point().toString()));
        }
        var volume = node.volumes().inspect(mount.getSource()).orElse(null);
        if (volume == null
                || volume.onThisDisk()
                || volume.options().getOrDefault("type", "").equals("tmpfs")) {
            return Optional.empty();
        }
        if (volume.ofPlugin() && !node.volumes().plugins().isOfOneHost(volume.driver())) {
            return Optional.of(FoundMount.newBuilder().setShared(true));
        }
        return fileSystem(volume.mountpoint()).map(FoundMounts::shared);
    }

    /** Most single files are configuration that lacks {@code :ro}, so one is data only once it has changed under a task. */
    private boolean isUnwrittenFile(Mount mount) throws InterruptedException {
        var path = Path.of(mount.getSource());
        var since = node.directories().madeAt(assigned.id()).orElse(Instant.MAX);
        return ask(
                path,
                () -> Files.isRegularFile(path)
                        && !((FileTime) Files.getAttribute(path, "unix:ctime"))
                                .toInstant()
                                .isAfter(since));
    }

    private static FoundMount.Builder shared(MountTable.Mounted found) {
        return FoundMount.newBuilder().setShared(MountRules.isNetworkFileSystem(found.type()));
    }

    /** Empty for a socket, a pipe or a device, and for a path that is gone. */
    private static Optional<MountTable.Mounted> fileSystem(Path path) throws InterruptedException {
        return ask(
                path,
                () -> Files.isDirectory(path) || Files.isRegularFile(path)
                        ? Optional.of(MountTable.around(path.toRealPath()))
                        : Optional.empty());
    }

    private interface Question<T> {
        T answer() throws IOException;
    }

    private static <T> T ask(Path path, Question<T> question) throws InterruptedException {
        Supplier<T> look = () -> {
            try {
                return question.answer();
            } catch (IOException e) {
                throw TaskFailure.temporary(Code.MOUNT_FAILED, path + " cannot be read: " + e.getMessage());
            }
        };
        return BlockingCalls.call("file-system", TIMEOUT, look, _ -> {})
                .orElseThrow(() -> TaskFailure.temporary(
                        Code.MOUNT_FAILED,
                        path + " cannot be read within " + DurationText.exact(TIMEOUT)
                                + ": is its server responding?"));
    }

    /** Fails if the share or the disk on which the slot had its data is not mounted. */
    void requireSame(ContainerSpec spec, List<FoundMount> all) {
        for (var mount : spec.getMountsList()) {
            var found = at(all, mount).orElse(FoundMount.getDefaultInstance());
            expected(mount).filter(_ -> !found.getShared()).ifPresent(expected -> {
                var disk = expected.getMountPoint();
                if (expected.getShared()) {
                    throw otherData(mount, expected, "is not on a network file system");
                }
                if (!disk.equals(found.getMountPoint()) && disk.startsWith(found.getMountPoint())) {
                    throw otherData(mount, expected, "is no longer on the disk that was mounted at " + disk);
                }
            });
        }
    }

    private Optional<FoundMount> expected(Mount mount) {
        return at(assigned.task().getExpectedMountsList(), mount);
    }

    static Optional<FoundMount> at(List<FoundMount> all, Mount mount) {
        return all.stream()
                .filter(one -> NestedMounts.same(one.getTarget(), mount.getTarget()))
                .findFirst();
    }

    /** A share may be mounted soon, and otherwise another node may have it. Local data can only appear here, so its task waits. */
    private TaskFailure otherData(Mount mount, FoundMount expected, String problem) {
        var text = mount.getSource() + " " + problem + " on " + node.facts().hostname()
                + (expected.getShared() ? "; mount the share" : "; bring the data back")
                + ", or start without it: muster volume forget " + mount.getSource();
        return expected.getShared()
                ? TaskFailure.temporary(Code.MOUNT_FAILED, text)
                : TaskFailure.wrongData(mount.getSource(), text, true);
    }
}
