package dev.muster.manager.dashboard.view.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.ServiceSpec;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.logs.LogSearch;
import dev.muster.manager.dashboard.view.task.TaskRow;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.simulation.ToyAgents;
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
        cluster.agents().image("bad", new ToyAgents.Behaviour.FailsToStart());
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
    void aRevisionWhoseTasksOnlyFailedOffersNoPlainRollback() {
        create(Specs.image(Specs.replicated("web", 1), "bad"));
        assertThat(revisions().getFirst().result().word()).isEqualTo("Its tasks failed");
        update("v2");
        assertThat(revisions())
                .extracting(one -> one.result().word())
                .containsExactly("Rolled out", "Its tasks failed");
        assertThat(revisions().getLast().action()).isEqualTo("Try again…");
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
