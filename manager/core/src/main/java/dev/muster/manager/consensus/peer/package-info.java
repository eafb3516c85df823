/**
 * Lets a manager that is not the leader serve users. Its proposals are forwarded to the leader, which returns the
 * outcome ({@link dev.muster.manager.consensus.peer.LeaderProposer}, answered by
 * {@link dev.muster.manager.consensus.peer.ProposalsEndpoint}). Its reads are as current as the leader's state
 * ({@link dev.muster.manager.consensus.peer.LinearizableReads}). Logs are read at the leader, where agents send them
 * ({@link dev.muster.manager.consensus.peer.LeaderLogs}). Calls wait during a change of leader, so that users see a delay and no
 * error.
 *
 * <p>May depend on {@code state}, {@code usage}, {@code dev.muster.api}, {@code dev.muster.pki} and gRPC. Start reading
 * at {@link dev.muster.manager.consensus.peer.LeaderProposer}.
 */
@NullMarked
package dev.muster.manager.consensus.peer;

import org.jspecify.annotations.NullMarked;
