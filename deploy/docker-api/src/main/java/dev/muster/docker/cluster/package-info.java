/**
 * Docker's routes for the swarm and its objects, and its events. Each route makes the same call as the {@code muster}
 * command, and has no logic of its own.
 *
 * <p>May depend on {@code request}, {@code form} and the manager. Start reading at {@code ClusterRoutes}.
 */
@NullMarked
package dev.muster.docker.cluster;

import org.jspecify.annotations.NullMarked;
