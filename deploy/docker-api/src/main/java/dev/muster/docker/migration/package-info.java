/**
 * Reads the objects of a real Docker Swarm, for a migration. May use {@code form} and the worker's client of Docker.
 * Start at {@link dev.muster.docker.migration.SwarmReader}.
 */
@NullMarked
package dev.muster.docker.migration;

import org.jspecify.annotations.NullMarked;
