package dev.muster.manager.dashboard.view.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.DeployRecord;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.logs.LogSearch;
import dev.muster.manager.dashboard.view.task.TaskRow;
import dev.muster.manager.dashboard.view.task.TaskView;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.StackDeploys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The head and the tabs of a service, on states that the real loops produce. */
class ServiceTabsTest {
    private static final Query NO_QUERY = new Query(new TreeMap<>());
    private final Simulation cluster = new Simulation(1);

    ServiceTabsTest() {
        cluster.nodes(1);
        cluster.agents().image("bad", new Behaviour.FailsToStart());
    }

    private PageModel model() {
        return PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now());
    }

    private void create(ServiceSpec.Builder spec) {
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(30));
    }

    private void createWithCanary() {
        var spec = Specs.replicated("web", 2);
        spec.getAnnotationsBuilder().putLabels("muster.canary", "tasks=1");
        create(spec);
    }

    private void update(String image) {
        cluster.update("web", spec -> Specs.image(spec, image));
        cluster.run(Duration.ofSeconds(30));
    }

    private ServiceMenu menu() {
        return ServiceHead.of(model(), cluster.service("web")).menu();
    }

    private List<RevisionView> revisions() {
        return ReleasesView.of(model(), cluster.service("web")).revisions();
    }

    @Test
    void theMainActionFollowsTheStateAndRemoveIsLast() {
        createWithCanary();
        assertThat(menu().main().text()).isEqualTo("Change the image…");
        update("v2");
        assertThat(menu().main().text()).isEqualTo("Promote…");
        assertThat(menu().groups().stream().flatMap(List::stream))
                .extracting(ServiceMenu.Item::id)
                .doesNotContain("promote")
                .contains("back", "pause")
                .endsWith("stop", "remove");
    }

    @Test
    void aFailedUpdateOffersItsRollbackFirst() {
        create(Specs.replicated("web", 2));
        update("bad");
        assertThat(menu().main().text()).isEqualTo("Roll back to v1…");
    }

    @Test
    void theListNamesBothImagesUntilAnUpdateHasCompleted() {
        create(Specs.image(Specs.replicated("web", 2), "nginx:1"));
        update("bad");
        assertThat(listedImage()).isEqualTo("nginx:1 → bad");
        update("nginx:2");
        cluster.run(Duration.ofMinutes(1));
        assertThat(listedImage()).isEqualTo("nginx:2");
    }

    private String listedImage() {
        var web = cluster.service("web");
        return ServicesView.row(model(), model().health().service(web.getId()).orElseThrow())
                .image();
    }

    @Test
    void aRollbackIsNotTheMainActionIfNoNodeFits() {
        create(Specs.constrained(Specs.replicated("web", 1), "node.labels.a==b"));
        cluster.update(
                "web",
                spec -> spec.setReplicated(spec.getReplicated().toBuilder().setReplicas(2)));
        cluster.run(Duration.ofSeconds(30));
        assertThat(menu().main().text()).isEqualTo("Change the settings…");
    }

    @Test
    void canariesComeBeforeReplicasAndEndedTasksAreApart() {
        createWithCanary();
        update("bad");
        update("v2");
        var tasks = ServiceTasksView.of(model(), cluster.service("web"), NO_QUERY);
        assertThat(tasks.current().rows())
                .extracting(TaskRow::name, TaskRow::purpose)
                .containsExactly(tuple("web.1", "canary"), tuple("web.1", ""), tuple("web.2", ""));
        assertThat(tasks.ended().rows())
                .isNotEmpty()
                .allMatch(task -> task.purpose().equals("canary"));
    }

    @Test
    void aRejectedRevisionGetsAnotherTrialInsteadOfARollback() {
        createWithCanary();
        update("bad");
        update("v2");
        assertThat(revisions())
                .extracting(one -> one.result().word())
                .containsExactly("On trial", "Rolled back automatically", "Stable");
        assertThat(revisions().subList(1, 3))
                .extracting(RevisionView::action)
                .containsExactly("Try again as a canary…", "Roll back to 1…");
    }

    @Test
    void anUnhealthyCanaryIsExplainedByTheLastLineOfItsCheck() {
        createWithCanary();
        update("v2");
        var canary =
                cluster.state().taskQueries().extraTasks(cluster.service("web").getId()).stream()
                        .findFirst()
                        .orElseThrow()
                        .toBuilder();
        String output = "% Total\\n 0 --:--\\r 18 --:--\\ncurl: (22) error 500";
        Explained.of(Code.UNHEALTHY, output, "unhealthy container: " + output)
                .into(canary.getStatusBuilder())
                .setState(TaskState.TASK_FAILED);
        cluster.replace(canary.build());
        cluster.run(Duration.ofSeconds(30));
        var problem = ServiceHead.of(model(), cluster.service("web")).problems().getFirst();
        assertThat(problem.reason()).endsWith("a new task failed: its health check fails: curl: (22) error 500.");
        assertThat(problem.fixes().getLast().address()).isEqualTo("/logs?task=" + canary.getId());
        assertThat(ExitTexts.how(cluster.state(), canary.build()))
                .isEqualTo("its health check fails: curl: (22) error 500");
        assertThat(revisions().getLast().result().detail()).isEqualTo("An automatic rollback returned to it.");
    }

    @Test
    void anUnhealthyTaskThatIsKeptIsNotShownAsRunning() {
        create(Specs.labelled(Specs.replicated("web", 1), "muster.unhealthy", "keep"));
        var next = cluster.tasks("web").getFirst().toBuilder();
        Explained.of(Code.UNHEALTHY, "no quorum", "unhealthy: no quorum")
                .into(next.getStatusBuilder())
                .setUnhealthy(true);
        cluster.replace(next.build());
        var task = cluster.tasks("web").getFirst();

        assertThat(TaskRow.of(model(), cluster.service("web"), task, List.of(task))
                        .state()
                        .word())
                .isEqualTo("unhealthy: health check failed");
        assertThat(TaskView.of(model(), task, _ -> Map.of()).summary().sentence())
                .endsWith("gets no new connections.");
        assertThat(ServiceHead.of(model(), cluster.service("web")).health().reason())
                .contains("its health check fails: no quorum");
    }

    @Test
    void aRevisionWhoseTasksOnlyFailedOffersNoPlainRollback() {
        create(Specs.image(Specs.replicated("web", 1), "bad"));
        assertThat(revisions().getFirst().result().word()).isEqualTo("Its tasks failed");
        update("v2");
        assertThat(revisions())
                .extracting(one -> one.result().word())
                .containsExactly("Rolled out", "Its tasks failed");
        assertThat(revisions().getLast().action()).isEqualTo("Try again…");
    }

    /** The results and buttons of the earlier revisions, after all ended tasks were deleted. */
    private List<String> withoutEndedTasks() {
        var state = new ClusterStateBuilder(cluster.state());
        cluster.tasks("web").stream()
                .filter(TaskStates::ended)
                .forEach(task -> state.remove(ObjectKey.task(task.getId())));
        return ReleasesView.of(PageModel.of(state.build(), UsageView.NOTHING, cluster.now()), cluster.service("web"))
                .revisions()
                .stream()
                .skip(1)
                .map(one -> (one.result().word() + ": " + one.action() + " "
                                + one.result().detail())
                        .strip())
                .toList();
    }

    @Test
    void aRollbackOnRequestIsRememberedAfterLaterUpdates() {
        create(Specs.replicated("web", 2));
        update("bad");
        cluster.rollBack("web");
        cluster.run(Duration.ofSeconds(30));
        // Only the control API records what a revision is based on.
        var web = cluster.service("web");
        cluster.control()
                .services()
                .update(Specs.updateOf(web)
                        .setSpec(Specs.image(web.getSpec().toBuilder(), "v2"))
                        .build());
        cluster.run(Duration.ofSeconds(30));
        assertThat(withoutEndedTasks())
                .containsExactly(
                        "Rolled back on request: Try again…",
                        "Replaced: Roll back to 1… It is no longer known whether it worked.");
    }

    @Test
    void aFailedDeployIsRememberedWithoutItsTasks() {
        create(Specs.labelled(Specs.image(Specs.replicated("web", 1), "bad"), "com.docker.stack.namespace", "shop"));
        update("v2");
        var deploy = DeployRecord.newBuilder()
                .setId(StackDeploys.id("shop", 1))
                .setStack("shop")
                .setNumber(1);
        deploy.addServicesBuilder()
                .setId(cluster.service("web").getId())
                .setRevision(1)
                .setResult(DeployRecord.Result.FAILED)
                .setDetail("web: exit code 1");
        cluster.put(deploy.build());
        assertThat(withoutEndedTasks()).containsExactly("Its deploy failed: Try again… web: exit code 1");
    }

    @Test
    void theLogsAreThoseOfTheServiceAndAnUnknownTaskIsNamed() {
        create(Specs.replicated("web", 1));
        var all = ServiceLogsView.of(model(), cluster.service("web"), LogSearch.of(_ -> List.of()), NO_QUERY);
        assertThat(all.logs().lines()).endsWith("&service=web");
        assertThat(all.logs().chips()).isEmpty();

        var search = LogSearch.of(name -> Map.of("task", List.of("web.7")).getOrDefault(name, List.of()));
        assertThat(ServiceLogsView.of(model(), cluster.service("web"), search, NO_QUERY)
                        .logs()
                        .problem())
                .isEqualTo("There is no task web.7.");
    }
}
