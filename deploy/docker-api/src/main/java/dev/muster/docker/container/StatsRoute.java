package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.host.Sleep;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.runtime.ContainerStats;
import dev.muster.worker.usage.HostUsage;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reports a container's resource usage, once or every second. Each response has the current and the previous sample,
 * from which clients compute the CPU percentage.
 */
record StatsRoute(Containers containers, HostUsage host) {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final ContainerStats NOTHING =
            new ContainerStats(Duration.ZERO, ContainerStats.CpuDetails.NONE, 0, 0, 0, 0, List.of());
    private static final Sample NO_SAMPLE =
            new Sample(Instant.EPOCH, Optional.empty(), new HostUsage.Processors(Duration.ZERO, 0));

    /** One sample. {@code used} is empty if the container is not running. */
    private record Sample(Instant time, Optional<ContainerStats> used, HostUsage.Processors processors) {}

    private Sample sample(TaskContainer container) {
        return new Sample(
                containers.node().clock().instant(),
                containers.node().runtime().stats(container.id()),
                host.processors());
    }

    void stats(DockerRequest request) throws IOException, InterruptedException {
        var container = containers.get(request.id());
        boolean stream = request.query("stream").isEmpty() || request.isOn("stream");
        request.interruptOnDisconnect();
        var before = Optional.<Sample>empty();
        if (!stream) {
            if (!request.isOn("one-shot") && container.runs()) {
                before = Optional.of(sample(container));
                Sleep.interruptibly(PAUSE);
            }
            request.respond(json(container, before, sample(container)));
            return;
        }
        try (OutputStream out = request.exchange().stream(200, "application/json")) {
            while (true) {
                var now = sample(container);
                out.write(DockerJson.bytes(json(container, before, now)));
                out.write('\n');
                out.flush();
                if (now.used().isEmpty()) {
                    return;
                }
                before = Optional.of(now);
                Sleep.interruptibly(PAUSE);
            }
        }
    }

    private ObjectNode json(TaskContainer container, Optional<Sample> before, Sample now) {
        var json = DockerJson.object()
                .put("id", container.id())
                .put("name", "/" + container.name())
                .put("read", now.time().toString())
                .put("preread", before.map(sample -> sample.time().toString()).orElse("0001-01-01T00:00:00Z"));
        // Scripts index these fields without checking, so they are always there.
        var used = now.used().orElse(NOTHING);
        json.put("num_procs", 0).putObject("storage_stats");
        json.putObject("pids_stats").put("current", used.pids()).put("limit", used.pidsLimit());
        json.set("blkio_stats", disks(used));
        json.set("memory_stats", memory(used, now.used().isPresent() ? host.memoryBytes() : 0));
        json.set("cpu_stats", processors(now));
        json.set("precpu_stats", processors(before.orElse(NO_SAMPLE)));
        if (now.used().isPresent() && container.pid() > 0) {
            json.set("networks", NetworkTraffic.of(container.pid()));
        }
        return json;
    }

    private static ObjectNode processors(Sample sample) {
        var json = DockerJson.object();
        var used = sample.used().orElse(NOTHING);
        json.putObject("cpu_usage")
                .put("total_usage", used.cpuTime().toNanos())
                .put("usage_in_kernelmode", used.cpu().kernel().toNanos())
                .put("usage_in_usermode", used.cpu().user().toNanos());
        json.putObject("throttling_data")
                .put("periods", used.cpu().periods())
                .put("throttled_periods", used.cpu().throttledPeriods())
                .put("throttled_time", used.cpu().throttled().toNanos());
        return json.put("system_cpu_usage", sample.processors().time().toNanos())
                .put("online_cpus", sample.processors().number());
    }

    /** @param all reported as the limit if there is no lower one */
    private static ObjectNode memory(ContainerStats used, long all) {
        long limit = used.memoryLimitBytes() == 0 ? all : Math.min(used.memoryLimitBytes(), all);
        var json = DockerJson.object().put("usage", used.memoryBytes()).put("limit", limit);
        // The reported usage already excludes reclaimable cache.
        json.putObject("stats").put("inactive_file", 0).put("cache", 0);
        return json;
    }

    private static ObjectNode disks(ContainerStats used) {
        var json = DockerJson.object();
        var bytes = json.putArray("io_service_bytes_recursive");
        for (var disk : used.disks()) {
            var device = DockerJson.object().put("major", disk.major()).put("minor", disk.minor());
            bytes.add(device.deepCopy().put("op", "read").put("value", disk.readBytes()));
            bytes.add(device.put("op", "write").put("value", disk.writtenBytes()));
        }
        return json;
    }
}
