package dev.muster.managers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A leader whose process is frozen while the other managers continue without it. Meanwhile its kernel accepts users'
 * requests.
 */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(170)
@Tag("group.managers")
class FrozenLeaderIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    /** Many reads, because the leader learns of its successor soon after it resumes, and is then correct anyway. */
    private static final int READS = 10;

    private static final String CONFIG = "written-meanwhile";

    private final TestCluster cluster;
    private final SwarmView swarm;

    FrozenLeaderIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    @Test
    void readsThatWaitForItSeeWhatItsSuccessorHasAcknowledged() {
        int leader = swarm.leader(1);
        int other = leader == 1 ? 2 : 1;
        signal("STOP", leader);
        Eventually.within(SOON, () -> assertThat(swarm.leader(other)).isNotEqualTo(leader));
        int successor = swarm.leader(other);
        cluster.type(successor, "echo x | muster config create " + CONFIG + " -")
                .ok();

        String socket = cluster.variable("MUSTER_NODE_" + leader + "_SOCKET");
        String read = "curl -s -g -m 30 -w ' %{http_code}' --unix-socket " + socket
                + " 'http://localhost/configs?filters={\"name\":[\"" + CONFIG + "\"]}' | tr -d '\\n'";
        try (var reading = cluster.typeInBackground(
                leader,
                "for i in $(seq " + READS + "); do { answer=$(" + read + "); echo \"$answer\"; } & done; wait")) {
            Eventually.within(
                    SOON, () -> assertThat(notAccepted(leader, socket)).isEqualTo(READS));
            signal("CONT", leader);
            reading.ends(SOON);

            assertThat(reading.out().lines())
                    .as("answers with the config, or errors")
                    .hasSize(READS)
                    .allMatch(answer -> answer.endsWith(" 200")
                            ? answer.contains("\"" + CONFIG + "\"")
                            : answer.matches(".* 5\\d\\d"));
        }
        Eventually.within(
                SOON, () -> assertThat(swarm.nodes(successor)).contains("node-" + leader + " Ready Reachable"));
        assertThat(swarm.configs(leader)).contains(CONFIG);
    }

    private void signal(String signal, int host) {
        cluster.type(host, "kill -" + signal + " $(cat " + cluster.dir() + "/hosts/node-" + host + "/musterd.pid)")
                .ok();
    }

    /**
     * How many connections to a socket its daemon has not taken yet: the kernel shows them as connecting, under the name that the
     * socket had before it was moved to its place.
     */
    private int notAccepted(int host, String socket) {
        String bound = socket.replaceFirst("[^/]*$", "[.]new/s");
        return Integer.parseInt(cluster.type(host, "grep -cE ' 02 +0 " + bound + "$' /proc/net/unix")
                .out()
                .strip());
    }
}
