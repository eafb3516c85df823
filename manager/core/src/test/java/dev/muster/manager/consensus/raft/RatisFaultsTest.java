package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.consensus.raft.TestManagers.Manager;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AwaitToRun;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Faults of Ratis that stall a member or hide its metrics. Each test fails without its work-around. */
@Timeout(120)
@Tag("slow")
@Tag("group.raft")
class RatisFaultsTest {
    @TempDir
    private Path directory;

    @AutoClose
    private TestManagers managers;

    private Manager first;

    @BeforeEach
    void start() {
        managers = new TestManagers(directory, 1000);
        // So heartbeats are minutes apart.
        managers.withoutElectionTimeout();
        first = managers.startLeading("n1");
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        var field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static RaftServer.Division division(Manager manager) throws ReflectiveOperationException {
        return (RaftServer.Division) field(RaftNode.class, "division").get(manager.raft());
    }

    @Test
    void aFollowerLearnsOfEachCommitBeforeTheNextHeartbeat() {
        var second = managers.add("n2", first);
        for (int number = 0; number < 20; number++) {
            var id = "c" + number;
            assertThat(first.raft().propose(TestManagers.create(id, 10)).accepted())
                    .isTrue();
            await("n2 has " + id, () -> {
                first.raft().log().announceCommitted();
                return second.states().current().config(id).isPresent();
            });
        }
    }

    /** gRPC's backoff would spread these connections over more than ten minutes. */
    @Test
    void pingsToAMemberThatIsAwayWaitForNoBackoff() throws Exception {
        var second = managers.add("n2", first);
        var third = managers.add("n3", first);
        await("n3 answers", () -> answers(second, "n3"));
        // The leader keeps its port, so no election begins, and only the pings connect to n3.
        division(first).close();
        managers.stop(third);
        try (var away = new ServerSocket(managers.port("n3"), 16, InetAddress.getLoopbackAddress())) {
            var connections = new AtomicInteger();
            Thread.startVirtualThread(() -> {
                try {
                    while (true) {
                        away.accept().close();
                        connections.incrementAndGet();
                    }
                } catch (IOException e) {
                    // The test is over.
                }
            });
            await("n2 has connected 15 times", () -> {
                assertThat(answers(second, "n3")).isFalse();
                return connections.get() >= 15;
            });
        }
    }

    @Test
    void aMemberIsCalledAtItsAnnouncedAddressUntilThatExpires() {
        var second = managers.add("n2", first);
        await("n1 answers", () -> answers(second, "n1"));

        second.raft().moved(TestManagers.member("n1").text(), managers.address("unused"), Instant.EPOCH);
        assertThat(answers(second, "n1")).isFalse();

        second.raft().followAddresses(Instant.EPOCH.plusSeconds(60));
        await("n1 answers again", () -> answers(second, "n1"));
    }

    private static boolean answers(Manager asking, String id) {
        var answer = new CompletableFuture<Boolean>();
        asking.raft().ask(TestManagers.member(id), answer::complete);
        return answer.join();
    }

    /** The log's lock is fair, so holding it puts the close first and the eviction of the cache second. */
    @Test
    void aMemberThatDeadlocksWhileItClosesReleasesItsPortAndFiles() throws Exception {
        var log = division(first).getRaftLog();
        var lock = (ReentrantReadWriteLock) field(RaftLogBase.class, "lock").get(log);
        var cache = field(log.getClass(), "cache").get(log);
        var segment = field(cache.getClass(), "openSegment").get(cache);
        // Only a cache that is too large is evicted.
        ((AtomicLong) field(segment.getClass(), "totalCacheSize").get(segment)).addAndGet(1L << 30);
        var eviction = (AwaitToRun) field(log.getClass(), "cacheEviction").get(log);
        var stop = Thread.ofPlatform().daemon().unstarted(() -> managers.stop(first));
        lock.readLock().lock();
        try {
            stop.start();
            await("the close waits for the lock", () -> lock.getQueueLength() == 1);
            // What the first entry of a new term does.
            eviction.signal();
            await("the eviction waits too", () -> lock.getQueueLength() == 2);
        } finally {
            lock.readLock().unlock();
        }
        stop.join();

        assertThat(managers.startLeading("n1").failures()).isEmpty();
    }

    @Test
    void theSyncsOfARealLogAreTimed() throws ReflectiveOperationException {
        var config = (RaftConfig) field(RaftNode.class, "config").get(first.raft());
        var syncs = config.meters().get("muster.raft.fsync.duration").timer();
        long before = syncs.count();
        assertThat(first.raft().propose(TestManagers.create("c1", 10)).accepted())
                .isTrue();
        await("the sync is counted", () -> syncs.count() > before);
    }
}
