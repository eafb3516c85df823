package dev.muster.manager.consensus.raft.ratis;

import dev.muster.metrics.Histograms;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Receives Ratis' metrics, and keeps only the duration of log syncs. Ratis finds this class through
 * {@code META-INF/services} and uses one instance for all members in the process; each member registers where its own metrics
 * go. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: it reports that duration only to a global registry, under internal names.
 *
 * <p>It can go when Ratis takes a registry for each server, so that {@code RatisFaultsTest.theSyncsOfARealLogAreTimed}
 * passes without it.
 */
public final class RatisMeters extends MetricRegistries {
    private static final String LOG = "log_worker";
    private static final String SYNC = "syncTime";

    /** The timer for metrics that are not needed. */
    private static final Timekeeper IDLE = () -> () -> 0;

    private final Map<String, MeterRegistry> members = new ConcurrentHashMap<>();
    private final Map<MetricRegistryInfo, RatisMetricRegistry> registries = new ConcurrentHashMap<>();

    /** Sends a member's metrics to this registry. Call it before the member is created. */
    public static void send(String member, MeterRegistry meters) {
        // A class path may have another registry before this one: then there is no such figure.
        if (MetricRegistries.global() instanceof RatisMeters own) {
            own.members.put(member, meters);
        }
    }

    /** The timer for syncing the log to the disk. */
    static Timer syncTimer(MeterRegistry meters) {
        return Histograms.QUICK.of(
                meters, "muster.raft.fsync.duration", "Time that the disk takes to store an entry of the log");
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return registries.computeIfAbsent(info, this::registry);
    }

    private RatisMetricRegistry registry(MetricRegistryInfo info) {
        // MEMBER@GROUP
        var member = info.getPrefix().replaceFirst("@.*", "");
        return new Registry(info, info.getMetricsComponentName().equals(LOG) ? members.get(member) : null);
    }

    @Override
    public boolean remove(MetricRegistryInfo info) {
        return registries.remove(info) != null;
    }

    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.ofNullable(registries.get(info));
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.copyOf(registries.keySet());
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return Set.copyOf(registries.values());
    }

    @Override
    public void clear() {
        registries.clear();
    }

    @Override
    public void addReporterRegistration(
            Consumer<RatisMetricRegistry> reporter, Consumer<RatisMetricRegistry> stopReporter) {
        throw unsupported();
    }

    @Override
    public void enableJmxReporter() {
        throw unsupported();
    }

    @Override
    public void enableConsoleReporter(TimeDuration rate) {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("Raft's metrics are reported with the daemon's other metrics");
    }

    /** @param meters the registry of the member that owns the log; null if these metrics are not needed */
    private record Registry(
            MetricRegistryInfo info, @Nullable MeterRegistry meters) implements RatisMetricRegistry {
        @Override
        public Timekeeper timer(String name) {
            return meters != null && name.equals(SYNC) ? syncs(meters) : IDLE;
        }

        private static Timekeeper syncs(MeterRegistry meters) {
            var syncs = syncTimer(meters);
            return () -> {
                var sync = Timer.start(meters);
                return () -> sync.stop(syncs);
            };
        }

        /** Ratis reads some of its counters itself. */
        @Override
        public LongCounter counter(String name) {
            return new Count(new LongAdder());
        }

        @Override
        public boolean remove(String name) {
            return true;
        }

        @Override
        public <T> void gauge(String name, Supplier<Supplier<T>> value) {
            // Not needed: the member's status is read from the member itself.
        }

        @Override
        public MetricRegistryInfo getMetricRegistryInfo() {
            return info;
        }
    }

    private record Count(LongAdder sum) implements LongCounter {
        @Override
        public void inc(long by) {
            sum.add(by);
        }

        @Override
        public void dec(long by) {
            sum.add(-by);
        }

        @Override
        public long getCount() {
            return sum.sum();
        }
    }
}
