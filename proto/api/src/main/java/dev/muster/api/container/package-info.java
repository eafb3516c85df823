/**
 * The rules for a container's spec that hold on every node. Nodes apply them, and managers use them to refuse specs
 * that no node could run. Checks that depend on a node's kernel, files or images are left to the node.
 *
 * <p>A rule returns the problem as a message for the user. A rule that returns a value throws
 * {@link java.lang.IllegalArgumentException} with that message instead. May depend on {@code dev.muster.api} only.
 * Pure. Start reading at {@link dev.muster.api.container.ContainerRules}.
 */
@NullMarked
package dev.muster.api.container;

import org.jspecify.annotations.NullMarked;
