package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.PullProgress;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Pulls the images of updates that come to this node next. Each image is tried once, on a thread of its own. A failure
 * does not matter: the task that needs the image tries again, and reports it. Thread-safe.
 */
final class PullAhead {
    private static final Logger LOG = System.getLogger(PullAhead.class.getName());

    private final ImageService images;
    private final Map<String, Thread> pulls = new HashMap<>();

    PullAhead(ImageService images) {
        this.images = images;
    }

    /** Pulls the images of these containers, and abandons all other pulls. */
    synchronized void only(Collection<ContainerSpec> wanted) {
        var names = wanted.stream().map(ContainerSpec::getImage).collect(Collectors.toSet());
        pulls.forEach((name, thread) -> {
            if (!names.contains(name)) {
                thread.interrupt();
            }
        });
        pulls.keySet().retainAll(names);
        for (var spec : wanted) {
            pulls.computeIfAbsent(
                    spec.getImage(), _ -> Thread.ofVirtual().name("pull-ahead").start(() -> pull(spec)));
        }
    }

    private void pull(ContainerSpec spec) {
        try {
            images.ensure(
                    ImageService.reference(spec.getImage()), spec.getPull().getRegistryAuth(), PullProgress.ignored());
        } catch (InterruptedException | RuntimeException e) {
            LOG.log(Level.DEBUG, "image {0} was not pre-pulled: {1}", spec.getImage(), e.getMessage());
        }
    }
}
