package dev.muster.worker.migration;

import dev.muster.api.HandOverRequest;
import dev.muster.api.HandOverRequest.Direction;
import dev.muster.api.container.MountRules;
import dev.muster.host.AtomicFiles;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.storage.Disk;
import dev.muster.worker.storage.LocalCopies;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides what a {@link HandOverRequest} means for each volume; {@link VolumeDirectory} moves it. For one call.
 *
 * @param containers Docker's, when the call began
 */
record VolumeHandOver(
        DockerEngine docker,
        LocalVolumes volumes,
        LocalCopies copies,
        InstantSource clock,
        List<DockerContainer> containers) {
    /** In the directory of Muster's volume. It still tells where the content is from when Docker's volume is pruned. */
    private static final String MARKER = "from-docker";

    void run(HandOverRequest request) throws IOException, InterruptedException {
        for (var name : request.getVolumesList()) {
            var theirs = DockerVolumeEntry.find(docker, name);
            var ours = volumes.inspect(name);
            if (theirs.filter(one -> !MountRules.isLocal(one.driver())).isPresent()
                    || ours.filter(Volume::ofPlugin).isPresent()) {
                throw refusal(name, "belongs to a plugin: move its service by hand");
            }
            if (ours.isPresent()) {
                recover(name, theirs);
            }
            if (request.getDirection() == Direction.TO_MUSTER) {
                if (theirs.isPresent()) {
                    toMuster(name, theirs.get(), request.getAhead());
                }
            } else if (ours.isPresent()) {
                if (request.getDirection() == Direction.TO_DOCKER || hasMoved(name, theirs)) {
                    toDocker(ours.get(), theirs, request.getAhead());
                } else if (!request.getAhead()) {
                    dropCopy(name);
                }
            }
        }
        if (request.getDirection() == Direction.TO_MUSTER && !request.getAhead()) {
            // A container may have started just before a rename.
            var now = DockerContainer.all(docker);
            request.getVolumesList().forEach(name -> requireUnused(name, now));
        }
    }

    private VolumeDirectory own(String name) {
        return new VolumeDirectory(volumes.root().resolve(name));
    }

    private void recover(String name, Optional<DockerVolumeEntry> theirs) throws IOException, InterruptedException {
        try (var _ = volumes.exclusive(name)) {
            var other = theirs.map(DockerVolumeEntry::directory);
            if (other.isPresent()) {
                other.get().recover(own(name).hasContent());
            }
            own(name).recover(other.filter(VolumeDirectory::hasContent).isPresent());
            if (other.isEmpty() || !other.get().hasFiles()) {
                own(name).restore();
            }
        }
    }

    private boolean hasMoved(String name, Optional<DockerVolumeEntry> theirs) {
        return theirs.filter(one -> !one.directory().hasContent()).isPresent()
                || Files.exists(own(name).path().resolve(MARKER))
                || !own(name).hasContent();
    }

    /** Frees the space of a copy that was made ahead of a move that has not happened. */
    private void dropCopy(String name) throws IOException, InterruptedException {
        if (Files.exists(own(name).copy())) {
            Disk.delete(own(name).copy());
            try (var _ = copies.whileUnused(name)) {
                if (!own(name).hasFiles()) {
                    volumes.discard(name);
                }
            }
        }
    }

    private void toMuster(String name, DockerVolumeEntry theirs, boolean ahead)
            throws IOException, InterruptedException {
        var source = theirs.directory();
        if (!theirs.onThisDisk()) {
            if (!ahead) {
                requireUnused(name, containers);
                volumes.create(theirs.request());
            }
            return;
        }
        if (source.hasContent()) {
            requireMovable(name, source, own(name));
            if (ahead) {
                if (source.needsCopyTo(volumes.root())) {
                    volumes.create(theirs.request());
                    source.copyTo(own(name), copies, false);
                }
                return;
            }
            requireUnused(name, containers);
            try (var _ = copies.whileUnused(name)) {
                volumes.create(theirs.request());
                move(name, source, own(name));
            }
        }
        if (!ahead && volumes.inspect(name).isPresent()) {
            AtomicFiles.replace(own(name).path().resolve(MARKER), new byte[0]);
        }
    }

    private void toDocker(Volume ours, Optional<DockerVolumeEntry> found, boolean ahead)
            throws IOException, InterruptedException {
        var name = ours.name();
        var source = own(name);
        var theirs = found.orElseGet(() -> new DockerVolumeEntry(docker.post(
                "/volumes/create",
                Map.of("Name", name, "Driver", ours.driver(), "DriverOpts", ours.options(), "Labels", ours.labels()))));
        boolean moves = ours.onThisDisk() && source.hasContent();
        if (moves) {
            if (!theirs.onThisDisk()) {
                throw refusal(
                        name,
                        "is mounted from elsewhere in Docker, but not in Muster: run `docker volume rm " + name
                                + "` there");
            }
            requireMovable(name, source, theirs.directory());
        }
        if (ahead) {
            if (moves && source.needsCopyTo(theirs.directory().path())) {
                source.copyTo(theirs.directory(), copies, false);
            }
            return;
        }
        try (var _ = copies.whileUnused(name)) {
            if (moves) {
                requireUnused(name, containers);
                move(name, source, theirs.directory());
            }
            volumes.discard(name);
        }
    }

    private void move(String name, VolumeDirectory source, VolumeDirectory target)
            throws IOException, InterruptedException {
        requireMovable(name, source, target);
        if (target.hasFiles()) {
            AtomicFiles.delete(source.content());
        } else {
            source.moveTo(target, copies);
        }
    }

    private void requireMovable(String name, VolumeDirectory source, VolumeDirectory target) throws IOException {
        if (source.hasFiles() && target.hasFiles()) {
            throw refusal(
                    name,
                    "has files both in " + source.content() + " and in " + target.content()
                            + ": remove the volume whose files you do not need, and try again");
        }
        for (Path content : List.of(source.content(), target.content())) {
            if (Files.isSymbolicLink(content) || MountTable.isMountPoint(content)) {
                throw refusal(
                        name,
                        "cannot move, because " + content + " is a link or a mount point: use a bind mount instead");
            }
        }
    }

    private void requireUnused(String name, List<DockerContainer> among) {
        for (var container : among) {
            if (container.active(clock.instant()) && container.uses(name)) {
                throw docker.unavailable("still uses volume " + name + " in container " + container.name());
            }
        }
    }

    private RpcFailure refusal(String name, String predicate) {
        return new RpcFailure(
                RpcCode.FAILED_PRECONDITION, "volume " + name + " on " + docker.hostname() + " " + predicate);
    }
}
