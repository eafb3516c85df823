package dev.muster.cli.task;

import dev.muster.api.Filter;
import dev.muster.api.Ids;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.ListTasksResponse;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.service.TaskStates;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.cli.settings.ClientSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists tasks, sorted by name. Among tasks with the same name, the newest comes first. */
public final class TaskTable {

    private static final int MAX_ERROR = 30;

    private static final Listing LISTING = Listing.columns(
            "ID",
            "Name",
            "Image",
            "Node",
            "DesiredState=DESIRED STATE",
            "CurrentState=CURRENT STATE",
            "Error",
            "Ports");

    private final Invocation invocation;
    private final boolean resolve;
    private final boolean truncate;
    /** Errors in a file or a log are not shortened: its reader cannot repeat the command with another flag. */
    private final boolean wholeErrors;

    private final Map<String, String> hosts = new HashMap<>();

    private TaskTable(Invocation invocation) {
        this.invocation = invocation;
        this.resolve = !invocation.is("no-resolve");
        this.truncate = !invocation.is("no-trunc");
        this.wholeErrors = !truncate || !invocation.console().terminal().out();
    }

    public static Flags flags() {
        return new Flags()
                .filter()
                .format()
                .bool("no-resolve", "Show IDs instead of names")
                .bool("no-trunc", "Do not truncate the output")
                .quiet("Show only IDs");
    }

    public static ListTasksResponse fetch(Invocation invocation, List<Filter> filters) {
        var request = ListTasksRequest.newBuilder().addAllFilters(filters).build();
        return invocation.call(ControlCalls.listTasks(), request);
    }

    /** Prints the tasks by the command's flags. */
    public static void print(Invocation invocation, ListTasksResponse found) {
        var table = new TaskTable(invocation);
        List<Task> tasks = found.getTasksList();
        if (Listing.isQuiet(invocation)) {
            table.sorted(tasks).forEach(task -> invocation.print(task.getId()));
            return;
        }
        String format = ClientSettings.format(invocation, "tasksFormat");
        LISTING.print(invocation.console(), format, table.rows(tasks, found.getRevisionsMap(), format));
    }

    private List<Task> sorted(List<Task> tasks) {
        List<Task> newestFirst = new ArrayList<>(tasks);
        newestFirst.sort(Comparator.comparing(
                task -> Timestamps.instant(task.getMeta().getCreatedAt()), Comparator.reverseOrder()));
        return NaturalOrder.sort(newestFirst, this::name);
    }

    private List<Row> rows(List<Task> tasks, Map<String, ServiceRevision> revisions, String format) {
        if (resolve) {
            Queries.nodesOf(invocation, tasks)
                    .forEach(node ->
                            hosts.put(node.getId(), node.getDescription().getHostname()));
        }
        boolean isTable = format.isEmpty() || format.startsWith("table");
        List<Row> rows = new ArrayList<>();
        String before = "";
        for (Task task : sorted(tasks)) {
            String name = name(task);
            String shown = isTable && name.equals(before) ? " \\_ " + name : name;
            before = name;
            ServiceRevision revision = Optional.ofNullable(revisions.get(Ids.revision(task)))
                    .map(found -> Hooks.runBy(task, found))
                    .orElse(ServiceRevision.getDefaultInstance());
            rows.add(row(task, shown, revision.getTask().getContainer().getImage()));
        }
        return rows;
    }

    private Row row(Task task, String name, String image) {
        String state = Words.pretty(TaskStates.display(task.getStatus().getState()));
        String since = RelativeTime.ago(task.getStatus().getTimestamp(), invocation.now());
        return Row.of(
                "ID",
                truncate ? Words.shortId(task.getId()) : task.getId(),
                "Name",
                name,
                "Image",
                truncate ? Words.image(image) : image,
                "Node",
                node(task),
                "DesiredState",
                Words.pretty(TaskStates.display(task.getDesiredState())),
                "CurrentState",
                state + " " + LetterCase.lower(since),
                "Error",
                error(
                        task.getStatus().getErr().isEmpty()
                                ? task.getPlacementNote()
                                : task.getStatus().getErr()),
                "Ports",
                Words.hostPorts(task.getStatus().getHostPortsList()));
    }

    private String name(Task task) {
        String service = resolve && !task.getServiceName().isEmpty() ? task.getServiceName() : task.getServiceId();
        return service + "." + place(task) + ReleaseText.suffix(task);
    }

    /** The part of a task's name after the service's name: its slot, or its node if it has no slot. */
    public static String place(Task task) {
        boolean ofNode = task.getSlot() == 0 && !task.getNodeId().isEmpty();
        return ofNode ? task.getNodeId() : Long.toString(task.getSlot());
    }

    private String node(Task task) {
        return resolve ? hosts.getOrDefault(task.getNodeId(), task.getNodeId()) : task.getNodeId();
    }

    private String error(String error) {
        if (error.isEmpty()) {
            return "";
        }
        boolean cut = !wholeErrors && error.length() > MAX_ERROR;
        return '"' + (cut ? error.substring(0, MAX_ERROR - 1) + "…" : error) + '"';
    }
}
