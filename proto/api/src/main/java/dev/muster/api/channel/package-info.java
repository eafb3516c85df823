/**
 * The calls that managers make to nodes: their declarations ({@link dev.muster.api.channel.NodeCall}), and the channel
 * that carries them ({@link dev.muster.api.channel.NodeChannel}). To add a call, declare it, and give it a handler in the
 * worker's {@code Agent}.
 *
 * <p>May depend on the messages and {@code dev.muster.rpc}. Start reading at {@code NodeCall}.
 */
@NullMarked
package dev.muster.api.channel;

import org.jspecify.annotations.NullMarked;
