package dev.muster.worker.image.local;

import dev.muster.host.SizeText;
import dev.muster.worker.image.ImageFailure;
import java.nio.file.Path;

/** The disk space that the making of images leaves to containers and to the cluster's state. */
public record DiskReserve(Path directory, long bytes) {
    public DiskReserve(Path directory) {
        this(directory, 2L << 30);
    }

    public long freeBytes() {
        return directory.toFile().getUsableSpace();
    }

    /** Fails unless so many more bytes can be written. */
    public void require(long moreBytes) {
        if (freeBytes() - moreBytes < bytes) {
            throw new ImageFailure(
                    ImageFailure.Kind.LOCAL,
                    "the disk of " + directory + " would have less than " + SizeText.of(bytes)
                            + " left. Free some space with `muster system prune`");
        }
    }
}
