package dev.muster.manager.orchestrator.slot;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.Replicas;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The kind of a service. */
public enum Mode {
    /** A number of replicas that run for ever. */
    REPLICATED,
    /** One task on each node that fits. */
    GLOBAL,
    /** A number of tasks that run to completion, a limited number at a time. */
    REPLICATED_JOB,
    /** One task on each node that fits, running to completion. */
    GLOBAL_JOB;

    public static Mode of(Service service) {
        return switch (service.getSpec().getModeCase()) {
            case GLOBAL -> GLOBAL;
            case REPLICATED_JOB -> REPLICATED_JOB;
            case GLOBAL_JOB -> GLOBAL_JOB;
            case REPLICATED, MODE_NOT_SET -> REPLICATED;
        };
    }

    public boolean job() {
        return this == REPLICATED_JOB || this == GLOBAL_JOB;
    }

    /** Whether slots are nodes. */
    public boolean perNode() {
        return this == GLOBAL || this == GLOBAL_JOB;
    }

    /** The slot of a task in a service of this mode: its node, or its number, whatever node it has. */
    public Slot slot(Task task) {
        return perNode()
                ? Slot.global(task.getServiceId(), task.getNodeId())
                : Slot.replica(task.getServiceId(), task.getSlot());
    }

    /** How many replicas a replicated service asks for: none while it is stopped. */
    public static long replicas(Service service) {
        return service.hasStopped() ? 0 : Replicas.of(service.getSpec());
    }

    /** The services of this mode that may need work, except those that are being removed. */
    public static List<Service> touched(ClusterState state, Touched touched, Mode mode) {
        var found = new ArrayList<Service>();
        if (touched.everything()) {
            found.addAll(state.services().values());
        } else {
            touched.services().stream()
                    .map(state::service)
                    .flatMap(Optional::stream)
                    .forEach(found::add);
        }
        found.removeIf(service -> service.getPendingDelete() || of(service) != mode);
        return found;
    }
}
