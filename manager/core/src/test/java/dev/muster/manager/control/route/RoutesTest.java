package dev.muster.manager.control.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AcmeSettings;
import dev.muster.api.Explained;
import dev.muster.api.HostCertificate;
import dev.muster.api.ListRoutesRequest;
import dev.muster.api.Listening;
import dev.muster.api.ProxyStatus;
import dev.muster.api.Reason.Code;
import dev.muster.api.Route;
import dev.muster.api.RouteSettings;
import dev.muster.api.ServiceTraffic;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.route.RouteStatuses;
import dev.muster.manager.service.revision.SpecChange;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoutesTest {
    private final RouteFixture routes = new RouteFixture();
    private final ControlFixture cluster = routes.cluster;

    private void runTask(int slot, Listening listening, String error) {
        var task = Task.newBuilder()
                .setId("t" + slot)
                .setServiceId(cluster.state().serviceNamed("web").orElseThrow().getId())
                .setRevision(1)
                .setSlot(slot)
                .setNodeId(ControlFixture.WORKER)
                .setDesiredState(TaskState.TASK_RUNNING);
        Explained.of(Code.PORT_CLOSED, error)
                .into(task.getStatusBuilder())
                .setState(TaskState.TASK_RUNNING)
                .setListening(listening);
        cluster.change(changes -> changes.create(task.build()));
    }

    private void expect(boolean works, String... problems) {
        assertThat(routes.status("web").getProblemsList()).containsExactly(problems);
        assertThat(routes.status("web").getWorks()).isEqualTo(works);
    }

    @Test
    void anUnhealthyTaskIsNotReady() {
        routes.put("web", "a.example,tls=off");
        runTask(1, Listening.LISTENING_OPEN, "");
        var task = cluster.state().task("t1").orElseThrow().toBuilder();
        task.getStatusBuilder().setUnhealthy(true);
        cluster.change(changes -> changes.update(task.build()));

        expect(false, "no ready task: all are unhealthy");
    }

    @Test
    void aRouteWorksWhenATaskListensAndEveryProxyRuns() {
        routes.put("web", "a.example,tls=off");
        expect(false, "no ready task");
        runTask(1, Listening.LISTENING_CLOSED, "nothing listens on port 80/tcp");
        expect(false, "no ready task: nothing listens on port 80/tcp (the route has port=80)");
        runTask(2, Listening.LISTENING_OPEN, "");
        expect(true);

        routes.describe(
                ControlFixture.WORKER,
                node -> node.setProxy(ProxyStatus.newBuilder().setProblem("no HAProxy")));
        expect(false, "w1: no HAProxy");
        routes.settings(RouteSettings.newBuilder().addConstraints("node.role==manager"));
        expect(true);
    }

    @Test
    void aRouteWhoseRequestsOftenFailHasAProblem() {
        routes.put("web", "a.example,tls=off");
        runTask(1, Listening.LISTENING_OPEN, "");
        var id = routes.status("web").getRoute().getServiceId();
        var traffic = ServiceTraffic.newBuilder().setRequestsPerSecond(10).setErrorsPerSecond(5);
        var measured = new Routes(
                cluster.control.routes().transactions(), () -> Map.of(id, traffic.build()), () -> cluster.now);
        var all = ListRoutesRequest.getDefaultInstance();
        assertThat(measured.list(all).getRoutes(0).getProblemsList()).isEmpty();

        traffic.setErrorsPerSecond(6);

        assertThat(measured.list(all).getRoutes(0).getProblems(0)).startsWith("most requests to its service failed");
    }

    @Test
    void aFailingRenewalIsAProblemBeforeTheCertificateExpires() {
        routes.put("web", "a.example,redirect=b.example");
        assertThat(routes.status("web").getCertificate()).contains("waiting: ", "--acme-email");
        routes.settings(
                RouteSettings.newBuilder().setAcme(AcmeSettings.newBuilder().setEmail("admin@a.example")));
        expect(false, "no certificate: it is being issued");

        var expiry = cluster.now.plus(Duration.ofDays(20));
        cluster.change(changes -> changes.create(HostCertificate.newBuilder()
                .setId("acme:a.example")
                .setChainPem("chain")
                .setExpiresAt(Timestamps.of(expiry))
                .setProblem("port 80 is closed")
                .build()));
        expect(true, "the certificate expires in 20 days and is not renewed: port 80 is closed");
        cluster.now = expiry.plusSeconds(1);
        expect(false, "the certificate has expired: port 80 is closed");
    }

    @Test
    void theDashboardsNameNeedsAManagerThatServesRoutes() {
        routes.settings(RouteSettings.newBuilder().setDashboard("d.example").addConstraints("node.role==worker"));

        assertThat(RouteStatuses.all(cluster.state(), cluster.now).getFirst().getProblemsList())
                .anyMatch(problem -> problem.contains("must point to a manager"));
    }

    @Test
    void theOlderServiceKeepsARouteThatARollbackClaims() {
        routes.put("old");
        routes.put("web", "a.example,tls=off,redirect=b.example");
        routes.put("web");
        routes.put("old", "a.example,tls=off");

        var failed = cluster.state().serviceNamed("web").orElseThrow();
        cluster.change(changes ->
                changes.update(SpecChange.abandoned(failed, Explained.of(Code.OTHER, "failed"), "failed", Instant.EPOCH)
                        .orElseThrow()
                        .service()));

        assertThat(routes.host("a.example").getRoutesList())
                .extracting(Route::getServiceName)
                .containsExactly("old");
        expect(false, "a.example is taken by service old: to share it, give both a weight");
    }
}
