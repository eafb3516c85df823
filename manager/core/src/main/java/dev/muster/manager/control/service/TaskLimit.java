package dev.muster.manager.control.service;

import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.service.Replicas;
import dev.muster.host.SizeText;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.StateBounds;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * Limits the total number of tasks that services may request to the number that the manager with the least memory can
 * hold. Without this limit, one extra digit in a replica count would fill every manager's memory. Pure.
 */
final class TaskLimit {
    /** The manager memory per task: a running task with its addresses, plus one task that it has replaced. */
    private static final long TASK_BYTES = 4096;

    /** The daemon's smallest default heap. Assumed for managers that have not reported theirs yet. */
    private static final long MIN_HEAP_BYTES = 512L * 1024 * 1024;

    private TaskLimit() {}

    /**
     * Refuses a number of tasks that the cluster cannot hold. A number that does not grow is always allowed.
     *
     * @param services all services after the change; may include the service itself
     * @param slots the sum of their slots, or more
     * @param stored the current service; empty if it is new
     */
    static void require(
            ClusterState state, Collection<Service> services, long slots, ServiceSpec spec, Optional<Service> stored) {
        long wanted = maxSlots(spec);
        if (wanted <= 1
                || wanted <= stored.map(service -> maxSlots(service.getSpec())).orElse(0L)) {
            return;
        }
        var smallest = state.managers().values().stream().min(Comparator.comparingLong(TaskLimit::heapBytes));
        long heap = smallest.map(TaskLimit::heapBytes).orElse(MIN_HEAP_BYTES);
        long maximum = StateBounds.capacity(heap) / TASK_BYTES;
        if (wanted <= maximum - slots) {
            return;
        }
        long others = services.stream()
                .filter(service -> !service.getPendingDelete()
                        && !service.getId().equals(stored.map(Service::getId).orElse("")))
                .mapToLong(service -> Math.min(maximum, Replicas.slots(service.getSpec())))
                .sum();
        long free = Math.max(0, maximum - others);
        if (wanted > free) {
            throw ControlFailure.invalid(wanted + " tasks are more than this cluster can hold: at most " + free
                    + " for this service" + (others == 0 ? "" : ", as others have " + others) + ". Manager "
                    + smallest.map(node -> node.getDescription().getHostname()).orElse("") + " may use "
                    + SizeText.of(heap) + " of memory: increase MUSTER_HEAP on the managers to allow more");
        }
    }

    private static long maxSlots(ServiceSpec spec) {
        return AutoscaleSpec.LABEL.of(spec).map(range -> (long) range.max()).orElse(Replicas.slots(spec));
    }

    private static long heapBytes(Node manager) {
        long reported = manager.getDescription().getHeapBytes();
        return reported == 0 ? MIN_HEAP_BYTES : reported;
    }
}
