package dev.muster.manager.dashboard.view.node;

import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.LeavingWarnings;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.NodeUsage;
import dev.muster.api.container.DeviceUse;
import dev.muster.api.service.TaskStates;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.form.Input;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.Facts.Fact;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.Meter;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.task.TaskMark;
import dev.muster.manager.monitoring.health.LostNodes;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.LeavingNode;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's page: its state, its tasks, and whether it can be taken out of service. Pure.
 *
 * @param reference the node's name in commands
 * @param problems those of its disk, and those that its loss has caused
 * @param more the number of tasks that are not shown
 */
public record NodeView(
        Summary summary,
        String name,
        String reference,
        String id,
        Actions actions,
        Drain drain,
        LeavingWarnings leaving,
        List<Problem> problems,
        List<Task> tasks,
        int more,
        List<Resource> resources,
        List<DeviceUse> devices,
        List<Label> labels,
        List<Input> settings,
        List<NodeEvents.Event> events,
        List<Fact> facts)
        implements PageView {
    private static final int MAX_TASKS = 200;

    private static final List<Topic> OF_HOST =
            List.of(Topic.DISK, Topic.CLONE, Topic.CLOCK, Topic.FIREWALL, Topic.PROGRAM, Topic.LIMITS);
    private static final long NANOS = 1_000_000_000;

    public record Task(String id, String service, String slot, Mark mark, String state, Age age) {}

    /** A resource: the amounts used, reserved and available in total. */
    public record Resource(String name, Meter meter, String reserved, String all) {}

    /** A label; {@code fields} are the form fields that remove it. */
    public record Label(String text, Map<String, String> fields) {}

    /**
     * The available actions on the node.
     *
     * @param fields that each form sends: which node, and which version of it was shown
     * @param manager whether the node's desired role is manager
     * @param managers the effect of one manager more, or one less
     * @param down whether it can be removed as it is
     */
    public record Actions(
            Map<String, String> fields, String availability, boolean manager, String managers, boolean down) {

        public Map<String, String> with(String name, String value) {
            return FormFields.with(fields, name, value);
        }

        /** The dialog of the likeliest next step. A manager is demoted before it is removed. */
        public String next() {
            if (!availability.equals("drain")) {
                return availability.equals("pause") && !down ? "active" : "drain";
            }
            return !down ? "active" : manager ? "role" : "remove";
        }

        /** The label of the button that opens a dialog. */
        public String label(String dialog) {
            return switch (dialog) {
                case "drain" -> "Drain…";
                case "pause" -> "Pause…";
                case "active" -> "Activate…";
                case "role" -> manager ? "Demote…" : "Promote…";
                default -> "Remove…";
            };
        }

        /** The other dialogs, with the removal last. */
        public List<String> others() {
            return Stream.of("active", "pause", "drain", "role", "remove")
                    .filter(dialog -> !dialog.equals(availability) && !dialog.equals(next()))
                    .toList();
        }
    }

    /**
     * Empty if there is no such node, or more than one of that name.
     *
     * @param audit whether to show who has changed it
     *
     */
    public static Optional<NodeView> of(PageModel model, String nameOrId, boolean audit) {
        var called = model.state().nodesCalled(nameOrId);
        return model.state()
                .node(nameOrId)
                .or(() -> called.size() == 1 ? called.values().stream().findFirst() : Optional.empty())
                .map(node -> of(model, node, audit));
    }

    private static NodeView of(PageModel model, Node node, boolean audit) {
        ClusterState state = model.state();
        List<Task> tasks = state.tasksByNode(node.getId()).values().stream()
                .filter(TaskStates::active)
                .map(task -> new Task(
                        task.getId(),
                        task.getServiceName(),
                        task.getSlot() == 0 ? "" : Long.toString(task.getSlot()),
                        TaskMark.of(task).mark(),
                        TaskMark.of(task).word(),
                        model.age(task.getStatus().getTimestamp())))
                .sorted(Comparator.comparing((Task task) -> task.mark() == Mark.OK)
                        .thenComparing(Task::service))
                .toList();
        Actions actions = actions(state, node);
        return new NodeView(
                summary(model, node, tasks.size()).with(model.problems(node.getId(), OF_HOST.toArray(Topic[]::new))),
                Nodes.name(node),
                Nodes.reference(state, node),
                node.getId(),
                actions,
                Drain.of(state, node, model.now()),
                LeavingNode.warnings(state, node),
                model.problems(problem -> node.getId()
                        .equals(OF_HOST.contains(problem.getTopic()) ? problem.getId() : problem.getLostNode())),
                tasks.stream().limit(MAX_TASKS).toList(),
                Math.max(0, tasks.size() - MAX_TASKS),
                resources(model, node),
                DeviceUse.of(node, state.tasksByNode(node.getId()).values(), state::revision),
                node.getSpec().getAnnotations().getLabelsMap().keySet().stream()
                        .sorted()
                        .map(key -> new Label(
                                key + "=" + node.getSpec().getAnnotations().getLabelsOrThrow(key),
                                actions.with("key", key)))
                        .toList(),
                NodeSettings.of(node),
                NodeEvents.of(state, node, model.now(), audit),
                facts(model, node));
    }

    private static Summary summary(PageModel model, Node node, int tasks) {
        String name = Nodes.name(node);
        boolean trouble = Nodes.mark(node).isTrouble();
        String there = Words.count(tasks, "task is", "tasks are") + " there.";
        String problems = NodeHealth.reported(node);
        if (Nodes.isFailing(node)) {
            return new Summary(Mark.BAD, name + " is failing, and gets no new tasks.", problems + " " + there, name);
        }
        if (!problems.isEmpty()) {
            return new Summary(Mark.WARN, name + " " + NodeHealth.FAILING + ".", problems + " " + there, name);
        }
        return new Summary(
                Nodes.mark(node),
                name + " is " + Nodes.status(node)
                        + (trouble ? " since " + Nodes.since(node, model.now()).dateTime() : "") + ".",
                trouble
                        ? (Nodes.reason(node, model.now()) + " " + LostNodes.host(model.state(), node.getId())).strip()
                                + " " + Words.sentence(NodeHealth.advice(node, model.now()))
                        : there,
                name);
    }

    private static Actions actions(ClusterState state, Node node) {
        boolean manager = node.getSpec().getRole() == NodeRole.ROLE_MANAGER;
        long managers = state.nodes().values().stream()
                .filter(one -> one.getSpec().getRole() == NodeRole.ROLE_MANAGER)
                .count();
        long then = managers + (manager ? -1 : 1);
        long mayFail = (then - 1) / 2;
        return new Actions(
                FormFields.of(node.getId(), node.getMeta()),
                Nodes.availability(node),
                manager,
                then == 0
                        ? "It is the only manager: promote another node first."
                        : "Then there are " + Words.count(then, "manager", "managers") + ", and "
                                + (mayFail == 0 ? "none" : mayFail == 1 ? "one" : mayFail) + " may fail."
                                + (then % 2 == 0 ? " An even number is no safer than one manager fewer." : ""),
                node.getStatus().getState() != NodeState.NODE_READY);
    }

    private static List<Resource> resources(PageModel model, Node node) {
        var has = node.getDescription().getResources();
        var load = model.state().load(node.getId());
        var meter = Meter.of(model.state(), model.usage(), node);
        long disk =
                model.usage().node(node.getId()).map(NodeUsage::getDiskSizeMib).orElse(0L);
        return List.of(
                new Resource("CPU", meter.cpu(), cpus(load.nanoCpus()), cpus(has.getNanoCpus())),
                new Resource(
                        "Memory", meter.memory(), SizeText.of(load.memoryBytes()), SizeText.of(has.getMemoryBytes())),
                new Resource("Disk", meter.disk(), "", disk == 0 ? "" : SizeText.onDisk(disk << 20)));
    }

    private static String cpus(long nanos) {
        return BigDecimal.valueOf(nanos)
                .divide(BigDecimal.valueOf(NANOS), 2, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }

    private static List<Fact> facts(PageModel model, Node node) {
        NodeDescription description = node.getDescription();
        String certificate = Nodes.certificateEnd(node, model.now())
                .map(end -> end.ends() + ", on " + end.dateTime())
                .orElse("");
        var platform = description.getPlatform();
        return new Facts()
                .add("id", node.getId())
                .add("role", Nodes.role(node))
                .add("address", node.getStatus().getAddress())
                .add("version", description.getEngineVersion())
                .add("daemon", description.getHost().getRestartDue() ? "needs a restart after an update" : "")
                .add("platform", platform.getOs() + " " + platform.getArchitecture())
                .add("certificate", certificate)
                .list();
    }
}
