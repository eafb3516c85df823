package dev.muster.node.host;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Adds carrier threads while virtual threads get none. A virtual thread keeps its carrier while it waits for a class to
 * be loaded or initialized (see JEP 491). If all carriers wait so, and the lock that they need goes to a
 * virtual thread without a carrier, the whole process is deadlocked. No fixed number of carriers is safe, because
 * all tasks of a node may load the same class.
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
        var first = watch.probe(watch.usual);
        Thread.ofPlatform().name("carrier-watch").daemon().start(() -> watch.run(first));
        return watch;
    }

    private void run(Thread first) {
        Thread probe = first;
        try {
            while (!closed.await(intervalNanos, TimeUnit.NANOSECONDS)) {
                int more = Math.max(usual, Math.min(2 * scheduler.getParallelism(), MAX_CARRIERS));
                probe = probe(probe.isAlive() ? more : usual);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            scheduler.setParallelism(usual);
        }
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
