/**
 * Named daemons (contexts): {@code muster context …}, and how a command finds its daemon. Start with
 * {@link dev.muster.cli.context.DaemonChoice}. {@link dev.muster.cli.context.ContextStore} shares its files with
 * Docker's client.
 */
@NullMarked
package dev.muster.cli.context;

import org.jspecify.annotations.NullMarked;
