package dev.muster.worker;

import dev.muster.worker.image.local.UserImage;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.volume.Volume;
import java.util.List;

/**
 * A node's disk usage.
 *
 * @param layersBytes the size of all images together; shared layers count once
 */
public record DiskUse(long layersBytes, List<Image> images, List<Container> containers, List<VolumeUse> volumes) {
    /**
     * An image.
     *
     * @param sharedBytes the size of the layers that it shares with other images
     * @param containers how many containers on this node use it
     */
    public record Image(UserImage image, long sharedBytes, int containers) {}

    /**
     * A container.
     *
     * @param bytes the size of the files that it has written, without its image and volumes
     */
    public record Container(ContainerSummary summary, long bytes) {}

    /**
     * A volume.
     *
     * @param bytes -1 if unknown: the volume is not stored on this disk, or has too many files to count
     * @param users how many tasks use it
     */
    public record VolumeUse(Volume volume, long bytes, int users) {}
}
