/**
 * Images in containerd: blobs, unpacked layers, and the records and leases that protect them from garbage collection.
 * May depend on {@code format}. Start reading at {@code ImageIntake}, which stores an image from any source.
 */
@NullMarked
package dev.muster.worker.image.store;

import org.jspecify.annotations.NullMarked;
