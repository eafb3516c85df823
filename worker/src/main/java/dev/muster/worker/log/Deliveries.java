package dev.muster.worker.log;

import dev.muster.api.log.LogTarget;
import dev.muster.worker.log.ship.LogDialer;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator.SplittableGenerator;

/** The forwarders of all logs on this node, and their metrics. Any thread. */
public final class Deliveries implements AutoCloseable {

    private final LogDialer dialer;
    private final LongSupplier nanos;
    private final MeterRegistry meters;
    private final Function<LogTarget, Duration> firstPause;
    private final Map<SpooledLog, Forwarder> forwarders = new ConcurrentHashMap<>();

    public Deliveries(LongSupplier nanos, SplittableGenerator random, MeterRegistry meters) {
        this(nanos, random, meters, target -> target.timing().firstRetry());
    }

    /** @param firstPause the time from a server's first failure to the next attempt */
    Deliveries(
            LongSupplier nanos,
            SplittableGenerator random,
            MeterRegistry meters,
            Function<LogTarget, Duration> firstPause) {
        this.firstPause = firstPause;
        this.dialer = new LogDialer(random);
        this.nanos = nanos;
        this.meters = meters;
    }

    /** Call it before the log gets its first line. Does nothing for a log without a server. */
    void begin(SpooledLog log) throws IOException {
        var target = log.recipe().target();
        if (target.isEmpty()) {
            return;
        }
        var backlog = new Backlog(
                log,
                new DeliveryMark(log.directory(), measure(log.recipe().driver().getName())));
        log.beforeDeleting(generation -> backlog.giveUpBefore(LogFiles.position(generation + 1, 0), log.files()));
        var forwarder = new Forwarder(log, target.get(), backlog, dialer, nanos, firstPause.apply(target.get()));
        forwarders.put(log, forwarder);
        forwarder.start();
    }

    /** Returns the counter of the driver's dropped lines. */
    private synchronized Counter measure(String driver) {
        if (meters.find("muster.log.pending.bytes").tag("driver", driver).gauge() == null) {
            Gauge.builder("muster.log.pending.bytes", () -> pendingBytes(driver))
                    .description("Bytes of local logs that have not reached their server yet")
                    .tag("driver", driver)
                    .register(meters);
        }
        return Counter.builder("muster.log.dropped.lines")
                .description("Lines that were deleted before they reached their server")
                .tag("driver", driver)
                .register(meters);
    }

    private long pendingBytes(String driver) {
        return forwarders.entrySet().stream()
                .filter(each -> each.getKey().recipe().driver().getName().equals(driver))
                .mapToLong(each -> each.getValue().backlog().bytes())
                .sum();
    }

    Optional<Forwarder> of(SpooledLog log) {
        return Optional.ofNullable(forwarders.get(log));
    }

    /** Lines that are not delivered by now count as dropped. */
    void end(SpooledLog log) throws IOException {
        var forwarder = forwarders.remove(log);
        if (forwarder != null) {
            forwarder.close();
            forwarder.backlog().giveUp();
        }
    }

    /** The next process resumes at the delivery marks. */
    @Override
    public void close() {
        forwarders.values().forEach(Forwarder::close);
        dialer.close();
    }
}
