package dev.muster.manager.dashboard.view.stack;

import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Stack;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.service.ServiceSummaries;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.storage.VolumeGroup;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The list of stacks. Pure. */
public record StacksView(Summary summary, Page<Row> stacks, FollowView following) implements PageView {

    /**
     * A stack with its services; those with problems are named.
     *
     * @param deployed the time of the last deploy; empty if not known
     * @param last its result; empty if it was not recorded
     */
    public record Row(
            String name,
            Mark mark,
            String status,
            int services,
            long running,
            long desired,
            Optional<Age> deployed,
            String by,
            Optional<DeployRow> last,
            boolean follows) {}

    public static StacksView of(PageModel model, Query query) {
        ClusterState state = model.state();
        Map<String, List<ServiceHealth>> stacks = new TreeMap<>();
        state.stacks().keySet().forEach(name -> stacks.put(name, new ArrayList<>()));
        FollowedStacks.all(state).forEach(stack -> stacks.put(stack.getId(), new ArrayList<>()));
        for (ServiceHealth health : model.services()) {
            String stack = StackDeploys.stackOf(model.service(health));
            if (!stack.isEmpty()) {
                stacks.computeIfAbsent(stack, _ -> new ArrayList<>()).add(health);
            }
        }
        var worst = worstProblems(model);
        List<Row> rows = stacks.entrySet().stream()
                .map(stack ->
                        row(model, stack.getKey(), stack.getValue(), Optional.ofNullable(worst.get(stack.getKey()))))
                .sorted(Comparator.comparing((Row row) -> !row.mark().isTrouble())
                        .thenComparing(Row::name))
                .toList();
        return new StacksView(
                summary(rows),
                Page.of(rows, row -> row.name() + " " + row.status(), query),
                FollowView.of(model, "", false));
    }

    /** By stack, the worst of the problems that the state of its services does not show. */
    private static Map<String, HealthProblem> worstProblems(PageModel model) {
        var state = model.state();
        var problems = model.health().problems();
        // Finding the users of volumes reads all services.
        Map<String, List<VolumeGroup.Use>> uses =
                problems.stream().anyMatch(StacksView::isOfVolume) ? VolumeGroup.uses(state) : Map.of();
        Map<String, HealthProblem> worst = new HashMap<>();
        for (var problem : problems) {
            Stream<String> stacks = switch (problem.getTopic()) {
                case DEPLOY, STACK -> Stream.of(problem.getId());
                case UPDATE, FAILOVER, FAILED_OVER ->
                    state.serviceNamed(problem.getName()).stream().map(StackDeploys::stackOf);
                case VOLUME, BACKUP, STANDBY, LOSS ->
                    uses.getOrDefault(problem.getName(), List.of()).stream()
                            .map(use -> StackDeploys.stackOf(use.service()));
                default -> Stream.empty();
            };
            stacks.forEach(stack -> worst.putIfAbsent(stack, problem));
        }
        return worst;
    }

    private static boolean isOfVolume(HealthProblem problem) {
        return List.of(Topic.VOLUME, Topic.BACKUP, Topic.STANDBY, Topic.LOSS).contains(problem.getTopic());
    }

    private static Row row(PageModel model, String name, List<ServiceHealth> services, Optional<HealthProblem> worst) {
        Optional<Stack> record = Optional.ofNullable(model.state().stacks().get(name));
        Optional<HealthProblem> problem = mark(services).isTrouble() ? Optional.empty() : worst;
        return new Row(
                name,
                problem.map(Problems::mark).orElse(mark(services)),
                problem.map(one -> (one.getName().equals(name) ? "" : one.getName() + " ") + one.getText())
                        .orElse(status(services)),
                services.size(),
                services.stream().mapToLong(ServiceHealth::running).sum(),
                services.stream().mapToLong(ServiceHealth::desired).sum(),
                record.map(stack -> model.age(stack.getMeta().getUpdatedAt())),
                record.map(stack -> stack.getActor().getName()).orElse(""),
                StackDeploys.of(model.state(), name).stream().findFirst().map(deploy -> DeployRow.of(model, deploy)),
                FollowedStacks.named(model.state(), name).isPresent());
    }

    /** The worst state among the stack's services. */
    static Mark mark(List<ServiceHealth> services) {
        return services.isEmpty() ? Mark.OFF : services.getFirst().mark();
    }

    static String status(List<ServiceHealth> services) {
        if (services.isEmpty()) {
            return "has no services";
        }
        List<ServiceHealth> troubled =
                services.stream().filter(one -> one.mark().isTrouble()).toList();
        return troubled.isEmpty()
                ? ServiceSummaries.unsettled(services)
                        .map(summary -> summary.sentence().replaceFirst("\\.$", ""))
                        .orElse(mark(services) == Mark.OK ? "healthy" : "stopped")
                : Words.list(troubled.stream()
                        .limit(3)
                        .map(one -> one.name() + " " + one.predicate())
                        .toList());
    }

    static Summary summary(List<Row> rows) {
        if (rows.isEmpty()) {
            return new Summary(
                    Mark.NEUTRAL,
                    "There are no stacks yet.",
                    "A stack is an application: the services, volumes and secrets of a Compose file.",
                    "stacks");
        }
        long troubled = rows.stream().filter(row -> row.mark().isTrouble()).count();
        List<Row> unsettled = rows.stream()
                .filter(row -> row.mark() == Mark.RUN || row.running() < row.desired())
                .toList();
        if (troubled == 0 && !unsettled.isEmpty()) {
            return new Summary(
                    unsettled.getFirst().mark(),
                    unsettled.getFirst().status() + ".",
                    unsettled.size() > 1 ? unsettled.size() + " stacks do not run all of their tasks as desired." : "",
                    "stacks");
        }
        return troubled == 0
                ? new Summary(Mark.OK, "All stacks are healthy.", "", "stacks")
                : new Summary(
                        rows.stream().anyMatch(row -> row.mark() == Mark.BAD) ? Mark.BAD : Mark.WARN,
                        troubled + " of "
                                + Words.count(rows.size(), "stack needs attention.", "stacks need attention."),
                        "",
                        Words.count(troubled, "stack needs attention", "stacks need attention"));
    }
}
