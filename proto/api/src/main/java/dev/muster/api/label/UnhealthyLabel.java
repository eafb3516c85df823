package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.SERVICE;

import dev.muster.api.ServiceSpec;
import dev.muster.api.service.Replicas;
import java.util.Optional;

/** What happens to a task whose health check fails. The service's current value applies to all its tasks. */
public final class UnhealthyLabel {
    private static final String KEEP = "keep";

    public static final Label<String> LABEL = new Label<>(
                    "muster.unhealthy",
                    SERVICE,
                    ValueType.choice("replace", KEEP).suggesting("Replace them", "Keep them running"),
                    "Replace an unhealthy task, or keep it running without new connections",
                    KEEP)
            .titled(LabelTopic.HEALTH, "Unhealthy tasks")
            .withDefault("replace")
            .withFlag()
            .unless((value, service) -> value.equals(KEEP) && Replicas.isJob(service)
                    ? Optional.of("a job would wait for an unhealthy task forever: remove the label")
                    : Optional.empty());

    private UnhealthyLabel() {}

    public static boolean keeps(ServiceSpec service) {
        return LABEL.isIn(service) && LABEL.of(service).equals(Optional.of(KEEP));
    }
}
