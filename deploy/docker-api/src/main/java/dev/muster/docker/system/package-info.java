/**
 * Docker's routes that describe the daemon and its host: ping, version, info, disk usage.
 *
 * <p>May depend on the other packages of Docker's API. Start reading at {@code DockerSystem}.
 */
@NullMarked
package dev.muster.docker.system;

import org.jspecify.annotations.NullMarked;
