package dev.muster.manager.dashboard.view.stack;

import dev.muster.api.Annotations;
import dev.muster.api.FollowedStack;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Kind;
import dev.muster.api.Stack;
import dev.muster.api.StackFile;
import dev.muster.api.Timestamps;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Repository;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.payload.Payload;
import dev.muster.manager.dashboard.view.service.ServiceSummaries;
import dev.muster.manager.dashboard.view.service.ServicesView;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.FollowedStacks;
import dev.muster.manager.state.ObjectKey;
import dev.muster.manager.state.StackDeploys;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A stack's page: its objects and its last deploy. Pure.
 *
 * @param others networks, secrets and configs
 * @param deployed the last deploy; empty if it is not known
 * @param changed services that were changed by hand since then; the next deploy reverts them
 * @param repository empty if the stack follows none
 */
public record StackView(
        Summary summary,
        List<Problem> problems,
        List<DeployRow> deploys,
        String name,
        List<ServicesView.Row> services,
        List<Resource> others,
        Optional<Deployed> deployed,
        List<String> changed,
        List<Facts.Fact> repository,
        String removalText)
        implements PageView {

    public record Resource(String kind, String name, String description) {}

    /**
     * A deploy.
     *
     * @param files empty for a user who may not read them, because they can contain values of environment variables
     */
    public record Deployed(Age at, String by, List<StackFile> files) {}

    /**
     * Empty if there is nothing of that name.
     *
     * @param reads whether the reader may see values of environment variables
     */
    public static Optional<StackView> of(PageModel model, String name, boolean reads) {
        ClusterState state = model.state();
        List<ServicesView.Row> services = model.services().stream()
                .filter(health -> isIn(
                        name, state.service(health.id()).orElseThrow().getSpec().getAnnotations()))
                .map(health -> ServicesView.row(
                        model, health, state.service(health.id()).orElseThrow()))
                .toList();
        List<Resource> others = others(state, name);
        Optional<Stack> record = Optional.ofNullable(state.stacks().get(name));
        Optional<FollowedStack> followed = FollowedStacks.named(state, name);
        if (followed.isEmpty() && services.isEmpty() && others.isEmpty() && record.isEmpty()) {
            return Optional.empty();
        }
        List<ServiceHealth> health =
                services.stream().map(ServicesView.Row::health).toList();
        var problems = model.problems(name, Topic.DEPLOY, Topic.STACK);
        return Optional.of(new StackView(
                summary(name, health).with(problems),
                problems,
                StackDeploys.of(state, name).stream()
                        .map(deploy -> DeployRow.of(model, deploy))
                        .toList(),
                name,
                services,
                others,
                record.map(stack -> new Deployed(
                        model.age(stack.getMeta().getUpdatedAt()),
                        stack.getActor().getName(),
                        reads ? stack.getFilesList() : List.of())),
                record.filter(_ -> followed.isEmpty())
                        .map(stack -> changed(state, stack, health))
                        .orElse(List.of()),
                followed.map(stack -> Repository.facts(model, stack, reads)).orElse(List.of()),
                removalText(health, others)));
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
                        network.getSpec().getAnnotations().getName(),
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

    /** The services whose current revision was created after the deploy. */
    private static List<String> changed(ClusterState state, Stack stack, List<ServiceHealth> services) {
        var deployed = Timestamps.instant(stack.getMeta().getUpdatedAt());
        return services.stream()
                .filter(health -> state.service(health.id())
                        .flatMap(service -> state.revision(service.getId(), service.getRevision()))
                        // A followed tag makes revisions too.
                        .filter(revision -> !revision.getActor().getName().equals(ChangeSetBuilder.MANAGERS.getName()))
                        .filter(revision -> Timestamps.instant(
                                        revision.getMeta().getCreatedAt())
                                .isAfter(deployed))
                        .isPresent())
                .map(ServiceHealth::name)
                .toList();
    }

    /** Describes what a removal deletes. */
    private static String removalText(List<ServiceHealth> services, List<Resource> others) {
        List<String> parts = new ArrayList<>();

        if (!services.isEmpty()) {
            parts.add(Words.count(services.size(), "service", "services") + " with "
                    + Words.count(running(services), "running task", "running tasks"));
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

    static Summary summary(String name, List<ServiceHealth> services) {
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
        Optional<Summary> unsettled = ServiceSummaries.unsettled(services);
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
                services.stream().map(row -> row.health().id()).collect(Collectors.joining(" ")));
    }
}
