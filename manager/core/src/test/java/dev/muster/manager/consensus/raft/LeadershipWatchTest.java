package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ChangeSet;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Leadership;
import dev.muster.manager.state.proposal.LeadershipListener;
import dev.muster.manager.state.proposal.Proposer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LeadershipWatchTest {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final AtomicLong leading = new AtomicLong();
    private final AtomicInteger failures = new AtomicInteger();

    @AutoClose
    private final LeadershipWatch watch = new LeadershipWatch();

    private final LeadershipListener listener = new LeadershipListener() {
        @Override
        public void leadershipBegan(Leadership leadership) {
            if (failures.getAndDecrement() > 0) {
                throw new IllegalStateException("failed on purpose");
            }
            events.add("began " + leadership.term());
        }

        @Override
        public void leadershipEnded(Leadership leadership) {
            events.add("ended " + leadership.term());
        }
    };

    @Test
    void tellsOfEachLeadershipOnceInTurn() {
        start();
        leading.set(1);
        watch.changed();
        watch.changed();
        await("the first", () -> events.contains("began 1"));
        leading.set(4);
        watch.changed();
        await("the second", () -> events.contains("began 4"));
        leading.set(0);
        watch.changed();
        await("the end", () -> events.contains("ended 4"));
        assertThat(events)
                .containsExactly(
                        "opened 1", "began 1", "closed", "ended 1", "opened 4", "began 4", "closed", "ended 4");
    }

    @Test
    void noticesByItselfWhatNobodyTells() {
        start();
        leading.set(1);
        await("the beginning", () -> events.contains("began 1"));
        leading.set(0);
        await("the end", () -> events.contains("ended 1"));
    }

    @Test
    void closingEndsAnOpenLeadershipBeforeItReturns() {
        start();
        leading.set(3);
        watch.changed();
        await("the beginning", () -> events.contains("began 3"));
        watch.close();
        assertThat(events).last().isEqualTo("ended 3");
    }

    @Test
    void aLeadershipThatCannotBeginIsTriedAgain() {
        failures.set(1);
        start();
        leading.set(2);
        watch.changed();
        await("the beginning", () -> events.contains("began 2"));
        assertThat(events).containsExactly("opened 2", "closed", "opened 2", "began 2");
    }

    private void start() {
        watch.start(
                leading::get,
                new LeadershipWatch.Proposals() {
                    @Override
                    public Leadership open(long term) {
                        events.add("opened " + term);
                        return new Leadership(term, new Proposer() {
                            @Override
                            public List<ProposalResult> propose(List<ChangeSet> changeSets) {
                                return List.of();
                            }

                            @Override
                            public ClusterState read() {
                                return ClusterState.EMPTY;
                            }
                        });
                    }

                    @Override
                    public void close() {
                        events.add("closed");
                    }
                },
                listener);
    }
}
