package dev.muster.manager.control.service;

import dev.muster.api.Explained;
import dev.muster.api.GetTaskRequest;
import dev.muster.api.GetTaskResponse;
import dev.muster.api.Ids;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.ListTasksResponse;
import dev.muster.api.Names;
import dev.muster.api.Reason.Code;
import dev.muster.api.RebalanceServiceRequest;
import dev.muster.api.ReplaceTaskRequest;
import dev.muster.api.ReplaceTaskResponse;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateServiceResponse;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Redaction;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.service.disruption.Disruptions;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.placement.RebalanceRule;
import dev.muster.manager.service.placement.ReplaceRule;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.SlotNames;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Optional;

/** Reads tasks, and asks for their replacement. */
public final class Tasks {

    /** The move loop creates the new task at once, unless other tasks of the service have to move first. */
    private static final Duration NEW_TASK_WAIT = Duration.ofSeconds(2);

    private final Transactions transactions;
    private final InstantSource clock;

    public Tasks(Transactions transactions, InstantSource clock) {
        this.clock = clock;
        this.transactions = transactions;
    }

    public GetTaskResponse get(GetTaskRequest request) {
        var state = transactions.read();
        var task = Lookup.task(state, request.getId());
        return GetTaskResponse.newBuilder()
                .setTask(shown(state, new Disruptions(state, clock.instant()), task))
                .setRevision(Redaction.shown(state.revision(task)))
                .build();
    }

    public ListTasksResponse list(ListTasksRequest request) {
        var state = transactions.read();
        var response = ListTasksResponse.newBuilder();
        var revisions = new HashMap<String, ServiceRevision>();
        var disruptions = new Disruptions(state, clock.instant());
        new TaskFilter(request.getFiltersList(), state).tasks().forEach(task -> {
            response.addTasks(shown(state, disruptions, task));
            revisions.computeIfAbsent(Ids.revision(task), _ -> Redaction.shown(state.revision(task)));
        });
        return response.putAllRevisions(revisions).build();
    }

    /** Marks the task. The move loop then replaces it as it would on a drained node. */
    public ReplaceTaskResponse replace(ReplaceTaskRequest request) {
        var old = requestReplacement(request);
        transactions.await(state -> successor(state, old).isPresent(), NEW_TASK_WAIT);
        var state = transactions.afterwards();
        return ReplaceTaskResponse.newBuilder()
                .setName(SlotNames.of(state, old))
                .setNewTaskId(successor(state, old).orElse(""))
                .build();
    }

    /** As {@link #replace}, but does not wait for the new task. Returns the old one. */
    public Task requestReplacement(ReplaceTaskRequest request) {
        return transactions.commit("ReplaceTask", (state, changes) -> {
            var task = SlotNames.current(state, request.getId()).orElseGet(() -> Lookup.task(state, request.getId()));
            ReplaceRule.refusal(state, task).ifPresent(why -> {
                throw ControlFailure.precondition("task " + SlotNames.of(state, task) + " " + why);
            });
            changes.update(task.toBuilder().setReplaceRequested(true).build());
            return task;
        });
    }

    private static Optional<String> successor(ClusterState state, Task old) {
        return SlotNames.tasksAround(state, old).stream()
                .filter(task -> task.getReplaces().equals(old.getId()) && TaskStates.active(task))
                .map(Task::getId)
                .findFirst();
    }

    /** The task with what is not stored with it in its error, where all clients show that. */
    private static Task shown(ClusterState state, Disruptions disruptions, Task task) {
        var wait = Optional.<Disruptions.Wait>empty();
        if (task.getStatus().getState() != TaskState.TASK_READY) {
            wait = disruptions.holding(task);
        } else if (TaskStates.active(task)) {
            wait = state.task(task.getReplaces()).flatMap(disruptions::holding);
        }
        if (wait.isPresent()) {
            return task.toBuilder()
                    .setStatus(wait.get().reason().into(task.getStatus().toBuilder()))
                    .build();
        }
        var own = task.getStatus().getErr();
        var problems =
                state
                        .node(task.getNodeId())
                        .filter(node -> node.getDescription().getProblemsCount() > 0)
                        .stream()
                        .flatMap(node -> NodeProblems.of(node, task).stream())
                        .filter(problem -> !own.contains(problem))
                        .toList();
        if (problems.isEmpty()) {
            return task;
        }
        var err = (own.isEmpty() ? "" : own + "; ") + String.join("; ", problems);
        var error = own.isEmpty()
                ? Explained.of(Code.OTHER, err)
                : Explained.of(task).withText(err);
        return task.toBuilder()
                .setStatus(error.into(task.getStatus().toBuilder()))
                .build();
    }

    /** Begins to spread the service's tasks evenly, unless that is under way. */
    public UpdateServiceResponse rebalance(RebalanceServiceRequest request) {
        var written = transactions.write("RebalanceService", Service.class, (state, changes) -> {
            var service = Lookup.service(state, request.getId());
            boolean open = RebalanceRule.isOpen(service);
            var refusal = RebalanceRule.refusal(state, service);
            if (refusal.isPresent() && !open) {
                throw ControlFailure.precondition(
                        "service " + Names.of(service) + " cannot be rebalanced: " + refusal.get()
                                + (Members.haveLocalVolumes(service)
                                        ? ". To move them with their data: muster service rebalance --move-volumes "
                                                + Names.of(service)
                                        : ""));
            }
            var status = open ? service.getRebalance().toBuilder() : RebalanceRule.begin(changes.at());
            var next =
                    service.toBuilder().setRebalance(status.setAutomatic(false)).build();
            changes.update(next);
            return next;
        });
        return UpdateServiceResponse.newBuilder()
                .setService(Redaction.shown(written))
                .build();
    }
}
