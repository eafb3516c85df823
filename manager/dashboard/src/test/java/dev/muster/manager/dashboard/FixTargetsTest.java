package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Annotations;
import dev.muster.api.Explained;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Listening;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.Secret;
import dev.muster.api.SecretSpec;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeBackup;
import dev.muster.manager.dashboard.view.Fix;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.cluster.Overview;
import dev.muster.manager.dashboard.view.cluster.SetupStep;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every problem has a button, and the page, section or dialog to which it leads exists. */
class FixTargetsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Simulation cluster = new Simulation(1);
    private final BrokenCluster broken = new BrokenCluster(cluster);
    private final Map<String, String> pages = new HashMap<>();
    private UsageView usage = UsageView.NOTHING;

    @BeforeEach
    void nodes() {
        cluster.nodes(3);
    }

    private String page(UserRole role, String address) {
        var views = TestPages.views(cluster::state, cluster::now);
        return TestPages.page(TestPages.context(views, () -> null, cluster::now), role, address);
    }

    private PageModel model() {
        return PageModel.of(cluster.state(), usage, cluster.now());
    }

    /** Checks the fixes of all problems, and returns the label of each first one, by the problem's name. */
    private Map<String, String> checkedFixes() {
        pages.clear();
        var first = new TreeMap<String, String>();
        var model = model();
        for (var found : model.health().problems()) {
            var problem = model.problems(found.getId(), found.getTopic()).getFirst();
            // Only a migration, a clone and a restore have no buttons.
            assertThat(problem.reason()).doesNotContainPattern("muster (?!migrate |swarm leave |swarm confirm)[a-z]+ ");
            problem.fixes().forEach(this::checkTarget);
            first.putIfAbsent(problem.name(), problem.fixes().getFirst().label());
        }
        return first;
    }

    private void checkTarget(Fix fix) {
        var address = fix.address().split("#", -1);
        var page = pages.computeIfAbsent(fix.role() + address[0], _ -> page(fix.role(), address[0]));
        assertThat(page.contains("<main") && !page.contains("There is no page"))
                .as("the page of %s", fix)
                .isTrue();
        if (address.length > 1) {
            assertThat(page.contains(" id=\"" + address[1] + "\""))
                    .as("the section of %s", fix)
                    .isTrue();
        }
        if (!fix.dialog().isEmpty()) {
            assertThat(Pattern.compile("<(dialog|form) id=\"" + fix.dialog() + "\"")
                            .matcher(page)
                            .find())
                    .as("the dialog of %s", fix)
                    .isTrue();
        }
    }

    private void waitsWith(String service, Explained error) {
        var task = cluster.tasks(service).getFirst().toBuilder();
        error.into(task.getStatusBuilder());
        cluster.replace(task.build());
    }

    @Test
    void everyReasonOfAServiceHasAFix() {
        broken.createWaiting("web");
        cluster.put(BrokenCluster.volume("web", "node1").build());
        cluster.run(MINUTE);

        // These waits end by themselves, and are no problem.
        var normal = EnumSet.of(Code.WAITS_FOR_SERVICE, Code.WAITS_FOR_PRE_START, Code.VOLUME_HELD, Code.UNRECOGNIZED);
        for (var code : EnumSet.complementOf(normal)) {
            waitsWith("web", Explained.of(code, "web", "it waits"));

            assertThat(checkedFixes()).as("%s", code).containsKey("web");
        }
    }

    @Test
    void everyTopicHasAFix() {
        usage = broken.breakOneOfEachTopic();

        var opened = PageModel.of(ClusterState.EMPTY, usage, cluster.now())
                .next(cluster.state(), usage, cluster.now(), Map.of());
        assertThat(opened.health().problems())
                .map(HealthProblem::getTopic)
                .containsAll(EnumSet.complementOf(EnumSet.of(Topic.RESTORE, Topic.UNRECOGNIZED)));
        assertThat(checkedFixes())
                .containsEntry("data", "Back up now…")
                .containsEntry("blog", "Check now")
                .containsEntry("ledger", "Change its failover…")
                .containsEntry("etcd", "Rebalance…")
                .containsEntry("node2", "Clean up…")
                .containsEntry("The cluster", "Promote a worker…");
        assertThat(page(UserRole.VIEWER, "/"))
                .contains(
                        "disabled>Back up now… <small>Needs the role operator",
                        "disabled>Dismiss <small>Needs the role responder",
                        "&lt;b&gt;")
                .doesNotContain("<b>\"&", "data-remote-dialog");
        assertThat(page(UserRole.ADMIN, "/")).containsOnlyOnce("fix primary");
        for (var address : List.of("/stacks/books", "/services/ledger")) {
            assertThat(page(UserRole.VIEWER, address))
                    .contains("Would not fail over", "Failed over from gone to node1");
        }
    }

    @Test
    void anUnconfirmedRestoreHasAFix() {
        broken.changeCluster(one -> one.getUnconfirmedRestoreBuilder().setAt(Timestamps.of(cluster.now())));

        assertThat(checkedFixes()).containsEntry("The cluster", "See the details");
        assertThat(page(UserRole.ADMIN, "/health")).contains("muster swarm confirm");
    }

    private void proxies(String problem) {
        for (var id : cluster.state().nodes().keySet()) {
            cluster.node(id, node -> {
                node.getDescriptionBuilder().getProxyBuilder().setRunning(true).setProblem(problem);
                return node;
            });
        }
    }

    @Test
    void everyReasonOfARouteHasAFix() {
        proxies("");
        cluster.put(Secret.newBuilder()
                .setId("s1")
                .setSpec(SecretSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName("pem")))
                .build());
        cluster.create(BrokenCluster.routed("off", "off.test"));
        cluster.create(BrokenCluster.routed("own", "own.test,tls=secret:pem"));
        cluster.create(BrokenCluster.routed("users", "users.test,tls=off,users=none"));
        cluster.create(BrokenCluster.routed("closed", "closed.test,tls=off"));
        cluster.create(BrokenCluster.routed("idle", "idle.test,tls=off,weight=0"));
        cluster.create(BrokenCluster.routed("late", "late.test,tls=internal"));
        cluster.run(MINUTE.multipliedBy(3));
        var closed = cluster.tasks("closed").getFirst().toBuilder();
        closed.getStatusBuilder().setListening(Listening.LISTENING_CLOSED).clearOpenRoutePorts();
        cluster.replace(closed.build());

        assertThat(checkedFixes())
                .isEqualTo(Map.of(
                        "off.test", "Turn on certificates…",
                        "own.test", "Replace the secret…",
                        "users.test", "Create the secret…",
                        "closed.test", "Change the route…",
                        "idle.test", "Change the route…",
                        "late.test", "Check the settings…"));

        proxies("install haproxy");
        assertThat(checkedFixes()).containsEntry("closed.test", "See the node");

        cluster.create(Specs.published(Specs.service("old"), 80, 80));
        assertThat(checkedFixes()).containsEntry("closed.test", "Change its ports…");

        broken.changeCluster(one -> one.getSpecBuilder()
                .getRoutesBuilder()
                .setDashboard("admin.test")
                .addConstraints("node.labels.no==where"));
        assertThat(checkedFixes())
                .containsEntry("closed.test", "Choose the nodes…")
                .containsKey("admin.test");
    }

    @Test
    void aLostVolumeOffersItsSafestWayAndNamesNoCommand() {
        var volumes = List.of(
                BrokenCluster.volume("copied", "node3")
                        .setStandby(StandbyCopy.newBuilder().setNodeId("node2")),
                BrokenCluster.volume("saved", "removed").addBackups(VolumeBackup.getDefaultInstance()),
                BrokenCluster.volume("lost", "removed"));
        volumes.forEach(volume -> broken.createWaiting(volume.getName()));
        cluster.nodeState("node3", NodeState.NODE_DOWN);
        cluster.run(MINUTE);
        broken.changeCluster(one -> one.getBackupTargetBuilder().setAddress("/backups"));
        for (var volume : volumes) {
            cluster.put(volume.build());
            var advice = VolumeAdvice.of(cluster.state(), volume.build()).orElseThrow();
            waitsWith(volume.getName(), advice.reason());
        }

        assertThat(checkedFixes())
                .containsEntry("copied", "Check node3")
                .containsEntry("saved", Fix.ADD_NODE.label())
                .containsEntry("lost", Fix.ADD_NODE.label());
        var promotion = StorageOperation.newBuilder().setId("op").setType(StorageOperation.Type.PROMOTE);
        promotion.addVolumesBuilder().setId("copied").setName("copied");
        cluster.put(promotion.build());
        assertThat(checkedFixes()).containsEntry("copied", "See the progress");
    }

    @Test
    void aStandbyThatNoNodeMayKeepOffersTheLabel() {
        cluster.node("node1", node -> Specs.labelled(node, "disk", "ssd"));
        var spec = Specs.constrained(Specs.service("db"), "node.labels.disk==ssd");
        Specs.addVolume(spec, "data", "/data");
        cluster.create(spec);
        cluster.run(MINUTE);
        cluster.put(BrokenCluster.volume("data", "node1")
                .setStandbyFailure(BrokenCluster.FAILURE)
                .build());
        assertThat(checkedFixes()).containsEntry("data", "Label a node…");
        assertThat(page(UserRole.ADMIN, "/volumes/data"))
                .contains("<button>node2<", "<button>node3<")
                .doesNotContain("<button>node1<");
    }

    @Test
    void aPausedUpdateIsRolledBackOrResumed() {
        cluster.agents().image("bad", new Behaviour.IsRejected());
        cluster.create(Specs.replicated("web", 2));
        cluster.run(MINUTE);
        cluster.update("web", spec -> Specs.image(spec, "bad"));
        cluster.run(MINUTE);

        assertThat(checkedFixes()).containsEntry("web", "Roll back…");
    }

    @Test
    void anEmptyClusterOffersItsNextSteps() {
        var steps = Overview.of(model(), new Query(new TreeMap<>())).steps();

        steps.forEach(step -> checkTarget(step.button()));
        assertThat(steps).filteredOn(SetupStep::done).map(SetupStep::title).containsExactly("More nodes");
    }
}
