package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Cluster;
import dev.muster.api.Secret;
import dev.muster.docker.cluster.EventFeed.Listener;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventFeedTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private volatile Instant now = START;
    private final LocalLog log = new LocalLog(new ClusterStates());
    private volatile Optional<ClusterStates> manager = Optional.of(log.states());
    private final EventFeed feed = new EventFeed(() -> manager, () -> now);

    EventFeedTest() {
        change(changes -> changes.create(Cluster.newBuilder().setId("c1").build()));
        create("old");
        now = START.plusSeconds(60);
    }

    @AfterEach
    void close() {
        feed.close();
    }

    private void change(UnaryOperator<ChangeSetBuilder> change) {
        assertThat(log.propose(change.apply(new ChangeSetBuilder(now, "test")).build())
                        .accepted())
                .isTrue();
    }

    private void create(String name) {
        var secret = Secret.newBuilder().setId(name);
        secret.getSpecBuilder().getAnnotationsBuilder().setName(name);
        change(changes -> changes.create(secret.build()));
    }

    private void remove(String name) {
        change(changes -> changes.delete(log.states().current().secret(name).orElseThrow()));
    }

    /** The given number of events, as they arrive. */
    private static List<String> take(Listener listener, int count) throws InterruptedException {
        List<String> taken = new ArrayList<>();
        while (taken.size() < count) {
            var events = listener.await(TIMEOUT);
            assertThat(events).as("after " + taken).isNotEmpty();
            events.forEach(
                    line -> taken.add(line.event().action() + " " + line.event().id()));
        }
        return taken;
    }

    @Test
    void aLateListenerGetsEventsOfRemovedObjects() throws InterruptedException {
        feed.start();
        var first = feed.listen(Optional.empty());
        now = START.plusSeconds(70);
        create("new");
        assertThat(take(first, 1)).containsExactly("create new");
        remove("new");
        remove("old");
        assertThat(take(first, 2)).containsExactlyInAnyOrder("remove new", "remove old");

        var second = feed.listen(Optional.of(START));

        assertThat(take(second, 3)).containsExactlyInAnyOrder("create new", "remove new", "remove old");
        assertThat(take(feed.listen(Optional.of(START.plusSeconds(70))), 3)).startsWith("create new");
    }

    @Test
    void objectsThatAreOlderThanTheFeedTellOfThemselves() throws InterruptedException {
        feed.start();

        assertThat(take(feed.listen(Optional.of(START)), 1)).containsExactly("create old");
        assertThat(feed.listen(Optional.of(START.plusSeconds(1))).await(Duration.ZERO))
                .isEmpty();
    }

    @Test
    void aNodeThatBecomesAManagerIsFollowedAtOnce() throws InterruptedException {
        manager = Optional.empty();
        feed.start();
        assertThat(feed.listen(Optional.of(START)).await(Duration.ZERO)).isEmpty();

        manager = Optional.of(log.states());
        var listener = feed.listen(Optional.empty());
        create("new");

        assertThat(take(listener, 1)).containsExactly("create new");
    }
}
