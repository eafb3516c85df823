package dev.muster.manager.security.ca;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ClockOffset;
import dev.muster.api.Cluster;
import dev.muster.api.ManagerStatus;
import dev.muster.api.Node;
import dev.muster.api.NodeCaGrpc;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeRole;
import dev.muster.api.RenewalApproval;
import dev.muster.api.RootCa;
import dev.muster.api.SignedRequest;
import dev.muster.api.Timestamps;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.security.trust.Signers;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.query.NodeRenewal;
import dev.muster.manager.state.write.Writer;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.CertificateRequests;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.Pem;
import dev.muster.pki.SignedRequests;
import io.grpc.StatusRuntimeException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who gets a certificate for the key of one that is not valid. */
class ExpiredNodesTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration LIFETIME = Duration.ofDays(90);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final PeerIdentity WORKER = new PeerIdentity("n1", NodeRole.ROLE_WORKER, "c1");
    private static final PeerIdentity MANAGER = new PeerIdentity("n1", NodeRole.ROLE_MANAGER, "c1");

    private Instant now = day(120);
    private final LocalLog log = new LocalLog(new ClusterStates());
    private final Signers signers = new Signers(ExternalAuthority.NONE, RANDOM, () -> now);
    private final NodeAdmission admission =
            new NodeAdmission(new Writer(log, log.states(), () -> now), () -> now, signers);
    private final CertificateAuthority root = CertificateAuthority.create(RANDOM, START);
    private final NodeIdentity old = root.selfIssue(WORKER, START, LIFETIME);
    private final Cluster.Builder cluster = Cluster.newBuilder()
            .setId("c1")
            .setRootCa(RootCa.newBuilder()
                    .setCertificatePem(ByteString.copyFrom(root.certificatePem()))
                    .setKeyPem(ByteString.copyFrom(root.keyPem())));

    @BeforeEach
    void createCluster() {
        commit(changes()
                .create(cluster.build())
                .create(Node.newBuilder().setId("n1").build()));
        reports(old.expiresAt());
    }

    private static Instant day(int number) {
        return START.plus(Duration.ofDays(number));
    }

    private ChangeSetBuilder changes() {
        return new ChangeSetBuilder(now, "test");
    }

    private void commit(ChangeSetBuilder changes) {
        assertThat(log.propose(changes.build()).accepted()).isTrue();
    }

    private Node node() {
        return log.states().current().node("n1").orElseThrow();
    }

    private void update(Node.Builder node) {
        commit(changes().update(node.build()));
    }

    private void reports(Instant expiry) {
        update(node().toBuilder()
                .setDescription(NodeDescription.newBuilder().setCertificateExpiresAt(Timestamps.of(expiry))));
    }

    private void approve() {
        update(node().toBuilder()
                .setRenewalApproval(RenewalApproval.newBuilder()
                        .setUntil(Timestamps.of(now.plus(NodeRenewal.APPROVAL)))
                        .setCertificateExpiresAt(node().getDescription().getCertificateExpiresAt())));
    }

    private static SignedRequest request(NodeIdentity identity) {
        return SignedRequests.sign(
                identity,
                NodeCaGrpc.getRecoverCertificateMethod(),
                ByteString.copyFrom(CertificateRequests.create(NodeKeys.generate(RANDOM), RANDOM)));
    }

    private void assertRenews(NodeIdentity identity, PeerIdentity as) {
        var chain = Pem.readCertificates(
                admission.recover(request(identity)).getCertificateChainPem().toByteArray());
        assertThat(root.roots().accepts(chain, now)).isTrue();
        assertThat(PeerIdentity.of(chain.getFirst())).contains(as);
    }

    private void assertRefused(SignedRequest request, String message) {
        assertThatThrownBy(() -> admission.recover(request))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aWorkerRenewsFor180DaysAndThenNeedsAnApprovalThatLastsADay() {
        now = day(270);
        assertRenews(old, WORKER);
        now = day(271);
        assertRefused(request(old), "muster node approve n1");
        approve();
        assertRenews(old, WORKER);
        now = day(272);
        assertRefused(request(old), "muster node approve n1");
    }

    @Test
    void aReplacedKeyNeedsAnApprovalThatEndsWithItsUse() {
        reports(day(150));
        assertRefused(request(old), "has had a newer certificate");
        approve();
        assertRenews(old, WORKER);
        reports(day(210));
        assertRefused(request(old), "has had a newer certificate");
    }

    @Test
    void aRemovedNodeIsRefusedAlsoWhenItsRemovalIsForgotten() {
        approve();
        commit(changes().delete(node()));
        assertRefused(request(old), "was removed");
    }

    @Test
    void aDemotedManagerCountsAsAWorkerAndOnlyAMemberHasNoLimit() {
        var manager = root.selfIssue(MANAGER, START, LIFETIME);
        assertRenews(manager, WORKER);
        now = day(1000);
        assertRefused(request(manager), "muster node approve");
        update(node().toBuilder().setRole(NodeRole.ROLE_MANAGER).setManagerStatus(ManagerStatus.getDefaultInstance()));
        assertRenews(manager, MANAGER);
    }

    @Test
    void aCertificateFromAClockThatWasAheadIsReplaced() {
        var early = root.selfIssue(WORKER, day(4000), LIFETIME);
        reports(early.expiresAt());
        assertRenews(early, WORKER);
    }

    @Test
    void theProofMustFitItsKeyItsContentItsCallAndItsCluster() {
        var good = request(old);
        var stranger = request(CertificateAuthority.create(RANDOM, START).selfIssue(WORKER, START, LIFETIME));
        assertRefused(stranger, "is not valid here");
        assertRefused(
                stranger.toBuilder()
                        .setCertificateChainPem(good.getCertificateChainPem())
                        .build(),
                "not signed");
        assertRefused(good.toBuilder().setContent(stranger.getContent()).build(), "not signed");
        assertRefused(SignedRequests.sign(old, NodeCaGrpc.getReportClockMethod(), good.getContent()), "not signed");
        assertRefused(
                request(root.selfIssue(new PeerIdentity("n1", NodeRole.ROLE_WORKER, "c2"), START, LIFETIME)),
                "another cluster");
        assertRefused(SignedRequest.getDefaultInstance(), "UNAUTHENTICATED");
    }

    @Test
    void aTemporaryCertificateKeepsTheStartByWhichADemotionIsJudgedAndSuitsBothRootsOfARotation() {
        var next = CertificateAuthority.create(RANDOM, day(10));
        cluster.getRootCaBuilder()
                .getRotationBuilder()
                .setCertificatePem(ByteString.copyFrom(next.certificatePem()))
                .setKeyPem(ByteString.copyFrom(next.keyPem()))
                .setCrossSignedPem(
                        ByteString.copyFrom(Pem.certificates(List.of(root.crossSign(next.certificate(), day(10))))));

        var temporary = signers.extend(cluster.build(), root.selfIssue(MANAGER, START, LIFETIME), Duration.ofDays(1));

        assertThat(temporary.issuedAt()).isEqualTo(START);
        assertThat(temporary.expiresAt()).isEqualTo(day(121));
        assertThat(List.of(root, next)).allMatch(one -> one.roots().accepts(temporary.chain(), now));
    }

    @Test
    void anExpiredRootCanStillVouchForTheNextOne() {
        now = day(8000);
        var next = CertificateAuthority.create(RANDOM, now);
        var chain =
                List.of(next.selfIssue(WORKER, now, LIFETIME).certificate(), root.crossSign(next.certificate(), now));

        assertThat(root.roots().accepts(chain, now)).isTrue();
    }

    @Test
    void aClockIsWrittenOnlyWhenItHasChangedMuch() {
        reportClock(300);
        var stored = node();
        assertThat(stored.getClockOffset().getSeconds()).isEqualTo(300);
        reportClock(305);
        assertThat(node()).isEqualTo(stored);
        reportClock(0);
        assertThat(node().hasClockOffset()).isFalse();
        reports(day(150));
        assertThatThrownBy(() -> reportClock(300)).hasMessageContaining("newer certificate");
    }

    private void reportClock(long seconds) {
        admission
                .clocks()
                .report(SignedRequests.sign(
                        old,
                        NodeCaGrpc.getReportClockMethod(),
                        ClockOffset.newBuilder().setSeconds(seconds).build().toByteString()));
    }
}
