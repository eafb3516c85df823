package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.HostCertificate;
import dev.muster.api.Route;
import dev.muster.api.RouteSettings;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.route.RouteFixture;
import dev.muster.manager.route.VirtualHosts;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteTableTest {
    private final RouteFixture routes = new RouteFixture();
    private final ControlFixture cluster = routes.cluster;
    private RouteTable table = RouteTable.EMPTY;

    /** What the worker is sent for a change. The table must equal that of a new leader. */
    private List<String> sent(Runnable change) {
        var before = table.forNode(cluster.state(), ControlFixture.WORKER);
        try (var updates = cluster.log.states().subscribe()) {
            change.run();
            table = table.after(updates.poll().orElseThrow());
        }
        assertThat(table.changesSince(RouteTable.EMPTY))
                .containsExactlyInAnyOrderElementsOf(
                        RouteTable.of(cluster.state()).changesSince(RouteTable.EMPTY));
        return table.forNode(cluster.state(), ControlFixture.WORKER).changesSince(before).stream()
                .map(item -> item.hasSet()
                        ? "+" + ItemKey.of(item.getSet()).id()
                        : "-" + item.getRemove().getId())
                .sorted()
                .toList();
    }

    @Test
    void aNodeGetsOnlyTheHostsThatChange() {
        var certificate = HostCertificate.newBuilder()
                .setId("acme:a.test")
                .setChainPem("chain")
                .build();

        assertThat(sent(() -> routes.secret("staff", "one:" + RouteFixture.HASH)))
                .isEmpty();
        assertThat(sent(() -> routes.put("web", "a.test", "b.test,users=staff")))
                .containsExactly("+", "+a.test", "+b.test");
        assertThat(sent(() -> routes.put("other"))).isEmpty();
        assertThat(sent(() -> routes.secret("staff", "two:" + RouteFixture.HASH)))
                .containsExactly("+b.test");
        assertThat(sent(() -> cluster.change(changes -> changes.create(certificate))))
                .containsExactly("+a.test");
        assertThat(sent(() -> routes.put("web", "a.test"))).containsExactly("-b.test");
        assertThat(sent(() -> routes.put("web"))).containsExactly("-", "-a.test");
    }

    @Test
    void aNodeHasTheKeysOnlyWhileItMeetsTheConstraint() {
        var edge = RouteSettings.newBuilder().addConstraints("engine.labels.edge==yes");

        assertThat(sent(() -> routes.put("web", "a.test"))).containsExactly("+", "+a.test");
        assertThat(sent(() -> routes.settings(edge))).containsExactly("-", "-a.test");
        assertThat(sent(() -> routes.describe(ControlFixture.WORKER, node -> node.putEngineLabels("edge", "yes"))))
                .containsExactly("+", "+a.test");
    }

    @Test
    void aNodeIsToldOnceThatItDrains() {
        var _ = sent(() -> routes.put("web", "a.test"));
        var node = cluster.state().node(ControlFixture.WORKER).orElseThrow().toBuilder();
        node.getSpecBuilder().setAvailability(Availability.AVAILABILITY_DRAIN);

        assertThat(sent(() -> cluster.change(changes -> changes.update(node.build()))))
                .containsExactly("+");
        assertThat(table.forNode(cluster.state(), ControlFixture.WORKER).changesSince(table))
                .singleElement()
                .matches(change -> change.getSet().getProxy().getDraining());
        assertThat(sent(() -> routes.put("other"))).isEmpty();
    }

    @Test
    void nodesGetTheLimitForHeaders() {
        var _ = sent(() -> routes.settings(RouteSettings.newBuilder().setMaxHeaderBytes(65_536)));
        var before = table.forNode(cluster.state(), ControlFixture.WORKER);
        var _ = sent(() -> routes.put("web", "a.test"));

        assertThat(table.changesSince(before))
                .anyMatch(change -> change.getSet().getProxy().getMaxHeaderBytes() == 65_536);
    }

    @Test
    void theDashboardsNameWaitsForItsPort() {
        assertThat(sent(() -> routes.settings(RouteSettings.newBuilder().setDashboard("d.test"))))
                .containsExactly("+");
        assertThat(sent(() -> routes.describe(ControlFixture.MANAGER, node -> node.setDashboard("10.0.0.1:9443"))))
                .containsExactly("+d.test");
        assertThat(VirtualHosts.routes(cluster.state(), "d.test"))
                .extracting(Route::getRedirect)
                .containsExactly("d.test:9443");
    }
}
