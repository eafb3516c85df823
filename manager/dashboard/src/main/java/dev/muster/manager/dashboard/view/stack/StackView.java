package dev.muster.manager.dashboard.view.stack;

import dev.muster.api.Annotations;
import dev.muster.api.FollowedStack;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Stack;
import dev.muster.api.StackFile;
import dev.muster.manager.consequence.OriginalFiles;
import dev.muster.manager.dashboard.form.Effect;
import dev.muster.manager.dashboard.view.FailoverRow;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.RouteTargets;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.deploy.UnsavedChange;
import dev.muster.manager.dashboard.view.payload.Payload;
import dev.muster.manager.dashboard.view.service.ServiceSummaries;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.PastFailover;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stack's page: its addresses, services, data and deploys. Pure.
 *
 * @param health of all its services, those with problems first
 * @param services the first of them
 * @param others networks, secrets and configs
 * @param deployed the last deploy; empty if it is not known
 */
public record StackView(
        Summary summary,
        String name,
        List<Address> addresses,
        RouteTargets targets,
        List<Problem> problems,
        List<ServiceHealth> health,
        List<StackService> services,
        List<DataAtRisk> data,
        List<FailoverRow> failovers,
        Deploys deploys,
        FollowView following,
        List<Resource> others,
        Optional<Deployed> deployed,
        List<UnsavedChange> unsaved,
        List<Effect> removal)
        implements PageView {
    private static final int MAX_SERVICES = 100;

    public record Resource(String kind, String name, String description) {}

    /**
     * A deploy.
     *
     * @param edited whether a form has changed the files since; {@code at} and {@code by} are then of that change
     * @param files empty for a user who may not read them, because they can contain values of environment variables
     */
    public record Deployed(Age at, String by, boolean edited, List<StackFile> files) {}

    /**
     * Empty if there is nothing of that name.
     *
     * @param reads whether the reader may see values of environment variables
     */
    public static Optional<StackView> of(PageModel model, String name, boolean reads) {
        ClusterState state = model.state();
        List<ServiceHealth> health = model.services().stream()
                .filter(one -> StackDeploys.stackOf(model.service(one)).equals(name))
                .toList();
        List<Resource> others = others(state, name);
        Optional<Stack> record = Optional.ofNullable(state.stacks().get(name));
        Optional<FollowedStack> followed = FollowedStacks.named(state, name);
        if (followed.isEmpty() && health.isEmpty() && others.isEmpty() && record.isEmpty()) {
            return Optional.empty();
        }
        var services = health.stream().map(model::service).toList();
        var data = DataAtRisk.of(model, services);

        var deploys = Deploys.of(model, name);
        var addresses = Address.of(model, health);
        var isOwn = problems(name, health, addresses, data);
        // The summary of the services covers their own problems, and those of their routes.
        var further = model.problems(
                isOwn.and(problem -> problem.getTopic() != Topic.SERVICE && problem.getTopic() != Topic.ROUTE));
        return Optional.of(new StackView(
                followed.filter(stack -> !stack.hasDeployed() && health.isEmpty())
                        .map(StackView::neverDeployed)
                        .orElseGet(() -> summary(name, health, deploys).with(further)),
                name,
                addresses,
                RouteTargets.of(state, health),
                model.problems(isOwn),
                health,
                health.stream()
                        .limit(MAX_SERVICES)
                        .map(one -> StackService.of(model, one))
                        .toList(),
                data,
                FailoverRow.of(model, services),
                deploys,
                FollowView.of(model, name, reads),
                others,
                record.map(stack -> new Deployed(
                        model.age(stack.getMeta().getUpdatedAt()),
                        stack.getActor().getName(),
                        stack.getEditedCount() > 0,
                        reads ? stack.getFilesList() : List.of())),
                UnsavedChange.of(state, name),
                Stream.concat(
                                OriginalFiles.lostByRemoval(state, name).stream()
                                        .map(text -> new Effect(text, true)),
                                Effect.ofRemoval(state, services).stream())
                        .toList()));
    }

    /** Selects the problems of the stack and of its parts. */
    private static Predicate<HealthProblem> problems(
            String name, List<ServiceHealth> health, List<Address> addresses, List<DataAtRisk> data) {
        var services = health.stream().map(ServiceHealth::id).collect(Collectors.toSet());
        var hosts = addresses.stream()
                .flatMap(one -> one.route().stream())
                .map(route -> route.getHost())
                .collect(Collectors.toSet());
        var volumes = data.stream().map(DataAtRisk::name).collect(Collectors.toSet());
        return problem -> switch (problem.getTopic()) {
            case DEPLOY, STACK -> problem.getId().equals(name);
            case SERVICE, UPDATE, FAILOVER -> services.contains(problem.getId());
            case FAILED_OVER -> services.contains(PastFailover.serviceId(problem));
            case ROUTE -> hosts.contains(problem.getId());
            case VOLUME, BACKUP, STANDBY, LOSS -> volumes.contains(problem.getName());
            default -> false;
        };
    }

    private static Summary neverDeployed(FollowedStack stack) {
        return new Summary(
                stack.hasFailure() ? Mark.WARN : Mark.NEUTRAL,
                "No commit has been deployed yet.",
                stack.hasFailure()
                        ? Words.sentence(stack.getFailure().getError())
                        : "The repository is checked every minute.",
                stack.getId());
    }

    private static boolean isIn(String stack, Annotations annotations) {
        return Stacks.of(annotations).equals(stack);
    }

    private static List<Resource> others(ClusterState state, String name) {
        List<Resource> resources = new ArrayList<>();
        state.networks().values().stream()
                .filter(network -> !network.getPendingDelete()
                        && isIn(name, network.getSpec().getAnnotations()))
                .forEach(network -> resources.add(new Resource(
                        "network",
                        Names.of(network),
                        network.getErr().isEmpty()
                                ? network.getIpam().getConfigsList().stream()
                                        .map(config -> config.getSubnet())
                                        .findFirst()
                                        .orElse("")
                                : network.getErr())));
        for (Kind kind : List.of(Kind.KIND_SECRET, Kind.KIND_CONFIG)) {
            Payload.all(state, kind)
                    .filter(payload -> isIn(name, payload.annotations()))
                    .forEach(payload -> resources.add(new Resource(ObjectKey.word(kind), payload.name(), "")));
        }
        return resources;
    }

    /** Describes what a removal deletes. */
    public String removalText() {
        List<String> parts = new ArrayList<>();
        if (!health.isEmpty()) {
            parts.add(Words.count(health.size(), "service", "services") + " with "
                    + Words.count(running(health), "running task", "running tasks"));
        }
        for (String kind : List.of("network", "secret", "config")) {
            long count = others.stream()
                    .filter(resource -> resource.kind().equals(kind))
                    .count();
            if (count > 0) {
                parts.add(Words.count(count, kind, kind + "s"));
            }
        }
        return parts.isEmpty() ? "Only its file is left." : Words.list(parts) + " will be removed. Volumes stay.";
    }

    private static long running(List<ServiceHealth> services) {
        return services.stream().mapToLong(ServiceHealth::running).sum();
    }

    /** Such as {@code 8 of 9 tasks running}. */
    public String tasks() {
        return running(health) + " of "
                + Words.count(health.stream().mapToLong(ServiceHealth::desired).sum(), "task", "tasks") + " running";
    }

    private static Summary summary(String name, List<ServiceHealth> services, Deploys deploys) {
        Mark mark = StacksView.mark(services);
        String status = StacksView.status(services);
        if (mark.isTrouble()) {
            long troubled =
                    services.stream().filter(one -> one.mark().isTrouble()).count();
            return new Summary(
                    mark,
                    troubled == 1
                            ? status + "."
                            : troubled + " of " + services.size() + " services of " + name + " need attention.",
                    troubled == 1 ? services.getFirst().reason() : status + ".",
                    name);
        }
        Optional<Summary> unsettled = deploys.onTrial()
                .map(trial -> new Summary(
                        Mark.RUN,
                        "Deploy " + trial.number() + " is on trial.",
                        "The other tasks of " + trial.canary() + " keep their version until its canaries are promoted.",
                        name))
                .or(() -> ServiceSummaries.unsettled(services));
        if (unsettled.isPresent()) {
            return unsettled.get();
        }
        return switch (mark) {
            case OFF, NEUTRAL -> new Summary(Mark.OFF, "Nothing of " + name + " runs.", "", name);

            default ->
                new Summary(
                        Mark.OK,
                        name + " is healthy.",
                        Words.count(services.size(), "service", "services") + ", "
                                + Words.count(running(services), "task", "tasks")
                                + ".",
                        name);
        };
    }

    /** The fields of the form that removes the stack: its name, and the ids of the services that were shown. */
    public Map<String, String> fields() {
        return Map.of(
                "stack",
                name,
                "services",
                health.stream().map(ServiceHealth::id).collect(Collectors.joining(" ")));
    }
}
