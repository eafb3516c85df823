package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceTraffic;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.Replicas;
import dev.muster.manager.dashboard.form.Input;
import dev.muster.manager.dashboard.form.ServiceForm;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.dashboard.view.form.FormView;
import dev.muster.manager.dashboard.view.payload.Payload;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.node.usage.ServiceLoad;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.rpc.UserRole;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The page that creates a service, or a service's settings. Pure. Values of environment variables are left out.
 *
 * @param head empty if the service is to be created
 */
public record ServiceFormView(Summary summary, Optional<ServiceHead> head, FormView form) implements PageView {
    private static final int MAX_CHOICES = 500;
    private static final Set<String> FOR_DEPLOYERS = Set.of("image", ServiceForm.NEWEST_IMAGE, "replicas");

    public static ServiceFormView toCreate(PageModel model, UserRole role) {
        boolean may = role.includes(UserRole.OPERATOR);
        return new ServiceFormView(
                new Summary(Mark.NEUTRAL, "Create a service", "A name and an image are enough.", "create a service"),
                Optional.empty(),
                new FormView(
                        "/create",
                        "",
                        "/do/plan-service",
                        Map.of(),
                        new ServiceForm(Optional.empty(), id -> id).sections(),
                        "image",
                        objects(model.state()),
                        _ -> may,
                        may
                                ? "The plan appears here as you type. Nothing is created until you confirm it."
                                : "This needs the role operator.",
                        FormView.notices(model.state()),
                        Map.of(),
                        Map.of()));
    }

    public static ServiceFormView toChange(PageModel model, Service service, UserRole role) {
        ClusterState state = model.state();
        var head = ServiceHead.of(model, service);
        var sections =
                new ServiceForm(Optional.of(service.getSpec()), id -> Definition.networkName(state, id)).sections();
        return new ServiceFormView(
                head.summary(),
                Optional.of(head),
                new FormView(
                        "/services/" + service.getId(),
                        Long.toString(service.getSpecChangedAfter()),
                        "/do/plan-change",
                        FormFields.of(service.getId(), service.getMeta()),
                        sections,
                        "",
                        objects(state),
                        field -> role.includes(UserRole.OPERATOR)
                                || (role.includes(UserRole.DEPLOYER) && FOR_DEPLOYERS.contains(field)),
                        advice(state, service, role),
                        FormView.notices(state),
                        volumes(state, service, sections),
                        loads(model, service)));
    }

    private static String advice(ClusterState state, Service service, UserRole role) {
        if (!role.includes(UserRole.DEPLOYER)) {
            return "You can only read these settings. Image and replicas need the role deployer, the rest needs the role operator.";
        }
        String may = role.includes(UserRole.OPERATOR)
                ? "The plan appears here as you edit. Nothing changes until you save it. "
                : "You can change the image and the replicas. The rest needs the role operator. ";
        return (may + Stacks.undone(state, StackDeploys.stackOf(service))).strip();
    }

    private static Map<String, FormView.VolumeNote> volumes(
            ClusterState state, Service service, List<Input.Section> sections) {
        Map<String, FormView.VolumeNote> notes = new TreeMap<>();
        for (var block :
                sections.stream().flatMap(section -> section.blocks().stream()).toList()) {
            String name = block.volume();
            if (name.isEmpty()) {
                continue;
            }
            var others = UsedBy.of(state.services().values().stream()
                    .filter(other -> !other.getId().equals(service.getId()) && !name.contains("{{"))
                    .filter(other -> other.getSpec().getTask().getContainer().getMountsList().stream()
                            .anyMatch(mount -> mount.getSource().equals(name)))
                    .map(Names::of)
                    .toList());
            String inherited = FormView.inherited(service.getSpec(), name);
            notes.put(
                    name,
                    others.isNone()
                            ? new FormView.VolumeNote(inherited, "")
                            : new FormView.VolumeNote(
                                    inherited + "It is also mounted by " + others.text()
                                            + ", whose settings for it stay as they are.",
                                    "/volumes/" + Query.encoded(name) + "/settings"));
        }
        return notes;
    }

    /** In the units of the targets of autoscaling. */
    private static Map<String, FormView.Load> loads(PageModel model, Service service) {
        double requests = model.usage()
                .traffic()
                .getOrDefault(service.getId(), ServiceTraffic.getDefaultInstance())
                .getRequestsPerSecond();
        var load = ServiceLoad.of(model.state(), service, model.usage(), requests, model.now());
        long tasks = Math.max(1, Replicas.slots(service.getSpec()));
        String key = AutoscaleSpec.LABEL.key();
        boolean routed = !RouteLabels.ports(service.getSpec()).isEmpty();
        return new TreeMap<>(Map.of(
                key + ".cpu",
                load.complete() ? load(load.cores() / tasks, "cores per task") : new FormView.Load("", "not measured"),
                key + ".requests",
                routed ? load(requests / tasks, "requests per second per task") : new FormView.Load("", "no route")));
    }

    private static FormView.Load load(double value, String unit) {
        String number = BigDecimal.valueOf(Math.round(100 * value), 2)
                .stripTrailingZeros()
                .toPlainString();
        return new FormView.Load(number, number + " " + unit);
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
                                .map(Names::of),
                        Arrays.stream(PredefinedNetwork.values()).map(PredefinedNetwork::word))));
        objects.values().removeIf(names -> names.size() > MAX_CHOICES);
        return objects;
    }

    private static List<String> names(Stream<String> all) {
        return all.distinct().limit(MAX_CHOICES + 1).sorted().toList();
    }
}
