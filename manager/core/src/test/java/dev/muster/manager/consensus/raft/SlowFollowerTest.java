package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.manager.consensus.raft.TestManagers.Manager;
import dev.muster.manager.state.ChangeSetBuilder;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import org.apache.ratis.thirdparty.io.netty.util.internal.PlatformDependent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower whose host is suspended reads nothing, but its connections stay open. */
@Timeout(180)
@Tag("slow")
@Tag("group.faults")
class SlowFollowerTest {
    private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");
    private static final int OBJECT_BYTES = 900 * 1024;
    private static final int WRITES = 100;
    private static final long SNAPSHOT_ENTRIES = 10;

    /** What one follower may cost; without a bound it would be all that was written. */
    private static final long BOUND_BYTES = 32L << 20;

    @TempDir
    private Path directory;

    @Test
    void theLeaderHoldsLittleOfWhatAFollowerDoesNotTake() throws Exception {
        try (var managers = new TestManagers(directory, 10_000);
                var proxy = new StallingProxy(managers.port("n3"))) {
            managers.reachedThrough("n3", proxy);
            var leader = managers.startLeading("n1");
            managers.add("n2", leader);
            var slow = managers.add("n3", leader);
            await("n3 follows", () -> slow.raft().group().all().size() == 3);
            write(leader, 1);

            proxy.stall();
            long before = directBytes();
            long most = 0;
            for (int number = 2; number <= WRITES; number++) {
                write(leader, number);
                most = Math.max(most, directBytes() - before);
            }

            assertThat(most)
                    .as(
                            "bytes outside the heap for %s MiB that one follower does not take",
                            (WRITES * OBJECT_BYTES) >> 20)
                    .isLessThan(BOUND_BYTES);
            assertThat(number(slow)).as("it takes nothing").isLessThan(WRITES);

            proxy.resume();
            await("the follower has all", () -> number(slow) == WRITES);
            assertThat(leader.failures()).isEmpty();
            assertThat(slow.failures()).isEmpty();
        }
    }

    /** Otherwise a follower that is sent a snapshot would need the next one too, for as long as there are writes. */
    @Test
    void theLogIsKeptForAFollowerThatIsBehindAndGoesWhenThatHasIt() throws Exception {
        try (var managers = new TestManagers(directory, SNAPSHOT_ENTRIES);
                var proxy = new StallingProxy(managers.port("n2"))) {
            managers.reachedThrough("n2", proxy);
            var leader = managers.startLeading("n1");
            var slow = managers.add("n2", leader);
            write(leader, 1);
            await("n2 follows", () -> number(slow) == 1);
            var third = managers.add("n3", leader);
            await("n3 follows", () -> number(third) == 1);

            proxy.stall();
            long next = slow.raft().appliedIndex() + 1;
            for (int number = 2; number <= WRITES / 2; number++) {
                write(leader, number);
            }
            assertThat(leader.raft().log().firstIndex()).isLessThanOrEqualTo(next);

            proxy.resume();
            await("n2 has all", () -> number(slow) == WRITES / 2);
            write(leader, WRITES / 2 + 1);
            await("the log before the newest snapshot is gone", () -> {
                write(leader, 0);
                return leader.raft().log().firstIndex() > next;
            });
        }
    }

    @Test
    void aNewMemberHasAVoteOnlyWhenItHasCaughtUp() throws Exception {
        try (var managers = new TestManagers(directory, 10_000);
                var proxy = new StallingProxy(managers.port("n2"))) {
            managers.reachedThrough("n2", proxy);
            var leader = managers.startLeading("n1");
            write(leader, 1);

            proxy.stall();
            var joining = managers.startJoining("n2", leader);
            var adding = Thread.ofVirtual()
                    .start(() -> leader.raft().group().add(TestManagers.member("n2"), managers.address("n2")));
            await("the leader sends to n2", proxy::reached);
            for (int number = 2; number <= 5; number++) {
                write(leader, number);
                assertThat(leader.raft().group().all()).hasSize(1);
            }

            proxy.resume();
            adding.join();
            assertThat(leader.raft().group().all()).hasSize(2);
            await("n2 has all", () -> number(joining) == 5);
        }
    }

    /** One object, replaced over and over: the log grows, the state does not. */
    private static void write(Manager leader, int number) {
        var config = Config.newBuilder()
                .setId("c")
                .setSpec(ConfigSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName("c").putLabels("number", "" + number))
                        .setData(ByteString.copyFrom(new byte[OBJECT_BYTES])))
                .build();
        var change = new ChangeSetBuilder(AT, "test");
        var made = number == 1
                ? change.create(config)
                : change.update(config.toBuilder()
                        .setMeta(leader.states()
                                .current()
                                .config("c")
                                .orElseThrow()
                                .getMeta())
                        .build());
        assertThat(leader.raft().propose(made.build()).accepted()).isTrue();
    }

    private static int number(Manager manager) {
        return manager.states()
                .current()
                .config("c")
                .map(config ->
                        Integer.parseInt(config.getSpec().getAnnotations().getLabelsOrThrow("number")))
                .orElse(0);
    }

    /** Of the whole process: what the JVM counts, and what Ratis' Netty takes past it. */
    private static long directBytes() {
        long counted = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
        return counted + Math.max(0, PlatformDependent.usedDirectMemory());
    }
}
