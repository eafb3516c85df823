package dev.muster.manager.consensus.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftMetaTest {
    @Test
    void emptyFilesOfVoteAndMembersAreRestored(@TempDir Path group) throws IOException {
        var log = Files.createDirectory(GroupDirectories.log(group));
        var vote = Files.createFile(log.resolve("raft-meta"));
        var membersFile = Files.createFile(log.resolve("raft-meta.conf"));
        var members = RaftConfigurationProto.newBuilder()
                .addPeers(RaftPeerProto.newBuilder().setAddress("10.0.0.1:2378"))
                .build();
        new MembersCopy(group).changed(7, 20, members);

        RaftMeta.repair(group, "n1.log", 7);

        assertThat(vote).hasContent("term=1000007\nvotedFor=n1.log\n");
        assertThat(LogEntryProto.parseFrom(Files.readAllBytes(membersFile)).getConfigurationEntry())
                .isEqualTo(members);
    }
}
