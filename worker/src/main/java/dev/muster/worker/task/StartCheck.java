package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Driver;
import dev.muster.api.KernelSettings;
import dev.muster.api.StandbyCheck;
import dev.muster.api.Task;
import dev.muster.api.image.ImageReference;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.runtime.ImageHandle;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Finds out whether a service's container could start on this node, before the one on another node is stopped for it. It
 * gets the images, and makes nothing else. Any thread.
 */
public record StartCheck(NodeServices node) {
    /** The pause after a failure of the registry that may pass. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

    private static final int MAX_ATTEMPTS = 3;

    /** Why it could not; empty if nothing speaks against it. */
    public Optional<String> obstacle(String revisionId, ContainerSpec spec) throws InterruptedException {
        return Optional.of(check(revisionId, spec, (_, _) -> {}).getProblem()).filter(text -> !text.isEmpty());
    }

    /** The same as a report. {@code pulled} gets each image as soon as it is here. */
    public StandbyCheck check(String revisionId, ContainerSpec spec, BiConsumer<ImageReference, ImageHandle> pulled)
            throws InterruptedException {
        var result = StandbyCheck.newBuilder().setLacksImage(true);
        try {
            var image = pull(revisionId, spec.getImage(), spec, pulled);
            for (var step : spec.getHooks().getPreStartList()) {
                if (!step.getImage().isEmpty()) {
                    pull(revisionId, step.getImage(), spec, pulled);
                }
            }
            result.clearLacksImage();
            spec.getMountsList().forEach(new TaskMounts(node)::check);
            var task = new AssignedTask(
                    Task.getDefaultInstance(),
                    Optional.empty(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Driver.getDefaultInstance());
            new Isolation(node, task, KernelSettings.getDefaultInstance()).check(spec);
            node.runtime().check(image, spec);
        } catch (RuntimeException e) {
            result.setProblem(String.valueOf(TaskFailure.of(e).getMessage()));
        }
        return result.build();
    }

    private ImageHandle pull(
            String revisionId, String image, ContainerSpec spec, BiConsumer<ImageReference, ImageHandle> pulled)
            throws InterruptedException {
        var reference = ImageService.reference(image);
        var handle = pull(
                node.images().forRevision(revisionId, reference), spec.getPull().getRegistryAuth());
        pulled.accept(reference, handle);
        return handle;
    }

    private ImageHandle pull(ImageReference reference, String auth) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return Preparation.pull(node.images(), reference, auth, node.nanoClock());
            } catch (ImageFailure e) {
                if (!e.temporary() || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                var _ = new CountDownLatch(1).await(RETRY_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }
}
