/**
 * Relays containers' logs from their nodes to the clients that request them. Agents are told what to send, and their
 * lines are forwarded as fast as the reader takes them. Stores nothing.
 *
 * <p>May depend on {@code state} and {@code loop}. Start reading at {@link dev.muster.manager.node.logs.LogBroker}.
 */
@NullMarked
package dev.muster.manager.node.logs;

import org.jspecify.annotations.NullMarked;
