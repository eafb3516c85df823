package dev.muster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.TestCluster;
import dev.muster.releases.Outside;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The resource {@code failover/stack.yml} on a cluster: PostgreSQL with a standby copy and clients on every host, and a
 * writer on shared storage. Both start on the home, and may run on one other node. A slot fails over once an hour, so each
 * failover needs a new stack.
 */
final class GuardedStack implements AutoCloseable {
    /** Longer than the three minutes that a host gets whose kernel answers. */
    static final Duration SOON = Duration.ofMinutes(6);

    private static final Path FILE =
            TestCluster.repository().resolve("integration-tests/src/test/resources/failover/stack.yml");
    private static final Pattern LOSS = Pattern.compile("between (\\S+) and (\\S+) are lost");

    private final TestCluster cluster;
    private final int manager;
    private final int home;
    private final int standby;
    private final String name;

    final Guarded db;
    final Guarded writer;

    /** Returns when both services run. The manager is the one that is asked. */
    GuardedStack(TestCluster cluster, int manager, int home, int standby, String name, String maxLoss) {
        this.cluster = cluster;
        this.manager = manager;
        this.home = home;
        this.standby = standby;
        this.name = name;
        var dir = cluster.dir().resolve("outside/stacks/" + name);
        allowOn(home);
        // Each stack gets the next port.
        type("""
            export DIR=%s STACK=%s MAX_LOSS=%s
            mkdir -p $DIR && touch $DIR/db $DIR/writer
            PORT=$((5432 + $(ls $DIR/.. | wc -l))) muster stack deploy -d -c %s $STACK
            """.formatted(dir, name, maxLoss, FILE));
        this.writer = new Guarded(cluster, manager, home, name + "_writer", dir.resolve("writer"));
        this.db = new Guarded(cluster, manager, home, name + "_db", dir.resolve("db"));
        awaitAllClients();
        allowOn(standby);
    }

    private void allowOn(int host) {
        type("docker node update --label-add " + name + "=yes node-" + host);
    }

    private String type(String line) {
        return cluster.type(manager, line).ok();
    }

    List<Guarded> both() {
        return List.of(db, writer);
    }

    /** Waits until the cluster says that a failover would work. */
    void awaitProtected() {
        awaitStatus(db.name() + " would fail over to node-" + standby, writer.name() + " would fail over");
    }

    /** Waits until each pattern is found in an entry of {@code muster status}. */
    void awaitStatus(String... patterns) {
        Eventually.within(SOON, () -> {
            var status = cluster.type(manager, "sleep 2; muster status").out().replaceAll("\n +", " ");
            List.of(patterns).forEach(pattern -> assertThat(status).containsPattern(pattern));
        });
    }

    void awaitAllClients() {
        awaitClientsOn(IntStream.rangeClosed(1, Integer.parseInt(cluster.variable("MUSTER_NODES")))
                .toArray());
    }

    /** Waits for a new write of each client on these hosts. */
    void awaitClientsOn(int... hosts) {
        int before = db.writes().size();
        Eventually.within(SOON, () -> {
            var clients = db.writes().stream()
                    .skip(before)
                    .map(Write::client)
                    .distinct()
                    .toList();
            for (int host : hosts) {
                assertThat(clients).as(name).contains("node-" + host + "/name", "node-" + host + "/port");
            }
        });
    }

    /** Both first tasks still run, and no write is missing. */
    void assertKept() {
        awaitAllClients();
        for (var service : both()) {
            service.assertFirstTaskWrites();
            Eventually.within(
                    SOON, () -> assertThat(service.tasks("{{.ID}}{{.Error}}")).isEqualTo(service.firstTask()));
        }
        assertThat(missingOn(home)).isEmpty();
    }

    void awaitFailover() {
        for (var service : both()) {
            service.awaitRunningOn(standby);
            Eventually.within(SOON, () -> assertThat(service.awaitWrites()).isNotEqualTo(service.firstTask()));
        }
        awaitClientsOn(manager, standby);
    }

    /** All that a failover promises, once the home is back. */
    void assertFailedOver(Outside outside) {
        awaitAllClients();
        for (var service : both()) {
            assertThat(service.lateWrites())
                    .as("late writes of " + service.name())
                    .isEmpty();
            assertStaysOnStandby(service);
        }
        assertAnnounced(outside, missingOn(standby));
        awaitNotification(outside, writer.name() + " failed over from node-" + home);
    }

    void assertStaysOnStandby(Guarded service) {
        var successor = service.awaitWrites();
        assertThat(service.tasks("{{.ID}} {{.Node}}")).isEqualTo(successor + " node-" + standby);
        assertThat(service.writes().stream().map(Write::task).distinct())
                .containsExactly(service.firstTask(), successor);
    }

    /** The notification names an interval, which has all these writes. */
    void assertAnnounced(Outside outside, List<Write> lost) {
        var text = awaitNotification(outside, db.name() + " failed over from node-" + home + " to node-" + standby);
        var interval = LOSS.matcher(text).results().findFirst().orElseThrow(() -> new AssertionError(text));
        assertThat(lost)
                .as(text)
                .allMatch(write -> write.at().isAfter(Instant.parse(interval.group(1)))
                        && write.at().isBefore(Instant.parse(interval.group(2))));
    }

    static String awaitNotification(Outside outside, String subject) {
        Eventually.within(
                SOON,
                () -> assertThat(outside.notifications(subject)).as(subject).isNotEmpty());
        return outside.notifications(subject).getFirst();
    }

    /** The acknowledged writes that the running database on this host lacks. */
    List<Write> missingOn(int host) {
        return missingIn(host, "$(docker ps -qf name=" + db.name() + ")", db.writes());
    }

    private List<Write> missingIn(int host, String container, List<Write> acknowledged) {
        var rows =
                Set.copyOf(cluster.type(host, "docker exec " + container + " psql -qAt -U postgres -c 'table writes'")
                        .lines());
        return acknowledged.stream().filter(write -> !rows.contains(write.id())).toList();
    }

    /** The notification's command starts a database with all that the first task has acknowledged. */
    void assertOldDataIsKept(Outside outside) {
        var advice = awaitNotification(outside, "$copy/" + db.name()).replace("&amp;", "&");
        awaitStatus(db.name() + " failed over .* keeps the old data");
        var copy = cluster.type(home, advice.substring(advice.indexOf("copy=")) + " && echo $copy")
                .lines()
                .getLast();
        try {
            var acknowledged = db.writes().stream()
                    .filter(write -> write.task().equals(db.firstTask()))
                    .toList();
            Eventually.within(
                    SOON,
                    () -> assertThat(missingIn(home, "old-data", acknowledged)).isEmpty());
        } finally {
            cluster.type(home, "docker rm -f old-data && rm -r " + copy).ok();
        }
    }

    void remove() {
        type("docker stack rm " + name);
    }

    @Override
    public void close() {
        both().forEach(Guarded::close);
    }
}
