package dev.muster.manager.raft.ratis;

import java.io.IOException;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Reports a member that Ratis has closed by itself. Ratis does that after an unexpected error while it writes or applies
 * the log, tells nobody, and keeps the port open. It also closes a member that has left the group, which is no failure.
 * One thread, which ends before Muster closes the member.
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
}
