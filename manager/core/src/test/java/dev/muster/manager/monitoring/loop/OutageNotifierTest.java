package dev.muster.manager.monitoring.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.monitoring.loop.OutageNotifier.Outage;
import dev.muster.manager.monitoring.notify.Webhooks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutageNotifierTest {
    private final ControlFixture fixture = new ControlFixture();
    private final List<String> texts = new ArrayList<>();
    private Optional<Webhooks.Failure> answer = Optional.empty();
    private int reads;
    private OutageNotifier notifier;
    private final Optional<Outage> outage =
            Optional.of(new Outage(fixture.now, "2 of 3 managers do not respond: b, c"));

    @TempDir
    private Path directory;

    @BeforeEach
    void restart() {
        notifier = new OutageNotifier(
                "m1",
                () -> {
                    reads++;
                    return fixture.state();
                },
                (_, text) -> {
                    texts.add(text);
                    return answer;
                },
                directory);
    }

    @BeforeEach
    void setReceiver() {
        fixture.secret("slack");
        var cluster = fixture.state().cluster().orElseThrow().toBuilder();
        cluster.getSpecBuilder().setNotifySecret("slack");
        fixture.change(changes -> changes.update(cluster.build()));
    }

    private List<String> messages(Optional<Outage> during, int seconds) {
        texts.clear();
        for (int second = 0; second < seconds; second++) {
            fixture.now = fixture.now.plusSeconds(1);
            notifier.check(during, fixture.now, Runnable::run);
        }
        return texts;
    }

    @Test
    void saysNothingAboutAShortOutage() {
        assertThat(messages(outage, 59)).isEmpty();
        assertThat(messages(Optional.empty(), 120)).isEmpty();
        assertThat(reads).isZero();
    }

    @Test
    void reportsAnOutageAfterAMinuteEachDayAndAtItsEnd() {
        assertThat(messages(outage, 60))
                .singleElement()
                .asString()
                .startsWith("Manager m1 has no majority. 2 of 3 managers do not respond: b, c.");
        assertThat(messages(outage, 2 * 86_400))
                .hasSize(2)
                .allMatch(text -> text.startsWith("Still failing: Manager m1"));
        assertThat(messages(Optional.empty(), 120)).containsExactly("Resolved: Manager m1 has a leader again");
    }

    @Test
    void reportsTheEndOnceAfterARestart() {
        assertThat(messages(outage, 60)).hasSize(1);
        restart();
        assertThat(messages(Optional.empty(), 5)).containsExactly("Resolved: Manager m1 has a leader again");
        restart();
        assertThat(messages(Optional.empty(), 5)).isEmpty();
    }

    @Test
    void aReceiverThatHangsHoldsUpNoOther() {
        fixture.secret("mail");
        var cluster = fixture.state().cluster().orElseThrow().toBuilder();
        cluster.getSpecBuilder().setNotifySecret("slack,mail");
        fixture.change(changes -> changes.update(cluster.build()));
        var checks = new ArrayList<Runnable>();
        notifier.check(outage, fixture.now.plusSeconds(60), checks::add);
        var hanging = checks.removeFirst();
        checks.forEach(Runnable::run);
        assertThat(texts).singleElement().asString().contains("has no majority");
        assertThat(messages(Optional.empty(), 60)).containsExactly("Resolved: Manager m1 has a leader again");

        hanging.run();
        assertThat(texts).hasSize(2).last().asString().contains("has no majority");
        assertThat(messages(Optional.empty(), 60)).containsExactly("Resolved: Manager m1 has a leader again");
        assertThat(reads).isOne();
    }

    @Test
    void retriesUntilTheReceiverAnswersAndReadsTheStateOnce() {
        answer = Optional.of(new Webhooks.Failure("no connection to the receiver", false));
        assertThat(messages(outage, 120)).hasSize(3);
        answer = Optional.empty();
        assertThat(messages(outage, 120)).hasSize(1);
        assertThat(reads).isOne();
    }
}
