/**
 * {@code muster secret …} and {@code muster config …}: {@link dev.muster.cli.object.PayloadCommands} has the commands
 * of both, and makes its calls through a {@link dev.muster.cli.object.PayloadKind}.
 */
@NullMarked
package dev.muster.cli.object;

import org.jspecify.annotations.NullMarked;
