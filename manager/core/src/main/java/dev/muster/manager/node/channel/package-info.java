/**
 * Carries calls to nodes, without looking into them. {@link dev.muster.manager.node.channel.CallRouter} sends a call to the
 * leader, where {@link dev.muster.manager.node.channel.ChannelEndpoint} connects it with its node. Before that,
 * {@code control} has checked the user and found the node. The reasons are in {@code manager/docs/node-channel.md}.
 *
 * <p>May depend on {@code state}, {@code peer}, {@code dev.muster.api}, {@code dev.muster.wire} and gRPC.
 */
@NullMarked
package dev.muster.manager.node.channel;

import org.jspecify.annotations.NullMarked;
