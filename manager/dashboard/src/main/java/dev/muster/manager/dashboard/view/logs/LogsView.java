package dev.muster.manager.dashboard.view.logs;

import dev.muster.api.JobRun;
import dev.muster.api.Task;
import dev.muster.api.service.RunRetention;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The logs page, and the logs of a service's tab. Pure.
 *
 * @param services the services to choose from, none on a tab; likewise the nodes
 * @param chips the active filters, each with a link that removes it
 * @param wrap whether long lines are broken
 * @param times whether each line has its time
 * @param problem why the question cannot be answered; empty if it can
 * @param words part of the sentence that counts the lines
 * @param lines the address from which the browser reads the lines; empty if there is nothing to read
 */
public record LogsView(
        Summary summary,
        LogSearch query,
        List<Chip> chips,
        List<String> services,
        List<String> nodes,
        boolean wrap,
        boolean times,
        String problem,
        String words,
        String lines)
        implements PageView {
    /** As a task's name, {@code report.run-4} stands for the tasks of that run of a job. */
    public static final String RUN = ".run-";

    /** Nobody reads a longer list; users type a name instead. */
    private static final int MAX_CHOICES = 200;

    /**
     * A filter that is set.
     *
     * @param without the page's address without this filter
     */
    public record Chip(LogSearch.Field field, String without) {}

    /** Whether the page follows new lines. */
    public boolean live() {
        return !lines.isEmpty() && query.until().isEmpty();
    }

    /** The tab of a service, or the page of all logs if {@code service} is empty. */
    public static LogsView of(PageModel model, String service, LogSearch asked, Query options) {
        LogSearch query = service.isEmpty() ? asked : asked.within(service);
        boolean wrap = options.text("wrap").equals("on");
        boolean times = !options.text("times").equals("off");
        ClusterState state = model.state();
        Optional<String> unknown = unknown(state, query);
        // A service's tab has the service's summary, which does not say it.
        String missing = unknown.isPresent() && !service.isEmpty() ? "There is no " + unknown.get() + "." : "";
        String problem = query.problem(model.now()).orElse(missing);
        List<ServiceHealth> choices = service.isEmpty() ? model.services() : List.of();
        boolean readable = !query.isEmpty() && unknown.isEmpty() && problem.isEmpty();
        return new LogsView(
                summary(query, unknown),
                query,
                chips(asked, displayOptions(wrap, times)),
                choices.stream()
                        .map(ServiceHealth::name)
                        .sorted()
                        .limit(MAX_CHOICES)
                        .toList(),
                state.nodes().keySet().stream()
                        .map(id -> NodeName.of(state, id))
                        .sorted()
                        .distinct()
                        .limit(MAX_CHOICES)
                        .toList(),
                wrap,
                times,
                problem,
                query.words(),
                readable
                        ? "/lines?follow=1&tail=500&"
                                + LogSearch.address(resolved(state, query).fields())
                        : "");
    }

    private static List<LogSearch.Field> displayOptions(boolean wrap, boolean times) {
        var fields = new ArrayList<LogSearch.Field>();
        if (wrap) {
            fields.add(new LogSearch.Field("wrap", "on"));
        }
        if (!times) {
            fields.add(new LogSearch.Field("times", "off"));
        }
        return fields;
    }

    private static List<Chip> chips(LogSearch query, List<LogSearch.Field> displayOptions) {
        var all = new ArrayList<>(query.fields());
        all.addAll(displayOptions);
        return query.filters().stream()
                .map(field -> new Chip(
                        field,
                        "?"
                                + LogSearch.address(all.stream()
                                        .filter(other -> !other.equals(field))
                                        .toList())))
                .toList();
    }

    private static Summary summary(LogSearch query, Optional<String> unknown) {
        if (query.isEmpty()) {
            return new Summary(Mark.NEUTRAL, "Which logs do you want to read?", "", "logs");
        }
        if (unknown.isPresent()) {
            return new Summary(Mark.OFF, "There is no " + unknown.get() + ".", "", "logs");
        }
        var who =
                Stream.concat(query.services().stream(), query.tasks().stream()).toList();
        String subject = who.isEmpty() ? "the tasks" : Words.list(who);
        String location = query.nodes().isEmpty() ? "" : " on " + Words.list(query.nodes());
        return new Summary(Mark.NEUTRAL, "Logs of " + subject + location, "", "logs");
    }

    /** The first name in the query that matches no object. */
    private static Optional<String> unknown(ClusterState state, LogSearch query) {
        return Stream.of(
                        query.services().stream()
                                .filter(name -> state.serviceNamed(name).isEmpty()
                                        && state.service(name).isEmpty())
                                .map("service "::concat),
                        query.tasks().stream()
                                .filter(name -> tasks(state, name).isEmpty())
                                .map("task "::concat),
                        query.nodes().stream()
                                .filter(name -> state.nodes().keySet().stream()
                                        .noneMatch(id -> id.equals(name)
                                                || NodeName.of(state, id).equalsIgnoreCase(name)))
                                .map("node "::concat))
                .flatMap(names -> names)
                .findFirst();
    }

    /** Replaces slot names with task ids: {@code web.2} is a different task after each restart. */
    private static LogSearch resolved(ClusterState state, LogSearch query) {
        return new LogSearch(
                query.services(),
                query.tasks().stream()
                        .flatMap(name -> tasks(state, name).stream())
                        .toList(),
                query.nodes(),
                query.text(),
                query.since(),
                query.until(),
                query.errors());
    }

    private static List<String> tasks(ClusterState state, String name) {
        if (state.task(name).isPresent()) {
            return List.of(name);
        }
        int dot = name.lastIndexOf('.');
        if (name.startsWith(RUN, dot) && name.substring(dot + RUN.length()).matches("[1-9][0-9]{0,17}")) {
            var run = JobRun.newBuilder()
                    .setIteration(Long.parseLong(name.substring(dot + RUN.length())))
                    .build();
            return state.serviceNamed(name.substring(0, dot)).stream()
                    .flatMap(job -> RunRetention.tasks(run, state.tasksByService(job.getId())).stream())
                    .limit(RunRetention.MAX_READ)
                    .map(Task::getId)
                    .toList();
        }
        return dot < 0 || !name.substring(dot + 1).matches("[0-9]{1,18}")
                ? List.of()
                : state.serviceNamed(name.substring(0, dot))
                        .map(service -> state.tasksByService(service.getId()).stream()
                                .filter(task -> task.getSlot() == Long.parseLong(name.substring(dot + 1)))
                                .map(Task::getId)
                                .toList())
                        .orElse(List.of());
    }
}
