/**
 * The work-arounds for faults of Apache Ratis 3.3.0. Each class names its fault, when it can go, and its test. They
 * rely on Ratis' internals, so {@code RatisVersionTest} fails when the version changes.
 *
 * <ul>
 *   <li>Answers before the data is on the disk: {@link AcknowledgementLimit}, {@link PendingTruncations},
 *       {@link DurableAnswers}.
 *   <li>No start after a crash or a full disk: {@link LogTail}, {@link RaftMeta}, {@link MembersCopy},
 *       {@link ReceivedSnapshots}.
 *   <li>Stalls and delays: {@link RepeatingAppender}, {@link AnnouncingRpc}, {@link MemberLinks},
 *       {@link DeadLeaderCheck}, {@link FollowerRole}.
 *   <li>Stops that are silent, log false errors, hang, or end the process: {@link ClosedMemberCheck},
 *       {@link NotReadyFilter}, {@link RatisClose}, {@link RatisExit}.
 *   <li>A member that keeps its first address: {@link PeerAddresses}.
 *   <li>A port that accepts IPv6 too: {@link EventLoops}.
 *   <li>Metrics that only a global registry gets: {@link RatisMeters}.
 * </ul>
 *
 * <p>Other faults are avoided outside of this package: by the settings in {@code RaftSettings}, by {@code CallerCheck}
 * (Ratis answers messages for another member), and by {@code LeadershipCheck} (its reads accept an old confirmation).
 *
 * <p>May depend on Ratis, {@code raft.disk} and {@code dev.muster.metrics}, never on {@code raft} itself.
 */
@NullMarked
package dev.muster.manager.consensus.raft.ratis;

import org.jspecify.annotations.NullMarked;
