/**
 * The calls for nodes and for the cluster itself.
 *
 * <p>Start reading at {@code Nodes}.
 */
@NullMarked
package dev.muster.manager.control.node;

import org.jspecify.annotations.NullMarked;
