package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Secret;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ClusterEventsTest {
    private static final Instant MADE = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant CHANGED = MADE.plusSeconds(60);
    private static final Instant NOW = MADE.plusSeconds(90);

    private final LocalLog log = new LocalLog(new ClusterStates());

    ClusterEventsTest() {
        change(MADE, changes -> changes.create(Cluster.newBuilder().setId("c1").build()));
    }

    private ClusterState state() {
        return log.states().current();
    }

    private ClusterState change(Instant time, UnaryOperator<ChangeSetBuilder> change) {
        var before = state();
        assertThat(log.propose(change.apply(new ChangeSetBuilder(time, "test")).build())
                        .accepted())
                .isTrue();
        return before;
    }

    private static ServiceSpec spec(String image) {
        var spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName("web");
        spec.getTaskBuilder().getContainerBuilder().setImage(image);
        return spec.build();
    }

    private static ChangeSetBuilder service(ChangeSetBuilder changes) {
        var made = SpecChange.created("s1", spec("nginx:1"), MADE);
        return changes.create(made.revision().orElseThrow()).create(made.service());
    }

    private static Secret secret() {
        var secret = Secret.newBuilder().setId("x1");
        secret.getSpecBuilder().getAnnotationsBuilder().setName("word");
        return secret.build();
    }

    private List<String> since(ClusterState before) {
        return texts(ClusterEvents.between(before, state(), Touched.EVERYTHING, NOW));
    }

    private static List<String> texts(List<ClusterEvents.Event> events) {
        return events.stream().map(event -> event.json().node().toString()).toList();
    }

    private static String text(String type, String action, String id, String attributes, Instant time) {
        return """
            {"Type":"%s","Action":"%s","Actor":{"ID":"%s","Attributes":{%s}},"scope":"swarm","time":%d,"timeNano":%d}\
            """.formatted(
                        type, action, id, attributes, time.getEpochSecond(), time.getEpochSecond() * 1_000_000_000);
    }

    @Test
    void tellsWhatWasMadeChangedAndRemoved() {
        var empty = change(MADE, changes -> service(changes).create(secret()));
        assertThat(since(empty))
                .containsExactly(
                        text("secret", "create", "x1", "\"name\":\"word\"", MADE),
                        text("service", "create", "s1", "\"name\":\"web\"", MADE));

        var stored = state().service("s1").orElseThrow();
        var secret = state().secret("x1").orElseThrow();
        var before = change(
                CHANGED,
                changes -> changes.update(
                                stored.toBuilder().setSpec(spec("nginx:2")).build())
                        .delete(secret));
        assertThat(since(before))
                .containsExactly(
                        text(
                                "service",
                                "update",
                                "s1",
                                "\"image.new\":\"nginx:2\",\"image.old\":\"nginx:1\",\"name\":\"web\"",
                                CHANGED),
                        text("secret", "remove", "x1", "\"name\":\"word\"", NOW));
    }

    @Test
    void aServiceHasOneReplicaWhereNobodySaysHowMany() {
        change(MADE, ClusterEventsTest::service);
        var stored = state().service("s1").orElseThrow();
        var scaled = stored.toBuilder();
        scaled.getSpecBuilder().getReplicatedBuilder().setReplicas(3);

        var before = change(CHANGED, changes -> changes.update(scaled.build()));

        assertThat(since(before))
                .containsExactly(text(
                        "service",
                        "update",
                        "s1",
                        "\"name\":\"web\",\"replicas.new\":\"3\",\"replicas.old\":\"1\"",
                        CHANGED));
    }

    @Test
    void anInvisibleChangeMakesNoEvent() {
        change(MADE, ClusterEventsTest::service);
        var stored = state().service("s1").orElseThrow();

        var before = change(
                CHANGED,
                changes ->
                        changes.update(stored.toBuilder().setSpecChangedAfter(5).build()));

        assertThat(since(before)).isEmpty();
    }

    @Test
    void aServiceIsGoneWhenItIsToldToGo() {
        change(MADE, ClusterEventsTest::service);
        var stored = state().service("s1").orElseThrow();

        var before = change(
                CHANGED,
                changes ->
                        changes.update(stored.toBuilder().setPendingDelete(true).build()));

        assertThat(since(before)).containsExactly(text("service", "remove", "s1", "\"name\":\"web\"", NOW));
    }

    @Test
    void objectsTellOfTheirPast() {
        change(MADE, changes -> changes.create(secret()));

        assertThat(texts(ClusterEvents.since(state(), MADE)))
                .containsExactly(text("secret", "create", "x1", "\"name\":\"word\"", MADE));
        assertThat(ClusterEvents.since(state(), MADE.plusNanos(1))).isEmpty();
    }

    @Test
    void aManagerThatReadsItsLogTellsNothing() {
        change(MADE, changes -> changes.create(secret()));

        assertThat(since(ClusterState.EMPTY)).isEmpty();
    }

    @Test
    void aContainerThatEntersANetworkIsAnEventOfItsHost() {
        var event = new ClusterEvents.Event("network", "connect", "n1", Map.of("container", "c1"), Instant.EPOCH);

        assertThat(event.json().node().toString())
                .startsWith("{\"Type\":\"network\"")
                .contains("\"scope\":\"local\"");
    }

    @Test
    void anAutomaticActIsOneEventWithItsReason() {
        var cluster = state().cluster().orElseThrow().toBuilder().setFeatureLevel(FeatureLevel.CURRENT);
        change(MADE, changes -> service(changes).update(cluster.build()));
        var web = state().service("s1").orElseThrow();
        String event = text("service", "run_job", "s1", "\"name\":\"web\",\"reason\":\"due\"", CHANGED);
        try (var updates = log.states().subscribe()) {
            var before = change(CHANGED, changes -> changes.automatic("RunJob", web, "due"));
            assertThat(texts(ClusterEvents.between(
                            before, state(), updates.poll().orElseThrow().touched(), NOW)))
                    .containsExactly(event);
        }

        var byPerson = state().audit().values().iterator().next().toBuilder()
                .clearCategory()
                .build();
        assertThat(since(change(NOW, changes -> changes.audit(byPerson)))).isEmpty();
        assertThat(texts(ClusterEvents.since(state(), CHANGED))).containsExactly(event);
        assertThat(ClusterEvents.since(state(), NOW)).isEmpty();
    }
}
