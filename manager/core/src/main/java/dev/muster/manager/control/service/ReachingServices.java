package dev.muster.manager.control.service;

import dev.muster.api.ServiceRevision;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.service.placement.HostReach;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;

/** Says how an update would let an image that no operator has chosen reach a host; empty if it would not. Pure. */
public record ReachingServices(ClusterState state) {

    /** For a new image. */
    public Optional<String> byImage(String service) {
        var task = Lookup.service(state, service).getSpec().getTask();
        return HostReach.of(task)
                .or(() -> HostReach.throughVolumes(state, task))
                .or(() -> HostReach.throughNetworks(state, task));
    }

    /**
     * For a rollback. It restores an image together with the settings that it had, so one with settings that reach the
     * host is an operator's choice. Only a volume can have become a way to the host since.
     */
    public Optional<String> byRollback(UpdateServiceRequest request) {
        var service = Lookup.service(state, request.getId());
        String image = service.getSpec().getTask().getContainer().getImage();
        var restored = request.getToRevision() == 0
                ? Optional.of(service.getPreviousSpec().getTask())
                : state.revision(service.getId(), request.getToRevision()).map(ServiceRevision::getTask);
        return restored.filter(task -> !task.getContainer().getImage().equals(image))
                .filter(task -> HostReach.of(task).isEmpty())
                .flatMap(task -> HostReach.throughVolumes(state, task));
    }
}
