package dev.muster.manager.route.certificates;

import static dev.muster.manager.route.certificates.CertificateCluster.leaf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import dev.muster.api.AcmeSettings;
import dev.muster.api.CertificateOrder;
import dev.muster.api.HostCertificate;
import dev.muster.api.Route;
import dev.muster.api.Timestamps;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.state.ClusterState;
import dev.muster.pki.Pem;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are seconds since 1970; it is now 100. */
class CertificatePlanTest {
    private static final Instant NOW = Instant.ofEpochSecond(100);
    private static final String ID = "acme:a.org";

    private final CertificateCluster cluster = new CertificateCluster(
            AcmeSettings.newBuilder().setEmail("ops@a.org").setUrl("ca").build());

    private static Optional<CertificatePlan.Step> next(ClusterState state, String id) {
        return CertificatePlan.next(state, OrderSettings.of(state), id, Instant.ofEpochSecond(150), NOW);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.org              | failures: 0                                    | ORDER  | 100
            a.org              | next_attempt {seconds: 120}                    | ORDER  | 120
            a.org              | check_problem: "x"                             | ORDER  | 150
            a.org              | check_problem: "x" next_attempt {seconds: 900} | ORDER  | 900
            a.org              | settings: "old" next_attempt {seconds: 900}    | STORE  | 100
            a.org              | authority: "ca" renew_at {seconds: 900}        | ASK    | 150
            a.org              | authority: "ca" renew_at {seconds: 120}        | ORDER  | 120
            a.org              | authority: "ca" renew_at {seconds: 50}         | ORDER  | 100
            a.org              | authority: "staging" renew_at {seconds: 900}   | ORDER  | 100
            a.org              | unused_since {seconds: 1}                      | STORE  | 100
            a.org,tls=off      | chain_pem: "x"                                 | STORE  | 100
            a.org,tls=internal | chain_pem: "x" unused_since {seconds: 1}       | REMOVE | 2592001
            b.org              | unused_since {seconds: 1}                      | REMOVE | 3601
            """)
    void decidesTheNextStep(String route, String stored, CertificatePlan.Action action, long at) throws IOException {
        cluster.routes(route);
        cluster.put(TextFormat.parse(stored, HostCertificate.class).toBuilder()
                .setId(ID)
                .build());
        var step = next(cluster.state(), ID).orElseThrow();
        assertThat(step.action()).isEqualTo(action);
        assertThat(step.at()).isEqualTo(Instant.ofEpochSecond(at));
    }

    @ParameterizedTest
    @CsvSource({
        "a.org,'','',--acme-email",
        "db.internal,a@a.org,'',tls=internal",
        "*.a.local,'','',tls=internal",
        "*.a.org,a@a.org,'',--acme-dns PROVIDER",
        "a.org,a@a.org,pdns,does not exist"
    })
    void storesAnObstacleOnce(String host, String email, String dns, String problem) {
        cluster.settings(
                acme -> acme.clearUrl().setEmail(email).setDnsProvider(dns).setDnsSecret(dns));
        cluster.routes(host);
        cluster.put(next(cluster.state(), "acme:" + host).orElseThrow().certificate());
        assertThat(cluster.acme(host).getProblem()).contains(problem);
        assertThat(next(cluster.state(), "acme:" + host)).isEmpty();
    }

    @Test
    void aProblemEndsWithTheSettingsThatCausedIt() {
        cluster.settings(acme -> acme.clearUrl().clearEmail());
        cluster.routes("a.test");
        cluster.put(next(cluster.state(), "acme:a.test").orElseThrow().certificate());
        var route = Route.newBuilder().setHost("a.test").setTls(Route.Tls.AUTO).build();
        assertThat(HostCertificates.of(cluster.state(), route).getProblem()).contains("a public CA");
        cluster.settings(acme -> acme.setUrl("ca").setEmail("ops@a.org"));
        assertThat(HostCertificates.of(cluster.state(), route).getProblem()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "TEMPORARY,0,0,105,true",
        "TEMPORARY,99,0,700,true",
        "TEMPORARY,0,5000,5000,true",
        "TEMPORARY,0,99999999,604900,true",
        "CHALLENGE,0,0,160,false",
        "REFUSED,3,0,3700,false"
    })
    void backsOff(OrderFailure.Kind kind, int failures, long retryAfter, long next, boolean keepsOrder) {
        var before = HostCertificate.newBuilder().setFailures(failures).setOrder(CertificateOrder.getDefaultInstance());
        var after = Outcomes.failed(
                before.build(), new OrderFailure(kind, "no\n".repeat(999), Instant.ofEpochSecond(retryAfter)), NOW);
        assertThat(after.getNextAttempt().getSeconds()).isEqualTo(next);
        assertThat(after.hasOrder()).isEqualTo(keepsOrder);
        assertThat(after.getProblem()).startsWith("no no").hasSize(2001);
    }

    @ParameterizedTest
    @CsvSource({"500,700,600", "300,400,300", "400,300,600", "0,10,100", "2000,3000,900"})
    void followsAdviceWithinTheLifetime(long start, long end, long renewAt) throws IOException {
        var before = TextFormat.parse("renew_at {seconds: 600} expires_at {seconds: 1000}", HostCertificate.class);
        var after = Outcomes.advised(before, Instant.ofEpochSecond(start), Instant.ofEpochSecond(end));
        assertThat(after.getRenewAt().getSeconds()).isEqualTo(renewAt);
    }

    @Test
    void anInternalCertificateIsIssuedRenewedAndRemoved() throws GeneralSecurityException {
        Supplier<HostCertificate> stored = () -> cluster.state().certificates().get("internal:*.a.internal");
        try (cluster) {
            cluster.settle();
            assertThat(cluster.state().issuers()).isEmpty();
            cluster.routes("*.a.internal,tls=internal");
            cluster.settle();
            var root = Pem.readCertificates(
                    cluster.state().issuers().get("internal").getRootPem().getBytes(UTF_8));
            var first = stored.get();
            assertThat(leaf(first).getSubjectAlternativeNames()).containsExactly(List.of(2, "*.a.internal"));

            cluster.settleAfter(ofDays(59));
            assertThat(stored.get()).isEqualTo(first);
            cluster.settleAfter(ofDays(1));
            assertThat(leaf(stored.get())).isNotEqualTo(leaf(first));
            leaf(stored.get()).verify(root.getFirst().getPublicKey());

            cluster.settleAfter(ofDays(20 * 365));
            assertThatThrownBy(() -> leaf(stored.get()).verify(root.getFirst().getPublicKey()))
                    .isInstanceOf(GeneralSecurityException.class);

            var fromTheFuture = leaf(stored.get()).getNotBefore().toInstant();
            cluster.setClockBack(ofDays(400));
            cluster.settle();
            assertThat(leaf(stored.get()).getNotBefore().toInstant()).isBefore(fromTheFuture.minus(ofDays(399)));

            cluster.routes();
            cluster.settle();
            cluster.settleAfter(ofDays(29));
            assertThat(stored.get()).isNotNull();
            cluster.settleAfter(ofDays(1));
            assertThat(cluster.state().certificates()).isEmpty();
            assertThat(cluster.state().audit()).isEmpty();
        }
    }

    @Test
    void certificatesThatAreSignedAtTheSameTimeShareOneRoot() throws GeneralSecurityException {
        try (var cluster = new CertificateCluster(AcmeSettings.getDefaultInstance())) {
            cluster.routes(IntStream.range(0, 8)
                    .mapToObj(i -> i + "a.example.com,tls=internal")
                    .toArray(String[]::new));
            cluster.settle();

            var root = Pem.readCertificates(
                    cluster.state().issuers().get("internal").getRootPemBytes().toByteArray());
            assertThat(cluster.state().certificates()).hasSize(8);
            for (var certificate : cluster.state().certificates().values()) {
                CertificateCluster.leaf(certificate).verify(root.getFirst().getPublicKey());
            }
        }
    }

    @Test
    void ordersOnlyDailyOnceTheCheckHasFailedForADay() {
        var certificate =
                HostCertificate.newBuilder().setCheckProblem("no address").build();
        var pauses = new ArrayList<Duration>();

        for (int i = 0; i < 24; i++) {
            certificate = Outcomes.withOrder(certificate, CertificateOrder.getDefaultInstance(), Instant.EPOCH);
            pauses.add(Duration.between(Instant.EPOCH, Timestamps.instant(certificate.getNextUncheckedOrder())));
        }

        assertThat(pauses.subList(0, 23)).containsOnly(Duration.ofHours(1));
        assertThat(pauses.getLast()).isEqualTo(Duration.ofHours(24));
    }

    @Test
    void readsTheTimeOfTheNextAttemptFromLegosError() {
        assertThat(Lego.retryAfter("rateLimited :: too many certificates, retry after 2026-03-01 18:21:07 UTC: see"))
                .isEqualTo("2026-03-01T18:21:07Z");
        assertThat(Lego.retryAfter("retry after 2026-13-01 18:21:07 UTC")).isEqualTo(Instant.EPOCH);
    }
}
