package dev.muster.docker.cluster;

import dev.muster.api.Durations;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.UpdateConfig;
import java.time.Duration;

/** Fills the unset fields of a service's specs with their defaults, for {@code insertDefaults=true} (API 1.51). */
final class SpecDefaults {
    private SpecDefaults() {}

    static Service fill(Service service) {
        Service.Builder filled = service.toBuilder().setSpec(fill(service.getSpec()));
        if (service.hasPreviousSpec()) {
            filled.setPreviousSpec(fill(service.getPreviousSpec()));
        }
        return filled.build();
    }

    private static ServiceSpec fill(ServiceSpec spec) {
        ServiceSpec.Builder filled =
                spec.toBuilder().setTask(fill(spec.getTask())).setEndpoint(spec.getEndpoint());

        if (!spec.hasReplicatedJob() && !spec.hasGlobalJob()) {
            filled.setUpdate(fill(spec.hasUpdate(), spec.getUpdate()))
                    .setRollback(fill(spec.hasRollback(), spec.getRollback()));
        }
        return filled.build();
    }

    private static UpdateConfig fill(boolean present, UpdateConfig config) {
        UpdateConfig.Builder filled = config.toBuilder();
        if (!present) {
            filled.setParallelism(1);
        }
        if (Durations.duration(config.getMonitor()).isZero()) {
            filled.setMonitor(Durations.of(Duration.ofSeconds(5)));
        }
        return filled.build();
    }

    private static TaskSpec fill(TaskSpec task) {
        // Setting a part to itself makes it present.
        TaskSpec.Builder filled =
                task.toBuilder().setResources(task.getResources()).setPlacement(task.getPlacement());
        if (!task.getContainer().hasStopGracePeriod()) {
            filled.getContainerBuilder().setStopGracePeriod(Durations.of(Duration.ofSeconds(10)));
        }
        if (!task.getRestart().hasDelay()) {
            filled.getRestartBuilder().setDelay(Durations.of(Duration.ofSeconds(5)));
        }

        return filled.build();
    }
}
