package dev.muster.manager.monitoring.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.NodeState;
import dev.muster.api.ReceiverProgress;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.dial.Outbound;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.loop.SteppedJob;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.health.ReceiverHealth;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.state.proposal.Proposer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The setting and the deliveries, with a receiver on loopback. */
class NotifierTest {
    private static final String FIRST = "Muster will send its notifications here.";

    private final ControlFixture fixture = new ControlFixture();
    private final List<String> texts = new CopyOnWriteArrayList<>();
    private HttpServer receiver;
    private SteppedJob sender;

    /** 0: no answer. */
    private volatile int status = 200;

    @BeforeEach
    void begin() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        receiver.createContext("/", exchange -> {
            var json = new JsonMapper().readValue(exchange.getRequestBody(), Map.class);
            texts.add(Boolean.FALSE.equals(json.get("mrkdwn")) ? (String) json.get("text") : "markup");
            if (texts.getLast().length() > 2000 || texts.getLast().contains("refused")) {
                texts.removeLast();
                exchange.sendResponseHeaders(400, -1);
            } else if (status != 0) {
                exchange.getResponseHeaders().add("Location", "/token");
                // The body never ends.
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().flush();
            }
        });
        receiver.start();
        fixture.secret("slack");
        replaceSecret(url() + "\n");
        set(ClusterSpec.newBuilder().setNotifySecret("slack"));
        lead(fixture.log, Duration.ofMinutes(1));
    }

    @AfterEach
    void end() {
        receiver.stop(0);
    }

    private String url() {
        return "http://127.0.0.1:" + receiver.getAddress().getPort() + "/token";
    }

    private void lead(Proposer proposer, Duration timeout) {
        lead(proposer, timeout, () -> UsageView.NOTHING);
    }

    private void lead(Proposer proposer, Duration timeout, Supplier<UsageView> usage) {
        var notifier = new Notifier(
                fixture.log.states(),
                proposer,
                new HealthCache(usage, () -> fixture.now),
                new Webhooks(Outbound.DIRECT, timeout)::post,
                () -> fixture.now);
        sender = new SteppedJob(notifier, fixture.log.states(), () -> fixture.now);
    }

    /** One each second. */
    private void passes(int count) {
        for (int i = 0; i < count; i++) {
            fixture.now = fixture.now.plusSeconds(1);
            sender.runDue();
        }
    }

    private Cluster cluster() {
        return fixture.state().cluster().orElseThrow();
    }

    private void set(ClusterSpec.Builder spec) {
        fixture.updateCluster(spec);
    }

    private void replaceSecret(String text) {
        var stored = fixture.state().secretNamed("slack").orElseThrow();
        fixture.control
                .secrets()
                .update(UpdateSecretRequest.newBuilder()
                        .setId("slack")
                        .setVersion(stored.getMeta().getVersion())
                        .setReplace(true)
                        .setSpec(stored.getSpec().toBuilder().setData(ByteString.copyFromUtf8(text)))
                        .build());
    }

    private void queue(Stream<String> messages) {
        var next = cluster().toBuilder();
        messages.forEach(text -> NotificationQueue.add(next.getNotificationsBuilder(), text));
        fixture.change(changes -> changes.update(next.build()));
    }

    @Test
    void anErrorInOnePassLosesNoMessage() {
        var failures = new AtomicInteger(1);
        lead(fixture.log, Duration.ofMinutes(1), () -> {
            if (failures.getAndDecrement() > 0) {
                throw new IllegalStateException("a fault in the judgement");
            }
            return UsageView.NOTHING;
        });

        passes(1);
        assertThat(texts).isEmpty();
        passes(1);
        assertThat(texts).singleElement().asString().contains(FIRST);
    }

    @Test
    void retriesEverLaterAndTheNextLeaderDeliversOnce() {
        status = 302;
        passes(20);
        assertThat(texts).hasSize(3);
        assertThat(ReceiverHealth.warning(cluster()))
                .contains("notifications are not delivered to the URL in secret slack:"
                        + " the receiver responds with status 302 (1 waiting)");
        replaceSecret(url() + "2");
        passes(1);
        assertThat(texts).hasSize(4);

        texts.clear();
        status = 200;
        queue(Stream.of("<!channel> & @here \"é\" web@sha256"));
        for (int term = 0; term < 2; term++) {
            lead(fixture.log, Duration.ofMinutes(1));
            passes(3);
        }
        assertThat(texts).containsExactly(FIRST + "\n&lt;!channel&gt; &amp; @\u200bhere \"é\" web@sha256");
        assertThat(ReceiverHealth.warning(cluster())).isEmpty();
    }

    @Test
    void aDeliveryThatCannotBeRecordedIsNotRepeated() {
        lead(fixture.log.elect().proposer(), Duration.ofMinutes(1));
        fixture.log.elect();
        passes(20);
        assertThat(cluster().getNotifications().getQueueList()).containsExactly(FIRST);
        assertThat(texts).containsExactly(FIRST);
    }

    @Test
    void aFullQueueSaysHowManyItHasDropped() {
        queue(IntStream.range(0, 204).mapToObj(Integer::toString));
        passes(1);
        assertThat(texts.getFirst())
                .startsWith("Earlier messages were dropped: 5\n4\n")
                .endsWith("203");
    }

    @Test
    void longMessagesAreSentInSeveralRequests() {
        queue(IntStream.range(0, 10).mapToObj(i -> i + "x".repeat(500)));
        passes(6);
        assertThat(String.join("\n", texts).lines()).hasSize(11);
    }

    @Test
    void aMessageThatIsRefusedAloneIsDroppedAndBlocksNoOther() {
        queue(Stream.of("refused", "next"));
        passes(4);
        assertThat(texts).containsExactly(FIRST, "Earlier messages were dropped: 1\nnext");
        assertThat(ReceiverHealth.warning(cluster())).isEmpty();
    }

    @Test
    void aReceiverThatHasRefusedTheLastMessageIsNotTakenForBroken() {
        queue(Stream.of("refused"));
        passes(6);
        assertThat(texts).containsExactly(FIRST, "Earlier messages were dropped: 1");
        assertThat(ReceiverHealth.warning(cluster())).isEmpty();
    }

    @Test
    void aProblemIsReportedAlthoughNothingCanBeStored() {
        var node = fixture.state().node(ControlFixture.WORKER).orElseThrow().toBuilder();
        node.getStatusBuilder().setState(NodeState.NODE_DOWN);
        fixture.change(changes -> changes.update(node.build()));
        lead(fixture.log.elect().proposer(), Duration.ofMinutes(1));
        fixture.log.elect();
        passes(20);
        assertThat(texts).hasSize(2).last().asString().contains(" is down. ");
    }

    @Test
    void repeatsAFailureEachDayWhoeverLeadsButNoWarning() {
        var node = fixture.state().node(ControlFixture.WORKER).orElseThrow().toBuilder();
        node.getStatusBuilder().setState(NodeState.NODE_DOWN);
        var cluster = cluster().toBuilder();
        cluster.getHeartbeatFailureBuilder().setError("no answer");
        fixture.change(changes -> changes.update(node.build()).update(cluster.build()));
        passes(20);
        assertThat(String.join("\n", texts)).contains("The heartbeat URL fails", " is down. ");
        for (int day = 0; day < 2; day++) {
            texts.clear();
            lead(fixture.log, Duration.ofMinutes(1));
            fixture.now = fixture.now.plus(Duration.ofHours(23));
            passes(20);
            assertThat(texts).isEmpty();
            fixture.now = fixture.now.plus(Duration.ofHours(1));
            passes(20);
            assertThat(texts)
                    .singleElement()
                    .asString()
                    .startsWith("Still failing: Node ")
                    .hasLineCount(1);
        }
    }

    @Test
    void aFailureThatHasBecomeAWarningIsReportedWhenItReturns() {
        for (var state : List.of(NodeState.NODE_DOWN, NodeState.NODE_DISCONNECTED, NodeState.NODE_DOWN)) {
            var node = fixture.state().nodes().values().iterator().next().toBuilder();
            node.getStatusBuilder().setState(state);
            fixture.change(changes -> changes.update(node.build()));
            passes(70);
        }
        assertThat(String.join("\n", texts))
                .containsSubsequence(" is down. ", "No longer failing: Node ", " is not connected. ", " is down. ")
                .containsOnlyOnce("No longer failing");
    }

    @Test
    void givesUpOnASilentReceiver() {
        status = 0;
        lead(fixture.log, Duration.ofMillis(100));
        passes(1);
        assertThat(cluster().getNotifications().getReceiversMap().values())
                .extracting(ReceiverProgress::getError)
                .containsExactly("the request timed out");
    }

    @Test
    void theSettingAndItsSecretStayUntilItIsTurnedOff() {
        set(ClusterSpec.newBuilder().setTaskHistoryLimit(3));
        assertThat(cluster().getNotifications().getQueueList()).containsExactly(FIRST);
        var removal = RemoveSecretRequest.newBuilder().setId("slack").build();
        assertThatThrownBy(() -> fixture.control.secrets().remove(removal))
                .hasMessageEndingWith("is in use by --notify");
        set(ClusterSpec.newBuilder().setNotifySecret(""));
        passes(1);
        assertThat(texts).isEmpty();
        fixture.control.secrets().remove(removal);
    }

    @Test
    void refusesWrongValuesWithoutQuotingThem() {
        fixture.secret("other");
        for (var name : List.of("other", url())) {
            assertThatThrownBy(() -> set(ClusterSpec.newBuilder().setNotifySecret(name)))
                    .hasMessageStartingWith("--notify: ")
                    .hasMessageNotContainingAny("token", "s3cret");
        }
        for (var text : List.of("token", url() + " x", url().replace("//", "//a:b@"), url().replace("http", "ftp"))) {
            assertThatThrownBy(() -> replaceSecret(text))
                    .hasMessageContaining("must hold one")
                    .hasMessageNotContaining("token");
        }
    }
}
