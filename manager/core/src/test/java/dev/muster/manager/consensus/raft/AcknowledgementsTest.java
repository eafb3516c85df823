package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.consensus.raft.RaftCaller.Appends;
import dev.muster.manager.consensus.raft.TestManagers.Manager;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower acknowledges only what it has on its disk, and its leader learns of all that it has. */
@Timeout(120)
@Tag("slow")
@Tag("group.raft")
class AcknowledgementsTest {
    /** So many entries that the next request arrives while they are still being written. */
    private static final int LAST = 200;

    @TempDir
    private Path directory;

    @AutoClose
    private TestManagers managers;

    private Manager first;

    @BeforeEach
    void start() {
        managers = new TestManagers(directory, 1000);
        first = managers.startLeading("n1");
    }

    /** The whole log of a leader for n2. Nothing is committed. */
    private static AppendEntriesRequestProto.Builder entries(long term, int last) {
        return RaftCaller.entries("n2", term, 0, last);
    }

    private static AppendEntriesReplyProto success(Appends appends) throws InterruptedException {
        var reply = (AppendEntriesReplyProto) appends.answer();
        assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
        return reply;
    }

    private static void logHas(Appends appends, long term, int index) throws InterruptedException {
        var heartbeat = entries(term, -1)
                .setPreviousLog(TermIndexProto.newBuilder().setTerm(term).setIndex(index));
        assertThat(success(appends.send(heartbeat)).getNextIndex()).isEqualTo(index + 1);
    }

    /** A leader repeats entries after each refused heartbeat, together with those that have come since. */
    @Test
    void aRepeatedRequestWithOneMoreEntryStoresThatEntry() throws InterruptedException {
        managers.startJoining("n2", first);
        try (var leader = RaftCaller.of(managers, "n2")) {
            var appends = leader.appends().send(entries(1, LAST)).send(entries(1, LAST + 1));

            assertThat(success(appends).getMatchIndex()).isEqualTo(LAST);
            assertThat(success(appends).getMatchIndex()).isEqualTo(LAST + 1);
            logHas(appends, 1, LAST + 1);
        }
    }

    @Test
    void entriesOfALaterTermReplaceThoseThatAreStillBeingWritten() throws InterruptedException {
        managers.startJoining("n2", first);
        try (var leader = RaftCaller.of(managers, "n2")) {
            var appends = leader.appends().send(entries(1, LAST)).send(entries(2, 3));

            success(appends);
            assertThat(success(appends).getMatchIndex()).isEqualTo(3);
            logHas(appends, 2, 3);
        }
    }

    @Test
    void entriesThatComeAgainOnANewStreamAreAcknowledgedOnlyAsFarAsTheyAreStored() throws InterruptedException {
        var log = managers.startJoining("n2", first).raft().log();
        try (var leader = RaftCaller.of(managers, "n2")) {
            var again = leader.appends();
            success(again.send(entries(1, -1)));
            leader.appends().send(entries(1, LAST));
            await("n2 writes", () -> log.storedIndex() >= 0);

            var answer = again.send(entries(1, LAST)).answer();
            // The member ends the stream while it still puts the first request into its queue. A leader then retries.
            while (answer instanceof Status.Code) {
                answer = leader.appends().send(entries(1, LAST)).answer();
            }

            long stored = log.storedIndex();
            assertThat(answer).isInstanceOfSatisfying(AppendEntriesReplyProto.class, reply -> {
                assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
                assertThat(reply.getMatchIndex()).isBetween(0L, stored);
            });
        }
    }

    @Test
    void anEntryIsCommittedAlthoughItsAcknowledgementWasLost() throws IOException {
        try (var proxy = new StallingProxy(managers.port("n2"))) {
            managers.reachedThrough("n2", proxy);
            var log = managers.add("n2", first).raft().log();
            await(
                    "n2 has the log",
                    () -> log.storedIndex() == first.raft().log().storedIndex());
            long before = log.storedIndex();

            proxy.dropAnswers();
            Thread.startVirtualThread(() -> first.raft().propose(TestManagers.create("c1", 10)));
            await("n2 has the entry", () -> log.storedIndex() > before && proxy.dropped());
            proxy.cut();

            await("it is committed", () -> first.states().current().config("c1").isPresent());
        }
    }
}
