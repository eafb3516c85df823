package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import java.util.List;

/** Puts into a task's status what the node has found behind its mounts. The controller's thread. */
record MountNotes(NodeServices node, TaskProgress progress) {
    void prepared(Preparation preparation) {
        progress.looked(preparation.found(), List.of(), preparation.keepsVolumes());
    }

    void started(ContainerSpec spec) {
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
        started(kept);
        return kept;
    }
}
