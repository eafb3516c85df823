package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.manager.consensus.raft.TestManagers.Manager;
import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What follower n2 has answered is on its block device. Killing a process cannot show this: it loses no unsynced byte. */
@Timeout(180)
@Tag("kernel")
@Tag("group.raft")
class PowerCutTest {
    private static final int MAX_COPIES = 40;

    @TempDir
    private Path directory;

    private TestManagers managers;
    private Manager first;
    private LoopDisk disk;

    @BeforeEach
    void start() {
        assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "needs root and loop devices");
        managers = new TestManagers(directory, 1000);
        disk = new LoopDisk(directory, managers.home("n2"));
        first = managers.startLeading("n1");
    }

    @AfterEach
    void stop() {
        if (disk != null) {
            managers.close();
            disk.close();
        }
    }

    private Path group() {
        return GroupDirectories.group(managers.home("n2"), TestManagers.CLUSTER, 0);
    }

    private void write(int from, int to) {
        for (int number = from; number < to; number++) {
            assertThat(first.raft()
                            .propose(TestManagers.create("c" + number, 100))
                            .accepted())
                    .isTrue();
        }
    }

    @Test
    void aManagerThatJoinsStartsFromItsDiskOfAnyMomentWithAllThatItAcknowledged() throws Exception {
        // So many entries that the new member gets a snapshot.
        write(0, 110);
        var second = managers.startJoining("n2", first);
        var acknowledged = new AtomicLong();
        var joining = new FutureTask<>(() -> {
            first.raft().group().add(TestManagers.member("n2"), managers.address("n2"));
            for (int number = 110; number < 113; number++) {
                write(number, number + 1);
                acknowledged.set(number + 1);
            }
            return true;
        });
        Thread.startVirtualThread(joining);
        await("the transfer begins", () -> second.raft().leader().isPresent());
        var promised = new ArrayList<Long>();
        for (boolean last = false; !last; ) {
            last = (joining.isDone() || promised.size() == MAX_COPIES) && joining.get();
            promised.add(acknowledged.get());
            disk.copy("copy" + promised.size());
        }
        long term = first.raft().term();
        assertThat(SnapshotStorage.newestIn(GroupDirectories.snapshots(group())))
                .isPresent();
        managers.close();

        var started = new HashSet<List<String>>();
        for (int copy = 1; copy <= promised.size(); copy++) {
            disk.boot("copy" + copy);
            var files = files();
            var found = StateOnDisk.read(managers.home("n2"), TestManagers.CLUSTER, 0, first.keys());
            assertThat((long) found.state().configs().size())
                    .as("%s", files)
                    .isGreaterThanOrEqualTo(promised.get(copy - 1));
            if (started.add(files)) {
                takesTheNextEntry(found.state().configs().isEmpty() ? -1 : found.index(), term);
            }
        }
    }

    private List<String> files() throws IOException {
        try (var paths = Files.walk(group())) {
            return paths.map(path -> group().relativize(path).toString())
                    .sorted()
                    .toList();
        }
    }

    private void takesTheNextEntry(long index, long term) throws InterruptedException {
        var member = managers.resume("n2");
        try (var leader = RaftCaller.of(managers, "n2")) {
            var request = RaftCaller.entries("n2", term + 10, index + 1, index + 1);
            if (index >= 0) {
                request.setPreviousLog(TermIndexProto.newBuilder().setTerm(term).setIndex(index));
            }
            assertThat(matchIndex(leader.appends().send(request).answer())).isEqualTo(index + 1);
        }
        assertThat(member.failures()).isEmpty();
        managers.stop(member);
    }

    private static long matchIndex(Object answer) {
        assertThat(answer).isInstanceOf(AppendEntriesReplyProto.class);
        return ((AppendEntriesReplyProto) answer).getMatchIndex();
    }

    @Test
    void theTermOfALeaderAndAVoteAreOnTheDiskWhenTheyAreAnswered() throws Exception {
        var second = managers.add("n2", first);
        managers.stop(first);
        try (var other = RaftCaller.of(managers, "n2")) {
            var vote = RequestVoteRequestProto.newBuilder()
                    .setServerRequest(RaftCaller.request("n2").getServerRequest().toBuilder()
                            .setRequestorId(RaftCaller.id("n1")))
                    .setCandidateTerm(50)
                    .setCandidateLastEntry(
                            TermIndexProto.newBuilder().setTerm(49).setIndex(1000))
                    .build();
            var calls = RaftServerProtocolServiceGrpc.newBlockingStub(other.connection());
            await("n2 votes", () -> calls.requestVote(vote).getServerReply().getSuccess());
            disk.copy("voted");
            other.appends().send(RaftCaller.entries("n2", 60, 0, -1)).answer();
            disk.copy("followed");
        }
        managers.stop(second);

        var meta = GroupDirectories.log(group()).resolve("raft-meta");
        disk.boot("voted");
        assertThat(meta).content().contains("term=50", "votedFor=n1");
        disk.boot("followed");
        assertThat(meta).content().contains("term=60");
    }

    @Test
    void aRepeatedEntryIsNotAcknowledgedWhileTheDiskHasTheOneThatItReplaces() throws Exception {
        var log = managers.startJoining("n2", first).raft().log();
        try (var leader = RaftCaller.of(managers, "n2")) {
            var original = leader.appends();
            assertThat(matchIndex(
                            original.send(RaftCaller.entries("n2", 1, 0, 5)).answer()))
                    .isEqualTo(5);
            original.send(RaftCaller.entries("n2", 2, 0, -1)).answer();
            var replacing = RaftCaller.entries("n2", 2, 3, 4)
                    .setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(2));
            var heartbeat = RaftCaller.entries("n2", 2, 0, -1)
                    .setPreviousLog(TermIndexProto.newBuilder().setTerm(2).setIndex(4));
            try (var _ = disk.stall()) {
                original.send(replacing);
                var again = leader.appends();
                while (!(again.send(heartbeat).answer() instanceof AppendEntriesReplyProto reply
                        && reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS)) {
                    Thread.onSpinWait();
                }
                assertThat(log.storedIndex()).as("the old entries").isEqualTo(5);
                assertThat(matchIndex(again.send(replacing).answer())).isEqualTo(2);
            }
            assertThat(matchIndex(original.answer())).isEqualTo(4);
        }
    }
}
