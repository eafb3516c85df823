/**
 * {@code muster stack …}: {@link dev.muster.cli.stack.StackCommands} lists the commands,
 * {@link dev.muster.cli.stack.StackDeploy} reads stack files and applies them.
 */
@NullMarked
package dev.muster.cli.stack;

import org.jspecify.annotations.NullMarked;
