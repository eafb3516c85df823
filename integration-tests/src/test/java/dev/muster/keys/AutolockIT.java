package dev.muster.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.ConfigWriter;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three managers are locked, killed, unlocked and given new keys. The containers of a service are not affected. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(190)
@Tag("group.managers")
class AutolockIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int MANAGERS = 3;
    private static final String LOCKED = "Swarm is encrypted and needs to be unlocked before it can be used.";

    /** A command line that no other process has. */
    private static final String COMMAND = "sleep 87654";

    private final TestCluster cluster;
    private final SwarmView swarm;
    private String key = "";

    AutolockIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    private Run type(int host, String line) {
        return cluster.type(host, line);
    }

    private Run unlock(int host, String with) {
        return type(host, "echo '" + with + "' | muster swarm unlock");
    }

    private String key(int host) {
        return type(host, "muster swarm unlock-key -q").ok();
    }

    private String state(int host) {
        return swarm.info(host, "LocalNodeState");
    }

    private void restart(int host) {
        cluster.host("kill", host);
        cluster.host("start", host);
    }

    private void isReachable(int host, int asked) {
        swarm.awaitReachable(SOON, host, asked);
    }

    /** The service's processes on a host: which ones, and since when. */
    private Set<String> processes(int host) {
        return swarm.processes(host, "-fx '" + COMMAND + "'");
    }

    private Path manager(int host) {
        return cluster.dir().resolve("node-" + host).resolve("manager");
    }

    private String nodeKey(int host) {
        try {
            return Files.readString(manager(host).resolveSibling("certificates").resolve("swarm-node.key"));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * The files of a host's daemon that hold the bytes, or the text of a private key in the clear. The daemon goes on working: when
     * a file is replaced while they are read, all of them are read again, since its successor may have been passed over.
     */
    private List<Path> filesWith(int host, byte[] secret) {
        for (int attempt = 0; attempt < 100; attempt++) {
            try {
                return filesNowWith(host, secret);
            } catch (UncheckedIOException e) {
                if (!(e.getCause() instanceof NoSuchFileException)) {
                    throw e;
                }
            }
        }
        throw new AssertionError("the files of host " + host + " never stay for the time of one look");
    }

    private List<Path> filesNowWith(int host, byte[] secret) {
        var found = new TreeSet<Path>();
        for (var directory : List.of(manager(host), manager(host).resolveSibling("certificates"))) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    var content = Files.readString(file, StandardCharsets.ISO_8859_1);
                    if (content.contains(new String(secret, StandardCharsets.ISO_8859_1))
                            || content.contains("BEGIN PRIVATE KEY")
                            || content.contains("BEGIN EC PRIVATE KEY")) {
                        found.add(file);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return List.copyOf(found);
    }

    private void nothingOpensByItself(int host) {
        nothingOpensWithout(key, host);
    }

    /** Neither the key that opens a manager's disk nor anything that it opens is there in the clear. */
    private void nothingOpensWithout(String unlockKey, int host) {
        Eventually.within(SOON, () -> {
            assertThat(manager(host).resolve("kek")).doesNotExist();
            assertThat(nodeKey(host)).startsWith("-----BEGIN ENCRYPTED PRIVATE KEY-----");
        });
        var text = unlockKey.substring("SWMKEY-1-".length());
        assertThat(filesWith(host, Base64.getDecoder().decode(text))).isEmpty();
        assertThat(filesWith(host, text.getBytes(StandardCharsets.US_ASCII))).isEmpty();
    }

    private void isUnlockedWith(int host, String with) {
        Eventually.within(SOON, () -> assertThat(state(host)).isEqualTo("locked"));
        assertThat(unlock(host, with)).satisfies(run -> {
            assertThat(run.err()).isEmpty();
            assertThat(run.out()).isEmpty();
            assertThat(run.exit()).isZero();
        });
        assertThat(state(host)).isEqualTo("active");
    }

    @Test
    @Order(1)
    void turningItOnTakesTheKeysOffEveryManagersDisk() {
        type(1, "muster service create -d --name still --mode global --restart-delay 1s busybox " + COMMAND)
                .ok();
        for (int host = 1; host <= MANAGERS; host++) {
            assertThat(manager(host).resolve("kek")).as("what opens the keys").exists();
        }
        assertThat(type(2, "muster swarm unlock-key").err()).contains("no unlock key is set");
        assertThat(type(2, "muster swarm unlock-key --rotate").err())
                .contains("cannot rotate because autolock is not turned on");

        String told = type(2, "muster swarm update --autolock").ok();

        key = key(3);
        assertThat(told).startsWith("Swarm updated.").contains("    " + key);
        assertThat(type(1, "muster swarm unlock-key").ok()).contains("    " + key);
        for (int host = 1; host <= MANAGERS; host++) {
            nothingOpensByItself(host);
        }
        assertThat(type(1, "curl -s --unix-socket $(echo $DOCKER_HOST | sed s,unix://,,) http://d/swarm")
                        .out())
                .contains("\"AutoLockManagers\":true")
                .doesNotContain(key.substring("SWMKEY-1-".length()));
    }

    @Test
    @Order(2)
    void aRestartedManagerServesNothingUntilItIsUnlockedAndItsContainersGoOn() {
        Eventually.within(SOON, () -> assertThat(processes(3)).hasSize(1));
        var before = processes(3);

        restart(3);

        Eventually.within(SOON, () -> assertThat(state(3)).isEqualTo("locked"));
        for (var call : List.of("muster node ls", "muster swarm unlock-key")) {
            assertThat(type(3, call).err()).as(call).contains(LOCKED);
        }
        assertThat(type(3, "muster swarm leave").err()).contains("Swarm is encrypted and locked.");
        assertThat(type(3, "muster swarm init").err()).contains("This node is already part of a swarm");
        assertThat(type(3, "muster swarm init --force-new-cluster").err()).contains(LOCKED);
        assertThat(processes(3)).as("its container is the same process").isEqualTo(before);
        type(1, "echo x | muster config create while-3-is-locked -").ok();

        var other = "SWMKEY-1-" + Base64.getEncoder().withoutPadding().encodeToString(new byte[32]);
        assertThat(unlock(3, other).err()).contains("swarm could not be unlocked: invalid key provided");
        assertThat(unlock(3, "nonsense").err()).contains("invalid unlock key");
        assertThat(state(3)).isEqualTo("locked");
        isUnlockedWith(3, key);
        assertThat(unlock(3, key).err()).contains("swarm is not locked");
        isReachable(3, 1);
        assertThat(swarm.configs(3)).contains("while-3-is-locked");
        type(3, "echo x | muster config create by-3 -").ok();
    }

    /**
     * A leader dies while it hands out a new data key, which it cannot finish, since another manager is frozen; then a follower dies
     * in the middle of the next change.
     */
    @Test
    @Order(3)
    void keysRotateWhileWritesGoOnAndManagersAreKilledInTheMiddle() {
        var acknowledged = new TreeSet<String>();
        int leader = swarm.leader(1);
        int frozen = leader == 3 ? 2 : 3;
        int other = 6 - leader - frozen;
        try (var first = ConfigWriter.start(cluster, 1, "locked-1-");
                var second = ConfigWriter.start(cluster, 2, "locked-2-")) {
            Eventually.within(SOON, () -> assertThat(swarm.configs(1)).anyMatch(name -> name.startsWith("locked-2")));
            aLeaderIsKilledInTheMiddle(leader, frozen, other);
            aFollowerIsKilledInTheMiddle(swarm.leader(other) == leader ? other : leader);
            for (var load : List.of(first, second)) {
                acknowledged.addAll(load.stop(SOON));
            }
        }
        assertThat(acknowledged).hasSizeGreaterThan(10);
        for (int host = 1; host <= MANAGERS; host++) {
            assertThat(swarm.configs(host)).as("read through node-" + host).containsAll(acknowledged);
        }
        restart(leader);
        isUnlockedWith(leader, key);
        isReachable(leader, other);
        for (int host = 1; host <= MANAGERS; host++) {
            nothingOpensByItself(host);
        }
    }

    private void aLeaderIsKilledInTheMiddle(int leader, int frozen, int other) {
        long before = rotations();
        var old = key;
        cluster.host("pause", frozen);
        assertThat(type(other, "muster swarm unlock-key --rotate").ok())
                .startsWith("Successfully rotated manager unlock key.");
        cluster.host("kill", leader);
        assertThat(rotations()).as("it was not done").isEqualTo(before);
        cluster.host("resume", frozen);
        Eventually.within(SOON, () -> assertThat(swarm.leader(other)).isNotEqualTo(leader));
        var former = key(other);
        assertThat(former).isNotEqualTo(old);
        type(frozen, "muster swarm unlock-key --rotate").ok();
        key = key(other);
        cluster.host("start", leader);
        Eventually.within(SOON, () -> assertThat(state(leader)).isEqualTo("locked"));
        assertThat(unlock(leader, key).err()).as("it was away").contains("invalid key provided");
        isUnlockedWithEither(leader, former, old);
        isReachable(leader, other);
        Eventually.within(SOON, () -> assertThat(rotations()).isGreaterThan(before));
    }

    private void aFollowerIsKilledInTheMiddle(int follower) {
        long before = rotations();
        var old = key;
        int other = follower == 1 ? 2 : 1;
        Eventually.within(
                SOON, () -> assertThat(key(follower)).as("it has caught up").isEqualTo(old));
        type(other, "muster swarm unlock-key --rotate").ok();
        cluster.host("kill", follower);
        key = key(other);
        cluster.host("start", follower);
        Eventually.within(SOON, () -> assertThat(state(follower)).isEqualTo("locked"));
        isUnlockedWithEither(follower, key, old);
        isReachable(follower, other);
        Eventually.within(SOON, () -> assertThat(rotations()).isGreaterThan(before));
    }

    /** It was killed before or after it took the new key. */
    private void isUnlockedWithEither(int host, String next, String old) {
        if (unlock(host, next).exit() != 0) {
            isUnlockedWith(host, old);
        }
    }

    /** How often managers have said that a new data key is in use. */
    private long rotations() {
        try {
            long count = 0;
            for (int host = 1; host <= MANAGERS; host++) {
                try (var lines = Files.lines(manager(host).resolveSibling("log"))) {
                    count += lines.filter(line -> line.contains(" is now used for encryption"))
                            .count();
                }
            }
            return count;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Order(4)
    void aPromotedManagerIsLockedFromTheBeginningAndADemotedOneIsNotAndRotatesTheDataKey() {
        long before = rotations();
        type(1, "muster node promote node-4").ok();
        isReachable(4, 1);
        nothingOpensByItself(4);
        type(1, "muster node demote node-4").ok();
        Eventually.within(SOON, () -> {
            assertThat(nodeKey(4)).startsWith("-----BEGIN PRIVATE KEY-----");
            assertThat(manager(4)).doesNotExist();
            assertThat(rotations()).isGreaterThan(before);
        });
        restart(4);
        Eventually.within(SOON, () -> assertThat(state(4)).isEqualTo("active"));
    }

    @Test
    @Order(5)
    void aClusterMayBeLockedFromItsFirstMomentAndSoIsItsBackup() {
        String backup = cluster.dir() + "/locked-backup";
        type(4, "muster swarm leave").ok();
        String init = "docker swarm init --force-new-cluster --autolock --advertise-addr " + cluster.address(4);
        String told = type(4, init + " && docker network create -d overlay --ipv6 six")
                .ok();
        String own = key(4);
        assertThat(told).contains("is now a manager.", "    " + own);
        nothingOpensWithout(own, 4);
        type(4, "echo x | muster config create kept - && muster swarm backup -q " + backup)
                .ok();
        restart(4);
        assertThat(type(4, "echo " + key + " | docker swarm unlock").err())
                .as("with another cluster's key")
                .contains("key");
        type(4, "echo " + own + " | docker swarm unlock").ok();
        Eventually.within(SOON, () -> assertThat(state(4)).isEqualTo("active"));
        assertThat(swarm.configs(4)).containsExactly("kept");
        type(4, "docker swarm leave --force").ok();

        String restore = "muster swarm restore " + backup;
        assertThat(type(4, "echo '" + key + "' | " + restore).err())
                .as("with another cluster's key")
                .contains("key");
        assertThat(state(4)).isEqualTo("inactive");
        assertThat(type(4, "echo '" + own + "' | " + restore).ok()).contains("is now its only manager");
        assertThat(key(4)).isEqualTo(own);
        nothingOpensWithout(own, 4);
        restart(4);
        isUnlockedWith(4, own);
        assertThat(swarm.configs(4)).containsExactly("kept");
        type(4, "muster swarm leave --force").ok();
    }

    @Test
    @Order(6)
    void settingsTakeEffectAndRotatedTokensLetNobodyIn() {
        type(1, "muster swarm update --snapshot-interval 4 --max-snapshots 1 --dispatcher-heartbeat 3s")
                .ok();
        type(1, "for i in 1 2 3 4 5 6 7 8 9; do echo x | docker config create more-$i - || exit; done")
                .ok();
        for (int host = 1; host <= MANAGERS; host++) {
            int here = host;
            Eventually.within(SOON, () -> assertThat(snapshots(here)).isEqualTo(2));
        }
        var old = type(1, "muster swarm join-token -q worker").ok();
        assertThat(type(1, "muster swarm join-token --rotate worker").ok())
                .startsWith("Successfully rotated worker join token.");
        var next = type(1, "muster swarm join-token -q worker").ok();
        var address = cluster.address(1) + ":2377";
        assertThat(type(4, "muster swarm join --token " + old + " " + address).err())
                .contains("join token");
        assertThat(type(4, "muster swarm join --token " + next + " " + address).ok())
                .isEqualTo("This node joined a swarm as a worker.");
    }

    private long snapshots(int host) throws IOException {
        try (Stream<Path> files = Files.walk(manager(host))) {
            return files.filter(file -> file.getFileName().toString().matches("snapshot\\.[0-9]+_[0-9]+"))
                    .count();
        }
    }

    @Test
    @Order(7)
    void turningItOffPutsTheKeysBack() {
        assertThat(type(1, "muster swarm update --autolock=false").ok()).isEqualTo("Swarm updated.");
        for (int host = 1; host <= MANAGERS; host++) {
            int here = host;
            Eventually.within(SOON, () -> {
                assertThat(manager(here).resolve("kek")).exists();
                assertThat(nodeKey(here)).startsWith("-----BEGIN PRIVATE KEY-----");
            });
        }
        assertThat(type(1, "muster swarm unlock-key").err()).contains("no unlock key is set");
        restart(2);
        Eventually.within(SOON, () -> assertThat(state(2)).isEqualTo("active"));
        isReachable(2, 1);
        assertThat(swarm.configs(2)).contains("by-3");
    }
}
