package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.AT;
import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.DataKey;
import dev.muster.api.FeatureLevel;
import dev.muster.manager.consensus.raft.TestManagers.Manager;
import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import dev.muster.manager.state.ChangeSetBuilder;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Another data key comes into use in a group of real members, around snapshots and restarts. */
@Timeout(180)
@Tag("slow")
@Tag("group.raft")
class KeyRotationTest {
    private static final long SNAPSHOT_ENTRIES = 60;

    private static final int CONFIG_BYTES = 20_000;

    /** Entries of that size: several of Ratis' segments of 4 MB, of which only whole ones are purged. */
    private static final int ROLLED = 300;

    private final SecureRandom random = new SecureRandom();

    @TempDir
    private Path directory;

    @AutoClose
    private TestManagers managers;

    private Manager first;

    @BeforeEach
    void start() {
        managers = new TestManagers(directory, SNAPSHOT_ENTRIES);
        managers.followerTimeout(Duration.ofSeconds(1));
        first = managers.startLeading("n1");
        var cluster = Cluster.newBuilder()
                .setFeatureLevel(FeatureLevel.CURRENT)
                .setId(TestManagers.CLUSTER)
                .setActiveDataKey(first.keys().active())
                .build();
        commit(first, new ChangeSetBuilder(AT, "test").create(cluster).build());
    }

    @Test
    void aMemberThatWasAwayDuringARotationGetsASnapshotUnderTheNewKeyAndLeadsWithIt() {
        var second = managers.add("n2", first);
        var third = managers.add("n3", first);
        write(first, "old", 10);
        var next = KeyRing.newKey(random);
        var former = first.keys().active();
        keep(next, first, second, third);
        managers.stop(second);

        activate(first, next);
        write(first, "new", ROLLED);
        // With each entry, a leader checks whether it can purge part of the log.
        var polls = new AtomicInteger();
        await("the log behind the rotation is purged", () -> {
            write(first, "look-" + polls.incrementAndGet(), 1);
            return !first.raft().neededKeys().contains(former);
        });

        var back = managers.start("n2");
        await(
                "n2 has caught up",
                () -> back.states().current().version()
                        == first.states().current().version());
        assertThat(back.states().current().configs())
                .isEqualTo(first.states().current().configs());
        assertThat(back.keys().active()).isEqualTo(next.getId());
        first.raft().group().transferLeadership(TestManagers.member("n2"));
        await("n2 leads", back::leads);
        write(back, "by-n2", 5);
        await("n3 reads it", () -> third.states().current().config("by-n2-4").isPresent());
        assertThat(third.failures()).isEmpty();
        assertThat(first.failures()).isEmpty();
    }

    @Test
    void writesGoOnWhileKeysComeAndGoAndARestartReadsAllOfThem() throws Exception {
        var second = managers.add("n2", first);
        var stopping = new AtomicBoolean();
        try (var writers = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Integer> written = writers.submit(() -> {
                int count = 0;
                while (!stopping.get()) {
                    commit(first, TestManagers.create("load-" + count++, CONFIG_BYTES));
                }
                return count;
            });
            for (int round = 0; round < 5; round++) {
                var next = KeyRing.newKey(random);
                keep(next, first, second);
                activate(first, next);
                int entries = 30 * (round + 1);
                await(
                        "some writes under it",
                        () -> first.states().current().configs().size() > entries);
            }
            stopping.set(true);
            int count = written.get();
            assertThat(first.states().current().configs()).hasSize(count);
            await("n2 has them", () -> second.states().current().configs().size() == count);
            managers.stop(first, second);
            var again = managers.start("n1");
            var other = managers.start("n2");
            await("one leads", () -> again.leads() || other.leads());
            for (var one : List.of(again, other)) {
                await(
                        "all of them are there",
                        () -> one.states().current().configs().size() == count);
                assertThat(one.failures()).isEmpty();
            }
        }
    }

    @Test
    void keysAreForgottenOnlyWhenNoLogAndNoSnapshotNamesThem() {
        var next = KeyRing.newKey(random);
        var former = first.keys().active();
        keep(next, first);
        activate(first, next);
        assertThat(first.raft().neededKeys()).containsExactlyInAnyOrder(former, next.getId());
        write(first, "more", 10);
        assertThat(first.raft().neededKeys()).contains(former);

        write(first, "many", ROLLED);
        // The log is purged with the first entries after a snapshot is finished.
        var later = new AtomicInteger();
        await("a snapshot behind it, and the log purged", () -> {
            commit(first, TestManagers.create("later-" + later.incrementAndGet(), 1));
            return !first.raft().neededKeys().contains(former);
        });
        forget(first, former);
        assertThat(first.keys().keys()).extracting(DataKey::getId).containsExactly(next.getId());

        managers.stop(first);
        var again = managers.startLeading("n1");
        assertThat(again.states().current().config("many-0")).isPresent();
        assertThat(again.keys().keys()).extracting(DataKey::getId).containsExactly(next.getId());
    }

    @Test
    void theClusterSaysHowOftenSnapshotsAreTakenAndHowManyOldOnesAreKept() {
        var cluster = first.states().current().cluster().orElseThrow().toBuilder();
        cluster.getSpecBuilder().setSnapshotInterval(10).setKeepOldSnapshots(2);
        commit(first, new ChangeSetBuilder(AT, "test").update(cluster.build()).build());
        write(first, "a", 45);
        await("three snapshots", () -> snapshots().length == 3);
        var former = List.of(snapshots());
        write(first, "b", 45);
        // For a moment, a new snapshot exists beside the oldest one, which it replaces.
        await("three again, one of them newer", () -> {
            var kept = List.of(snapshots());
            return kept.size() == 3 && !former.containsAll(kept);
        });
        assertThat(first.states().current().configs()).hasSize(90);
    }

    private String[] snapshots() {
        var found = GroupDirectories.snapshots(GroupDirectories.group(managers.home("n1"), TestManagers.CLUSTER, 0))
                .toFile()
                .list((_, name) -> name.matches("snapshot\\.[0-9]+_[0-9]+"));
        return found == null ? new String[0] : found;
    }

    private static void keep(DataKey key, Manager... all) {
        for (var one : all) {
            one.keys().add(List.of(key));
        }
    }

    private static void activate(Manager leader, DataKey key) {
        var cluster = leader.states().current().cluster().orElseThrow();
        commit(
                leader,
                new ChangeSetBuilder(AT, "test")
                        .update(cluster.toBuilder()
                                .setActiveDataKey(key.getId())
                                .build())
                        .build());
        assertThat(leader.keys().active()).isEqualTo(key.getId());
    }

    private static void forget(Manager leader, String id) {
        var cluster = leader.states().current().cluster().orElseThrow().toBuilder();
        cluster.getDataKeyRotationBuilder().addForgotten(id);
        commit(leader, new ChangeSetBuilder(AT, "test").update(cluster.build()).build());
    }

    private static void write(Manager leader, String name, int count) {
        for (int i = 0; i < count; i++) {
            commit(leader, TestManagers.create(name + "-" + i, CONFIG_BYTES));
        }
    }

    private static void commit(Manager leader, ChangeSet changes) {
        var result = leader.raft().propose(changes);
        assertThat(result.accepted()).as(result.message()).isTrue();
    }
}
