/**
 * Docker's routes for single containers. Those of this node need no manager; a request for a container of another node
 * is relayed to it.
 *
 * <p>May depend on {@code request}, {@code form}, the worker and the manager. Start reading at {@code
 * DockerContainers}.
 */
@NullMarked
package dev.muster.docker.container;

import org.jspecify.annotations.NullMarked;
