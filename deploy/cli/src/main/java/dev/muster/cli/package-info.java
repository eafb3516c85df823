/**
 * The {@code muster} command. {@link dev.muster.cli.MusterMain} names the real streams, clock and environment;
 * {@link dev.muster.cli.Muster} lists the commands. A command is a value with flags and an action ({@code command});
 * actions are in a package per group ({@code swarm}, {@code node}, {@code service}, {@code stack}, {@code object},
 * {@code network}, {@code system}), talk to the daemon through {@code transport} and print through {@code output}.
 * A group may use these shared packages, and other groups, as long as there is no cycle ({@code ArchitectureTest}).
 *
 * <p>The design aims at a fast start: there is no gRPC and no Netty, and a command's flags are modelled only when it is
 * called.
 */
@NullMarked
package dev.muster.cli;

import org.jspecify.annotations.NullMarked;
