/**
 * What this node does to its host's Docker while services move from a Docker Swarm, or back. It keeps no state: each call
 * looks at Docker and at the disk, so it can be repeated after a crash. May use {@code storage}, {@code volume},
 * {@code image} and {@code task}, but not the agent. Start at {@link dev.muster.worker.migration.HostDocker}.
 */
@NullMarked
package dev.muster.worker.migration;

import org.jspecify.annotations.NullMarked;
