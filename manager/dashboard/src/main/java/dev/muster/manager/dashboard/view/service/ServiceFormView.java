package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Kind;
import dev.muster.api.PredefinedNetwork;
import dev.muster.api.Service;
import dev.muster.manager.dashboard.form.Input;
import dev.muster.manager.dashboard.form.ServiceForm;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Repository;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.payload.Payload;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The page that creates or changes a service. Pure. Values of environment variables are left out.
 *
 * @param name empty if the service is to be created
 * @param undone the warning that a commit undoes changes; empty if its stack follows no repository
 * @param fields which service, and which version of it is shown
 * @param objects the names to choose from, by kind. A kind that has too many is missing: its names are typed
 */
public record ServiceFormView(
        Summary summary,
        String name,
        String stack,
        String undone,
        Map<String, String> fields,
        List<Input.Section> sections,
        Map<String, List<String>> objects,
        UserRole role)
        implements PageView {
    private static final int MAX_CHOICES = 500;
    private static final Set<String> FOR_DEPLOYERS = Set.of("image", "replicas");

    public static ServiceFormView toCreate(PageModel model, UserRole role) {
        String more = role.includes(UserRole.OPERATOR)
                ? "A name and an image are enough. You see the plan before anything is created."
                : "This needs the role operator.";
        return new ServiceFormView(
                new Summary(Mark.NEUTRAL, "Create a service", more, "create a service"),
                "",
                "",
                "",
                Map.of(),
                new ServiceForm(Optional.empty(), id -> id).sections(),
                objects(model.state()),
                role);
    }

    /** Empty if there is no such service. */
    public static Optional<ServiceFormView> toChange(PageModel model, String nameOrId, UserRole role) {
        ClusterState state = model.state();
        return state.serviceNamed(nameOrId)
                .or(() -> state.service(nameOrId))
                .map(service -> toChange(state, service, role));
    }

    private static ServiceFormView toChange(ClusterState state, Service service, UserRole role) {
        String name = service.getSpec().getAnnotations().getName();
        String more = role.includes(UserRole.OPERATOR)
                ? "Only what you edit is changed. You see the plan first."
                : role.includes(UserRole.DEPLOYER)
                        ? "You can change the image and the replicas. The rest needs the role operator."
                        : "Image and replicas need the role deployer, the rest needs the role operator.";
        return new ServiceFormView(
                new Summary(Mark.NEUTRAL, "Change " + name, more, "change " + name),
                name,
                Stacks.of(service.getSpec().getAnnotations()),
                Repository.undone(state, Stacks.of(service.getSpec().getAnnotations())),
                ServiceView.fields(service),
                new ServiceForm(Optional.of(service.getSpec()), id -> Definition.networkName(state, id)).sections(),
                objects(state),
                role);
    }

    private static Map<String, List<String>> objects(ClusterState state) {
        Map<String, List<String>> objects = new TreeMap<>();
        objects.put("secrets", names(Payload.all(state, Kind.KIND_SECRET).map(Payload::name)));
        objects.put("configs", names(Payload.all(state, Kind.KIND_CONFIG).map(Payload::name)));
        objects.put(
                "networks",
                names(Stream.concat(
                        state.networks().values().stream()
                                .filter(network -> !network.getSpec().getIngress() && !network.getPendingDelete())
                                .map(network ->
                                        network.getSpec().getAnnotations().getName()),
                        Arrays.stream(PredefinedNetwork.values()).map(PredefinedNetwork::word))));
        objects.values().removeIf(names -> names.size() > MAX_CHOICES);
        return objects;
    }

    private static List<String> names(Stream<String> all) {
        return all.distinct().limit(MAX_CHOICES + 1).sorted().toList();
    }

    /** Whether the reader may change this field. */
    public boolean may(String field) {
        return role.includes(UserRole.OPERATOR)
                || (role.includes(UserRole.DEPLOYER) && !name.isEmpty() && FOR_DEPLOYERS.contains(field));
    }
}
