package dev.muster.docker.container;

import dev.muster.api.Task;
import dev.muster.manager.control.Control;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.Containers;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the container that a user names: on this node or, if this node's manager knows it, on another node. Any thread.
 */
final class ContainerPlaces {
    private final Containers here;
    private final Supplier<Optional<Control>> manager;
    private final Supplier<String> ownId;

    /**
     * The suppliers are called for each lookup.
     *
     * @param manager this node's manager; empty while the node is not a manager
     * @param ownId this node's id
     */
    ContainerPlaces(Containers here, Supplier<Optional<Control>> manager, Supplier<String> ownId) {
        this.here = here;
        this.manager = manager;
        this.ownId = ownId;
    }

    /**
     * The location of a container.
     *
     * @param elsewhere the manager that can reach the container; empty if the container is on this node
     */
    record Place(String containerId, Task task, Optional<Control> elsewhere) {}

    /**
     * Finds the container. A full name or id is looked up on this node first, which works even if no other node
     * answers.
     *
     * @throws ContainerFailure if there is no such container
     */
    Place find(String reference) {
        return here.exact(reference)
                .map(found -> new Place(found.id(), found.task(), Optional.empty()))
                .or(() -> manager.get().flatMap(control -> known(control, reference)))
                .orElseGet(() -> {
                    var found = here.get(reference);
                    return new Place(found.id(), found.task(), Optional.empty());
                });
    }

    private Optional<Place> known(Control control, String reference) {
        try {
            var task = control.containers().find(reference);
            boolean own = task.getNodeId().equals(ownId.get());
            return Optional.of(new Place(
                    task.getStatus().getContainer().getContainerId(),
                    task,
                    own ? Optional.empty() : Optional.of(control)));
        } catch (RpcFailure e) {
            if (e.code() == RpcCode.NOT_FOUND || e.code() == RpcCode.UNAVAILABLE) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
