/**
 * Turns an image reference into an unpacked file system that containers are made from. This package has the boundary
 * that the rest of the worker uses, {@link dev.muster.worker.image.ImageService}, and the values that all its parts
 * share.
 *
 * Each part uses only those before it: {@code format} (an image's documents), {@code registry} (the client for
 * registries), {@code signature}, {@code store} (containerd), {@code pull}, {@code archive}, and {@code local}, which
 * implements the boundary. They may depend on {@code lock}, {@code mount}, {@code runtime} and {@code
 * runtime.containerd}. Start reading at {@code ImageService}, then {@code ImageReference}.
 */
@NullMarked
package dev.muster.worker.image;

import org.jspecify.annotations.NullMarked;
