package dev.muster.manager.consensus.raft;

import dev.muster.api.ChangeSet;
import dev.muster.manager.consensus.raft.TestManagers.Manager;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Measures the replicated log: durable changes per second with one writer and with many, compared with this disk's own
 * fsync. The managers run in one process: TLS, Raft and disk are real, the network is loopback.
 *
 * <p>{@code RaftBench DIRECTORY SECONDS}: works in the directory, which must be on the disk to be measured, and measures
 * each figure for that long.
 */
public final class RaftBench {
    private static final int ENTRY_BYTES = 512;
    private static final int FSYNCS = 1_000;
    private static final int MANY_WRITERS = 64;
    private static final Duration WARM_UP = Duration.ofSeconds(4);
    /** As many as a cluster has by default. */
    private static final long SNAPSHOT_ENTRIES = 10_000;

    private final LongSupplier nanoClock;
    private final PrintStream out;
    private final Duration measured;
    private final AtomicInteger made = new AtomicInteger();

    private RaftBench(LongSupplier nanoClock, PrintStream out, Duration measured) {
        this.nanoClock = nanoClock;
        this.out = out;
        this.measured = measured;
    }

    public static void main(String[] args) throws Exception {
        if (args.length != 2) {
            System.err.println("usage: RaftBench DIRECTORY SECONDS");
            System.exit(2);
        }
        Path directory = Path.of(args[0]);
        var bench = new RaftBench(System::nanoTime, System.out, Duration.ofSeconds(Integer.parseInt(args[1])));
        double fsync = bench.fsync(directory);
        bench.writers(directory.resolve("one"), 1, fsync);
        bench.writers(directory.resolve("three"), 3, fsync);
        System.exit(0);
    }

    /** The least a durable commit can take: an append of a typical entry and its way to the disk. Median seconds. */
    private double fsync(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path file = directory.resolve("fsync");
        long[] nanos = new long[FSYNCS];
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // As a log segment is: its blocks are there before they are written.
            channel.write(ByteBuffer.allocate(FSYNCS * ENTRY_BYTES));
            channel.force(true);
            channel.position(0);
            for (int i = 0; i < FSYNCS; i++) {
                long begin = nanoClock.getAsLong();
                channel.write(ByteBuffer.allocate(ENTRY_BYTES));
                channel.force(false);
                nanos[i] = nanoClock.getAsLong() - begin;
            }
        }
        Files.delete(file);
        Arrays.sort(nanos);
        figure("fsync.p50", nanos[FSYNCS / 2] / 1e6, "ms", ENTRY_BYTES + " bytes");
        figure("fsync.p99", nanos[FSYNCS * 99 / 100] / 1e6, "ms", ENTRY_BYTES + " bytes");
        return nanos[FSYNCS / 2] / 1e9;
    }

    private void writers(Path directory, int members, double fsync) throws InterruptedException {
        try (var managers = new TestManagers(directory, SNAPSHOT_ENTRIES)) {
            Manager leader = group(managers, members);
            String group = members == 1 ? "1 manager" : members + " managers";
            for (int writers : new int[] {1, MANY_WRITERS}) {
                run(leader, writers, WARM_UP);
                List<Long> nanos = run(leader, writers, measured);
                String name = "raft." + members + ".writers." + writers;
                figure(name + ".rate", nanos.size() / (double) measured.toSeconds(), "changes/s", group);
                figure(name + ".p50", nanos.get(nanos.size() / 2) / 1e6, "ms", group);
                figure(name + ".p99", nanos.get(nanos.size() * 99 / 100) / 1e6, "ms", group);
                if (writers == 1) {
                    figure("ratio." + name, nanos.get(nanos.size() / 2) / 1e9 / fsync, "x", "p50 / fsync p50");
                }
            }
        }
    }

    private static Manager group(TestManagers managers, int members) {
        Manager first = managers.start("n1");
        TestManagers.await("leading", first::leads);
        for (int i = 2; i <= members; i++) {
            join(managers, first, "n" + i);
        }
        return first;
    }

    private static Manager join(TestManagers managers, Manager leader, String id) {
        Manager joining = managers.startJoining(id, leader);
        leader.raft().group().add(TestManagers.member(id), managers.address(id));
        return joining;
    }

    /** Each writer proposes one change after the other. How long each took, in order of length. */
    private List<Long> run(Manager leader, int writers, Duration length) throws InterruptedException {
        long end = nanoClock.getAsLong() + length.toNanos();
        List<Long> all = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < writers; i++) {
            threads.add(Thread.ofVirtual().start(() -> {
                List<Long> own = new ArrayList<>();
                for (long begin = nanoClock.getAsLong(); begin < end; ) {
                    accept(leader, create(ENTRY_BYTES - 100));
                    long now = nanoClock.getAsLong();
                    own.add(now - begin);
                    begin = now;
                }
                synchronized (all) {
                    all.addAll(own);
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return all.stream().sorted().toList();
    }

    private static void accept(Manager leader, ChangeSet change) {
        var result = leader.raft().propose(change);
        if (!result.accepted()) {
            throw new IllegalStateException(result.message());
        }
    }

    private ChangeSet create(int bytes) {
        return TestManagers.create("c" + made.incrementAndGet(), bytes);
    }

    private void figure(String name, double value, String unit, String context) {
        out.printf(Locale.ROOT, "%s\t%.3f\t%s\t%s%n", name, value, unit, context);
    }
}
