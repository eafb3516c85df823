/**
 * Converts what earlier releases have stored, so that all other code knows only today's form:
 * {@link dev.muster.node.upgrade.StateConversions} lists the steps for the cluster's state, and
 * {@link dev.muster.node.upgrade.NodeFiles} converts a node's own files at its start.
 *
 * <p>May depend on the manager's state, the worker and the overlay network. Start reading at those two classes.
 */
@NullMarked
package dev.muster.node.upgrade;

import org.jspecify.annotations.NullMarked;
