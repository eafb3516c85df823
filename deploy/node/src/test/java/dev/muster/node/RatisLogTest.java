package dev.muster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.manager.consensus.raft.ratis.NotReadyFilter;
import dev.muster.manager.consensus.raft.ratis.RatisExit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What plain Ratis writes to the daemon's log. In the manager's module, Ratis has no logger. */
@Timeout(120)
@Tag("slow")
class RatisLogTest {
    private final Logger logger = Logger.getLogger(RaftServer.Division.class.getName());

    @Test
    void aMessageToAMemberThatIsClosedBeforeItsPortLogsNoError(@TempDir Path directory) throws IOException {
        RatisExit.forbid();
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        var group = RaftGroupId.randomId();
        try (var server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("n1"))
                .setGroup(RaftGroup.valueOf(group))
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setProperties(properties)
                .setStateMachine(new BaseStateMachine())
                .build()) {
            server.start();
            server.getDivision(group).close();

            logger.setFilter(null);
            assertThat(loggedForAMessage(server, group)).as("the fault").containsExactly(Level.SEVERE);
            NotReadyFilter.install();
            assertThat(loggedForAMessage(server, group)).isEmpty();
        }
    }

    private List<Level> loggedForAMessage(RaftServer server, RaftGroupId group) {
        var logged = new CopyOnWriteArrayList<Level>();
        var handler = new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord event) {
                logged.add(event.getLevel());
            }
        };
        var request = AppendEntriesRequestProto.newBuilder();
        request.getServerRequestBuilder()
                .setRequestorId(RaftPeerId.valueOf("n2").toByteString())
                .getRaftGroupIdBuilder()
                .setId(group.toByteString());
        logger.addHandler(handler);
        try {
            assertThatThrownBy(() -> server.appendEntries(request.build())).isInstanceOf(ServerNotReadyException.class);
        } finally {
            logger.removeHandler(handler);
        }
        return logged;
    }
}
