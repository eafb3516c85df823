package dev.muster.manager.control.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.EndpointSpec;
import dev.muster.api.RouteStatus;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.route.RouteStatuses;
import org.junit.jupiter.api.Test;

class PreviewRoutesTest {
    private final RouteFixture routes = new RouteFixture();
    private final ControlFixture cluster = routes.cluster;

    private void create(String name, String preview, String... labels) {
        var spec = RouteFixture.spec(name, labels);
        spec.getAnnotationsBuilder().putLabels("muster.canary", "preview=" + preview);
        cluster.service(spec);
    }

    private RouteStatus status() {
        return RouteStatuses.all(cluster.state(), cluster.now).getLast();
    }

    @Test
    void aPreviewHasThePathsAndGuardsOfTheFirstHost() {
        routes.secret("staff", "one:" + RouteFixture.HASH);

        create(
                "web",
                "next.test",
                "www.test,redirect=a.test",
                "a.test,tls=internal,weight=5",
                "b.test/open",
                "a.test/admin,tls=internal,users=staff,allow=10.0.0.0/8");

        assertThat(routes.host("next.test").getRoutesList())
                .hasSize(2)
                .isEqualTo(routes.host("a.test").getRoutesList().stream()
                        .map(route -> route.toBuilder()
                                .setHost("next.test")
                                .setPreview(true)
                                .setWeight(0)
                                .build())
                        .toList());
    }

    @Test
    void conflictsAreRefused() {
        create("web", "next.test", "a.test");

        assertThatThrownBy(() -> routes.put("other", "next.test")).hasMessageContaining("a preview cannot be shared");
        assertThatThrownBy(() -> create("other", "a.test", "b.test")).hasMessageContaining("taken by service web");
        assertThatThrownBy(() -> create("other", "b.test", "b.test")).hasMessageContaining("another name");
        assertThatThrownBy(() -> create("other", "c.test", "b.test,redirect=a.test"))
                .hasMessageContaining("not a redirect");
    }

    @Test
    void aShareNeedsARouteOrAVirtualAddress() {
        var spec =
                RouteFixture.spec("web").setEndpoint(EndpointSpec.newBuilder().setMode(EndpointSpec.Mode.DNSRR));
        spec.getAnnotationsBuilder().putLabels("muster.canary", "traffic=5%");

        assertThatThrownBy(() -> cluster.service(spec)).hasMessageContaining("dnsrr cannot give canaries a share");
    }

    @Test
    void aPreviewNeedsTasksOnlyDuringATrial() {
        create("web", "next.test", "a.test,tls=off");

        assertThat(status().getProblemsList()).isEmpty();

        var service = cluster.state().serviceNamed("web").orElseThrow().toBuilder();
        service.getCanaryBuilder().setRun(1).setTasks(2);
        cluster.change(changes -> changes.update(service.build()));
        assertThat(status().getProblemsList()).containsExactly("no ready task");

        var task = Task.newBuilder()
                .setId("t1")
                .setServiceId(service.getId())
                .setRevision(1)
                .setSlot(1)
                .setPurpose(Task.Purpose.CANARY)
                .setNodeId(ControlFixture.WORKER)
                .setDesiredState(TaskState.TASK_RUNNING);
        task.getStatusBuilder().setState(TaskState.TASK_RUNNING);
        cluster.change(changes -> changes.create(task.build()));
        assertThat(status())
                .extracting(RouteStatus::getReadyTasks, RouteStatus::getDesiredTasks)
                .containsExactly(1, 2);
        assertThat(routes.status("web").getReadyTasks()).isZero();
    }
}
