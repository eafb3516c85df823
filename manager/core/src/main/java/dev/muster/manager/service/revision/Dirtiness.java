package dev.muster.manager.service.revision;

import dev.muster.api.EndpointSpec;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.TaskState;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;

/**
 * Whether a task is outdated: its spec differs from its service's in a field that tasks are made from. Mode, replicas,
 * update settings and the restart policy are not such fields, and labels only by the ports of their routes, and by a guard that the task lacks. Pure.
 */
public final class Dirtiness {
    private Dirtiness() {}

    /**
     * Whether the task no longer matches its service's spec.
     *
     * @param made the revision that the task was made from
     * @param node where the task is, if it has a node that exists
     */
    public static boolean dirty(Service service, Task task, ServiceRevision made, Optional<Node> node) {
        if (task.getRevision() == service.getRevision()) {
            return false;
        }
        if (FailoverLabel.LABEL.isIn(service.getSpec()) && !(FailoverLabel.guards(made) && task.hasLease())) {
            return true;
        }
        var wantedSpec = service.getSpec().getTask();
        var endpoint = service.getSpec().getEndpoint();
        if (!made.getEndpoint().equals(endpoint) && !(isDefault(made.getEndpoint()) && isDefault(endpoint))) {
            return true;
        }
        if (!made.getServiceLabelsMap()
                        .equals(service.getSpec().getAnnotations().getLabelsMap())
                && !made.getRoutePortsList().equals(RouteLabels.ports(service.getSpec()))) {
            return true;
        }
        if (made.getTask().equals(wantedSpec)) {
            return false;
        }
        var wanted = TaskShape.of(wantedSpec);
        var had = TaskShape.of(made.getTask());
        if (had.equals(wanted)) {
            return false;
        }
        if (withoutPlacement(had).equals(withoutPlacement(wanted))) {
            return node.filter(Constraints.of(wanted.getPlacement().getConstraintsList())::matches)
                    .filter(own -> Platforms.fits(wanted.getPlacement().getPlatformsList(), own))
                    .isEmpty();
        }
        if (withoutPullOptions(had).equals(withoutPullOptions(wanted))) {
            return !pulled(task);
        }
        return true;
    }

    /** The same for a task of this state. */
    public static boolean dirty(ClusterState state, Service service, Task task) {
        return dirty(service, task, state.revision(task), state.node(task.getNodeId()));
    }

    /** Whether this change replaces all of a service's tasks, wherever they run. */
    public static boolean replacesAll(ServiceSpec before, ServiceSpec after) {
        return !(before.getEndpoint().equals(after.getEndpoint())
                        || (isDefault(before.getEndpoint()) && isDefault(after.getEndpoint())))
                || !RouteLabels.ports(before).equals(RouteLabels.ports(after))
                || !relevantFields(before.getTask()).equals(relevantFields(after.getTask()));
    }

    static TaskSpec relevantFields(TaskSpec spec) {
        return withoutPullOptions(withoutPlacement(TaskShape.of(spec)));
    }

    private static boolean isDefault(EndpointSpec endpoint) {
        return endpoint.equals(EndpointSpec.getDefaultInstance());
    }

    /** The task has its image already, so that other credentials would change nothing. */
    private static boolean pulled(Task task) {
        var state = task.getStatus().getState();
        return TaskStates.order(state) >= TaskStates.order(TaskState.TASK_READY)
                && TaskStates.order(state) <= TaskStates.order(TaskState.TASK_RUNNING)
                && TaskStates.order(task.getDesiredState()) <= TaskStates.order(TaskState.TASK_RUNNING);
    }

    private static TaskSpec withoutPlacement(TaskSpec spec) {
        return spec.toBuilder().clearPlacement().build();
    }

    private static TaskSpec withoutPullOptions(TaskSpec spec) {
        if (!spec.getContainer().hasPull()) {
            return spec;
        }
        return spec.toBuilder()
                .setContainer(spec.getContainer().toBuilder().clearPull())
                .build();
    }
}
