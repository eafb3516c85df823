/**
 * Conversations between nodes over gRPC, for threads that block: {@link dev.muster.wire.GrpcConversation}. Depends on {@code
 * dev.muster.rpc} and gRPC only.
 */
@NullMarked
package dev.muster.wire;

import org.jspecify.annotations.NullMarked;
