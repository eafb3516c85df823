package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.host.Sleep;
import dev.muster.worker.image.ImageService;
import java.time.Duration;
import java.util.List;

/** Puts into a task's status what the node has found behind its mounts. The controller's thread, and one that watches files. */
record MountNotes(NodeServices node, TaskProgress progress) {
    private static final Duration WATCH_PAUSE = Duration.ofMillis(500);

    void prepared(Preparation preparation) {
        progress.looked(preparation.found(), List.of(), preparation.keepsVolumes());
        preparation.imageUse().ifPresent(progress::uses);
    }

    void started(ContainerSpec spec) {
        noteVolumes(spec);
        if (!unreported(spec).isEmpty()) {
            Thread.ofVirtual().name("files-" + progress.assigned().id()).start(() -> watch(spec));
        }
    }

    /** The bind mounts that are no data so far: sockets, and files that have not changed. */
    private List<Mount> unreported(ContainerSpec spec) {
        var found = progress.status().getContainer().getFoundMountsList();
        return spec.getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.BIND && ServiceMounts.holdsData(mount))
                .filter(mount -> FoundMounts.at(found, mount).isEmpty())
                .toList();
    }

    private void watch(ContainerSpec spec) {
        while (!progress.closed()
                && progress.container() == TaskSituation.Container.RUNNING
                && Sleep.trySleep(WATCH_PAUSE)) {
            if (hasNewData(spec)) {
                progress.lookAgain();
            }
        }
    }

    private boolean hasNewData(ContainerSpec spec) {
        try {
            return !new FoundMounts(node, progress.assigned())
                    .look(ContainerSpec.newBuilder()
                            .addAllMounts(unreported(spec))
                            .build())
                    .isEmpty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } catch (TaskFailure _) {
            // Its server does not respond, so nothing is written either.
            return false;
        }
    }

    /** Before the last status, because a program may write only as it ends. */
    void ended(ContainerSpec spec) throws InterruptedException {
        if (hasNewData(spec)) {
            var task = progress.assigned();
            progress.looked(new FoundMounts(node, task).look(spec), TaskMounts.anonymous(spec), task.keepsVolumes());
        }
    }

    private void noteVolumes(ContainerSpec spec) {
        var hidden = TaskMounts.hiddenByImage(progress.assigned().container(), spec);
        progress.remark(remarks -> remarks.withVolumes(hidden, TaskMounts.anonymous(spec)));
    }

    /** Looks again at the mounts of a running container, if that is due. Returns the spec with its kept volumes. */
    ContainerSpec review(ContainerSpec spec) throws InterruptedException {
        if (!progress.looksAgain()) {
            return spec;
        }
        var task = progress.assigned();
        var kept = new KeptMounts(node, task).forExisting(spec);
        progress.looked(new FoundMounts(node, task).look(kept), TaskMounts.anonymous(kept), task.keepsVolumes());
        noteVolumes(kept);
        if (!progress.status().getContainer().hasImageUse()
                && kept.getMountsList().stream().anyMatch(ServiceMounts::holdsData)) {
            node.images()
                    .find(ImageService.reference(kept.getImage()))
                    .flatMap(image -> ImageUses.of(
                            kept,
                            image.config(),
                            progress.status().getContainer().getFoundMountsList()))
                    .ifPresent(progress::uses);
        }
        return kept;
    }
}
