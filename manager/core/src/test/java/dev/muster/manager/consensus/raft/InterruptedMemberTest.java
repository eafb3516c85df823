package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.consensus.raft.TestManagers.Manager;
import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that was interrupted while it received a snapshot, or that Ratis has closed. */
@Timeout(120)
@Tag("slow")
@Tag("group.raft")
class InterruptedMemberTest {
    @TempDir
    private Path directory;

    @AutoClose
    private TestManagers managers;

    private Manager first;
    private int written;

    @BeforeEach
    void start() {
        managers = new TestManagers(directory, 1000);
        first = managers.startLeading("n1");
    }

    private Path group(String id) {
        return GroupDirectories.group(managers.home(id), TestManagers.CLUSTER, 0);
    }

    private void write(int configs) {
        for (int count = 0; count < configs; count++) {
            assertThat(first.raft()
                            .propose(TestManagers.create("c" + written++, 10))
                            .accepted())
                    .isTrue();
        }
    }

    private Path brokenTransfer() throws IOException {
        var transfer = Files.createDirectories(group("n2").resolve("tmp/snapshot-broken"));
        Files.write(transfer.resolve("snapshot.1_5000"), new byte[10]);
        return transfer;
    }

    @Test
    void brokenTransfersAreDeletedAndAnInstallationThatWasHalfDoneIsUndone() throws IOException {
        write(110);
        var second = managers.startJoining("n2", first);
        var broken = brokenTransfer();
        first.raft().group().add(TestManagers.member("n2"), managers.address("n2"));
        assertThat(broken).as("after a new transfer").doesNotExist();
        managers.stop(second);

        brokenTransfer();
        Files.move(group("n2").resolve("sm"), group("n2").resolve("sm.tmp20260101_000000_000"));
        var again = managers.resume("n2");

        assertThat(broken).as("after a start").doesNotExist();
        await("n2 has the state", () -> again.states().current().configs().size() == written);
    }

    @Test
    void aMemberThatHasInstalledASnapshotAndNotDeletedItsOldLogGoesOn() throws IOException {
        managers.add("n2", first);
        managers.add("n3", first);
        write(3);
        managers.stop(managers.running("n2"));
        write(110);
        managers.add("n4", first);
        var snapshot = SnapshotStorage.newestIn(GroupDirectories.snapshots(group("n1")))
                .orElseThrow();
        Files.copy(snapshot, GroupDirectories.snapshots(group("n2")).resolve(snapshot.getFileName()));

        var again = managers.resume("n2");
        write(3);

        await("n2 has the state", () -> again.states().current().configs().size() == written);
        assertThat(again.failures()).isEmpty();
    }

    @Test
    void aMemberThatRatisClosesIsReportedAndStartsAgain() throws Exception {
        var second = managers.startJoining("n2", first);
        var segment = GroupDirectories.log(group("n2")).resolve("log_inprogress_0");
        try (var leader = RaftCaller.of(managers, "n2")) {
            var appends = leader.appends();
            appends.send(RaftCaller.entries("n2", 1, 0, 2)).answer();
            Files.move(segment, directory.resolve("away"));
            // A new term closes the segment.
            appends.send(RaftCaller.entries("n2", 2, 3, 3)
                    .setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(2)));
            await("it is reported", () -> !second.failures().isEmpty());
        }
        assertThat(second.failures().getFirst())
                .isInstanceOfSatisfying(
                        RaftException.class,
                        failure -> assertThat(failure.temporary()).isTrue());

        managers.stop(second);
        Files.move(directory.resolve("away"), segment);
        assertThat(managers.resume("n2").raft().log().storedIndex()).isEqualTo(2);
    }
}
