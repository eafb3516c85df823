package dev.muster.bench.fleet;

import dev.muster.api.Availability;
import dev.muster.api.NodeDescription;
import dev.muster.api.Resources;
import dev.muster.api.label.IngressLabel;
import dev.muster.host.Sleep;
import dev.muster.host.ThreadPriority;
import dev.muster.pki.Enrollment;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/**
 * Simulated nodes, and the one thread on which they all run. Other threads call {@link #join}, {@link #ask},
 * {@link #await} and {@link #close}; the rest is for the nodes.
 */
final class Fleet implements AutoCloseable {
    private static final int JOINS_AT_ONCE = 16;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PROGRESS = Duration.ofSeconds(10);

    private final List<String> managers;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final EventLoop loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory()).next();
    private final RandomGenerator random = new SplittableRandom(1);
    private final SharedRows rows = new SharedRows();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Map<String, Integer> failures = new TreeMap<>();
    private final AtomicReference<RuntimeException> broken = new AtomicReference<>();
    private Traffic traffic = new Traffic(0, 0, 0);

    /** What all nodes together have received and sent. */
    record Traffic(long sets, long rows, long reports) {}

    /** @param managers as HOST:PORT */
    Fleet(List<String> managers, InstantSource clock, LongSupplier nanoTime) {
        this.managers = managers;
        this.clock = clock;
        this.nanoTime = nanoTime;
        // It stands for thousands of hosts, which would not wait for each other's processor.
        loop.execute(ThreadPriority::raise);
    }

    /**
     * Like {@code swarm join}, each join lasts until its node has a session.
     *
     * @param ingress so many of them serve published ports
     * @param model the description of a real node
     */
    void join(int count, int ingress, String token, Availability availability, NodeDescription model) {
        var enrollment = new Enrollment(new SecureRandom(), clock, nanoTime);
        Parallel.forEach(count, JOINS_AT_ONCE, number -> {
            var identity = enrollment.enroll(managers, token, availability, TIMEOUT);
            var address = InetAddress.ofLiteral("198.18." + number / 250 + "." + (1 + number % 250));
            var node = ask(all -> {
                all.add(new SimulatedNode(this, identity, address, describe(model, number, number < ingress)));
                all.getLast().connect();
                return all.getLast();
            });
            node.joined.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        });
    }

    private static NodeDescription describe(NodeDescription model, int number, boolean ingress) {
        return model.toBuilder()
                .setHostname("simulated-" + number)
                .setResources(
                        Resources.newBuilder().setNanoCpus(64_000_000_000L).setMemoryBytes(256L << 30))
                .putEngineLabels("zone", "zone-" + number % 3)
                .putEngineLabels("rack", "rack-" + number % 30)
                .putEngineLabels("disk", number % 4 == 0 ? "hdd" : "ssd")
                .putEngineLabels("serial", "serial-" + number)
                .putEngineLabels(IngressLabel.LABEL.key(), Boolean.toString(ingress))
                .clearDashboard()
                .clearClosedToContainers()
                .clearNetwork()
                .build();
    }

    /** Runs a function of the living nodes on their thread. It may remove nodes from the list. */
    <T> T ask(Function<List<SimulatedNode>, T> question) {
        if (broken.get() != null) {
            throw new IllegalStateException("a simulated node has failed", broken.get());
        }
        try {
            return loop.submit(() -> question.apply(nodes)).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the simulated nodes do not answer", e);
        }
    }

    /** Waits until the sum over the living nodes has the wanted value. Prints the progress to standard error. */
    void await(String what, long wanted, Duration limit, ToLongFunction<SimulatedNode> count) {
        long begin = nanoTime.getAsLong();
        long shown = begin;
        while (true) {
            long sum = ask(all -> all.stream().mapToLong(count).sum());
            long now = nanoTime.getAsLong();
            if (sum == wanted) {
                return;
            }
            if (now - shown > PROGRESS.toNanos()) {
                shown = now;
                var state =
                        sum + " of " + wanted + " " + what + "; failed calls so far: " + ask(_ -> failures.toString());
                if (now - begin > limit.toNanos()) {
                    throw new IllegalStateException("after " + limit.toSeconds() + " s, " + state);
                }
                System.err.println(state);
            }
            Sleep.sleep(POLL);
        }
    }

    /** The calls that have ended a session or an attempt since this was last asked, by name and status. */
    Map<String, Integer> takeFailures() {
        return ask(_ -> {
            var taken = new TreeMap<>(failures);
            failures.clear();
            return taken;
        });
    }

    /** Meanwhile, all but the first nodes have no connections. Their tasks keep running. */
    void cutOff(int kept, Runnable meanwhile) {
        var cut = ask(all -> {
            var rest = List.copyOf(all.subList(kept, all.size()));
            rest.forEach(node -> node.cutOff(true));
            return rest;
        });
        meanwhile.run();
        execute(() -> cut.forEach(node -> node.cutOff(false)));
    }

    Traffic traffic() {
        return ask(_ -> traffic);
    }

    void received(int rows) {
        traffic = new Traffic(traffic.sets + 1, traffic.rows + rows, traffic.reports);
    }

    void reported() {
        traffic = new Traffic(traffic.sets, traffic.rows, traffic.reports + 1);
    }

    void failed(String call) {
        failures.merge(call, 1, Integer::sum);
    }

    /** Runs work on the fleet's thread, directly if possible. In the queue it would wait for thousands of nodes. */
    void execute(Runnable work) {
        if (loop.inEventLoop()) {
            work.run();
        } else {
            loop.execute(work);
        }
    }

    void after(Duration delay, Runnable work) {
        var _ = loop.schedule(() -> guarded(work), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Runs a node's work. A failure ends the benchmark. */
    void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            broken.compareAndSet(null, e);
        }
    }

    List<String> managers() {
        return managers;
    }

    InstantSource clock() {
        return clock;
    }

    LongSupplier nanoTime() {
        return nanoTime;
    }

    RandomGenerator random() {
        return random;
    }

    SharedRows rows() {
        return rows;
    }

    EventLoop loop() {
        return loop;
    }

    @Override
    public void close() {
        loop.execute(() -> nodes.forEach(SimulatedNode::kill));
        var _ = loop.parent().shutdownGracefully();
    }
}
