package dev.muster.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated("It blocks all virtual threads for a moment")
class CarrierWatchTest {
    private static final CountDownLatch RELEASE = new CountDownLatch(1);

    /** Each virtual thread that needs this class keeps its carrier until the release. */
    private static final class SlowClass {
        static final boolean RELEASED = await(RELEASE);
    }

    private static boolean await(CountDownLatch latch) {
        try {
            return latch.await(2, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aVirtualThreadRunsAlthoughMoreThreadsThanCarriersWaitForAClass() throws InterruptedException {
        int carriers = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class)
                .getParallelism();
        int waiting = carriers + 300;
        var started = new CountDownLatch(waiting);
        try (var _ = CarrierWatch.start(Duration.ofMillis(10))) {
            for (int i = 0; i < waiting; i++) {
                Thread.ofVirtual().start(() -> {
                    started.countDown();
                    var _ = SlowClass.RELEASED;
                });
            }
            assertThat(started.await(1, TimeUnit.MINUTES))
                    .as("all threads get a carrier")
                    .isTrue();
            assertThat(Thread.ofVirtual().start(RELEASE::countDown).join(Duration.ofMinutes(1)))
                    .isTrue();
        } finally {
            RELEASE.countDown();
        }
    }

    @Test
    @Tag("kernel")
    @Tag("group.partial")
    void spareCarriersStayWhileThreadsWaitForAFrozenDisk(@TempDir Path directory) throws Exception {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int usual = scheduler.getParallelism();
        int waiting = usual + 51;
        var disk = directory.resolve("disk");
        sh("mkdir $0; truncate -s 32M $0.img; mkfs.ext4 -q $0.img; mount -o loop $0.img $0", disk);
        try (var _ = CarrierWatch.start(Duration.ofMillis(50));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            sh("fsfreeze -f $0", disk);
            try {
                for (int i = 0; i < waiting; i++) {
                    var _ = threads.submit(() -> Files.writeString(disk.resolve("file"), "x"));
                }
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> scheduler.getParallelism() == usual + 2 * waiting);
            } finally {
                sh("fsfreeze -u $0", disk);
            }
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> scheduler.getParallelism() == usual);
        } finally {
            sh("umount -l $0", disk);
        }
    }

    private static void sh(String line, Path disk) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-ec", line, disk.toString())
                        .start()
                        .waitFor())
                .as(line)
                .isZero();
    }
}
