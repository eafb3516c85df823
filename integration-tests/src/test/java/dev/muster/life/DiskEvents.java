package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The events of the {@link Ledger} in which a host has the wrong disk. {@code muster status} must fail with the cause, the
 * database must not start on the wrong data, and the first advice must bring back the newest data that is left.
 *
 * @param meanwhile what happens before the operator reads the advice
 */
record DiskEvents(Life life, RandomGenerator random, Runnable meanwhile) {
    private static final Pattern STANDBY = Pattern.compile("node-(\\d), (?:(\\d+)|[Ll]ess than a) seconds? ago");
    private static final String COMMAND = ": muster volume ";
    private static final String RIGHT_DISK = "If you still have it, mount the disk with its newest data";

    void homeHasOlderDisk() {
        int home = life.ledger.home();
        life.disks.snapshot(home);
        life.ledger.awaitWrites();
        var newer = now();
        if (random.nextInt(3) == 0) {
            life.type("muster volume backup " + Ledger.VOLUME).ok();
        } else {
            awaitStandbyCopy();
        }
        int starts = life.ledger.starts();
        if (failsOverDuringReboot(home, life.disks::revert)) {
            return;
        }
        var advice = adviceWhileStopped("has outdated data on node-" + home, starts);
        assertThat(advice.getFirst()).startsWith(RIGHT_DISK);
        useCopy(advice.get(1), newer);
    }

    void homeHasNoDisk() {
        int home = life.ledger.home();
        int starts = life.ledger.starts();
        if (!failsOverDuringReboot(home, life.disks::detach)) {
            assertThat(adviceWhileStopped("is missing on node-" + home, starts).getFirst())
                    .startsWith("Mount the disk with its data on node-" + home);
        }
        life.disks.mount(home);
    }

    void homeTurnsReadOnly() {
        int home = life.ledger.home();
        life.disks.turnReadOnly(home);
        meanwhile.run();
        assertThat(follow(advice("is on a read-only disk of node-" + home).getFirst()))
                .as("the announced loss")
                .isEmpty();
        life.ledger.awaitWrites();
        reboot(home, _ -> {});
    }

    /** The database is not affected, and gets a new copy without an operator. */
    void standbyHasWrongDisk() {
        int standby = awaitStandbyCopy();
        var task = life.ledger.task().path("ID");
        boolean older = random.nextBoolean();
        if (older) {
            life.disks.snapshot(standby);
            awaitStandbyCopy();
        }
        reboot(standby, older ? life.disks::revert : life.disks::detach);
        awaitStandbyCopy();
        assertThat(life.ledger.task().path("ID")).as("the database's task").isEqualTo(task);
        meanwhile.run();
        if (!older) {
            life.disks.mount(standby);
            awaitStandbyCopy();
        }
    }

    /** The recorded copy is gone. The command must name the time of the earlier one that it uses. */
    void bothHaveOlderDisks() {
        int home = life.ledger.home();
        life.disks.snapshot(home);
        var newer = now();
        int standby = awaitStandbyCopy();
        life.disks.snapshot(standby);
        awaitStandbyCopy();
        int starts = life.ledger.starts();
        if (failsOverDuringReboot(home, life.disks::revert)) {
            return;
        }
        reboot(standby, life.disks::revert);
        var advice = adviceWhileStopped("has outdated data on node-" + home, starts).stream()
                .dropWhile(way ->
                        way.startsWith(RIGHT_DISK) || way.startsWith("Mount or repair the disk of node-" + standby))
                .toList();
        useCopy(advice.getFirst(), newer);
    }

    private void useCopy(String advice, Instant notBefore) {
        assertThat(follow(advice))
                .as("the time of the data that came back")
                .hasValueSatisfying(
                        time -> assertThat(time).isAfterOrEqualTo(notBefore.truncatedTo(ChronoUnit.SECONDS)));
    }

    private Optional<Instant> follow(String advice) {
        assertThat(advice).contains(COMMAND);
        return life.ledgerEvents.operate(advice.substring(advice.indexOf(COMMAND) + COMMAND.length()), false);
    }

    /** On a busy machine, a reboot can take so long that the database rightly goes on elsewhere. */
    private boolean failsOverDuringReboot(int home, IntConsumer whileOff) {
        int before = life.failovers.count();
        reboot(home, whileOff);
        return life.failovers.awaitOutcome() > before;
    }

    private void reboot(int host, IntConsumer whileOff) {
        life.ledgerEvents.takeAway("poweroff", host);
        whileOff.accept(host);
        life.ledgerEvents.bringBack();
    }

    /** Waits for a copy that begins after this call, and returns its host. */
    private int awaitStandbyCopy() {
        var start = now();
        var host = new AtomicInteger();
        life.await(() -> {
            long waited = Duration.between(start, now()).toSeconds();
            var text = life.ledger.standby();
            var copy = STANDBY.matcher(text);
            assertThat(copy.matches() && (copy.group(2) == null ? 0 : Long.parseLong(copy.group(2))) < waited)
                    .as("whether the standby copy is new: %s", text)
                    .isTrue();
            host.set(Integer.parseInt(copy.group(1)));
        });
        return host.get();
    }

    private List<String> adviceWhileStopped(String cause, int starts) {
        meanwhile.run();
        var advice = advice(cause);
        assertThat(life.ledger.starts())
                .as("how often the database has started")
                .isEqualTo(starts);
        return advice;
    }

    /** Waits until {@code muster status} fails with this cause, and returns its ways out. */
    private List<String> advice(String cause) {
        var ways = new ArrayList<String>();
        life.await(() -> assertThat(life.alerts.problems()).anySatisfy(problem -> {
            assertThat(problem.path("Name").asText()).isEqualTo(Ledger.VOLUME);
            assertThat(problem.path("Text").asText()).startsWith(cause);
            assertThat(problem.path("Severity").asText()).isEqualTo("failing");
            if (cause.startsWith("has outdated data")) {
                // The standby node may still be booting.
                assertThat(problem.path("Fix").asText()).doesNotContain("Start node-");
            }
            problem.path("Fix").asText().lines().forEach(ways::add);
        }));
        life.note("    status: " + Ledger.VOLUME + " " + cause + ": " + String.join(" | ", ways));
        return ways;
    }

    private static Instant now() {
        return InstantSource.system().instant();
    }
}
