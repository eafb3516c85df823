/**
 * {@code muster swarm …}: {@link dev.muster.cli.swarm.SwarmCommands} lists the commands.
 */
@NullMarked
package dev.muster.cli.swarm;

import org.jspecify.annotations.NullMarked;
