package dev.muster.worker;

import dev.muster.api.TaskStatus;
import dev.muster.api.image.ImageReference;
import dev.muster.api.service.TaskStates;
import dev.muster.worker.container.Containers;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.local.ContainerdImages;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.TaskControllers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Periodically removes images that no local container or task has needed for a while, so that repeated upgrades of
 * services do not fill the disk. Images that users have named are kept. Runs on its own thread.
 */
final class ImageHousekeeping implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ImageHousekeeping.class.getName());
    private static final Duration PERIOD = Duration.ofHours(1);

    /** A rollback within a week needs no pull. */
    private static final Duration GRACE = Duration.ofDays(7);

    private final ContainerdImages images;
    private final Containers here;
    private final Supplier<TaskControllers> controllers;
    private final CountDownLatch closed = new CountDownLatch(1);

    private ImageHousekeeping(ContainerdImages images, Containers here, Supplier<TaskControllers> controllers) {
        this.images = images;
        this.here = here;
        this.controllers = controllers;
    }

    static ImageHousekeeping start(ContainerdImages images, Containers here, Supplier<TaskControllers> controllers) {
        var housekeeping = new ImageHousekeeping(images, here, controllers);
        Thread.ofVirtual().name("image-housekeeping").start(housekeeping::run);
        return housekeeping;
    }

    private void run() {
        try {
            while (!closed.await(PERIOD.toNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    var removed = pass(GRACE);
                    if (!removed.isEmpty()) {
                        LOG.log(
                                Level.INFO,
                                "removed images that were unused for {0} days: {1}",
                                GRACE.toDays(),
                                removed);
                    }
                } catch (RuntimeFailure | ImageFailure e) {
                    LOG.log(Level.WARNING, "could not remove unused images, retrying later: " + e.getMessage());
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "interrupted");
        }
    }

    /** Removes the images that have been unused for the grace period, and returns their names. */
    List<String> pass(Duration grace) {
        return images.collector().collect(inUse(), grace);
    }

    /** The names, with digest, of the images that local containers and tasks need, or that a failover would need. */
    Set<String> inUse() {
        var names = new TreeSet<>(images.standby().names());
        here.onDisk().forEach(container -> names.add(container.imageName()));
        var local = controllers.get();
        notEnded(local.tasks(), local.statuses()).forEach(task -> name(task).ifPresent(names::add));
        return names;
    }

    /** The managers do not send a status back, so only this node's own status says that a task has ended here. */
    static List<AssignedTask> notEnded(List<AssignedTask> tasks, Map<String, TaskStatus> statuses) {
        return tasks.stream()
                .filter(task -> !TaskStates.ended(task.task().toBuilder()
                        .setStatus(statuses.getOrDefault(task.id(), task.task().getStatus()))
                        .build()))
                .toList();
    }

    /** The local name of the task's image; empty if the image is absent or the reference is invalid. */
    private Optional<String> name(AssignedTask task) {
        try {
            return task.revision()
                    .flatMap(revision -> ImageReference.find(
                            revision.getTask().getContainer().getImage()))
                    .flatMap(images::find)
                    .map(handle -> handle.name());
        } catch (ImageFailure e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
