package dev.muster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Migration.Step;
import dev.muster.cluster.Background;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts the steps of a migration. Most steps are too short to catch, so the hosts' Docker does not answer while the group is
 * in the step that is next to be hit. Steps that do not ask Docker must be made slow by a service of the group.
 */
final class Interruptions implements AutoCloseable {
    enum Fault {
        /** The daemon of host 1, the only manager, is killed and started. */
        LEADER,
        /** The daemon of the host with the volumes is killed and started. */
        DAEMON,
        /** That host is powered off and on. */
        POWER,
        /** The user's command is killed. A manager that dies may end it too, so this must come first. */
        COMMAND
    }

    record Hit(Step step, Fault fault) {}

    /** These are hit when Docker has made their change, and Muster does not know it yet. */
    private static final Set<Step> CHANGING = Set.of(Step.COPYING, Step.STOPPING_SWARM, Step.STARTING_SWARM);

    private static final Duration POLL = Duration.ofMillis(50);

    private final TestCluster cluster;
    private final Migrations migrations;
    private final List<DockerGate> gates = new ArrayList<>();
    private volatile @Nullable Step next;
    private volatile @Nullable Step held;

    Interruptions(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        migrations = new Migrations(cluster);
        addGate(1);
        addGate(Store.VOLUME_HOST);
    }

    private void addGate(int host) throws IOException {
        gates.add(new DockerGate(cluster, host, this::delay));
    }

    /** While the leader is dead, the answers pass: so a node finishes its work, and the step is repeated although it is done. */
    private void delay(String request) {
        // cluster.sh waits for this when it starts a host.
        if (request.startsWith("GET /_ping")) {
            return;
        }
        boolean change = request.startsWith("POST ");
        Step step = next;
        if (step == null || (CHANGING.contains(step) && !change && held != step) || !migrations.isAt(step)) {
            return;
        }
        held = step;
        Awaitility.await()
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .forever()
                .pollInterval(POLL)
                .until(() -> next != step || !migrations.isAt(step));
    }

    private void holdNext(@Nullable Step step) {
        held = null;
        next = step;
    }

    /** Starts the command, and hits each of the steps. The group must reach the goal by itself, and the command can be repeated. */
    void during(String line, Step goal, Hit... hits) throws IOException {
        holdNext(hits[0].step());
        try (var command = cluster.typeInBackground(1, line)) {
            for (int i = 0; i < hits.length; i++) {
                awaitHeld(hits[i].step(), command);
                strike(hits[i].fault(), command);
                assertThat(migrations.status()).as("the step after %s", hits[i]).startsWith(hits[i].step() + ";");
                holdNext(i + 1 < hits.length ? hits[i + 1].step() : null);
                repair(hits[i].fault());
            }
            migrations.await(goal);
        }
        if (goal == Step.MOVED) {
            assertThat(cluster.type(1, line).ok()).contains("Already moved");
        }
    }

    private void awaitHeld(Step step, Background command) {
        try {
            Awaitility.await()
                    .dontCatchUncaughtExceptions()
                    .pollInSameThread()
                    .atMost(Side.SOON)
                    .pollInterval(POLL)
                    .until(() -> migrations.isAt(step) && (held == step || !CHANGING.contains(step)));
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    step + " was not hit. The command said: " + command.out()
                            + cluster.type(1, "muster migrate status"),
                    e);
        }
    }

    /** Afterwards there is a leader, which can tell whether the step was hit. */
    private void strike(Fault fault, Background command) {
        switch (fault) {
            case LEADER -> {
                cluster.host("kill", 1);
                cluster.host("start", 1);
            }
            case DAEMON -> cluster.host("kill", Store.VOLUME_HOST);
            case POWER -> cluster.host("poweroff", Store.VOLUME_HOST);
            case COMMAND -> {
                assertThat(command.running()).as(command::out).isTrue();
                command.close();
            }
        }
    }

    private void repair(Fault fault) throws IOException {
        if (fault == Fault.POWER) {
            cluster.powerOn();
            addGate(Store.VOLUME_HOST);
        }
        if (fault == Fault.POWER || fault == Fault.DAEMON) {
            cluster.host("start", Store.VOLUME_HOST);
        }
    }

    @Override
    public void close() throws IOException {
        holdNext(null);
        for (var gate : gates) {
            gate.close();
        }
    }
}
