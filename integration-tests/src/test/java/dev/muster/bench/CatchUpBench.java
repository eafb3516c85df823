package dev.muster.bench;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.ConfigSpec;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.JoinRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.NodeInfoRequest;
import dev.muster.api.Reachability;
import dev.muster.api.SecretSpec;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.UnixHttp;
import dev.muster.host.Sleep;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how fast a new manager receives a large state, and how long a client of the leader waits for a change
 * meanwhile. The daemons are the shipped ones; the state consists of configs and secrets of the maximum size.
 */
final class CatchUpBench {
    private static final int CONFIG_BYTES = 1_000_000;
    private static final int SECRET_BYTES = 500_000;
    private static final int FILLERS = 4;
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final LongSupplier nanoClock;
    private final PrintStream out;
    private final UnixHttp leader;
    private final UnixHttp late;
    private final AtomicInteger made = new AtomicInteger();

    /**
     * @param leader socket of the manager that leads
     * @param late socket of a daemon that is in no swarm
     */
    CatchUpBench(LongSupplier nanoClock, PrintStream out, Path leader, Path late) {
        this.nanoClock = nanoClock;
        this.out = out;
        this.leader = new UnixHttp(leader);
        this.late = new UnixHttp(late);
    }

    /** @param address HOST:PORT of the leader */
    void run(int mebibytes, String address) throws IOException, InterruptedException {
        fill(mebibytes * 1024L * 1024);
        var cluster = leader.call(ControlCalls.getCluster(), GetClusterRequest.getDefaultInstance());
        var join = JoinRequest.newBuilder()
                .setToken(cluster.getManagerToken())
                .addRemoteAddresses(address)
                .build();
        var done = new AtomicBoolean();
        var longestNanos = new AtomicLong();
        var writes = new AtomicInteger();
        var failure = new AtomicReference<@Nullable IOException>();
        Thread writer = Thread.ofPlatform().start(() -> {
            try {
                while (!done.get()) {
                    long begin = nanoClock.getAsLong();
                    config(10);
                    longestNanos.accumulateAndGet(nanoClock.getAsLong() - begin, Math::max);
                    writes.incrementAndGet();
                    Sleep.sleep(PAUSE);
                }
            } catch (IOException e) {
                failure.set(e);
            }
        });
        long begin = nanoClock.getAsLong();
        Thread joining = Thread.ofPlatform().start(() -> join(join));
        Eventually.every(LOOK)
                .atMost(TIMEOUT)
                .alias("the new manager has caught up")
                .until(this::reachable);
        double seconds = (nanoClock.getAsLong() - begin) / 1e9;
        done.set(true);
        writer.join();
        joining.join();
        if (failure.get() != null) {
            throw new IOException("a write failed while the new manager caught up", failure.get());
        }
        String state = mebibytes + " MiB of configs and secrets, from 'swarm join' to a manager that is reachable";
        figure("catch-up.time", seconds, "s", state);
        figure("catch-up.rate", mebibytes / seconds, "MiB/s", "the same");
        figure("catch-up.longest-write", longestNanos.get() / 1e6, "ms", "of " + writes + " at the leader meanwhile");
    }

    /** The daemon answers after some seconds, even if it is not a manager yet; the join continues. */
    private void join(JoinRequest request) {
        try {
            late.call(NodeCalls.join(), request);
        } catch (IOException e) {
            System.err.println("while it catches up, join says: " + e.getMessage());
        }
    }

    /** As the new manager sees it, which takes a linearizable read of its own. */
    private boolean reachable() {
        try {
            String id = late.call(NodeCalls.nodeInfo(), NodeInfoRequest.getDefaultInstance())
                    .getNodeId();
            return late.call(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                    .anyMatch(node -> node.getId().equals(id)
                            && node.getManagerStatus().getReachability() == Reachability.REACHABILITY_REACHABLE);
        } catch (IOException _) {
            return false;
        }
    }

    private void fill(long bytes) throws IOException, InterruptedException {
        var left = new AtomicLong(bytes);
        var failure = new AtomicReference<@Nullable IOException>();
        List<Thread> fillers = new ArrayList<>();
        for (int i = 0; i < FILLERS; i++) {
            fillers.add(Thread.ofPlatform().start(() -> {
                try {
                    while (left.addAndGet(-CONFIG_BYTES - SECRET_BYTES) > -CONFIG_BYTES - SECRET_BYTES) {
                        config(CONFIG_BYTES);
                        secret(SECRET_BYTES);
                    }
                } catch (IOException e) {
                    failure.set(e);
                }
            }));
        }
        for (Thread filler : fillers) {
            filler.join();
        }
        if (failure.get() != null) {
            throw new IOException("the state could not be made", failure.get());
        }
    }

    private void config(int bytes) throws IOException {
        leader.call(
                ControlCalls.createConfig(),
                CreateConfigRequest.newBuilder()
                        .setSpec(ConfigSpec.newBuilder().setAnnotations(name()).setData(data(bytes)))
                        .build());
    }

    private void secret(int bytes) throws IOException {
        leader.call(
                ControlCalls.createSecret(),
                CreateSecretRequest.newBuilder()
                        .setSpec(SecretSpec.newBuilder().setAnnotations(name()).setData(data(bytes)))
                        .build());
    }

    private Annotations name() {
        return Annotations.newBuilder()
                .setName("catch-up-" + made.incrementAndGet())
                .build();
    }

    private static ByteString data(int bytes) {
        return ByteString.copyFrom(new byte[bytes]);
    }

    private void figure(String name, double value, String unit, String context) {
        out.printf(Locale.ROOT, "%s\t%.1f\t%s\t%s%n", name, value, unit, context);
    }
}
