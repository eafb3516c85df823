package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.muster.api.ChangeSet;
import dev.muster.api.Config;
import dev.muster.manager.consensus.raft.TestManagers.Manager;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ProposalResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Managers on small file systems of their own, which fill up and are emptied again. */
@Timeout(180)
@Tag("kernel")
@Tag("group.storage")
class FullDiskTest {
    private static final int CONFIG_BYTES = 900_000;

    @TempDir
    private Path directory;

    private final List<Path> disks = new ArrayList<>();
    private TestManagers managers;

    @BeforeEach
    void root() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can mount small file systems");
        managers = new TestManagers(directory, 1_000_000);
    }

    @AfterEach
    void unmount() throws Exception {
        if (managers != null) {
            managers.close();
        }
        for (var disk : disks) {
            run("umount", disk.toString());
        }
    }

    /** The manager's home is a file system of its own. */
    private Path mount(String id, int megabytes) throws Exception {
        var disk = Files.createDirectory(managers.home(id));
        run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m,mode=700", "muster-test", disk.toString());
        disks.add(disk);
        return disk;
    }

    private static void run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).inheritIO().start();
        assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
    }

    private static ChangeSet config(String id) {
        var config = Config.newBuilder().setId(id);
        config.getSpecBuilder()
                .setData(ByteString.copyFrom(new byte[CONFIG_BYTES]))
                .getAnnotationsBuilder()
                .setName(id);
        return new ChangeSetBuilder(Instant.EPOCH, "test")
                .create(config.build())
                .build();
    }

    @Test
    void nothingIsTakenUntilThereIsRoomAgainAndNothingAcknowledgedIsLost() throws Exception {
        var disk = mount("n1", 160);
        var manager = managers.startLeading("n1");
        var acknowledged = new ArrayList<String>();
        ProposalResult last = writeUntilRefused(manager, "first", acknowledged);
        assertThat(acknowledged).hasSizeGreaterThan(20);
        assertThat(last.message())
                .contains("the leader's disk is full", managers.home("n1").toString(), "MB left");
        assertThat(manager.leads()).as("it goes on to lead").isTrue();
        assertThat(manager.raft().read().configs().keySet()).containsExactlyInAnyOrderElementsOf(acknowledged);

        // Something else takes the rest, to the last byte: what was refused needed none of it.
        var filler = disk.resolve("filler");
        fill(filler);
        assertThat(disk.toFile().getUsableSpace()).isZero();
        assertThat(manager.raft().propose(config("full")).accepted()).isFalse();
        assertThat(manager.raft().read().configs()).hasSameSizeAs(acknowledged);

        // Room comes back: growing the file system is what an operator would do.
        Files.delete(filler);
        run("mount", "-o", "remount,size=260m", disk.toString());
        assertThat(manager.raft().propose(config("again")).accepted()).isTrue();
        acknowledged.add("again");
        assertThat(manager.failures()).isEmpty();

        managers.stop(manager);
        var restarted = managers.startLeading("n1");
        assertThat(restarted.raft().read().configs().keySet()).containsExactlyInAnyOrderElementsOf(acknowledged);
    }

    @Test
    void aSnapshotThatHasNoRoomIsNotStartedAndTakenWhenThereIsSome() throws Exception {
        managers = new TestManagers(directory, 60);
        var disk = mount("n1", 160);
        var manager = managers.startLeading("n1");
        var acknowledged = new ArrayList<String>();
        // More than half of what is left then, but for what a snapshot must leave.
        for (int i = 0; i < 65; i++) {
            write(manager, "config-" + i, acknowledged);
        }
        assertThat(files("n1", "snapshot.")).isEmpty();
        assertThat(manager.failures()).isEmpty();

        run("mount", "-o", "remount,size=400m", disk.toString());
        for (int i = 65; i < 75; i++) {
            write(manager, "config-" + i, acknowledged);
        }
        await(
                "a snapshot",
                () -> files("n1", "snapshot.").stream()
                        .anyMatch(file -> !file.toString().endsWith(".unfinished")));
        managers.stop(manager);
        var restarted = managers.startLeading("n1");
        assertThat(restarted.raft().read().configs().keySet()).containsExactlyInAnyOrderElementsOf(acknowledged);
    }

    private List<Path> files(String id, String begin) {
        try (var files = Files.walk(managers.home(id))) {
            return files.filter(file -> file.getFileName().toString().startsWith(begin))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** n1 leads; n3 is on a small disk. */
    private Manager startThree(int megabytes) throws Exception {
        var first = managers.startLeading("n1");
        managers.add("n2", first);
        mount("n3", megabytes);
        managers.add("n3", first);
        return first;
    }

    @Test
    void aFollowerThatIsFullToTheLastByteStopsAndGoesOnWithAllWhenThereIsRoom() throws Exception {
        var first = startThree(100);
        var third = managers.running("n3");
        var filler = managers.home("n3").resolve("filler");
        fill(filler);
        var acknowledged = new ArrayList<String>();
        while (third.failures().isEmpty()) {
            write(first, "full-" + acknowledged.size(), acknowledged);
        }
        assertThat(third.failures().getFirst())
                .hasMessageContaining("the disk of this manager is full: " + managers.home("n3"))
                .hasMessageContaining("continues automatically")
                .isInstanceOfSatisfying(
                        RaftException.class,
                        failure -> assertThat(failure.temporary()).isTrue());
        managers.stop(third);
        write(first, "without", acknowledged);

        assertThatThrownBy(() -> managers.resume("n3"))
                .as("a start on a full disk")
                .isInstanceOfSatisfying(
                        RaftException.class,
                        failure -> assertThat(failure.temporary()).isTrue())
                .hasMessageContaining("the disk of this manager is full");

        Files.delete(filler);
        var again = managers.resume("n3");
        await("it has all", () -> again.states().current().configs().keySet().containsAll(acknowledged));
        assertThat(again.raft().read().configs()).hasSameSizeAs(acknowledged);
        assertThat(again.failures()).isEmpty();
    }

    @Test
    void aVoteForWhichThereIsNoRoomLeavesAManagerThatStartsAgain() throws Exception {
        var first = startThree(100);
        var second = managers.running("n2");
        var third = managers.running("n3");
        var acknowledged = new ArrayList<String>();
        write(first, "before", acknowledged);
        await("n3 has it", () -> third.states().current().configs().containsKey("before"));
        var filler = managers.home("n3").resolve("filler");
        fill(filler);
        managers.stop(first);
        var meta = files("n3", "raft-meta").stream()
                .filter(file -> file.endsWith("raft-meta"))
                .findFirst()
                .orElseThrow();
        // Ratis writes an empty file over term and vote. Should something have freed a block for them, then the first
        // entry
        // of the next term has no room.
        await("there is no room", () -> {
            fill(filler);
            return meta.toFile().length() == 0 || !third.failures().isEmpty();
        });
        managers.stop(third);
        Files.delete(filler);

        var again = managers.resume("n3");
        await("one leads", () -> second.leads() || again.leads());
        write(second.leads() ? second : again, "after", acknowledged);
        assertThat(again.raft().read().configs().keySet()).containsExactlyInAnyOrderElementsOf(acknowledged);
    }

    @Test
    void membersForWhichThereIsNoRoomAreRestoredBeforeTheNextStart() throws Exception {
        var first = startThree(100);
        var third = managers.running("n3");
        var acknowledged = new ArrayList<String>();
        assertThat(first.raft().propose(TestManagers.create("before", 10)).accepted())
                .isTrue();
        await("n3 has it", () -> third.states().current().configs().containsKey("before"));
        var members = files("n3", "raft-meta.conf").getFirst();
        // So that replacing the file frees no block.
        Files.createLink(managers.home("n3").resolve("link"), members);
        var filler = managers.home("n3").resolve("filler");
        fill(filler);

        managers.add("n4", first);
        assertThat(first.raft().propose(TestManagers.create("full", 10)).accepted())
                .isTrue();
        await(
                "n3 has applied the change",
                () -> third.states().current().configs().containsKey("full"));
        assertThat(members).as("the fault").isEmptyFile();
        Files.delete(filler);
        write(first, "after", acknowledged);
        await("n3 goes on", () -> third.states().current().configs().containsKey("after"));
        write(first, "last", acknowledged);
        await("n3 has all", () -> third.states().current().configs().containsKey("last"));
        managers.stop(third);

        LogOnDisk.prepare(managers.config("n3"), false);
        assertThat(LogEntryProto.parseFrom(Files.readAllBytes(members))
                        .getConfigurationEntry()
                        .getPeersList())
                .hasSize(4);
    }

    private static void write(Manager manager, String id, List<String> acknowledged) {
        assertThat(manager.raft().propose(config(id)).accepted()).as(id).isTrue();
        acknowledged.add(id);
    }

    private static ProposalResult writeUntilRefused(Manager manager, String name, List<String> acknowledged) {
        for (int i = 0; ; i++) {
            var id = name + "-" + i;
            var result = manager.raft().propose(config(id));
            if (!result.accepted()) {
                return result;
            }
            acknowledged.add(id);
        }
    }

    /** Takes what room there is, also what was freed since the last time. */
    private static void fill(Path file) {
        var block = new byte[4096];
        try (var out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                out.write(block);
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left");
        }
    }
}
