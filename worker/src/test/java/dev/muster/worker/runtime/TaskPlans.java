package dev.muster.worker.runtime;

import dev.muster.api.ContainerSpec;
import dev.muster.api.ResourceRequirements;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans for the containers of services. */
public final class TaskPlans {
    private TaskPlans() {}

    public static ContainerPlan of(
            String id,
            Map<String, String> labels,
            ImageHandle image,
            ContainerSpec spec,
            ResourceRequirements resources,
            String hostname,
            ContainerNetwork network,
            List<ContainerMount> mounts,
            Optional<String> logUri) {
        return new ContainerPlan(
                id,
                labels,
                image,
                spec,
                resources,
                hostname,
                network,
                mounts,
                logUri,
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                false);
    }
}
