/**
 * Downloads the parts of an image, from a registry ({@code RegistrySource}) or, for a shared image, from other nodes
 * ({@code SharedSource}). {@code LayerCache} passes shared layers on. May depend on {@code format}, {@code registry}
 * and {@code store}. Start reading at {@code RegistrySource}.
 */
@NullMarked
package dev.muster.worker.image.pull;

import org.jspecify.annotations.NullMarked;
