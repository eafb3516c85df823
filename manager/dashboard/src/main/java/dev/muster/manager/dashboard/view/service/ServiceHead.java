package dev.muster.manager.dashboard.view.service;

import dev.muster.api.DeployRecord.Result;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.service.Replicas;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.dashboard.form.Effect;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.DeployHealth;
import dev.muster.manager.monitoring.health.PastFailover;
import dev.muster.manager.monitoring.health.RouteHealth;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What all pages of a service show above their tabs, and what its dialogs need. Pure.
 *
 * @param fields that each form sends: which service, and which version of it was shown
 * @param addresses where browsers reach it
 * @param tasks how many run, and what decides their number
 * @param replicas -1 if the service's mode has no replica count
 */
public record ServiceHead(
        Summary summary,
        ServiceHealth health,
        Map<String, String> fields,
        List<Address> addresses,
        String stack,
        String image,
        String tasks,
        long replicas,
        List<Problem> problems,
        Optional<UpdateView> update,
        Optional<CanaryView> canary,
        Automation automation,
        ServiceMenu menu,
        List<Effect> removal,
        List<Effect> stop,
        List<Effect> start) {
    private static final int MAX_ADDRESSES = 2;

    /** A route or a published port. Its link is empty if a browser cannot open it. */
    public record Address(String text, String link) {}

    public String name() {
        return health.name();
    }

    public static ServiceHead of(PageModel model, Service service) {
        var spec = service.getSpec();
        List<RouteHealth> routes = model.routes(service);
        var health = ServiceHealth.of(model.state(), service, model.now()).with(routes);
        var update = UpdateView.of(model, service);
        var canary = CanaryView.of(service);
        var automation = Automation.of(model, service);
        var problems = problems(model, service);
        return new ServiceHead(
                ServiceSummaries.of(health, update.map(UpdateView::risk).orElse(""))
                        .with(problems),
                health,
                ServiceView.fields(service),
                addresses(model, service, routes),
                Stacks.of(spec.getAnnotations()),
                Images.name(spec.getTask().getContainer().getImage()),
                counts(service, health)
                        + AutoscaleSpec.LABEL
                                .of(spec)
                                .map(range -> ", autoscaling from " + range.min() + " to " + range.max())
                                .orElse(""),
                Replicas.isReplicated(spec) ? Replicas.of(spec) : -1,
                problems,
                update,
                canary,
                automation,
                ServiceMenu.of(service, health, update, automation),
                Effect.ofRemoval(model.state(), List.of(service)),
                Effect.withTasks(Consequences.ofStop(model.state(), List.of(service))),
                Effect.withTasks(Consequences.ofStart(model.state(), List.of(service))));
    }

    private static String counts(Service service, ServiceHealth health) {
        if (health.desired() == 0 && health.running() == 0) {
            return "No task runs";
        }
        return health.counts() + (Mode.of(service).job() ? " or complete" : "");
    }

    /** Its routes, and then its published ports. */
    private static List<Address> addresses(PageModel model, Service service, List<RouteHealth> routes) {
        return Stream.concat(
                        routes.stream()
                                .filter(one -> !one.route().getPreview()
                                        && one.route().getRedirect().isEmpty())
                                .map(one -> new Address(
                                        one.address(),
                                        one.address().startsWith("*")
                                                ? ""
                                                : one.status().getUrl())),
                        Definition.ports(model.state(), service.getEndpoint().getPortsList()).stream()
                                .map(port -> new Address("port " + port.text(), port.link())))
                .limit(MAX_ADDRESSES)
                .toList();
    }

    /** What is wrong beside its tasks: a volume, its failover, a rollback of its update or of its deploy, its shared image, or a route. */
    private static List<Problem> problems(PageModel model, Service service) {
        var stack = StackDeploys.stackOf(service);
        var image = StackDeploys.image(service.getSpec());
        boolean affected = DeployHealth.openRollback(model.state(), stack).stream()
                .flatMap(deploy -> deploy.getServicesList().stream())
                .anyMatch(part -> part.getResult() == Result.ROLLED_BACK
                        && (part.getId().equals(service.getId())
                                || part.getImage().equals(image)));
        return Stream.of(
                        model.problems(problem -> problem.getTopic() == Topic.VOLUME
                                && isUsedBy(model.state(), problem.getId(), service)),
                        model.problems(service.getId(), Topic.FAILOVER),
                        model.problems(problem -> problem.getTopic() == Topic.FAILED_OVER
                                && PastFailover.serviceId(problem).equals(service.getId())),
                        model.problems(image, Topic.SHARED_IMAGE),
                        model.problems(service.getId(), Topic.UPDATE),
                        model.problems(problem -> problem.getTopic() == Topic.ROUTE
                                && model.state().routes().ofService(service.getId()).stream()
                                        .anyMatch(
                                                route -> problem.getName().equals(route.getHost() + route.getPath()))),
                        affected ? model.problems(stack, Topic.DEPLOY) : List.<Problem>of())
                .flatMap(List::stream)
                .toList();
    }

    private static boolean isUsedBy(ClusterState state, String volumeId, Service service) {
        var volume = Objects.requireNonNull(state.volumes().get(volumeId));
        return SlotVolumes.services(state, volume).contains(Names.of(service))
                || VolumeRecords.users(state, List.of(volume.getName()), volume.getHome()).stream()
                        .anyMatch(task -> task.getServiceId().equals(service.getId()));
    }
}
