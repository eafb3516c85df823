/**
 * The calls for networks.
 *
 * <p>Start reading at {@code Networks}.
 */
@NullMarked
package dev.muster.manager.control.network;

import org.jspecify.annotations.NullMarked;
