package dev.muster.manager.consensus.raft.ratis;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Ratis' gRPC transport, extended to announce commits to followers when a caller waits for them. It sends the log with
 * {@link RepeatingAppender}. Ratis instantiates it by class name.
 *
 * <p>Fault of Ratis 3.3.0: it announces a commit only with the next entry, or half an election timeout later, so a read
 * on a follower waits that long.
 *
 * <p>It can go when Ratis announces commits at once and {@link RepeatingAppender} is gone, so that
 * {@code RatisFaultsTest.aFollowerLearnsOfEachCommitBeforeTheNextHeartbeat} passes without it.
 */
public final class AnnouncingRpc implements RpcType {
    @Override
    public String name() {
        return AnnouncingRpc.class.getName();
    }

    @Override
    public Factory newFactory(Parameters parameters) {
        return new Factory(parameters);
    }

    /**
     * The factory of one member. It tracks the appenders that send to the followers while the member leads. Any thread.
     */
    public static final class Factory extends GrpcFactory {
        /**
         * Appenders of past leaderships disappear with the next garbage collection; until then, notifying them has no
         * effect.
         */
        private final Set<LogAppender> appenders = Collections.newSetFromMap(new WeakHashMap<>());

        private Factory(Parameters parameters) {
            super(parameters);
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
            var appender = new RepeatingAppender(server, leader, follower);
            synchronized (appenders) {
                appenders.add(appender);
            }
            return appender;
        }

        /**
         * Announces the current commit index to the followers. A follower may miss it while another message is being
         * sent to it.
         */
        public void announceCommitted() {
            List<LogAppender> now;
            synchronized (appenders) {
                now = List.copyOf(appenders);
            }
            now.forEach(LogAppender::triggerHeartbeat);
        }
    }
}
