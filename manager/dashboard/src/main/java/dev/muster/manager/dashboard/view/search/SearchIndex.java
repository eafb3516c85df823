package dev.muster.manager.dashboard.view.search;

import dev.muster.api.FloatingAddress;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.User;
import dev.muster.api.Volume;
import dev.muster.api.image.ImageReference;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.JobRuns;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.address.AddressCandidates;
import dev.muster.manager.control.user.MetricsTokens;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.NavItem;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.payload.Payload;
import dev.muster.manager.dashboard.view.task.TaskView;
import dev.muster.manager.dashboard.view.volume.ClusterVolumeRow;
import dev.muster.manager.dashboard.view.volume.VolumesView;
import dev.muster.manager.monitoring.health.RouteHealth;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.ImageHealth;
import dev.muster.manager.state.query.SlotNames;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.rpc.UserRole;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Everything that the search can find for a role. An action is only a link to its form. Pure. */
record SearchIndex(PageModel model, UserRole role) {
    private static final int FIRST_FEW = 10;

    private static final List<Hit> ACTIONS = List.of(
            action("Deploy a stack", "/deploy", NavItem.STACKS),
            action("Create a service", "/create", NavItem.SERVICES),
            action("New stack", "/recipes", NavItem.STACKS),
            action("Create a scheduled job", "/create#schedule", NavItem.SERVICES)
                    .alsoFoundBy("cron"),
            action("Create a floating address", "/routes#addresses", NavItem.ROUTES),
            action("Set up HTTPS certificates", "/settings#certificates", NavItem.SETTINGS),
            action("Set the backup target", "/settings#backups", NavItem.SETTINGS),
            action("Set up a heartbeat URL", "/settings#heartbeat-url", NavItem.SETTINGS),
            action("Set up notifications", "/settings#notifications", NavItem.SETTINGS),
            action("Manage trusted keys", "/settings#trust", NavItem.SETTINGS),
            action("Change your password or theme, or sign out", "/account", NavItem.USERS));

    /** In the order in which equally good matches are shown. */
    Stream<Hit> all(List<String> words) {
        return Stream.of(
                        model.services().stream().map(this::service),
                        named("Stack", NavItem.STACKS, stacks()),
                        model.routes().stream().map(this::route),
                        AddressCandidates.addresses(state()).stream().map(SearchIndex::address),
                        named("Volume", NavItem.VOLUMES, volumes()),
                        state().nodes().values().stream().map(SearchIndex::node),
                        named("Network", NavItem.NETWORKS, networks()),
                        named(
                                "Secret",
                                NavItem.SECRETS,
                                Payload.all(state(), Kind.KIND_SECRET).map(Payload::name)),
                        named(
                                "Config",
                                NavItem.CONFIGS,
                                Payload.all(state(), Kind.KIND_CONFIG).map(Payload::name)),
                        listed("Image in use", NavItem.SERVICES, imagesInUse()),
                        listed("Shared image", NavItem.IMAGES, images()),
                        listed("Registry", NavItem.REGISTRIES, state().logins().keySet().stream()),
                        named("User", NavItem.USERS, users()),
                        NavItem.of(role).stream().map(page -> new Hit(page.text(), "Page", page.address(), page)),
                        ACTIONS.stream(),
                        serviceActions(words),
                        volumeActions(words))
                .flatMap(hits -> hits);
    }

    /** The task, service or node with this id, the node with this address, or the task of a slot such as {@code web.2}. */
    Stream<Hit> withId(String id) {
        var task = TaskView.find(state(), id)
                .map(one -> new Hit(SlotNames.of(state(), one), "Task", "/tasks/" + one.getId(), NavItem.SERVICES));
        var found = Stream.of(
                        task,
                        model.health().service(id).map(this::service),
                        state().node(id).map(SearchIndex::node))
                .flatMap(Optional::stream);
        return Stream.concat(found, state().nodesAt(id).values().stream().map(SearchIndex::node));
    }

    private ClusterState state() {
        return model.state();
    }

    private Hit service(ServiceHealth service) {
        String note = service.mark().isTrouble() ? "Service · " + service.brief() : "Service";
        var hit = new Hit(service.name(), note, "/services/" + service.name(), NavItem.SERVICES);
        return state().service(service.id()).filter(JobRuns::isScheduled).isPresent()
                ? hit.alsoFoundBy("cron scheduled job")
                : hit;
    }

    private Hit route(RouteHealth route) {
        String note = state().service(route.route().getServiceId())
                .map(service -> "Route to " + Names.of(service.getSpec()))
                .orElse("Route");
        return new Hit(route.address(), note, "/routes?q=" + Query.encoded(route.address()), NavItem.ROUTES)
                .alsoFoundBy("domain");
    }

    private static Hit address(FloatingAddress address) {
        var spec = address.getSpec();
        String name = (spec.getName() + " " + String.join(", ", spec.getAddressesList())).strip();
        return new Hit(name, "Floating address", "/routes#addresses", NavItem.ROUTES).alsoFoundBy("floating address");
    }

    private static Hit node(Node node) {
        String note = Nodes.mark(node).isTrouble() ? "Node · " + Nodes.status(node) : "Node";
        return new Hit(Nodes.name(node), note, "/nodes/" + node.getId(), NavItem.NODES);
    }

    private Stream<String> stacks() {
        return Stream.concat(
                        state().stacks().keySet().stream(),
                        state().services().values().stream().map(StackDeploys::stackOf))
                .filter(name -> !name.isEmpty());
    }

    private Stream<String> volumes() {
        return Stream.of(
                        state().volumes().values().stream().map(Volume::getName),
                        ClusterVolumeRow.all(state()).stream().map(ClusterVolumeRow::name),
                        VolumesView.namesWithContent(state()))
                .flatMap(names -> names);
    }

    private Stream<String> networks() {
        return state().networks().values().stream()
                .filter(network -> !PredefinedNetwork.is(network) && !network.getPendingDelete())
                .map(Names::of);
    }

    private Stream<String> imagesInUse() {
        return state().services().values().stream()
                .map(service ->
                        Images.name(service.getSpec().getTask().getContainer().getImage()))
                .distinct();
    }

    private Stream<String> images() {
        return ImageHealth.all(state()).stream()
                .flatMap(image -> image.entry().getNamesList().stream())
                .map(name -> ImageReference.familiar(name.getId()));
    }

    private Stream<String> users() {
        return state().users().values().stream()
                .filter(user -> role == UserRole.ADMIN && MetricsTokens.isPerson(user))
                .map(User::getName);
    }

    private Stream<Hit> serviceActions(List<String> words) {
        return subjects(model.services().stream().map(ServiceHealth::name).toList(), words)
                .flatMap(name -> {
                    String page = "/services/" + name;
                    var run = state().serviceNamed(name)
                            .filter(Service::hasJobStatus)
                            .map(_ -> action("Run " + name + " now", page, NavItem.SERVICES));
                    return Stream.concat(
                            Stream.of(
                                    action("Show logs of " + name, page + "/logs", NavItem.LOGS),
                                    action("Roll back " + name, page + "/releases", NavItem.SERVICES),
                                    action("Change the image of " + name, page + "/settings#image", NavItem.SETTINGS),
                                    action("Change scaling of " + name, page + "/settings#scaling", NavItem.SETTINGS),
                                    action("Add a route to " + name, page + "/settings#routes", NavItem.ROUTES)
                                            .alsoFoundBy("domain")),
                            run.stream());
                });
    }

    private Stream<Hit> volumeActions(List<String> words) {
        return subjects(volumes().distinct().toList(), words).flatMap(name -> {
            String page = "/volumes/" + Query.encoded(name);
            return Stream.of(
                    action("Back up or restore " + name, page, NavItem.VOLUMES),
                    action("Set backups and a standby copy for " + name, page + "/settings", NavItem.SETTINGS));
        });
    }

    /** Every object of a kind has the same actions. They are offered for those that a word names, or else for the first few. */
    private static Stream<String> subjects(List<String> names, List<String> words) {
        var named = names.stream().filter(name -> words.stream().anyMatch(LetterCase.lower(name)::contains));
        return Stream.concat(named, names.stream().limit(FIRST_FEW)).distinct();
    }

    /** Objects that have a page each. */
    private static Stream<Hit> named(String kind, NavItem place, Stream<String> names) {
        return names.distinct().map(name -> new Hit(name, kind, place.address() + "/" + Query.encoded(name), place));
    }

    /** Objects that are rows of a list. */
    private static Stream<Hit> listed(String kind, NavItem place, Stream<String> names) {
        return names.map(name -> new Hit(name, kind, place.address() + "?q=" + Query.encoded(name), place));
    }

    private static Hit action(String text, String address, NavItem place) {
        return new Hit(text, "Action", address, place);
    }
}
