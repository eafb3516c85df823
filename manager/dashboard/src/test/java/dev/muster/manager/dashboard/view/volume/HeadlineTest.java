package dev.muster.manager.dashboard.view.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.ClusterVolume;
import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.Driver;
import dev.muster.api.NodeState;
import dev.muster.api.Reachability;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.cluster.Overview;
import dev.muster.manager.dashboard.view.node.Drain;
import dev.muster.manager.dashboard.view.node.FailureTolerance;
import dev.muster.manager.dashboard.view.service.ServiceView;
import dev.muster.manager.dashboard.view.service.ServicesView;
import dev.muster.manager.dashboard.view.stack.StackView;
import dev.muster.manager.dashboard.view.stack.StacksView;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.FailoverCluster;
import dev.muster.manager.storage.FilledVolumes;
import dev.muster.stack.convert.Namespace;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The pages never say that all is well when it is not. */
class HeadlineTest {
    private static final Query NO_QUERY = new Query(new TreeMap<>());
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Simulation cluster = new Simulation(1);
    private PageModel last = PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now());

    @BeforeEach
    void nodes() {
        cluster.nodes(3);
    }

    private PageModel model() {
        last = last.next(cluster.state(), UsageView.NOTHING, cluster.now(), Map.of());
        return last;
    }

    private Overview overview() {
        return Overview.of(model(), NO_QUERY);
    }

    private ServiceView web() {
        return ServiceView.of(model(), cluster.service("web"));
    }

    private static ServiceSpec.Builder inStack(ServiceSpec.Builder spec) {
        spec.getAnnotationsBuilder().putLabels(Namespace.LABEL, "shop");
        return spec;
    }

    private void everyListSays(String sentence) {
        assertThat(overview().summary().sentence()).isEqualTo(sentence);
        assertThat(ServicesView.of(model(), NO_QUERY).summary().sentence()).isEqualTo(sentence);
        assertThat(StacksView.of(model(), NO_QUERY).summary().sentence()).isEqualTo(sentence);
        assertThat(StackView.of(model(), "shop", true).orElseThrow().summary().sentence())
                .isEqualTo(sentence);
    }

    @Test
    void anUpdateThatFindsNoNodeIsAProblemAlthoughTheOldTaskRuns() {
        cluster.create(Specs.service("web"));
        cluster.run(MINUTE);
        cluster.update("web", spec -> Specs.constrained(spec, "node.labels.no == where"));
        cluster.run(MINUTE);
        assertThat(overview().summary().mark()).isEqualTo(Mark.WARN);
        assertThat(web().head().health().reason())
                .startsWith("A new task waits: ")
                .contains("node.labels.no");
    }

    @Test
    void anUpdateThatContinuesPastFailuresIsAProblemAlthoughTheOldTaskRuns() {
        cluster.agents().image("bad", new Behaviour.IsRejected());
        cluster.create(Specs.service("web")
                .setUpdate(Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.CONTINUE)));
        cluster.run(MINUTE);
        cluster.update("web", spec -> Specs.image(spec, "bad"));
        cluster.run(MINUTE);
        assertThat(overview().summary().mark()).isEqualTo(Mark.WARN);
        assertThat(web().head().health().reason()).startsWith("A new task fails: ");
    }

    @ParameterizedTest
    @EnumSource(names = {"TASK_COMPLETE", "TASK_FAILED"})
    void aTaskThatEndsOverAndOverIsALastingProblemUntilOneLasts(TaskState end) {
        cluster.agents().image("usage", new Behaviour.Ends(Duration.ofSeconds(2), end));
        cluster.create(Specs.image(Specs.service("web"), "usage"));
        cluster.run(MINUTE.multipliedBy(10).plusSeconds(10));
        for (int second = 0; second < 30; second++) {
            cluster.run(Duration.ofSeconds(1));
            assertThat(overview().summary().mark()).isEqualTo(Mark.BAD);
            assertThat(overview().problems().getFirst().since().text()).isEqualTo("10 min");
            assertThat(web().why().orElseThrow().what()).containsPattern("[0-9]{2} times since 00:00");
        }
        assertThat(web().head().health().reason())
                .matches(
                        end == TaskState.TASK_COMPLETE
                                ? "Slot 1 exits without an error after [23] s, [0-9]{2} times since 00:00\\hUTC\\."
                                : "Slot 1 fails: .*");

        cluster.agents().image("usage", new Behaviour.Runs());
        cluster.run(Duration.ofSeconds(12));
        assertThat(overview().problems()).hasSize(1);
        cluster.run(MINUTE);
        assertThat(overview().summary().sentence()).isEqualTo("All services are healthy.");

        cluster.availability(cluster.tasks("web").getLast().getNodeId(), Availability.AVAILABILITY_DRAIN);
        cluster.run(Duration.ofSeconds(8));
        assertThat(overview().problems()).isEmpty();
    }

    @Test
    void aProblemThatAnUpdateCausedIsAsOldAsTheUpdateAndHasItsReason() {
        cluster.agents().image("usage", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
        cluster.create(Specs.replicated("web", 2));
        cluster.run(MINUTE.multipliedBy(6));
        cluster.update("web", spec -> Specs.image(spec, "usage"));
        cluster.run(Duration.ofSeconds(10));
        for (int second = 0; second < 20; second++) {
            cluster.run(Duration.ofSeconds(1));
            assertThat(overview().problems().getFirst().since().text()).endsWith(" s");
            assertThat(web().why()).isPresent();
            assertThat(web().summary().sentence()).doesNotContainPattern("[0-9a-z]{25}");
        }
    }

    @Test
    void aRollbackIsNotCalledAnUpdate() {
        cluster.create(inStack(Specs.service("web")));
        cluster.run(MINUTE);
        cluster.update("web", spec -> Specs.image(spec, "second"));
        cluster.run(MINUTE);
        cluster.rollBack("web");
        everyListSays("web is rolling back: 1 of 1 running.");
        assertThat(web().head().update().orElseThrow().noun()).isEqualTo("rollback");
    }

    @Test
    void aNewServiceIsStarting() {
        cluster.agents().image("slow", new Behaviour.Hangs());
        cluster.create(inStack(Specs.image(Specs.replicated("web", 3), "slow")));
        everyListSays("web is starting: 0 of 3 running.");
        cluster.run(MINUTE);
        everyListSays("web is starting: 0 of 3 running.");
        assertThat(ServicesView.of(model(), NO_QUERY)
                        .services()
                        .rows()
                        .getFirst()
                        .status())
                .isEqualTo("starting");
    }

    @Test
    void aServiceThatIsNotRestartedIsNotHealthyOnceItHasEndedButAJobIs() {
        cluster.agents().image("once", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
        var job = inStack(Specs.image(Specs.service("job"), "once"));
        job.getReplicatedJobBuilder().setMaxConcurrent(3).setTotalCompletions(1);
        cluster.create(job);
        cluster.run(MINUTE);
        assertThat(overview().summary().sentence()).isEqualTo("All services are healthy.");

        var once = inStack(Specs.image(Specs.service("web"), "once"));
        once.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.ON_FAILURE);
        cluster.create(once);
        cluster.run(MINUTE);
        everyListSays("web is finished: 0 of 1 running.");
    }

    @Test
    void aServiceIsNotHealthyWhileItsNodeCannotServeIt() {
        cluster.create(Specs.service("web"));
        cluster.run(MINUTE);
        String home = cluster.tasks("web").getFirst().getNodeId();
        assertThat(model().services().getFirst().mark()).isEqualTo(Mark.OK);
        cluster.node(home, node -> {
            node.getDescriptionBuilder().addProblemsBuilder().setAllTasks(true).setMessage("no firewall");
            return node;
        });
        assertThat(model().services().getFirst().reason()).isEqualTo("On " + home + ": no firewall.");
    }

    @Test
    void aManagerThatDoesNotAnswerIsInTheHeadline() {
        cluster.create(Specs.service("web"));
        cluster.run(MINUTE);
        cluster.node("node2", node -> {
            node.getManagerStatusBuilder().setReachability(Reachability.REACHABILITY_UNREACHABLE);
            return node;
        });
        assertThat(overview().summary().sentence()).isEqualTo("node2 is unreachable as a manager.");
    }

    @Test
    void aVolumeIsWhereItIsMountedAndStopsItsTaskIfThatNodeFails() {
        var spec = Specs.replicated("web", 2);
        Specs.addVolume(spec, "data-{{.Task.Slot}}", "/data");
        cluster.create(spec);
        cluster.run(MINUTE);
        String home = cluster.state()
                .tasksBySlot(cluster.service("web").getId(), 2)
                .iterator()
                .next()
                .getNodeId();
        assertThat(VolumeView.of(PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now()), "data-2")
                        .orElseThrow()
                        .summary()
                        .sentence())
                .isEqualTo("data-2 is on " + home + ".");

        FilledVolumes.on(cluster.state(), home, cluster.now(), "data-2").forEach(cluster::commit);
        assertThat(overview().summary().more()).endsWith("If " + home + " fails, web stops: its volume is there.");
        assertThat(Drain.of(cluster.state(), cluster.state().node(home).orElseThrow(), cluster.now())
                        .button())
                .isEqualTo("Drain and stop web");
        assertThat(Drain.of(cluster.state(), cluster.state().node(home).orElseThrow(), cluster.now())
                        .hasVolumes())
                .isTrue();
        cluster.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(MINUTE);
        var other = cluster.tasks("web").stream()
                .filter(TaskStates::runs)
                .findFirst()
                .orElseThrow()
                .getNodeId();
        assertThat(Drain.of(cluster.state(), cluster.state().node(other).orElseThrow(), cluster.now())
                        .effects())
                .singleElement()
                .extracting(Drain.Effect::what)
                .asString()
                .startsWith("keeps running, and waits for web.2 to be healthy");
        assertThat(overview().taskGrid().orElseThrow().columns().getLast().gone())
                .endsWith("1 task has not moved");
    }

    private FailureTolerance.Kind spareWith(ServiceSpec.Builder spec) {
        cluster.create(spec);
        cluster.run(MINUTE);
        FailureTolerance.Kind kind =
                FailureTolerance.of(cluster.state(), cluster.now()).kind();
        cluster.remove("web");
        cluster.run(MINUTE);
        return kind;
    }

    @Test
    void aVolumeTiesOnlyAServiceThatWouldNotFailOver() {
        var lab = new FailoverCluster(3, 2);
        lab.deploy(FailoverCluster.local("db"));
        assertThat(FailureTolerance.of(lab.state(), lab.simulation.now()).kind())
                .isNotEqualTo(FailureTolerance.Kind.VOLUME);

        lab.simulation.update("db", FailoverCluster::unlabelled);

        assertThat(FailureTolerance.of(lab.state(), lab.simulation.now()).text())
                .endsWith("db stops: its volume is there.");
    }

    @Test
    void noNodeMayFailIfATaskCouldNotStartElsewhere() {
        assertThat(spareWith(Specs.constrained(Specs.service("web"), "node.id==node2")))
                .isEqualTo(FailureTolerance.Kind.PINNED);
        assertThat(spareWith(Specs.constrained(Specs.global("web"), "node.id==node2")))
                .isEqualTo(FailureTolerance.Kind.PINNED);
        var spread = Specs.replicated("web", 3);
        spread.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1);
        assertThat(spareWith(spread)).isEqualTo(FailureTolerance.Kind.PINNED);
        spread.getReplicatedBuilder().setReplicas(2);
        assertThat(spareWith(spread)).isIn(FailureTolerance.Kind.NOTHING, FailureTolerance.Kind.MAJORITY);
        var once = Specs.service("web");
        once.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        assertThat(spareWith(once)).isEqualTo(FailureTolerance.Kind.NO_RESTART);
    }

    @Test
    void aClusterVolumeWithoutItsDriverIsBlocked() {
        var spec = ClusterVolumeSpec.newBuilder().setDriver(Driver.newBuilder().setName("san"));
        cluster.put(ClusterVolume.newBuilder().setId("data").setSpec(spec).build());
        cluster.run(MINUTE);

        var rows = ClusterVolumeRow.all(cluster.state());

        assertThat(rows)
                .extracting(ClusterVolumeRow::status)
                .containsExactly("pending creation: no node runs the controller of driver san");
        assertThat(ClusterVolumeRow.summary(rows, new Summary(Mark.OK, "", "", ""), true)
                        .sentence())
                .isEqualTo("1 cluster volume is blocked.");
    }
}
