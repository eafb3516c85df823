package dev.muster.node.host;

import dev.muster.worker.process.ProcessStat;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Adds carrier threads while virtual threads get none. A virtual thread keeps its carrier while it waits for a class to
 * be loaded or initialized (see JEP 491). If all carriers wait so, and the lock that they need goes to a
 * virtual thread without a carrier, the whole process is deadlocked. No fixed number of carriers is safe, because
 * all tasks of a node may load the same class. A thread that waits for a file keeps its carrier too, so a disk that
 * hangs could stop the heartbeats.
 */
public final class CarrierWatch implements AutoCloseable {
    /** More than the virtual threads of a node with a thousand tasks. */
    private static final int MAX_CARRIERS = 4096;

    private final VirtualThreadSchedulerMXBean scheduler =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    private final int usual = scheduler.getParallelism();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final long intervalNanos;

    private CarrierWatch(Duration interval) {
        this.intervalNanos = interval.toNanos();
    }

    /** Call it before other threads start: it loads all classes that it needs, which it cannot do in a deadlock. */
    public static CarrierWatch start(Duration interval) {
        var watch = new CarrierWatch(interval);
        var first = watch.probe(watch.withSpares());
        Thread.ofPlatform().name("carrier-watch").daemon().start(() -> watch.run(first));
        return watch;
    }

    private void run(Thread first) {
        Thread probe = first;
        try {
            while (!closed.await(intervalNanos, TimeUnit.NANOSECONDS)) {
                int carriers = scheduler.getParallelism();
                if (probe.isAlive()) {
                    carriers = Math.max(usual, Math.min(2 * carriers, MAX_CARRIERS));
                } else if (carriers > usual) {
                    carriers = withSpares();
                }
                probe = probe(carriers);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            scheduler.setParallelism(usual);
        }
    }

    /** Two for each thread that waits for a disk, because more threads may be about to wait for it. */
    private int withSpares() {
        long blocked = ProcessStat.ofThreads(ProcessHandle.current().pid()).stream()
                .filter(thread -> thread.state() == 'D')
                .count();
        return usual + (int) Math.min(2 * blocked, MAX_CARRIERS);
    }

    /** The scheduler starts further carriers only when it gets new work, such as this thread. */
    private Thread probe(int carriers) {
        scheduler.setParallelism(carriers);
        return Thread.ofVirtual().name("carrier-probe").start(() -> {});
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
