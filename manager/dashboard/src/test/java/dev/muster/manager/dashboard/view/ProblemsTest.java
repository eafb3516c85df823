package dev.muster.manager.dashboard.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Dependency;
import dev.muster.api.Explained;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.RestartPolicy;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.cluster.Overview;
import dev.muster.manager.dashboard.view.service.ReleasesView;
import dev.muster.manager.dashboard.view.service.ServiceTasksView;
import dev.muster.manager.dashboard.view.service.ServiceView;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.rpc.UserRole;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Problems have sentences and buttons, in states that the real loops produce. */
class ProblemsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private final Simulation cluster = new Simulation(1);

    @BeforeEach
    void nodes() {
        cluster.nodes(3);
        cluster.agents().image("crash", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_FAILED));
    }

    private PageModel model() {
        return PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now());
    }

    private Overview overview() {
        return Overview.of(model(), new Query(new TreeMap<>()));
    }

    private Problem problem(String name) {
        return overview().problems().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private ServiceView page(String name) {
        return ServiceView.of(model(), cluster.service(name));
    }

    private void failedWith(String service, Explained error) {
        cluster.tasks(service).stream()
                .filter(TaskStates::ended)
                .forEach(task -> cluster.replace(task.toBuilder()
                        .setStatus(error.into(task.getStatus().toBuilder()))
                        .build()));
    }

    @Test
    void aRefusedImageIsExplainedOnceAndOffersALogin() {
        String error = "image r.example:5000/web:1 from registry r.example:5000: access denied (status 401)";
        cluster.agents().image("private", new Behaviour.IsRejected());
        cluster.create(Specs.image(Specs.service("web"), "private"));
        cluster.run(MINUTE);
        failedWith("web", Explained.of(Code.IMAGE_REFUSED, "r.example:5000/web:1", error));

        assertThat(problem("web").fixes())
                .extracting(Fix::address)
                .containsExactly("/registries?registry=r.example%3A5000", "/services/web/settings#image");
        assertThat(problem("web").task()).isEmpty();
        ServiceView web = page("web");
        var tasks = ServiceTasksView.of(model(), cluster.service("web"), new Query(new TreeMap<>()));
        assertThat(web.why().orElseThrow().original()).isEqualTo(error);
        assertThat(web.summary().toString()
                        + web.why().orElseThrow().what()
                        + tasks.current()
                        + tasks.ended()
                        + ReleasesView.of(model(), cluster.service("web")).timeline())
                .containsOnlyOnce("refuses the image")
                .doesNotContain("access denied");
    }

    @Test
    void aServiceWithoutFurtherAttemptsSaysSoAndOffersARestart() {
        var spec = Specs.image(Specs.service("web"), "crash");
        spec.getTaskBuilder().getRestartBuilder().setMaxAttempts(2);
        cluster.create(spec);
        cluster.create(Specs.image(Specs.service("other"), "crash"));
        cluster.run(MINUTE.multipliedBy(3));

        assertThat(problem("web").reason()).contains(". Its restart policy allows no more attempts until the next");
        assertThat(problem("web").fixes()).extracting(Fix::label).startsWith("Restart…");
        assertThat(problem("other").reason()).doesNotContain("attempts");
        assertThat(problem("other").fixes()).extracting(Fix::label).doesNotContain("Restart…");
    }

    @Test
    void aServiceWithoutTasksIsNoProblemAndIsNotCalledHealthy() {
        cluster.create(Specs.replicated("web", 0));
        cluster.create(Specs.replicated("api", 2));
        cluster.run(MINUTE);

        assertThat(overview().problems()).isEmpty();
        assertThat(overview().summary().sentence()).isEqualTo("web is stopped.");
        assertThat(overview().summary().more()).startsWith("The other services are healthy.");
    }

    @Test
    void anUpdateThatFailsOffersARollbackAndShowsTheLastLine() {
        cluster.create(Specs.service("web"));
        cluster.run(MINUTE);
        cluster.update("web", spec -> Specs.image(spec, "crash"));
        cluster.run(MINUTE);
        failedWith("web", Explained.of(Code.EXITED, "3", "task: non-zero exit (3)"));

        assertThat(problem("web").reason()).startsWith("Slot 1 fails with exit code 3");
        assertThat(problem("web").fixes()).extracting(Fix::label).containsExactly("Roll back…", "Resume…", "Logs");
        assertThat(problem("web").task())
                .isEqualTo(page("web").why().orElseThrow().task())
                .isNotEmpty();
        assertThat(page("web").head().update().orElseThrow().message())
                .matches("Update paused because (slot 1|a task) failed\\.");
    }

    @Test
    void ofManyFailuresFiftyAreListedAndThreeLoadALine() {
        for (int i = 0; i < 52; i++) {
            var spec = Specs.image(Specs.service("web" + i), "crash");
            spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
            cluster.create(spec);
        }
        cluster.run(Duration.ofSeconds(10));
        for (int i = 0; i < 52; i++) {
            failedWith("web" + i, Explained.of(Code.EXITED, "1", "task: non-zero exit (1)"));
        }
        assertThat(overview().problems())
                .hasSize(50)
                .filteredOn(one -> !one.task().isEmpty())
                .hasSize(3);
        assertThat(overview().moreProblems()).isEqualTo(2);
    }

    @Test
    void aFailedJobSaysSoAndSoDoesTheServiceThatWaitsForIt() {
        var job = Specs.image(Specs.service("migrate"), "crash");
        job.getReplicatedJobBuilder().setMaxConcurrent(1).setTotalCompletions(1);
        job.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        cluster.create(job);
        cluster.run(MINUTE);
        assertThat(overview().summary().sentence()).isEqualTo("migrate has failed.");
        assertThat(page("migrate").summary().sentence()).isEqualTo("migrate has failed.");

        cluster.create(Specs.service("web")
                .addDependencies(
                        Dependency.newBuilder().setService("migrate").setCondition(Dependency.Condition.COMPLETED)));
        cluster.run(MINUTE);
        assertThat(problem("migrate").text()).isEqualTo("has failed");
        assertThat(problem("web").reason()).isEqualTo("It waits for migrate to complete, which has failed.");
        assertThat(problem("web").fixes()).extracting(Fix::address).containsExactly("/services/migrate");
    }

    @Test
    void aMissingLabelIsOfferedToTheNodesThatAreReady() {
        cluster.nodeState("node3", NodeState.NODE_DOWN);
        cluster.create(Specs.constrained(Specs.service("db"), "node.labels.disk == ssd"));
        cluster.run(MINUTE);
        assertThat(problem("db").fixes().getFirst().label()).isEqualTo("Label a node…");
        MissingLabel missing = page("db").why().orElseThrow().label().orElseThrow();
        assertThat(missing.label()).isEqualTo("disk=ssd");
        assertThat(missing.nodes()).extracting(MissingLabel.Candidate::name).containsExactly("node1", "node2");
    }

    private void label(String id, String key, String value) {
        cluster.node(id, node -> Specs.labelled(node, key, value));
        cluster.run(MINUTE);
    }

    private List<String> offered() {
        MissingLabel missing = page("db").why().orElseThrow().label().orElseThrow();
        return missing.nodes().stream()
                .map(node -> node.name() + " " + missing.label())
                .toList();
    }

    @Test
    void aLabelIsOfferedOnlyWhereItHelpsAndReplacesNoValue() {
        var spec = Specs.service("db");
        spec.getTaskBuilder()
                .getPlacementBuilder()
                .addAllConstraints(List.of("node.id!=node1", "node.labels.disk==ssd", "node.labels.zone==east"));
        cluster.create(spec);
        label("node1", "disk", "ssd");
        label("node3", "disk", "hdd");
        assertThat(offered()).containsExactly("node2 disk=ssd");
        label("node2", "disk", "ssd");
        assertThat(offered()).containsExactly("node2 zone=east");
        label("node2", "zone", "west");
        assertThat(problem("db").fixes())
                .extracting(Fix::label)
                .containsExactly("Change the placement…", "Add a node…");
    }

    @Test
    void theProblemThatStopsMostComesFirstAndEachCauseCountsOnce() {
        cluster.create(Specs.constrained(Specs.service("old"), "node.labels.disk==ssd"));
        cluster.create(Specs.constrained(Specs.service("db"), "node.id==node2"));
        cluster.run(MINUTE);
        cluster.nodeState("node3", NodeState.NODE_DOWN);
        var routed = Specs.constrained(Specs.service("shop"), "node.labels.disk==ssd");
        routed.getAnnotationsBuilder().putLabels("muster.route", "a.test").putLabels("muster.route.b", "b.test");
        cluster.create(routed);
        cluster.run(MINUTE);
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        cluster.run(MINUTE);

        var overview = overview();
        var freshness = Freshness.of(cluster.state(), Contacts.withLeader("node1"), cluster.now());
        var frame = Frame.of(model(), "", "node1", UserRole.ADMIN, overview.summary(), freshness);
        assertThat(overview.problems()).map(Problem::name).containsExactly("shop", "node2", "node3", "old");
        assertThat(overview.severities()).isEqualTo("4 failures, worst first");
        assertThat(Stream.of(NavItem.OVERVIEW, NavItem.NODES, NavItem.SERVICES))
                .map(item -> frame.counter(item).problems())
                .containsExactly(4, 2, 2);
    }

    @Test
    void aDeadNodeSaysWhetherItsTasksHaveMoved() {
        cluster.create(Specs.replicated("web", 3));
        cluster.create(Specs.constrained(Specs.service("db"), "node.id==node2"));
        cluster.run(MINUTE);
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        cluster.run(MINUTE);
        assertThat(overview().summary().sentence()).isEqualTo("db is down because node2 stopped responding.");
        assertThat(overview().summary().more())
                .startsWith("3 of 4 tasks are running.")
                .doesNotContain("fails");
        assertThat(overview().problems()).extracting(Problem::name).containsExactly("node2");
        assertThat(problem("node2").effects()).extracting(Problem::name).containsExactly("db");
        assertThat(problem("node2").reason())
                .startsWith("It sends no heartbeats")
                .doesNotContain("db");
        assertThat(problem("node2").fixes())
                .extracting(Fix::label)
                .containsExactly("See the node", "Drain…", "Remove…");

        cluster.remove("db");
        cluster.run(MINUTE);
        assertThat(problem("node2").reason()).contains(". Its tasks run on other nodes.");
    }
}
