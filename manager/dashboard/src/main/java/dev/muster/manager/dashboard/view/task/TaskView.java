package dev.muster.manager.dashboard.view.task;

import dev.muster.api.Explained;
import dev.muster.api.Names;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortConfig;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.chart.ChartPanel;
import dev.muster.manager.dashboard.view.chart.UsageCharts;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.node.usage.ClusterUsage.TaskPoint;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.ReplaceRule;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.SlotNames;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A task's page, without what only its node knows: the page loads that afterwards. Pure.
 *
 * @param name of its slot: {@code web.2}
 * @param service empty if the service is removed
 * @param before the task that it has replaced, if that is still kept
 * @param refusal why it cannot be replaced; empty if it can
 * @param order what a replacement does, as a sentence
 */
public record TaskView(
        Summary summary,
        Task task,
        String name,
        String service,
        String node,
        String image,
        String revision,
        Optional<Neighbour> before,
        Optional<Neighbour> after,
        TaskSteps steps,
        List<Address> addresses,
        List<String> ports,
        Optional<ChartPanel> charts,
        String refusal,
        String order)
        implements PageView {

    /** Another task of the slot. */
    public record Neighbour(String id, String state) {}

    public record Address(String network, String addresses) {}

    private static final Comparator<Task> BY_AGE =
            Comparator.comparing(TaskTimes::created).thenComparing(Task::getId);

    /** By its id, or the name of its slot. */
    public static Optional<Task> find(ClusterState state, String reference) {
        return state.task(reference).or(() -> SlotNames.current(state, reference));
    }

    /** The page of a task. {@code history} gives the recent resource usage of tasks. */
    public static TaskView of(PageModel model, Task task, Function<List<Task>, Map<String, List<TaskPoint>>> history) {
        ClusterState state = model.state();
        String name = SlotNames.of(state, task) + ReleaseText.suffix(task);
        Optional<Service> service = state.service(task.getServiceId()).filter(found -> !found.getPendingDelete());
        Collection<Task> slot = TaskStates.extra(task) ? List.of() : SlotNames.tasksAround(state, task);
        long current = service.map(Service::getRevision).orElse(task.getRevision());
        boolean placed = !task.getNodeId().isEmpty();
        return new TaskView(
                summary(model, task, name),
                task,
                name,
                service.map(_ -> task.getServiceName()).orElse(""),
                placed ? Nodes.hostname(state, task.getNodeId()) : "",
                Images.name(state.revision(task).getTask().getContainer().getImage()),
                task.getRevision()
                        + (current == task.getRevision() ? "" : " (the service has revision " + current + ")"),
                predecessor(state, task, slot).map(other -> neighbour(state, other)),
                successor(task, slot).map(other -> neighbour(state, other)),
                TaskSteps.of(task, model.now()),
                task.getNetworksList().stream()
                        .map(attachment -> address(state, attachment))
                        .toList(),
                task.getStatus().getHostPortsList().stream().map(TaskView::port).toList(),
                UsageCharts.ofTask(
                        model,
                        task,
                        placed ? history.apply(List.of(task)).getOrDefault(task.getId(), List.of()) : List.of()),
                ReplaceRule.refusal(state, task)
                        .map(why -> "This task " + why + ".")
                        .orElse(""),
                service.filter(found -> !found.getSpec().hasGlobal()
                                        && TaskStates.up(task)
                                        && found.getSpec().getUpdate().getOrder() == UpdateConfig.Order.START_FIRST)
                                .isPresent()
                        ? "The new task starts first, if a node has room for it. This one stops when the new one runs."
                        : "This task stops, and then the new one starts.");
    }

    public String id() {
        return task.getId();
    }

    /** Whether its container runs, healthy or not. */
    public boolean runs() {
        TaskState state = task.getStatus().getState();
        return state == TaskState.TASK_RUNNING || state == TaskState.TASK_STARTING;
    }

    /** Whether it has or had a container, and so may have output and results of a health check. */
    public boolean hasContainer() {
        return !task.getStatus().getContainer().getContainerId().isEmpty();
    }

    private static Optional<Task> predecessor(ClusterState state, Task task, Collection<Task> slot) {
        if (!task.getReplaces().isEmpty()) {
            return state.task(task.getReplaces());
        }
        return slot.stream().filter(other -> BY_AGE.compare(other, task) < 0).max(BY_AGE);
    }

    private static Optional<Task> successor(Task task, Collection<Task> slot) {
        var replacement = slot.stream()
                .filter(other -> other.getReplaces().equals(task.getId()))
                .max(BY_AGE);
        if (replacement.isPresent() || !TaskStates.stopRequested(task)) {
            return replacement;
        }
        return slot.stream().filter(other -> BY_AGE.compare(other, task) > 0).min(BY_AGE);
    }

    private static Summary summary(PageModel model, Task task, String name) {
        ClusterState state = model.state();
        var status = task.getStatus();
        String on = task.getNodeId().isEmpty() ? "" : " on " + Nodes.hostname(state, task.getNodeId());
        Age since = model.age(status.getTimestamp());
        String error = status.getErr().isEmpty()
                ? ""
                : Words.sentence(Cause.of(Explained.of(status)).brief());
        if (TaskStates.ended(task)) {
            boolean failed = ExitTexts.isFailure(state, task);
            String how = task.getReplaceRequested() && status.getState() == TaskState.TASK_SHUTDOWN
                    ? "a user replaced it"
                    : ExitTexts.how(state, task);
            return new Summary(
                    failed ? Mark.BAD : Mark.OFF,
                    name + (failed ? " failed" : " ended") + on + " " + since.text() + " ago.",
                    Words.sentence(how),
                    name);
        }
        if (TaskStates.holds(task) && NodeEligibility.unreachable(state.node(task.getNodeId()))) {
            return new Summary(
                    Mark.BAD,
                    name + " is" + on + ", which is down.",
                    "It is not known whether its container runs.",
                    name);
        }
        if (TaskStates.stopRequested(task)) {
            return new Summary(Mark.RUN, name + " is stopping" + on + ".", error, name);
        }
        if (task.getReplaceRequested() || !task.getSuccessor().isEmpty()) {
            return new Summary(Mark.RUN, name + " is being replaced.", error, name);
        }
        if (!TaskStates.holds(task)) {
            return new Summary(
                    error.isEmpty() ? Mark.RUN : Mark.WARN,
                    name + " is waiting" + (on.isEmpty() ? " for a node" : " to start" + on) + ".",
                    error,
                    name);
        }
        if (TaskStates.unhealthy(task)) {
            return new Summary(Mark.WARN, name + " is kept" + on + ", but gets no new connections.", error, name);
        }
        if (status.getState() == TaskState.TASK_RUNNING) {
            return new Summary(
                    error.isEmpty() ? Mark.OK : Mark.WARN,
                    name + " has been running" + on + " for " + since.text() + ".",
                    error,
                    name);
        }
        String waits = task.getDesiredState() == TaskState.TASK_READY
                ? "It waits for the previous task to stop, or for the restart delay."
                : "";
        return new Summary(Mark.RUN, name + " is starting" + on + ".", error.isEmpty() ? waits : error, name);
    }

    private static Neighbour neighbour(ClusterState state, Task task) {
        return new Neighbour(
                task.getId(),
                TaskStates.ended(task)
                        ? ExitTexts.how(state, task)
                        : TaskMark.of(task).word());
    }

    private static Address address(ClusterState state, NetworkAttachment attachment) {
        return new Address(
                state.network(attachment.getNetworkId()).map(Names::of).orElse(attachment.getNetworkId()),
                (attachment.getAddress() + " " + attachment.getAddress6())
                        .replaceAll("/[0-9]+", "")
                        .strip());
    }

    /** The address in the task's first own network; in the ingress network only if it is in no other. */
    static String ownAddress(ClusterState state, Task task) {
        return task.getNetworksList().stream()
                .min(Comparator.comparing(attachment -> state.network(attachment.getNetworkId())
                        .filter(network -> network.getSpec().getIngress())
                        .isPresent()))
                .map(attachment -> attachment.getAddress().replaceFirst("/.*", ""))
                .orElse("");
    }

    private static String port(PortConfig port) {
        return (port.getHostIp().isEmpty() ? "" : port.getHostIp() + ":") + port.getPublishedPort() + " → "
                + port.getTargetPort() + "/"
                + LetterCase.lower(port.getProtocol().name().replaceFirst(".*_", ""));
    }
}
