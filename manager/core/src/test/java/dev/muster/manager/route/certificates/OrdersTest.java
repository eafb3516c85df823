package dev.muster.manager.route.certificates;

import static dev.muster.manager.route.certificates.CertificateCluster.leaf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import dev.muster.api.ChangeSet;
import dev.muster.api.ProxyStatus;
import dev.muster.api.Timestamps;
import dev.muster.dial.HttpProxy;
import dev.muster.dial.Outbound;
import dev.muster.dial.Proxies;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Proposer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader against the real Pebble and lego, which {@code deploy/host-setup.sh} installs. */
@Tag("kernel")
class OrdersTest {
    private static final String SHOP = "shop.example.com";
    private static final String WILDCARD = "*.example.com";

    @AutoClose
    private static Pebble pebble;

    private final CertificateCluster cluster = new CertificateCluster(pebble.settings());
    private long earlierOrders;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        pebble = new Pebble(directory);
        pebble.start();
    }

    @BeforeEach
    void route() throws IOException {
        earlierOrders = orders();
        pebble.serve(".well-known", this::answerChallenge);
        cluster.check = new ChallengeCheck(_ -> List.of(Pebble.LOOPBACK), pebble.webPort(), ofMinutes(1));
        cluster.routes(SHOP);
    }

    @AfterEach
    void endTerm() {
        cluster.close();
    }

    private long orders() throws IOException {
        return pebble.logged("Added order") - earlierOrders;
    }

    private void answerChallenge(HttpExchange exchange) throws IOException {
        Pebble.answer(
                exchange, 200, Path.of(exchange.getRequestURI().getPath()).getFileName() + "." + cluster.thumbprint());
    }

    private void assertIssued(String host, int orders) throws Exception {
        assertThat(leaf(cluster.acme(host)).getSubjectAlternativeNames()).containsExactly(List.of(2, host));
        assertThat(cluster.acme(host).getProblem()).isEmpty();
        assertThat(orders()).isEqualTo(orders);
    }

    /** The writes are the account's key, the order's key, the order's URL, and the certificate. */
    @ParameterizedTest
    @CsvSource({"1,false", "1,true", "2,false", "2,true", "3,false", "3,true", "4,false", "4,true"})
    void ordersOnceIfTheTermEndsAtAWrite(int last, boolean committed) throws Exception {
        var writes = new AtomicInteger();
        cluster.proposers = log -> new Proposer() {
            @Override
            public List<ProposalResult> propose(List<ChangeSet> changes) {
                if (writes.incrementAndGet() != last) {
                    return log.propose(changes);
                }
                if (committed) {
                    log.propose(changes);
                }
                return List.of(new ProposalResult.Unknown("the term has ended"));
            }

            @Override
            public ClusterState read() {
                return log.read();
            }
        };
        cluster.settle();
        assertThat(writes).hasValue(last);
        cluster.close();

        cluster.settle();

        assertIssued(SHOP, 1);
    }

    @Test
    void ordersOnceIfTheTermEndsDuringTheValidation() throws Exception {
        var asked = new AtomicBoolean();
        var ended = new AtomicBoolean();
        pebble.serve(".well-known", exchange -> {
            if (exchange.getRequestHeaders().containsKey("User-Agent")) {
                asked.set(true);
                CertificateCluster.until(ended::get);
            }
            answerChallenge(exchange);
        });
        cluster.runUntil(asked::get);
        cluster.close();
        ended.set(true);

        cluster.settle();

        assertIssued(SHOP, 1);
    }

    @Test
    void ordersHourlyWhileTheCheckFailsAndAtOnceWhenItPasses() throws Exception {
        pebble.serve(".well-known", exchange -> Pebble.answer(exchange, 404, "no"));
        cluster.settle();
        var failed = cluster.acme(SHOP);
        assertThat(failed.getProblem())
                .isEqualTo("another server responds on port %d of 127.0.0.1, with status 404", pebble.webPort());

        cluster.close();
        cluster.settleAfter(ofMinutes(59));
        assertThat(cluster.acme(SHOP)).as("nothing is written").isEqualTo(failed);
        cluster.settleAfter(ofMinutes(1));
        assertThat(orders()).isEqualTo(2);

        pebble.serve(".well-known", this::answerChallenge);
        cluster.settleAfter(ofSeconds(3));
        assertIssued(SHOP, 3);
    }

    @Test
    void keepsALinkInTheAuthoritysTextWhole() {
        var link = "https://portal.example.com/unpause?jwt=" + "e".repeat(400);
        useDirectory(
                pebble.serve(
                        "paused",
                        exchange -> Pebble.answer(
                                exchange,
                                429,
                                "{\"type\": \"urn:ietf:params:acme:error:rateLimited\", \"detail\": \"visit " + link
                                        + "\"}")),
                cluster.now());

        cluster.settle();

        assertThat(cluster.acme(SHOP).getProblem()).endsWith(link);
    }

    @Test
    void getsALongNameThatOnlyTheAuthorityReaches() throws Exception {
        var host = "a".repeat(63) + ".example.com";
        cluster.routes(host);
        cluster.check = new ChallengeCheck(_ -> List.of(), 0, Duration.ZERO);
        cluster.settle();
        assertIssued(host, 1);
    }

    @Test
    void ordersNothingWithoutAProxyAndDoesNotWaitForEverForASilentNode() throws Exception {
        cluster.acknowledges = false;
        cluster.proxy("n1", ProxyStatus.newBuilder().setProblem("HAProxy is not installed"));
        cluster.settle();
        assertThat(cluster.acme(SHOP).getProblem()).startsWith("no node runs a proxy");
        assertThat(orders()).isZero();

        cluster.acknowledges = true;
        cluster.proxy("n2", ProxyStatus.newBuilder());
        var start = cluster.now();
        cluster.runUntil(() -> {
            cluster.advance(Duration.ofMillis(200));
            return cluster.acme(SHOP).getCheckProblem().isEmpty();
        });
        assertThat(cluster.now()).isAfter(start.plusSeconds(20));
    }

    @Test
    void aNameThatHangsHoldsUpNoOtherAndRunsOutOfTime() throws Exception {
        cluster.check = new ChallengeCheck(
                host -> {
                    while (!host.equals(SHOP) && !Thread.currentThread().isInterrupted()) {
                        LockSupport.park();
                    }
                    return List.of(Pebble.LOOPBACK);
                },
                pebble.webPort(),
                ofMinutes(1));
        cluster.routes("hangs.example.com", SHOP);
        cluster.runUntil(() -> cluster.acme(SHOP).hasExpiresAt());
        assertIssued(SHOP, 1);

        cluster.settleAfter(ofMinutes(3));
        assertThat(cluster.acme("hangs.example.com").getProblem()).endsWith("in time");
    }

    /** Pebble behind another directory, with advice, which Debian 12's Pebble does not give. */
    private void useDirectory(String newOrder, Instant windowStart) {
        var advice = pebble.serve(
                "advice",
                exchange -> Pebble.answer(exchange, 200, """
                {"suggestedWindow": {"start": "%s", "end": "%s"}}""".formatted(windowStart, windowStart.plusSeconds(60))));
        var url = pebble.serve(
                "directory",
                exchange -> Pebble.answer(exchange, 200, """
                {"newNonce": "%s", "newAccount": "%s", "newOrder": "%s", "renewalInfo": "%s"}""".formatted(
                                pebble.url("nonce-plz"), pebble.url("sign-me-up"), newOrder, advice)));
        cluster.settings(acme -> acme.setUrl(url));
    }

    @Test
    void renewsAsAdvisedAndKeepsTheCertificateUntilRetryAfter() throws Exception {
        var window = cluster.now().plus(ofHours(2));
        useDirectory(pebble.url("order-plz"), window);
        cluster.settle();
        cluster.settleAfter(ofSeconds(1));
        var first = leaf(cluster.acme(SHOP));
        assertThat(Timestamps.instant(cluster.acme(SHOP).getRenewAt()))
                .isBetween(window.minusSeconds(1), window.plusSeconds(60));

        var requests = new CopyOnWriteArrayList<String>();
        useDirectory(
                pebble.serve("limited", exchange -> {
                    var payload = new JsonMapper()
                            .readTree(exchange.getRequestBody())
                            .get("payload")
                            .asText();
                    requests.add(new String(Base64.getUrlDecoder().decode(payload), UTF_8));
                    exchange.getResponseHeaders().set("Retry-After", "36000");
                    Pebble.answer(exchange, 429, """
                    {"type": "urn:ietf:params:acme:error:rateLimited", "detail": "too many\\norders"}""");
                }),
                window);
        cluster.settleAfter(ofHours(3));
        cluster.close();
        cluster.settleAfter(ofHours(6));
        assertThat(requests).singleElement().asString().contains("\"replaces\"");
        assertThat(cluster.acme(SHOP).getProblem()).isEqualTo("the CA reports: too many orders");
        assertThat(leaf(cluster.acme(SHOP))).isEqualTo(first);

        useDirectory(pebble.url("order-plz"), window);
        cluster.settleAfter(ofHours(2));
        assertIssued(SHOP, 2);
        assertThat(leaf(cluster.acme(SHOP)).getPublicKey()).isNotEqualTo(first.getPublicKey());
    }

    @Test
    void replacesTheCertificateOfAnotherAuthorityAndUpdatesTheContact() throws Exception {
        useDirectory(pebble.url("order-plz"), Instant.EPOCH);
        cluster.settle();
        var first = leaf(cluster.acme(SHOP));

        cluster.settings(acme -> acme.setUrl(pebble.url("dir")).clearRootPem());
        cluster.settle();
        assertThat(cluster.acme(SHOP).getProblem()).endsWith("specify that root with --acme-root");
        assertThat(leaf(cluster.acme(SHOP))).isEqualTo(first);

        cluster.settings(acme -> acme.mergeFrom(pebble.settings()).setEmail("new@example.com"));
        cluster.settle();
        assertIssued(SHOP, 2);
        List<URI> contacts = new Authority(
                        OrderSettings.of(cluster.state()),
                        cluster.state().issuers().get("acme"),
                        Outbound.DIRECT,
                        _ -> true,
                        cluster::now)
                .call(login -> login.getAccount().getContacts());
        assertThat(contacts).containsExactly(URI.create("mailto:new@example.com"));
    }

    @Test
    void usesTheDaemonsProxy() {
        var logins = new CopyOnWriteArrayList<String>();
        pebble.serve("proxied", exchange -> {
            logins.add(exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
            Pebble.answer(exchange, 200, "not JSON");
        });
        var proxy = new HttpProxy(new InetSocketAddress(Pebble.LOOPBACK, pebble.webPort()), "a:b");
        cluster.outbound = new Outbound(_ -> Optional.of(proxy), Map.of());
        cluster.settings(acme -> acme.setUrl(pebble.url("proxied").replace("https", "http")));
        cluster.settle();
        assertThat(logins).containsExactly("Basic YTpi");
        assertThat(cluster.acme(SHOP).getProblem()).contains("cannot be used");
    }

    private void useDns(String endpoint) {
        cluster.secret("dns", """
                \uFEFFHTTPREQ_ENDPOINT=%s
                HTTPREQ_PASSWORD=hunter2
                HTTPREQ_POLLING_INTERVAL=0
                LEGO_DNS_RESOLVERS=%s
                LEGO_DNS_DISABLE_CP=true
                """.formatted(endpoint, pebble.nameServer()));
        cluster.settings(acme -> acme.setDnsProvider("httpreq").setDnsSecret("dns"));
        cluster.routes(WILDCARD);
    }

    @Test
    void legoGetsAWildcardWithTheClustersAccountOnceTheSecretIsRight() throws Exception {
        long accounts = pebble.logged("accounts in memory");
        useDns(pebble.serve("wrong", exchange -> Pebble.answer(exchange, 401, "hunter2 is wrong")));
        cluster.settle();
        assertThat(cluster.acme(WILDCARD).getProblem()).contains("(hidden) is wrong");

        useDns(pebble.serve("dns", exchange -> {
            pebble.addTextRecord(
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8).replace("\"fqdn\"", "\"host\""));
            Pebble.answer(exchange, 200, "{}");
        }));
        cluster.settle();
        assertIssued(WILDCARD, 2);
        assertThat(pebble.logged("accounts in memory")).isEqualTo(accounts + 1);
    }

    @Test
    void legoIsNotRootAndEndsWithTheTerm() throws IOException {
        var asked = new AtomicBoolean();
        useDns(pebble.serve("hangs", _ -> asked.set(true)));
        cluster.runUntil(asked::get);
        var lego = ProcessHandle.current()
                .descendants()
                .filter(child -> child.info().command().orElse("").endsWith("/lego"))
                .findFirst()
                .orElseThrow();
        var directory = Path.of(lego.info().commandLine().orElseThrow().replaceFirst(".*--path=(\\S+).*", "$1"));
        assertThat(Files.readString(Path.of("/proc/" + lego.pid() + "/status"))).contains("Uid:\t" + Lego.USER);
        assertThat(directory).exists();

        cluster.close();

        CertificateCluster.until(() -> !Files.exists(directory));
        CertificateCluster.until(() -> !lego.isAlive());
    }

    @ParameterizedTest
    @CsvSource({
        "4.1.3,httpreq,lego 4.1.3 is too old",
        "5.3.0,httpreq,lego 5.3.0 is too new",
        "'',exec,other than exec",
        "'',nosuch,is not yet supported"
    })
    void saysWhyLegoCannotRun(String version, String provider, String problem, @TempDir Path programs)
            throws IOException {
        var other = Files.writeString(programs.resolve("lego"), "#!/bin/sh\necho lego version " + version);
        assertThat(other.toFile().setExecutable(!version.isEmpty())).isTrue();
        cluster.outbound = new Outbound(Proxies.NONE, Map.of("PATH", programs + ":" + System.getenv("PATH")));
        cluster.settings(acme -> acme.setDnsProvider(provider));
        cluster.settle();
        assertThat(cluster.acme(SHOP).getProblem()).contains(problem);
    }
}
