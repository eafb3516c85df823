package dev.muster.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.node.host.HostAddresses;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CloneCheckTest {
    private static final String OWN = "10.0.0.1:2377";

    private String address = "10.0.0.9";
    private boolean originalRuns;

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
                });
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
