package dev.muster.node.host;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Carries out the {@link HeapPlan} in this JVM, on a virtual thread that lives as long as the process. */
public final class HeapKeeper {
    private static final System.Logger LOG = System.getLogger(HeapKeeper.class.getName());
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    /** The young generation gets a quarter of the old one's size, so it becomes larger than all live objects. Unused room is not resident. */
    private static final String WIDE_PERCENT = "88";

    private HeapKeeper() {}

    public static void start() {
        Thread.ofVirtual().name("heap").start(HeapKeeper::watch);
    }

    private static void watch() {
        var plan = new HeapPlan();
        while (true) {
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            plan.next(used()).ifPresent(room -> {
                switch (room) {
                    case TIGHT -> System.gc();
                    case WIDE -> collectWidely();
                }
                plan.collected(room, used());
                LOG.log(System.Logger.Level.DEBUG, "the heap is {0} now, with {1} live bytes", room, used());
            });
        }
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** The JVM refuses a minimum above the maximum, which decides the order of the changes. */
    private static void collectWidely() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        var minFree = jvm.getVMOption(MIN_FREE).getValue();
        var maxFree = jvm.getVMOption(MAX_FREE).getValue();
        jvm.setVMOption(MAX_FREE, "100");
        jvm.setVMOption(MIN_FREE, WIDE_PERCENT);
        System.gc();
        jvm.setVMOption(MIN_FREE, minFree);
        jvm.setVMOption(MAX_FREE, maxFree);
    }
}
