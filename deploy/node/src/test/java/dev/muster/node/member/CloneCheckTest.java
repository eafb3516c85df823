package dev.muster.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.node.host.HostAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CloneCheckTest {
    private static final String OWN = "10.0.0.1:2377";

    private String address = "10.0.0.9";
    private boolean originalRuns;
    private List<String> answering = List.of();
    private String mac = "aa";
    private int probes;

    @TempDir
    Path dataDir;

    private CloneCheck check(String... managers) {
        return new CloneCheck(
                "node1",
                new Membership("0.0.0.0:2377", OWN, "10.0.0.1", 0, List.of(managers), false),
                () -> new HostAddresses(new TreeMap<>(Map.of("eth0", List.of(address)))),
                _ -> {
                    if (!originalRuns) {
                        throw new IOException("refused");
                    }
                    return "node1";
                },
                new AddressGuard(
                        dataDir,
                        () -> Optional.of(new AddressGuard.Link(mac, () -> {
                            probes++;
                            return new TreeSet<>(answering);
                        }))));
    }

    /** A start on a host that has the node's address. */
    private CloneCheck boot(String own, String... others) {
        address = "10.0.0.1";
        mac = own;
        answering = List.of(others);
        probes = 0;
        return check(OWN, "10.0.0.2:2377");
    }

    @Test
    void theOriginalStartsWithoutAProbeAndReportsItsClone() {
        for (int start = 0; start < 2; start++) {
            var check = boot("aa", "bb");
            assertThat(check.managerObstacle()).isEmpty();
            assertThat(probes).isZero();
            assertThat(check.guard().probe()).contains("bb");
            assertThat(check.finding()).isEmpty();
        }
    }

    @Test
    void aCloneWithTheAddressWaitsForARestartWithoutItsOriginal() {
        assertThat(boot("aa").guard().probe()).isEmpty();
        var check = boot("bb", "aa");
        assertThat(check.managerObstacle()).contains("at 10.0.0.1, whose MAC address is aa", "own IP address");
        answering = List.of();
        check.accepted();
        assertThat(check.guard().probe()).isEmpty();
        assertThat(check.managerObstacle()).contains("is a clone");

        assertThat(boot("bb").managerObstacle()).isEmpty();
        assertThat(boot("bb").managerObstacle()).isEmpty();
        assertThat(probes).isZero();
    }

    @Test
    void aCloneThatStartedFirstYieldsOnlyToItsOriginal() {
        assertThat(boot("aa").guard().probe()).isEmpty();
        assertThat(boot("bb").managerObstacle()).isEmpty();
        var check = boot("cc");
        assertThat(check.managerObstacle()).isEmpty();
        answering = List.of("dd");
        assertThat(check.guard().probe()).contains("dd");
        assertThat(check.finding()).isEmpty();

        answering = List.of("aa");
        assertThat(check.guard().probe()).contains("aa");
        assertThat(check.finding()).contains("is a clone");
        assertThat(boot("cc", "aa").managerObstacle()).contains("is a clone");
    }

    @Test
    void aCheckThatFailsDoesNotKeepAManagerFromStarting() throws IOException {
        Files.createDirectory(dataDir.resolve("mac-addresses"));
        assertThat(boot("bb", "aa").managerObstacle()).isEmpty();
    }

    @Test
    void oneOfSeveralManagersWaitsForItsAddress() {
        var check = check(OWN, "10.0.0.2:2377");
        assertThat(check.managerObstacle()).contains("set-address 10.0.0.9");
        address = "10.0.0.1";
        assertThat(check.managerObstacle()).isEmpty();
    }

    @Test
    void anOnlyManagerStartsAnywhereUnlessItHasSeenItsOriginal() {
        var check = check(OWN);
        assertThat(check.managerObstacle()).isEmpty();
        originalRuns = true;
        assertThat(check.managerObstacle()).contains("clone of node node1 at 10.0.0.1");
        originalRuns = false;
        assertThat(check.managerObstacle()).contains("swarm leave");
    }
}
