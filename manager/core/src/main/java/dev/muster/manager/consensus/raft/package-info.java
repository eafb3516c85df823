/**
 * The replicated log, by Apache Ratis. {@link dev.muster.manager.consensus.raft.RaftNode} is this manager's member of the group;
 * {@link dev.muster.manager.consensus.raft.ProposalQueue} groups what is proposed into entries;
 * {@link dev.muster.manager.consensus.raft.ClusterStateMachine} applies entries through the reducer and writes snapshots. What
 * reaches the disk is sealed under the keys of {@link dev.muster.manager.consensus.raft.KeyRing}. The work-arounds for
 * Ratis' faults are in {@code ratis}, and the layout of the files is in {@code disk}.
 *
 * <p>May depend on {@code dev.muster.manager.state}, {@code dev.muster.api}, {@code dev.muster.pki} and Ratis. Only the
 * composition root sees this package. Start reading at {@link dev.muster.manager.consensus.raft.RaftNode}.
 */
@NullMarked
package dev.muster.manager.consensus.raft;

import org.jspecify.annotations.NullMarked;
