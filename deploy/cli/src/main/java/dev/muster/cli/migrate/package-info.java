/**
 * {@code muster migrate}: moves services from a Docker Swarm to the cluster, and back. The leader does the work; these commands show its plan, ask, start it and watch it. Start reading at {@code MigrateCommands}.
 */
@NullMarked
package dev.muster.cli.migrate;

import org.jspecify.annotations.NullMarked;
