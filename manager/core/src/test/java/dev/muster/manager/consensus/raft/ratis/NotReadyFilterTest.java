package dev.muster.manager.consensus.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;

class NotReadyFilterTest {
    @Test
    void aMessageToAMemberThatStopsIsNoErrorAndOtherFailuresAre() {
        NotReadyFilter.install();

        assertThat(isLogged(new ServerNotReadyException("current state is CLOSING")))
                .isFalse();
        assertThat(isLogged(new IOException("No space left on device"))).isTrue();
        assertThat(isLogged(new IllegalStateException("gap between entries"))).isTrue();
        assertThat(isLogged(null)).isTrue();
    }

    private static boolean isLogged(Throwable cause) {
        var event = new LogRecord(Level.SEVERE, "Failed appendEntries*");
        event.setThrown(cause);
        return Logger.getLogger(RaftServer.Division.class.getName()).getFilter().isLoggable(event);
    }
}
