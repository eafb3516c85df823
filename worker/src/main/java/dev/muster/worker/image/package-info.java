/**
 * Turns an image reference into an unpacked file system that containers are made from.
 * {@link dev.muster.worker.image.ImageService} is the boundary that the rest of the worker uses;
 * {@code ContainerdImages} is its real implementation: it asks registries ({@code RegistryClient}, configured by
 * {@code RegistryHosts}), streams blobs into containerd's content store and has it unpack the layers.
 * Shared images come from other nodes instead ({@code SharedSource}), and {@code LayerCache} passes them on.
 * {@code DigestResolver} resolves tags to digests for managers.
 *
 * <p>Credentials reach only the image's own registry. May depend on {@code lock}, {@code mount}, {@code runtime} and
 * {@code runtime.containerd}. Start reading at {@code ImageService}, then {@code ImageReference}.
 */
@NullMarked
package dev.muster.worker.image;

import org.jspecify.annotations.NullMarked;
