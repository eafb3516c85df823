/**
 * Docker's routes for the images of this node, and for registries.
 *
 * <p>May depend on {@code request}, {@code volume} and the worker. Start reading at {@code DockerImages}.
 */
@NullMarked
package dev.muster.docker.image;

import org.jspecify.annotations.NullMarked;
