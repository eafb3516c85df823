package dev.muster.worker.health;

import dev.muster.api.Durations;
import dev.muster.api.HealthConfig;
import dev.muster.api.container.HealthTests;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A health check with all defaults filled in.
 *
 * @param command with its arguments
 * @param interval between the end of a probe and the next
 * @param timeout a probe that takes longer has failed
 * @param startPeriod failures within it do not count, unless a probe has succeeded
 * @param startInterval instead of {@code interval} while starting within the start period
 * @param retries this many failures in a row make a container unhealthy
 */
public record HealthCheck(
        List<String> command,
        Duration interval,
        Duration timeout,
        Duration startPeriod,
        Duration startInterval,
        int retries) {
    /** Docker's defaults. */
    static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(30);

    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    static final Duration DEFAULT_START_INTERVAL = Duration.ofSeconds(5);
    static final int DEFAULT_RETRIES = 3;

    public HealthCheck {
        if (command.isEmpty()) {
            throw new IllegalArgumentException("a health check needs a command");
        }
        command = List.copyOf(command);
    }

    /**
     * Merges field by field: the service's value if it is set, otherwise the image's. The result is NONE if the service
     * disables the image's check.
     */
    public static HealthConfig merge(HealthConfig service, Optional<HealthConfig> image) {
        if (image.isEmpty()) {
            return service;
        }
        var merged = image.get().toBuilder();
        if (service.getTestCount() > 0) {
            merged.clearTest().addAllTest(service.getTestList());
        }
        if (!Durations.duration(service.getInterval()).isZero()) {
            merged.setInterval(service.getInterval());
        }
        if (!Durations.duration(service.getTimeout()).isZero()) {
            merged.setTimeout(service.getTimeout());
        }
        if (!Durations.duration(service.getStartPeriod()).isZero()) {
            merged.setStartPeriod(service.getStartPeriod());
        }
        if (!Durations.duration(service.getStartInterval()).isZero()) {
            merged.setStartInterval(service.getStartInterval());
        }
        if (service.getRetries() > 0) {
            merged.setRetries(service.getRetries());
        }
        return merged.build();
    }

    /**
     * Reads a merged configuration; empty if there is no check.
     *
     * @throws IllegalArgumentException if the test begins with an unknown word, or lacks its command
     */
    public static Optional<HealthCheck> of(HealthConfig config) {
        var command = HealthTests.command(config.getTestList());
        if (command.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new HealthCheck(
                command,
                Durations.positive(config.getInterval(), DEFAULT_INTERVAL),
                Durations.positive(config.getTimeout(), DEFAULT_TIMEOUT),
                Durations.duration(config.getStartPeriod()),
                Durations.positive(config.getStartInterval(), DEFAULT_START_INTERVAL),
                config.getRetries() > 0 ? config.getRetries() : DEFAULT_RETRIES));
    }
}
