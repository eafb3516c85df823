package dev.muster.manager.monitoring.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.HealthProblem;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.Secret;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.loop.JobRunner;
import dev.muster.manager.loop.SteppedJob;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.health.ReceiverHealth;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.node.usage.UsageView;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SeveralReceiversTest {
    private static final String MAIL = "smtps://ann:t0ken@mail.example?from=a@example.com&to=b@example.com";

    private ControlFixture fixture = new ControlFixture();
    private final Map<String, List<String>> got =
            Map.of("a", new ArrayList<>(), "b", new ArrayList<>(), "c", new ArrayList<>());
    private final Set<String> failing = new HashSet<>();
    private SteppedJob sender;

    /** Happens once, while the receiver a has not responded yet. */
    private Runnable meanwhile = () -> {};

    @BeforeEach
    void begin() {
        createSecrets();
        set("a,B");
        lead();
        passes(2);
        assertThat(List.of(got.get("a"), got.get("b")))
                .containsOnly(List.of("Muster will send its notifications to these receivers: a, b."));
        got.values().forEach(List::clear);
    }

    private void createSecrets() {
        for (var name : got.keySet()) {
            fixture.secret(name);
            replaceSecret(name, "https://hooks.example/" + name);
        }
    }

    private void lead() {
        var health = new HealthCache(() -> UsageView.NOTHING, () -> fixture.now);
        var notifier = new Notifier(fixture.log.states(), fixture.log, health, this::post, () -> fixture.now);
        sender = new SteppedJob(notifier, fixture.log.states(), () -> fixture.now);
    }

    private Optional<Webhooks.Failure> post(Secret secret, String text) {
        var name = secret.getSpec().getAnnotations().getName();
        if (name.equals("a")) {
            var once = meanwhile;
            meanwhile = () -> {};
            once.run();
        }
        if (failing.contains(name) || text.contains("not for " + name)) {
            return Optional.of(new Webhooks.Failure("it is broken", !failing.contains(name)));
        }
        got.get(name).addAll(text.lines().toList());
        return Optional.empty();
    }

    private void passes(int count) {
        for (int i = 0; i < count; i++) {
            fixture.now = fixture.now.plusSeconds(1);
            sender.runDue();
        }
    }

    private Cluster cluster() {
        return fixture.state().cluster().orElseThrow();
    }

    private void set(String names) {
        set(ClusterSpec.newBuilder().setNotifySecret(names));
    }

    private void set(ClusterSpec.Builder spec) {
        var request =
                UpdateClusterRequest.newBuilder().setVersion(cluster().getMeta().getVersion());
        fixture.control.clusters().update(request.setSpec(spec).build());
    }

    private void replaceSecret(String name, String text) {
        var stored = fixture.state().secretNamed(name).orElseThrow();
        var request = UpdateSecretRequest.newBuilder()
                .setId(stored.getId())
                .setVersion(stored.getMeta().getVersion())
                .setReplace(true)
                .setSpec(stored.getSpec().toBuilder().setData(ByteString.copyFromUtf8(text)));
        fixture.control.secrets().update(request.build());
    }

    private void queue(String... messages) {
        var next = cluster().toBuilder();
        List.of(messages).forEach(text -> NotificationQueue.add(next.getNotificationsBuilder(), text));
        fixture.change(changes -> changes.update(next.build()));
    }

    @Test
    void oneThatFailsIsNamedAndCatchesUpWhileTheOtherGetsEachMessageAtOnceWhoeverLeads() {
        failing.add("a");
        var sent = new ArrayList<String>();
        for (int i = 0; i < 30; i++) {
            sent.add("message " + i);
            queue(sent.getLast());
            passes(1);
            assertThat(got.get("b")).isEqualTo(sent);
            if (i % 10 == 9) {
                lead();
            }
        }
        assertThat(ReceiverHealth.of(cluster()))
                .extracting(HealthProblem::getName, HealthProblem::getWhy)
                .containsExactly(tuple(
                        "Receiver a",
                        "Notifications are not delivered to the URL in secret a: it is broken (30 waiting)."));
        failing.clear();
        passes(2);
        assertThat(List.of(got.get("a"), got.get("b"))).containsOnly(sent);
        assertThat(ReceiverHealth.of(cluster())).isEmpty();
        assertThat(cluster().getNotifications().getQueueList()).isEmpty();
    }

    @Test
    void theOthersHearOfOneThatKeepsFailingAndOfItsReturn() {
        failing.add("a");
        queue("first");
        passes(300);
        assertThat(got.get("b")).hasSize(2).last().asString().startsWith("Receiver a fails.");

        failing.clear();
        passes(900);

        assertThat(got.get("b")).hasSize(3).last().asString().startsWith("Resolved: Receiver a");
    }

    @Test
    void oneThatIsRemovedIsNotSaidToWorkAgain() {
        failing.add("a");
        queue("first");
        passes(300);

        set("b");
        passes(900);

        assertThat(got.get("b")).hasSize(2).last().asString().startsWith("Receiver a fails.");
    }

    @Test
    void oneThatHangsHoldsUpNoOther() {
        var health = new HealthCache(() -> UsageView.NOTHING, () -> fixture.now);
        var started = new ArrayList<Runnable>();
        try (var runner = new JobRunner(
                new Notifier(fixture.log.states(), fixture.log, health, this::post, () -> fixture.now),
                fixture.log.states(),
                SteppedJob.time(() -> fixture.now),
                started::add,
                new SimpleMeterRegistry())) {
            Runnable seconds = () -> {
                for (int second = 0; second < 3; second++) {
                    fixture.now = fixture.now.plusSeconds(1);
                    runner.pass();
                    while (!started.isEmpty()) {
                        started.removeLast().run();
                    }
                }
            };
            meanwhile = () -> {
                queue("second");
                seconds.run();
                assertThat(got.get("b")).containsExactly("first", "second");
                got.get("a").add("responds");
            };
            queue("first");
            seconds.run();
        }
        assertThat(got.get("a")).containsExactly("responds", "first", "second");
        assertThat(got.get("b")).containsExactly("first", "second");
    }

    @Test
    void onlyTheOneThatIsBehindLosesMessagesOfAFullQueue() {
        failing.add("a");
        for (int round = 0; round < 3; round++) {
            queue(IntStream.range(0, 100).mapToObj(Integer::toString).toArray(String[]::new));
            passes(1);
        }
        failing.clear();
        passes(10);
        assertThat(got.get("a")).hasSize(201).startsWith("Earlier messages were dropped: 100", "0");
        assertThat(got.get("b")).hasSize(300);
    }

    @Test
    void aMessageThatOneRefusesReachesTheOther() {
        queue("not for a", "next");
        passes(4);
        assertThat(got.get("a")).containsExactly("Earlier messages were dropped: 1", "next");
        assertThat(got.get("b")).containsExactly("not for a", "next");
    }

    @Test
    void aChangeOfTheSettingDuringADeliveryRepeatsNothing() {
        failing.add("b");
        queue("first");
        meanwhile = () -> set("a,b,c");
        passes(3);
        set("c,b");
        failing.clear();
        passes(10);
        var notice = "Muster will send its notifications to these receivers: a, b, c.";
        assertThat(got.values()).containsOnly(List.of("first", notice));
    }

    @Test
    void theLastOneKeepsItsPlace() {
        failing.add("b");
        queue("first");
        passes(1);
        set("b");
        var queue = cluster().getNotifications();
        assertThat(queue.getReceiversMap()).containsOnlyKeys("b");
        assertThat(queue.getQueueList()).containsExactly("first");
        assertThat(NotificationQueue.progress(queue, "b").getError()).isEqualTo("it is broken");
    }

    @Test
    void aFailedTestIsRepeatedOnlyWhereItHasFailed() {
        var next = cluster().toBuilder();
        NotificationQueue.failed(next.getNotificationsBuilder(), "b", "it is broken", fixture.now);
        fixture.change(changes -> changes.update(next.build()));
        passes(5);
        assertThat(got.get("a")).isEmpty();
        assertThat(got.get("b")).containsExactly(NotificationQueue.TEST);
    }

    @Test
    void eachSecretIsInUseAndTheHeartbeatTakesNoEmail() {
        var removal = RemoveSecretRequest.newBuilder().setId("b").build();
        assertThatThrownBy(() -> fixture.control.secrets().remove(removal)).hasMessageContaining("in use by --notify");
        replaceSecret("b", MAIL);
        assertThatThrownBy(() -> set(ClusterSpec.newBuilder().setNotifyHeartbeatSecret("b")))
                .hasMessageContaining("must hold one https://");
        set(ClusterSpec.newBuilder().setNotifyHeartbeatSecret("a"));
        assertThatThrownBy(() -> replaceSecret("a", MAIL)).hasMessageContaining("--notify-heartbeat");
        assertThatThrownBy(() -> set("a,")).hasMessageContaining("secret not found");
        assertThatThrownBy(() -> set("a,".repeat(8) + "b")).hasMessageContaining("up to 8 receivers");
    }
}
