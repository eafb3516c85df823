package dev.muster.manager.dashboard.view.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FieldChange;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A service's page, built from a state that the real loops produce. */
class ServiceViewTest {
    private final Simulation cluster = new Simulation(1);

    private PageModel model() {
        return PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now());
    }

    private ServiceView web() {
        return ServiceView.of(model(), cluster.service("web"));
    }

    @Test
    void anUpdateShowsItsSlotsAndItsRule() {
        cluster.nodes(3);
        var spec = Specs.replicated("web", 4);
        spec.setUpdate(Specs.update(1, Duration.ofSeconds(30)));
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(30));
        assertThat(web().head().update()).isEmpty();

        cluster.update("web", next -> Specs.image(next, "shop/web:2"));
        cluster.run(Duration.ofSeconds(10));
        UpdateView update = web().head().update().orElseThrow();
        assertThat(update.slots())
                .extracting(UpdateView.Slot::word)
                .containsOnlyOnce("done")
                .contains("still v1");
        assertThat(update.progress()).startsWith("1 of 4 slots");
        assertThat(update.rule()).isEqualTo("One slot at a time, 30 s apart. Pauses when a slot fails.");
    }

    @Test
    void theHistoryHasEachRevisionWithItsDifferences() {
        cluster.nodes(1);
        cluster.create(Specs.replicated("web", 1));
        cluster.run(Duration.ofMinutes(1));
        cluster.update("web", next -> Specs.image(next, "shop/web:2"));
        cluster.run(Duration.ofMinutes(1));

        var web = ReleasesView.of(model(), cluster.service("web"));
        assertThat(web.revisions()).extracting(RevisionView::number).containsExactly(2L, 1L);
        assertThat(web.revisions().getFirst().fields()).contains(new PlanView.Field("image", "v1", "shop/web:2"));
        assertThat(web.timeline().events())
                .extracting(Timeline.Event::text)
                .contains("slot 1 runs shop/web:2", "Revision 2", "slot 1 stopped", "Revision 1");
    }

    @Test
    void aDifferenceWithoutAValueSaysWhetherItIsAddedOrRemoved() {
        var network = FieldChange.newBuilder().setField("networks.back").build();

        assertThat(PlanView.field(network.toBuilder().setAfter("").build()).after())
                .isEqualTo("added");
        assertThat(PlanView.field(network.toBuilder().setBefore("").build()).after())
                .isEqualTo("removed");
    }

    @Test
    void servicesAreFoundByWhatTheyAre() {
        cluster.nodes(2);
        cluster.create(Specs.replicated("web", 1));
        cluster.create(Specs.constrained(Specs.replicated("lost", 1), "node.labels.a==b"));
        cluster.run(Duration.ofSeconds(10));
        assertThat(found("state", "failing")).containsExactly("lost");
        assertThat(found("q", "WEB")).containsExactly("web");
        assertThat(found("node", "nowhere")).isEmpty();
        assertThat(found("sort", "name")).containsExactly("lost", "web");
        assertThat(found("label", "a=b")).isEmpty();
    }

    private List<String> found(String name, String value) {
        return ServicesView.of(
                        PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now()),
                        new Query(new TreeMap<>(Map.of(name, value))))
                .services()
                .rows()
                .stream()
                .map(row -> row.health().name())
                .toList();
    }
}
