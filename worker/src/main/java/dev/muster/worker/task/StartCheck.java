package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Driver;
import dev.muster.api.KernelSettings;
import dev.muster.api.Task;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.runtime.ImageHandle;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether a service's container could start on this node, before the one on another node is stopped for it. It
 * gets the images, and makes nothing else. Any thread.
 */
public record StartCheck(NodeServices node) {
    /** The pause after a failure of the registry that may pass. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

    private static final int MAX_ATTEMPTS = 3;

    /** Why it could not; empty if nothing speaks against it. */
    public Optional<String> obstacle(ContainerSpec spec) throws InterruptedException {
        try {
            var image = pull(spec.getImage(), spec);
            for (var step : spec.getHooks().getPreStartList()) {
                if (!step.getImage().isEmpty()) {
                    pull(step.getImage(), spec);
                }
            }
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
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(TaskFailure.of(e).getMessage()));
        }
    }

    private ImageHandle pull(String image, ContainerSpec spec) throws InterruptedException {
        var auth = spec.getPull().getRegistryAuth();
        for (int attempt = 1; ; attempt++) {
            try {
                return Preparation.pull(node.images(), ImageService.reference(image), auth, node.nanoClock());
            } catch (ImageFailure e) {
                if (!e.temporary() || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                var _ = new CountDownLatch(1).await(RETRY_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }
}
