package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.BackupServer;
import dev.muster.host.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The events of the {@link Ledger}, in shuffled rounds. Each begins with all hosts up. For half of them, something else
 * happens before they have ended: a command may then be refused or fail, but no write may be lost. Not thread-safe.
 */
final class LedgerEvents {
    /** What happens to the database. */
    enum Kind {
        RENAME,
        DEPLOY_ANEW,
        MOVE,
        RESTORE,
        HOME_IS_LOST,
        POLICY,
        RELEASE,
        REGISTRY_IS_AWAY,
        TARGET_IS_AWAY,
        DAEMON_IS_AWAY,
        HOME_HAS_OLDER_DISK,
        HOME_HAS_NO_DISK,
        HOME_TURNS_READ_ONLY,
        STANDBY_HAS_WRONG_DISK,
        BOTH_HAVE_OLDER_DISKS,
        HOME_LOSES_POWER,
        HOME_IS_ISOLATED,
        HOME_IS_ISOLATED_WITHOUT_DAEMON
    }

    /** Each third of a round has one of them. */
    private static final List<Kind> FAILOVERS =
            List.of(Kind.HOME_LOSES_POWER, Kind.HOME_IS_ISOLATED, Kind.HOME_IS_ISOLATED_WITHOUT_DAEMON);

    private enum Disturbance {
        RENAME,
        DEPLOY_ANEW,
        POLICY,
        RELEASE,
        MOVE,
        BACKUP,
        DAEMON_IS_KILLED,
        POWER_CUT
    }

    private static final Pattern LOSS =
            Pattern.compile("gets [^,]*?(\\S+Z)[^,]*, and loses what was written after that");

    /** More than the longest pause between standby copies, with the time that a busy machine needs for two. */
    private static final Duration MAX_STANDBY_AGE = Duration.ofMinutes(2);

    private final Life life;
    private final Ledger ledger;
    private final BackupServer server;
    private final SplittableRandom seeds;
    private final List<Kind> round = new ArrayList<>();

    /** The operations that were not waited for, by id, with the time after which they have said that writes are lost. */
    private final Map<String, Optional<Instant>> operations = new LinkedHashMap<>();

    private RandomGenerator random;
    private boolean disturbed;
    private boolean disturbanceIsDue;

    LedgerEvents(Life life, BackupServer server, SplittableRandom seeds) {
        this.life = life;
        this.ledger = life.ledger;
        this.server = server;
        this.seeds = seeds;
        this.random = seeds.split();
    }

    void next() {
        random = seeds.split();
        if (round.isEmpty()) {
            shuffle();
        }
        var kind = round.removeLast();
        disturbed = random.nextBoolean();
        disturbanceIsDue = disturbed;
        life.note("    the ledger: " + kind + (disturbed ? ", and more at once" : ""));
        var task = ledger.task().path("ID").asText();
        var disks = new DiskEvents(life, random, () -> disturbOnce(kind));
        switch (kind) {
            case RENAME -> rename();
            case DEPLOY_ANEW -> deployAnew();
            case MOVE -> operate("move " + Ledger.VOLUME + " node-" + otherHost());
            case RESTORE -> restore();
            case HOME_IS_LOST -> loseHome();
            case POLICY -> changePolicy();
            case RELEASE -> release();
            case REGISTRY_IS_AWAY -> moveWithoutRegistry(task);
            case TARGET_IS_AWAY -> backUpWithoutTarget();
            case DAEMON_IS_AWAY -> awaitDaemon();
            case HOME_HAS_OLDER_DISK -> disks.homeHasOlderDisk();
            case HOME_HAS_NO_DISK -> disks.homeHasNoDisk();
            case HOME_TURNS_READ_ONLY -> disks.homeTurnsReadOnly();
            case STANDBY_HAS_WRONG_DISK -> disks.standbyHasWrongDisk();
            case BOTH_HAVE_OLDER_DISKS -> disks.bothHaveOlderDisks();
            case HOME_LOSES_POWER, HOME_IS_ISOLATED, HOME_IS_ISOLATED_WITHOUT_DAEMON -> failOver(kind);
        }
        disturbOnce(kind);
        settle();
        if (!disturbed
                && Set.of(Kind.POLICY, Kind.RELEASE, Kind.TARGET_IS_AWAY, Kind.DAEMON_IS_AWAY)
                        .contains(kind)) {
            assertThat(ledger.task().path("ID").asText())
                    .as("the database's task after " + kind)
                    .isEqualTo(task);
        }
    }

    private void shuffle() {
        round.addAll(EnumSet.complementOf(EnumSet.copyOf(FAILOVERS)));
        Collections.shuffle(round, seeds);
        var failovers = new ArrayList<>(FAILOVERS);
        Collections.shuffle(failovers, seeds);
        int third = Kind.values().length / failovers.size();
        for (int i = 0; i < failovers.size(); i++) {
            round.add(i * third + seeds.nextInt(third), failovers.get(i));
        }
    }

    private void disturbOnce(Kind kind) {
        if (disturbanceIsDue) {
            disturbanceIsDue = false;
            var choices = EnumSet.allOf(Disturbance.class);
            if (kind == Kind.HOME_TURNS_READ_ONLY) {
                // These would end the fault.
                choices.removeAll(Set.of(Disturbance.MOVE, Disturbance.POWER_CUT));
            } else if (kind == Kind.STANDBY_HAS_WRONG_DISK) {
                // The late mount would hide a volume that has moved there.
                choices.remove(Disturbance.MOVE);
            }
            disturb(pick(List.copyOf(choices)));
        }
    }

    private void disturb(Disturbance disturbance) {
        Sleep.sleep(Duration.ofMillis(random.nextInt(3000)));
        int host = pick(Model.HOSTS);
        switch (disturbance) {
            case RENAME -> rename();
            case DEPLOY_ANEW -> deployAnew();
            case POLICY -> changePolicy();
            case RELEASE -> release();
            case MOVE -> operate("move " + Ledger.VOLUME + " node-" + host);
            case BACKUP -> operate("backup " + Ledger.VOLUME);
            case DAEMON_IS_KILLED, POWER_CUT -> {
                if (life.model.off == Model.NO_HOST) {
                    takeAway(disturbance == Disturbance.POWER_CUT ? "poweroff" : "kill", host);
                }
                bringBack();
            }
        }
    }

    /** Waits for the operations and the promise, and leaves no backup owed. */
    void settle() {
        operations.forEach(this::awaitEnd);
        operations.clear();
        bringBack();
        life.settleLedger();
        ledger.payOwedBackup();
    }

    private void awaitEnd(String id, Optional<Instant> lostSince) {
        var status = new AtomicReference<>("");
        life.await(() -> {
            status.set(life.cluster
                    .type(life.model.manager(), "muster volume status | grep " + id)
                    .ok());
            assertThat(status.get()).containsPattern(" (done|failed)");
        });
        life.note("    " + status.get().replaceAll(" +", " "));
        if (!status.get().contains("failed") || status.get().contains("the data is in place")) {
            lostSince.ifPresent(ledger::excuse);
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private int otherHost() {
        int home = ledger.home();
        return pick(Model.HOSTS.stream().filter(host -> host != home).toList());
    }

    private Optional<Instant> operate(String arguments) {
        return operate(arguments, disturbed);
    }

    /** Runs {@code muster volume …}. Unless it is detached, it must succeed, and the database must run when it returns. */
    Optional<Instant> operate(String arguments, boolean detached) {
        var run = life.type("muster volume " + arguments + (detached ? " -d" : ""));
        var lostSince = LOSS.matcher(run.err())
                .results()
                .map(found -> Instant.parse(found.group(1)))
                .findFirst();
        if (!detached) {
            run.ok();
            lostSince.ifPresent(ledger::excuse);
            ledger.task();
        } else if (run.exit() == 0) {
            operations.put(run.ok(), lostSince);
        } else {
            life.note("    refused: " + run.err().strip());
        }
        return lostSince;
    }

    private void rename() {
        life.failovers.beforeRemoval();
        ledger.name++;
        assertThat(ledger.deploy("").err()).as("a rename without --prune").contains("under a new name");
        ledger.deploy("--prune").ok();
    }

    void deployAnew() {
        life.failovers.beforeRemoval();
        life.type("muster stack rm " + Ledger.STACK).ok();
        ledger.deploy("").ok();
    }

    private void changePolicy() {
        ledger.policy = pick(Ledger.POLICIES.stream()
                .filter(policy -> !policy.equals(ledger.policy))
                .toList());
        ledger.deploy("").ok();
    }

    private void release() {
        ledger.version++;
        ledger.deploy("").ok();
    }

    private void restore() {
        life.type("muster volume backup " + Ledger.VOLUME).ok();
        ledger.awaitWrites();
        operate("restore " + Ledger.VOLUME);
    }

    private void failOver(Kind kind) {
        var events = new FailoverEvents(life, random);
        int home = events.prepare();
        if (kind == Kind.HOME_LOSES_POWER) {
            takeAway("poweroff", home);
        } else {
            events.isolate(home, kind == Kind.HOME_IS_ISOLATED);
        }
        events.awaitFailover(() -> disturbOnce(kind));
        if (kind == Kind.HOME_LOSES_POWER && !disturbed) {
            events.returnWithLateDisk(home);
        }
    }

    /** The database may not fail over. Either command must bring back recent data, whichever copy is the newest. */
    private void loseHome() {
        life.await(() -> assertThat(ledger.standby()).contains("second"));
        var reason = new FailoverEvents(life, random).prevent();
        boolean moves = !disturbed && random.nextBoolean();
        if (moves) {
            // What the move leaves behind may still be the newest copy.
            operate("move " + Ledger.VOLUME + " node-" + otherHost());
        }
        var cutAt = InstantSource.system().instant();
        takeAway("poweroff", ledger.home());
        var advice = awaitAdvice();
        // After a move, the new task may have no lease yet.
        life.await(() -> life.failovers.checkRefusal(moves ? "" : reason));
        var lostSince = operate(
                advice.contains("volume promote") && random.nextBoolean()
                        ? "promote " + Ledger.VOLUME
                        : "restore --missing");
        assertThat(lostSince)
                .as("the time of the data that came back")
                .hasValueSatisfying(time -> assertThat(time).isAfter(cutAt.minus(MAX_STANDBY_AGE)));
        ledger.allowLoss(Ledger.MAX_LOSS);
    }

    /** Waits until the managers count the home as down. */
    private String awaitAdvice() {
        life.await(() -> assertThat(ledger.task().at("/Status/Err").asText()).contains("which is down"));
        return ledger.task().at("/Status/Err").asText();
    }

    private void moveWithoutRegistry(String task) {
        int home = ledger.home();
        int to = pick(Model.HOSTS.stream()
                .filter(host -> host != home
                        && life.cluster
                                .type(host, "docker ps -qf name=" + Ledger.WRITER)
                                .ok()
                                .isEmpty())
                .toList());
        life.type(to, "docker rmi -f $(docker images -q postgres)");
        life.note("    cluster.sh partition " + to + " outside");
        life.cluster.host("partition", to, "outside");
        var move = life.type("muster volume move " + Ledger.VOLUME + " node-" + to);
        life.note("    exit code " + move.exit() + " " + move.err().strip());
        // The host keeps the image if a writer has come to it meanwhile.
        assertThat(ledger.task().path("ID").asText().equals(task))
                .as("whether the task is the same after %s", move)
                .isEqualTo(move.exit() != 0);
        life.cluster.heal();
    }

    private void backUpWithoutTarget() {
        life.note("    the backup target stops");
        server.close();
        assertThat(life.type("muster volume backup " + Ledger.VOLUME).exit()).isOne();
        assertThat(life.type("muster backup status").exit()).isOne();
        server.start();
    }

    /** The database serves on, also after its node counts as down, and if the daemon has died while it made a copy. */
    private void awaitDaemon() {
        int home = ledger.home();
        if (random.nextBoolean()) {
            // During the next standby copy, if that comes in time.
            life.type(
                    home,
                    "timeout 25 sh -c 'until [ -s /run/muster/frozen ]; do sleep 0.05; done' && sleep 0.2"
                            + " && kill -STOP $(cat "
                            + life.cluster.dir().resolve("hosts/node-" + home + "/musterd.pid") + ")");
        }
        takeAway("kill", home);
        awaitAdvice();
        ledger.awaitWrites();
        if (!disturbed) {
            bringBack();
        }
    }

    void takeAway(String how, int host) {
        life.releases.mayLoseTasks();
        life.model.off = host;
        life.host(how, host);
        life.awaitLeader();
    }

    void bringBack() {
        if (life.model.off != Model.NO_HOST) {
            life.cluster.heal();
            int host = life.model.off;
            life.host("start", host);
            life.model.off = Model.NO_HOST;
            // After a quick reboot, the node may still be ready from its last session, with the volumes that it had
            // then.
            life.await(() -> life.cluster
                    .type(life.model.manager(), "muster node df node-" + host)
                    .ok());
            life.await(() -> assertThat(life.reported().nodes().findValuesAsText("State"))
                    .containsOnly("ready"));
        }
    }
}
