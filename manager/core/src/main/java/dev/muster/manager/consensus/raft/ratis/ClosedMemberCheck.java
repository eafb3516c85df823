package dev.muster.manager.consensus.raft.ratis;

import dev.muster.host.Sleep;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Reports a member that Ratis has closed by itself, unless it has left the group. One thread, which ends before Muster
 * closes the member.
 *
 * <p>Fault of Ratis 3.3.0: after an unexpected error while it writes or applies the log, it closes the member, tells
 * nobody, and keeps the port open.
 *
 * <p>It can go when Ratis tells the state machine whenever it closes a member, so that
 * {@code InterruptedMemberTest.aMemberThatRatisClosesIsReportedAndStartsAgain} passes without it.
 */
public final class ClosedMemberCheck {
    private final RaftServer.Division division;
    private final Consumer<IOException> failed;
    private boolean wasMember;
    private boolean reported;

    public ClosedMemberCheck(RaftServer.Division division, Consumer<IOException> failed) {
        this.division = division;
        this.failed = failed;
    }

    public void run() {
        var state = division.getInfo().getLifeCycleState();
        boolean member = division.getRaftConf().getCurrentPeers().stream()
                .anyMatch(peer -> peer.getId().equals(division.getId()));
        wasMember |= member;
        boolean left = wasMember && !member;
        if ((state.isClosingOrClosed() || state == LifeCycle.State.EXCEPTION) && !left && !reported) {
            reported = true;
            failed.accept(new IOException("the member is " + state));
        }
    }

    /**
     * Waits up to ten seconds while Ratis is closing the member by itself. That takes three seconds, in which the
     * server's close returns at once, although the member's files are still locked. So an interrupt does not end
     * the wait, and is kept for the caller. Any thread.
     */
    public void awaitClosed() {
        for (int polls = 0; polls < 500 && division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSING; polls++) {
            Sleep.despiteInterrupt(Duration.ofMillis(20));
        }
    }
}
