package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Driver;
import dev.muster.api.Mount;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.VolumeOptions;
import dev.muster.api.container.DockerDirectory;
import dev.muster.api.container.MountRules;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.host.DurationText;
import dev.muster.worker.mount.BlockingCalls;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.volume.Volume;
import dev.muster.worker.volume.VolumeFiller;
import dev.muster.worker.volume.VolumeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Turns a spec's mounts into what the runtime mounts. */
record TaskMounts(NodeServices node) {
    /** The timeout for a volume on a file server. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** They are part of the task's status. */
    private static final int MAX_HIDDEN = 8;

    private TaskTmpfs memory() {
        return node.directories().memory();
    }

    /**
     * Adds an anonymous volume for each of the image's volume paths where nothing else is mounted. Pure.
     *
     * @param inside whether a path inside a named volume stays part of that volume
     */
    static ContainerSpec withImageVolumes(ContainerSpec spec, ImageHandle image, boolean inside) {
        var targets = new TreeSet<String>();
        spec.getMountsList().forEach(mount -> targets.add(clean(mount.getTarget())));
        var all = spec.toBuilder();
        for (var target : new TreeSet<>(image.config().volumes())) {
            if (targets.add(clean(target)) && !(inside && NestedMounts.inNamedVolume(spec.getMountsList(), target))) {
                all.addMounts(Mount.newBuilder().setType(Mount.Type.VOLUME).setTarget(target));
            }
        }
        return all.build();
    }

    /** Mounts the daemon's socket and volumes in the place of Docker's, which may still exist on the host. */
    static ContainerSpec withOwnPaths(ContainerSpec spec, Path socket, Path volumes) {
        var changed = spec.toBuilder();
        for (var mount : changed.getMountsBuilderList()) {
            if (DockerDirectory.isSocket(mount)) {
                mount.setSource(socket.toString());
            } else if (DockerDirectory.isAllVolumes(mount)
                    || DockerDirectory.volume(mount)
                            .filter(name -> Files.isDirectory(volumes.resolve(name, "_data")))
                            .isPresent()) {
                mount.setSource(volumes.resolve(DockerDirectory.inVolumes(mount).orElseThrow())
                        .toString());
            }
        }
        return changed.build();
    }

    /** The paths at which {@link #withImageVolumes} has hidden a part of a named volume. Pure. */
    static List<String> hiddenByImage(ContainerSpec written, ContainerSpec effective) {
        return effective.getMountsList().stream()
                .skip(written.getMountsCount())
                .filter(mount -> mount.getSource().isEmpty())
                .map(Mount::getTarget)
                .filter(target -> NestedMounts.inNamedVolume(effective.getMountsList(), target))
                .limit(MAX_HIDDEN)
                .toList();
    }

    /** The paths at which files are deleted with the task, although they are in a volume. Pure. */
    static List<String> anonymous(ContainerSpec effective) {
        return effective.getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME
                        && mount.getSource().isEmpty()
                        && !mount.getReadOnly())
                .map(Mount::getTarget)
                .filter(MountRules.TEMPORARY.asMatchPredicate().negate())
                .limit(MAX_HIDDEN)
                .toList();
    }

    /**
     * Fails unless the task's volumes have the data that the managers expect. Creates nothing.
     *
     * @param waits false once the container is created: it would keep the wrong directory, so its replacement must wait
     */
    void requireData(Task task, boolean waits) {
        for (var volume : task.getExpectedVolumesList()) {
            var name = volume.getName();
            var expected = volume.getVersion();
            var problem = node.volumes()
                    .inventory()
                    .problem(name, expected, node.facts().hostname());
            if (problem.isPresent()) {
                throw TaskFailure.wrongData(name, problem.get() + "; see: muster volume status", waits);
            }
            node.volumes().reporter().confirm(name, expected);
        }
    }

    /** The mounts in the spec's order. Volumes are created, mounted and filled as a side effect. */
    List<ContainerMount> resolve(String taskId, ContainerSpec spec, ImageHandle image) {
        memory().releaseAll(taskId);
        var mounts = new ArrayList<ContainerMount>();
        for (var mount : spec.getMountsList()) {
            mounts.add(resolve(taskId, mount, image));
        }
        return mounts;
    }

    private ContainerMount resolve(String taskId, Mount mount, ImageHandle image) {
        if (!mount.getTarget().startsWith("/")) {
            throw failure("invalid mount target, must be an absolute path in the container: " + mount.getTarget());
        }
        return switch (mount.getType()) {
            case BIND -> bind(mount);
            case VOLUME -> volume(taskId, mount, image);
            case TMPFS ->
                new ContainerMount.Tmpfs(
                        mount.getTarget(),
                        mount.getTmpfs().getSizeBytes(),
                        mount.getTmpfs().getMode(),
                        mount.getTmpfs().getOptionsList(),
                        mount.getReadOnly());
            case NPIPE -> throw failure("mounts of type npipe are for Windows: " + mount.getTarget());
            case CLUSTER -> throw failure("only services can mount cluster volumes: " + mount.getSource());
            case IMAGE -> throw failure("mounts of type image are not supported yet: " + mount.getSource());
            case UNRECOGNIZED -> throw failure("unknown type of mount for " + mount.getTarget());
        };
    }

    /** Fails if this node lacks what the mount needs. Creates nothing. */
    void check(Mount mount) {
        var driver = mount.getVolume().getDriver().getName();
        if (mount.getType() == Mount.Type.BIND
                && !mount.getBind().getCreateMountpoint()
                && !mount.getSource().contains("{{")) {
            bind(mount);
        } else if (mount.getType() == Mount.Type.VOLUME
                && !MountRules.isLocal(driver)
                && !node.volumes().plugins().names().contains(driver.replaceFirst(":latest$", ""))) {
            throw failure("there is no volume plugin " + driver);
        }
    }

    private ContainerMount bind(Mount mount) {
        var source = Path.of(mount.getSource());
        if (!source.isAbsolute()) {
            throw failure("invalid bind mount source, must be an absolute path: " + mount.getSource());
        }
        if (!Files.exists(source)) {
            // An empty directory in the place of a link would let a tool run and find nothing.
            boolean lacksLink = DockerDirectory.link(mount.getSource())
                    .filter(link -> Files.notExists(Path.of(link)))
                    .isPresent();
            if (lacksLink || !mount.getBind().getCreateMountpoint()) {
                throw failure("invalid bind mount source, source path not found: " + mount.getSource()
                        + DockerDirectory.advice(
                                        mount.getSource(),
                                        String.valueOf(node.volumes().root().getParent()))
                                .map(advice -> " (" + advice + ")")
                                .orElse(""));
            }
            try {
                Files.createDirectories(source);
            } catch (IOException e) {
                throw failure("could not create bind mount source " + source + ": " + e.getMessage());
            }
        }
        return new ContainerMount.Bind(
                source,
                mount.getTarget(),
                mount.getReadOnly(),
                !mount.getBind().getNonRecursive(),
                mount.getBind().getReadOnlyNonRecursive(),
                ContainerMount.Propagation.parse(mount.getBind().getPropagation()));
    }

    private ContainerMount volume(String taskId, Mount mount, ImageHandle image) {
        var options = mount.getVolume();
        var request = mount.getSource().isEmpty()
                ? anonymous(taskId, mount.getTarget(), options)
                : new VolumeRequest(
                        mount.getSource(),
                        options.getDriver().getName(),
                        options.getDriver().getOptionsMap(),
                        options.getLabelsMap(),
                        false);
        boolean copies = !options.getNoCopy() && options.getSubpath().isEmpty() && !ServiceMounts.isKept(mount);
        var volume =
                node.volumes().use(taskId, request, copies ? filler(image, mount.getTarget()) : VolumeFiller.none());
        if (!mount.getReadOnly()) {
            node.volumes().kept().used(volume.name(), ServiceMounts.isKept(mount));
        }
        var source =
                options.getSubpath().isEmpty() ? volume.mountpoint() : subpath(taskId, volume, options.getSubpath());
        return ContainerMount.Bind.own(source, mount.getTarget(), mount.getReadOnly());
    }

    /** Resolves a subpath. No link can lead out of the volume, even if it is changed before the container mounts it. */
    private Path subpath(String taskId, Volume volume, String subpath) {
        var what = "subpath " + subpath + " of volume " + volume.name();
        try {
            return BlockingCalls.call(
                            "subpath-" + volume.name(),
                            TIMEOUT,
                            () -> held(taskId, volume, subpath),
                            late -> late.ifPresent(memory()::release))
                    .orElseThrow(() -> TaskFailure.temporary(
                            Code.MOUNT_FAILED,
                            what + " cannot be read within " + DurationText.exact(TIMEOUT)
                                    + ": is its server responding?"))
                    .orElseThrow(() -> failure("there is no " + what));
        } catch (MountFailure e) {
            throw failure("cannot use " + what + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw TaskFailure.temporary(Code.MOUNT_FAILED, "interrupted while checking " + what);
        }
    }

    private Optional<Path> held(String taskId, Volume volume, String subpath) {
        try (var found = HeldPath.beneath(volume.mountpoint(), subpath).orElse(null)) {
            return Optional.ofNullable(found).map(part -> memory().hold(taskId, part));
        }
    }

    private static VolumeRequest anonymous(String taskId, String target, VolumeOptions options) {
        var driver =
                MountRules.isLocal(options.getDriver().getName()) ? Driver.getDefaultInstance() : options.getDriver();
        return new VolumeRequest(
                TaskNames.anonymousVolume(taskId, target),
                driver.getName(),
                driver.getOptionsMap(),
                options.getLabelsMap(),
                true);
    }

    private VolumeFiller filler(ImageHandle image, String target) {
        return directory -> node.images().copyDirectory(image, target, directory);
    }

    /** The names of the volumes that a task with this spec uses, including its image's volumes. Used for adoption. */
    static List<String> volumeNames(String taskId, ContainerSpec spec) {
        var names = new ArrayList<String>();
        for (var mount : spec.getMountsList()) {
            if (mount.getType() == Mount.Type.VOLUME) {
                names.add(
                        mount.getSource().isEmpty()
                                ? TaskNames.anonymousVolume(taskId, mount.getTarget())
                                : mount.getSource());
            }
        }
        return names;
    }

    private static TaskFailure failure(String message) {
        return TaskFailure.fatal(Code.MOUNT_FAILED, message);
    }

    /** Normalizes a path. */
    static String clean(String target) {
        return Path.of(target).normalize().toString();
    }
}
