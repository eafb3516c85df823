/**
 * The calls for networks.
 *
 * <p>May depend on {@code control.request}, {@code state}, {@code placement}, {@code dev.muster.api.check} and
 * {@code dev.muster.rpc}. Start reading at {@code Networks}.
 */
@NullMarked
package dev.muster.manager.control.network;

import org.jspecify.annotations.NullMarked;
