package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.SERVICE;

import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.Replicas;
import java.time.Duration;
import java.util.Optional;

/** Lets a service go on without its host, and names the most that it may lose. The service's current value applies. */
public final class FailoverLabel {
    public static final Label<Duration> LABEL = new Label<>(
                    "muster.failover",
                    SERVICE,
                    ValueType.duration("0s", "720h"),
                    "Fail over when the host is lost, if that loses at most this much time of writes",
                    "5m")
            .titled(LabelTopic.FAILOVER, "Fail over, losing at most")
            .withFlag()
            .unless((_, service) -> twoWriters(service));

    private FailoverLabel() {}

    public static Optional<Duration> maxLoss(ServiceSpec service) {
        return LABEL.isIn(service) ? LABEL.of(service) : Optional.empty();
    }

    /** Whether the tasks of this revision start with a guard. They keep it if the label is removed. */
    public static boolean guards(ServiceRevision revision) {
        return revision.containsServiceLabels(LABEL.key());
    }

    private static Optional<String> twoWriters(ServiceSpec service) {
        if (!Replicas.isReplicated(service)) {
            return Optional.of("only a replicated service can fail over");
        }
        if (service.getUpdate().getOrder() == UpdateConfig.Order.START_FIRST
                || service.getRollback().getOrder() == UpdateConfig.Order.START_FIRST) {
            return Optional.of("the order start-first would run two tasks at once: use stop-first");
        }
        return CanarySpec.LABEL.isIn(service) || AutoscaleSpec.LABEL.isIn(service)
                ? Optional.of("canaries and autoscaling would run several tasks at once")
                : Optional.empty();
    }
}
