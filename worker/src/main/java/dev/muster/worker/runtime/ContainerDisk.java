package dev.muster.worker.runtime;

import java.nio.file.Path;
import java.util.List;

/**
 * The overlayfs directories of a container's file system.
 *
 * @param written the directory with the container's changes
 * @param image the layers below, the uppermost first
 */
public record ContainerDisk(Path written, List<Path> image) {
    /** An empty file that every container has. */
    public static final String MARK = "/.dockerenv";

    public ContainerDisk {
        image = List.copyOf(image);
    }

    /**
     * The size of a container's file system.
     *
     * @param writtenBytes the size of the container's changes
     * @param totalBytes the size including the image
     */
    public record Size(long writtenBytes, long totalBytes) {}
}
