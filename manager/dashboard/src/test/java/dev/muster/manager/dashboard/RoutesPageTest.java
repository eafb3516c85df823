package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.CertificateIssuer;
import dev.muster.api.HostCertificate;
import dev.muster.api.Secret;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoutesPageTest {
    private final Simulation cluster = new Simulation(1);

    private String page(String path) throws IOException {
        var usage = new ClusterUsage(new UsageStore(() -> 0), new NoLeader(), cluster::now, () -> 0);
        var context = TestPages.context(new Views(cluster::state, usage), () -> null, cluster::now);
        return TestPages.page(context, UserRole.ADMIN, "/" + path);
    }

    private void deployWeb(String route) {
        cluster.nodes(1);
        var spec = Specs.replicated("web", 1);
        spec.getAnnotationsBuilder().putLabels("muster.route", route);
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(5));
    }

    private void acme(String email, String dnsSecret) {
        var changed = cluster.state().cluster().orElseThrow().toBuilder();
        changed.getSpecBuilder()
                .getRoutesBuilder()
                .getAcmeBuilder()
                .setEmail(email)
                .setDnsSecret(dnsSecret);
        cluster.replace(changed.build());
    }

    @Test
    void aFailingReceiverOfNotificationsIsAProblem() throws IOException {
        deployWeb("a.test");
        var changed = cluster.state().cluster().orElseThrow().toBuilder();
        changed.getSpecBuilder().setNotifySecret("hook");
        NotificationQueue.failed(changed.getNotificationsBuilder(), "hook", "the request timed out", cluster.now());
        cluster.replace(changed.build());
        assertThat(List.of(page(""), page("settings"))).allMatch(page -> page.contains("the request timed out"));
    }

    @Test
    void aFloatingAddressWithoutAHolderIsShownAndFails() throws IOException {
        var changed = cluster.state().cluster().orElseThrow().toBuilder();
        changed.addFloatingAddressesBuilder()
                .setUnsettledSince(Timestamps.of(Instant.EPOCH))
                .getSpecBuilder()
                .setName("web")
                .addAddresses("192.0.2.100");
        cluster.replace(changed.build());

        assertThat(page("routes"))
                .contains("Floating address web is held by no node.", "192.0.2.100", "remove-address-web")
                .doesNotContain("See the address");
        assertThat(page("")).contains("Floating address web is held by no node");
    }

    @Test
    void theEmptyPageSaysHowToBegin() throws IOException {
        assertThat(page("routes"))
                .contains("There are no routes yet.", "/settings#certificates", "Needs a service")
                .doesNotContain("muster service", "muster swarm");
    }

    @Test
    void aRouteIsAddedAndEditedInTheSettingsOfItsService() throws IOException {
        deployWeb("a.test");
        assertThat(page("routes"))
                .contains("/services/web/settings#routes", "/services/web/settings?add=route#routes")
                .doesNotContain("<dialog id=\"add-route\"");
        cluster.create(Specs.replicated("api", 1));
        assertThat(page("routes")).contains("<dialog id=\"add-route\"", "/services/api/settings?add=route#routes");
    }

    @Test
    void textOfUsersNodesAndTheAuthorityStaysText() throws IOException {
        deployWeb("a.test");

        acme("<x-user>@a.test", "");
        cluster.put(HostCertificate.newBuilder()
                .setId("acme:a.test")
                .setProblem("<x-authority>")
                .build());
        cluster.node("node1", node -> {
            node.getDescriptionBuilder().getProxyBuilder().setProblem("<x-node>");
            return node;
        });
        for (String path : List.of("routes", "services/web", "")) {
            assertThat(page(path))
                    .as(path)
                    .contains("&lt;x-authority&gt;", "&lt;x-node&gt;")
                    .doesNotContain("<x-");
        }
    }

    @Test
    void thePrivateRootIsShownWithoutItsKey() throws IOException {
        cluster.put(CertificateIssuer.newBuilder()
                .setId("internal")
                .setRootPem("the-root")
                .setKeyPem("the-key")
                .build());
        assertThat(page("routes")).contains("the-root").doesNotContain("the-key");
    }

    @Test
    void theSecretsOfRoutesAndOfTheirSettingsAreInUse() throws IOException {
        for (String name : List.of("staff", "pem", "dns", "spare")) {
            var secret = Secret.newBuilder().setId(name);
            secret.getSpecBuilder().getAnnotationsBuilder().setName(name);
            cluster.put(secret.build());
        }
        deployWeb("a.test,tls=secret:pem,users=staff");
        acme("ann@a.test", "dns");
        assertThat(page("secrets")).contains("4 secrets, 1 not used.", "<a href=\"/settings\">--acme-dns-secret</a>");
        assertThat(page("secrets/staff"))
                .contains("web uses staff.")
                .doesNotContain("not used", "No service uses", "/do/remove-secret");
    }
}
