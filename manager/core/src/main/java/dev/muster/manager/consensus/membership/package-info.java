/**
 * Decides which nodes are managers. A node with a manager's certificate asks to join the Raft group
 * ({@link dev.muster.manager.consensus.membership.MembershipEndpoint}): the request is written into its node object, and the
 * leader makes the Raft group match the node objects, one member at a time
 * ({@link dev.muster.manager.consensus.membership.MembershipPlan} decides, {@link dev.muster.manager.consensus.membership.MembershipUpdater}
 * does it); a demoted manager leaves the group before it loses its role. The leader also records in the state which
 * managers are reachable ({@link dev.muster.manager.consensus.membership.ManagerStatuses}).
 *
 * <p>May depend on {@code state}, {@code loop}, {@code write}, {@code dev.muster.api}, {@code dev.muster.pki}, gRPC and
 * Netty; Raft itself is behind {@link dev.muster.manager.consensus.membership.RaftGroup}. Start reading at
 * {@link dev.muster.manager.consensus.membership.MembershipPlan}.
 */
@NullMarked
package dev.muster.manager.consensus.membership;

import org.jspecify.annotations.NullMarked;
