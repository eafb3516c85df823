package dev.muster.manager.monitoring.metrics;

import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.query.ImageHealth;
import dev.muster.metrics.Families;

/** Metrics of shared images. A cluster without any has none. Pure. */
public final class ImageMetrics {
    private ImageMetrics() {}

    public static void add(ClusterState state, Families to) {
        int images = SharedImages.all(state).size();
        if (images == 0) {
            return;
        }
        var problems = ImageHealth.problems(state);
        to.gauge("muster_shared_images", "Images that the cluster stores itself")
                .add(images);
        to.gauge("muster_shared_images_bytes", "Size of all shared images, with each layer counted once")
                .add(ImageHealth.bytes(SharedImages.all(state)));
        to.gauge(
                        "muster_shared_images_at_risk",
                        "Shared images in use that are on fewer than a majority of the managers")
                .add(problems.size());
        to.gauge("muster_shared_images_unavailable", "Shared images in use that are on no manager that is up")
                .add(problems.stream().filter(ImageHealth::isUnavailable).count());
    }
}
