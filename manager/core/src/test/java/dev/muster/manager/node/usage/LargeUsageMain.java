package dev.muster.manager.node.usage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.LatestUsageRequest;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.NodeUsage;
import dev.muster.api.RouteTraffic;
import dev.muster.api.ServiceUsageRequest;
import dev.muster.api.ServiceUsageResponse;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryResponse;
import dev.muster.api.service.LatencyHistogram;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** For {@code deploy/bench.sh}: what the usage of a large cluster costs its managers. Arguments: nodes, tasks. */
public final class LargeUsageMain implements LeaderUsage {
    private static final int ROUNDS = 5;

    private long now;
    private final UsageStore leader = new UsageStore(() -> now);
    private final UsageStore follower = new UsageStore(() -> now);
    private long largestBytes;
    private long leaderNanos;

    private LargeUsageMain() {}

    public static void main(String[] arguments) {
        int nodes = Integer.parseInt(arguments[0]);
        new LargeUsageMain().measure(nodes, Integer.parseInt(arguments[1]) / nodes);
        measureServices();
    }

    /** The worst case: each service has requests, a trial, and three steps that are under way. */
    private static void measureServices() {
        var latencies = new LatencyHistogram();
        LongStream.range(20, 200).forEach(millis -> latencies.add(millis, 1));
        var report = RouteTraffic.newBuilder()
                .setRequests(100)
                .setLatencies(latencies.toMessage())
                .setCanaryLatencies(latencies.toMessage());
        report.getCanaryBuilder().getCountsBuilder().setRequests(10);
        var traffic = report.build();
        long before = heapBytes();
        var records = Stream.generate(ServiceRecord::new)
                .limit(ServiceRecords.MAX_SERVICES)
                .toList();
        for (var record : records) {
            Stream.of(Measure.values()).forEach(measure -> record.put(measure, 0, 1));
            record.addToTrial(traffic);
            LongStream.range(0, 3).forEach(step -> record.add(step, traffic, 1));
        }
        long closeNanos = 0;
        for (long step = 0; step < 20; step++) {
            long start = cpuNanos();
            for (var record : records) {
                record.close(step, true);
                record.add(step + 3, traffic, 1);
            }
            closeNanos = cpuNanos() - start;
        }
        print("services.step", closeNanos / 1e6, "ms", "the leader records the requests of 30 seconds");
        print("services.heap", (heapBytes() - before) / 1e6, "MB", "at most, with " + records.size() + " services");
    }

    private void measure(int nodes, int tasksOfEach) {
        long before = heapBytes();

        long copyNanos = 0;
        try (var copier = new UsageCopier(follower, this)) {
            for (int round = 0; round < ROUNDS; round++) {
                now += Duration.ofSeconds(TaskRecord.STEP_SECONDS).toNanos();
                report(nodes, tasksOfEach);
                leaderNanos = 0;
                long start = cpuNanos();
                copier.copy();
                copyNanos = cpuNanos() - start;
            }
        }
        print("copy.leader", leaderNanos / 1e6, "ms", "a round of one follower");
        print("copy.follower", (copyNanos - leaderNanos) / 1e6, "ms", "a round that adds a step to each history");
        var usage = new ClusterUsage(follower, this, () -> Instant.EPOCH, () -> now);
        long start = cpuNanos();
        int shown = usage.latest().nodes().size();
        print("latest", (cpuNanos() - start) / 1e6, "ms", shown + " nodes, for a follower's dashboard");
        print("largest-answer", largestBytes / 1e3, "KB", "of the leader");
        print(
                "heap",
                (heapBytes() - before) / 2e6,
                "MB",
                "of each manager, with " + Math.min(leader.size(), follower.size()) + " nodes");
    }

    private void report(int nodes, int tasksOfEach) {
        var random = new SplittableRandom(1);
        for (int node = 0; node < nodes; node++) {
            var usage = NodeUsage.newBuilder().setCpuPercent(400).setMemoryKib(1 << 25);
            for (int task = 0; task < tasksOfEach; task++) {
                usage.addTasks(random.nextLong())
                        .addTaskCpuPercent(random.nextInt(100))
                        .addTaskMemoryKib(random.nextInt(1, 1 << 20));
            }
            var heartbeat = HeartbeatRequest.newBuilder().setUsage(usage).setWholeUsage(true);
            leader.report("%025d".formatted(node), heartbeat.build(), Duration.ofSeconds(5));
        }
    }

    @Override
    public Optional<LatestUsageResponse> latest(LatestUsageRequest request) {
        long start = cpuNanos();
        byte[] answer = leader.latest(request).toByteArray();
        leaderNanos += cpuNanos() - start;
        largestBytes = Math.max(largestBytes, answer.length);
        try {
            return Optional.of(LatestUsageResponse.parseFrom(answer));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Optional<UsageHistoryResponse> history(String nodeId) {
        return Optional.of(leader.history(nodeId));
    }

    @Override
    public Optional<ServiceUsageResponse> history(ServiceUsageRequest request) {
        return Optional.of(leader.services().read(request));
    }

    @Override
    public Optional<TaskUsageHistoryResponse> history(TaskUsageHistoryRequest request) {
        return Optional.of(leader.history(request));
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static long heapBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static void print(String name, double value, String unit, String context) {
        System.out.printf(Locale.ROOT, "large-api.usage.%s\t%.1f\t%s\t%s%n", name, value, unit, context);
    }
}
