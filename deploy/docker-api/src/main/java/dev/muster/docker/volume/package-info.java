/**
 * Docker's routes for the volumes of this node.
 *
 * <p>May depend on {@code request} and the worker. Start reading at {@code DockerVolumes}.
 */
@NullMarked
package dev.muster.docker.volume;

import org.jspecify.annotations.NullMarked;
