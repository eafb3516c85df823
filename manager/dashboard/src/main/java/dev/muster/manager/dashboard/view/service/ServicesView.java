package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.dashboard.view.Failures;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Words;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The list of services, which shows those that need attention. Pure.
 *
 * @param stacks the existing stacks, for the filter
 * @param unknown query parameters that this page does not know
 */
public record ServicesView(Summary summary, Page<Row> services, Query query, Set<String> stacks, List<String> unknown)
        implements PageView {
    private static final Set<String> KNOWN = Set.of("q", "state", "stack", "node", "label", "sort", "page");

    /** The values of the state filter, with their display texts. */
    public static final Map<String, String> STATES = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            "failing",
            "need attention",
            "updating",
            "are being updated",
            "below",
            "have too few replicas",
            "stopped",
            "are stopped")));

    /**
     * A service.
     *
     * @param fields the fields that this row's forms send
     */
    public record Row(
            ServiceHealth health,
            String stack,
            String status,
            String image,
            String reference,
            String ports,
            String progress,
            Failures failures,

            Map<String, String> fields,
            long replicas) {}

    public static ServicesView of(PageModel model, Query query) {
        ClusterState state = model.state();
        Predicate<ServiceHealth> wanted = filter(model, query);
        List<ServiceHealth> found = model.services().stream()
                .filter(wanted)
                .sorted(order(model, query))
                .toList();
        Page<Row> page = Page.of(found, words(query), query.page()).map(health -> row(model, health));
        Set<String> stacks = new TreeSet<>();
        state.services().values().forEach(service -> stacks.add(StackDeploys.stackOf(service)));
        stacks.remove("");
        return new ServicesView(summary(model.services()), page, query, stacks, query.unknownTo(KNOWN));
    }

    /** The active filters in words; empty if there are none. */
    private static String words(Query query) {
        return List.of("q", "state", "stack", "node", "label").stream()
                .map(query::text)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static Predicate<ServiceHealth> filter(PageModel model, Query query) {
        ClusterState state = model.state();
        String text = LetterCase.lower(query.text("q"));
        String stack = query.text("stack");
        String label = query.text("label");
        Set<String> there = onNode(state, query.text("node"));
        Predicate<ServiceHealth> like = switch (query.text("state")) {
            case "failing" -> health -> health.mark().isTrouble();
            case "updating" -> ServiceHealth::updating;
            case "stopped" -> ServiceHealth::isStopped;
            case "below" -> health -> health.running() < health.desired();
            default -> _ -> true;
        };
        if (stack.isEmpty()
                && label.isEmpty()
                && text.isEmpty()
                && query.text("node").isEmpty()) {
            return like;
        }
        return health -> {
            Service service = model.service(health);
            var annotations = service.getSpec().getAnnotations();
            return like.test(health)
                    && (stack.isEmpty() || Stacks.of(annotations).equals(stack))
                    && (query.text("node").isEmpty() || there.contains(health.id()))
                    && (label.isEmpty() || Filters.hasLabel(annotations.getLabelsMap(), label))
                    && (text.isEmpty() || searchText(health, service).contains(text));
        };
    }

    private static String searchText(ServiceHealth health, Service service) {
        return LetterCase.lower(String.join(
                " ",
                health.name(),
                StackDeploys.stackOf(service),
                Images.name(service.getSpec().getTask().getContainer().getImage()),
                health.reason()));
    }

    /** Services with tasks on a node, by its name or id. */
    private static Set<String> onNode(ClusterState state, String node) {
        if (node.isEmpty()) {
            return Set.of();
        }
        Set<String> ids = new TreeSet<>(state.nodesCalled(node).keySet());
        ids.add(node);
        return ids.stream()
                .flatMap(id -> state.tasksByNode(id).values().stream())
                .filter(TaskStates::active)
                .map(Task::getServiceId)
                .collect(Collectors.toSet());
    }

    private static Comparator<ServiceHealth> order(PageModel model, Query query) {
        return switch (query.text("sort")) {
            case "name" -> Comparator.comparing(ServiceHealth::name);
            case "-failures" ->
                Comparator.comparingInt(health -> -model.failures(health.id()).count());
            default -> (_, _) -> 0;
        };
    }

    public static Row row(PageModel model, ServiceHealth health) {
        Service service = model.service(health);
        String status = health.status()
                + (Mode.of(service).job() ? " (job)" : service.getSpec().hasGlobal() ? " (global)" : "");
        String image = service.getSpec().getTask().getContainer().getImage();

        String before = service.getPreviousSpec().getTask().getContainer().getImage();
        // Until the update has completed, the new image may run nowhere.
        boolean replaces = UpdateMessages.isOpen(service.getUpdateStatus())
                && !before.isEmpty()
                && !Images.name(before).equals(Images.name(image));

        return new Row(
                health,
                StackDeploys.stackOf(service),
                status,
                replaces ? Images.name(before) + " → " + Images.beside(image, before) : Images.name(image),
                image,
                Words.join(service.getEndpoint().getPortsList(), Definition::portText),
                health.updating()
                        ? UpdateView.of(model, service)
                                .map(UpdateView::progress)
                                .orElse("")
                        : "",
                model.failures(health.id()),
                ServiceView.fields(service),
                Replicas.isReplicated(service.getSpec()) ? Replicas.of(service.getSpec()) : -1);
    }

    static Summary summary(List<ServiceHealth> all) {
        if (all.isEmpty()) {
            return new Summary(
                    Mark.NEUTRAL,
                    "There are no services yet.",
                    "Create one from an image, or deploy a stack.",
                    "services");
        }
        List<ServiceHealth> troubled =
                all.stream().filter(one -> one.mark().isTrouble()).toList();
        if (troubled.isEmpty()) {
            return ServiceSummaries.unsettled(all)
                    .orElseGet(() -> new Summary(Mark.OK, "All services are healthy.", "", "services"));
        }
        boolean lost = troubled.stream().anyMatch(one -> one.mark() == Mark.BAD);
        String names = Words.few(troubled.stream().map(ServiceHealth::name).toList());
        return new Summary(
                lost ? Mark.BAD : Mark.WARN,
                troubled.size() == 1
                        ? names + " needs attention."
                        : troubled.size() + " of " + all.size() + " services need attention.",
                troubled.size() == 1 ? troubled.getFirst().reason() : names + " are not healthy.",
                Words.count(troubled.size(), "service needs attention", "services need attention"));
    }
}
