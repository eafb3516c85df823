package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.muster.api.AcmeSettings;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.HostCertificate;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.ProxyStatus;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.TimeAndRandomness;
import dev.muster.dial.Outbound;
import dev.muster.manager.loop.JobRunner;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.object.StoredObjects;
import dev.muster.manager.state.proposal.Leadership;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.pki.Pem;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A cluster of one node over the real reducer. The test makes the leader's passes and moves its clock. */
final class CertificateCluster implements AutoCloseable {
    final LocalLog log = new LocalLog(new ClusterStates());
    Outbound outbound = Outbound.DIRECT;
    ChallengeCheck check = new ChallengeCheck(_ -> List.of(), 0, Duration.ZERO);
    UnaryOperator<Proposer> proposers = UnaryOperator.identity();
    boolean acknowledges = true;

    private volatile Instant start = Instant.now();
    private final AtomicLong nanos = new AtomicLong();
    private LeaderTerm term;
    private JobRunner renewer;
    private ExecutorService threads;

    CertificateCluster(AcmeSettings acme) {
        var cluster = Cluster.newBuilder().setId("c1").setFeatureLevel(FeatureLevel.CURRENT);
        cluster.getSpecBuilder().getRoutesBuilder().setAcme(acme);
        put(cluster.build());
        var service = Service.newBuilder().setId("s1");
        service.getSpecBuilder().getAnnotationsBuilder().setName("web");
        log.propose(new ChangeSetBuilder(now(), "test")
                .create(service.build())
                .create(ServiceRevision.newBuilder()
                        .setId("s1.0")
                        .setServiceId("s1")
                        .build())
                .build());
        proxy("n1", ProxyStatus.newBuilder());
    }

    Instant now() {
        return start.plusNanos(nanos.get());
    }

    ClusterState state() {
        return log.states().current();
    }

    HostCertificate acme(String host) {
        return state().certificates().getOrDefault("acme:" + host, HostCertificate.getDefaultInstance());
    }

    String thumbprint() {
        return HostCertificates.issuer(state(), HostCertificates.ACME).getThumbprint();
    }

    void put(Message object) {
        var meta = state().object(StoredObjects.key(object)).map(StoredObjects::meta);
        new CertificateStore(log.states(), log, this::now)
                .put(meta.isPresent() ? StoredObjects.withMeta(object, meta.get()) : object);
    }

    void settings(Consumer<AcmeSettings.Builder> change) {
        var cluster = state().cluster().orElseThrow().toBuilder();
        change.accept(cluster.getSpecBuilder().getRoutesBuilder().getAcmeBuilder());
        put(cluster.build());
    }

    void routes(String... routes) {
        var service = Service.newBuilder().setId("s1");
        var annotations = service.getSpecBuilder().getAnnotationsBuilder().setName("web");
        for (int i = 0; i < routes.length; i++) {
            annotations.putLabels("muster.route.r" + i, routes[i]);
        }
        put(service.build());
    }

    void secret(String name, String text) {
        var secret = Secret.newBuilder().setId(name);
        secret.getSpecBuilder()
                .setData(ByteString.copyFromUtf8(text))
                .getAnnotationsBuilder()
                .setName(name);
        put(secret.build());
    }

    void proxy(String nodeId, ProxyStatus.Builder status) {
        var node = Node.newBuilder().setId(nodeId);
        node.getStatusBuilder().setState(NodeState.NODE_READY);
        node.getDescriptionBuilder().setProxy(status);
        put(node.build());
    }

    /** Begins a term if none runs. */
    private boolean pass() {
        if (term == null) {
            var elected = log.elect();
            var sources = new TimeAndRandomness(this::now, nanos::get, new SplittableRandom(1), new SecureRandom());
            term = new LeaderTerm(
                    new Leadership(elected.term(), proposers.apply(elected.proposer())),
                    log.states(),
                    this::now,
                    sources.random());
            threads = Executors.newCachedThreadPool();
            renewer = term.own(new JobRunner(
                    CertificateRenewer.of(term, outbound, check, sources),
                    log.states(),
                    sources,
                    threads,
                    new SimpleMeterRegistry()));
        }
        if (acknowledges) {
            proxy("n1", ProxyStatus.newBuilder().setRunning(true).setAcmeThumbprint(thumbprint()));
        }
        return renewer.pass();
    }

    void runUntil(BooleanSupplier condition) {
        until(() -> {
            pass();
            return condition.getAsBoolean();
        });
    }

    /** Runs until nothing is due. */
    void settle() {
        until(() -> !pass());
    }

    void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    void setClockBack(Duration time) {
        start = now().minus(time).minusNanos(nanos.get());
    }

    void settleAfter(Duration time) {
        advance(time);
        settle();
    }

    static void until(Callable<Boolean> condition) {
        await().pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(1))
                .until(condition);
    }

    static X509Certificate leaf(HostCertificate certificate) {
        assertThat(certificate.getChainPem()).as(certificate.getProblem()).isNotEmpty();
        return Pem.readCertificates(certificate.getChainPem().getBytes(UTF_8)).getFirst();
    }

    /** Ends the term. */
    @Override
    public void close() {
        if (term != null) {
            term.close();
            threads.close();
            term = null;
        }
    }
}
