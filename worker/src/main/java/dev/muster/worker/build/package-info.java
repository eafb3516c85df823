/**
 * Builds images on this node with buildah. The daemon provides the base images and the network, so buildah sees
 * neither registries nor credentials.
 *
 * <p>May depend on the worker's other packages; none depends on it. Start reading at {@code Builds}.
 */
@NullMarked
package dev.muster.worker.build;

import org.jspecify.annotations.NullMarked;
