/**
 * The calls for nodes and for the cluster itself.
 *
 * <p>May depend on {@code control.request}, {@code state}, {@code settings}, {@code trust},
 * {@code dev.muster.api.check} and {@code dev.muster.pki}. Start reading at {@code Nodes}.
 */
@NullMarked
package dev.muster.manager.control.node;

import org.jspecify.annotations.NullMarked;
