package dev.muster.managers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The first of three managers has its log on a file system of 160 MB. The file system fills up, first while the manager
 * leads, and then to the last byte. The cluster accepts writes all the time, and the manager recovers by itself.
 */
@OnCluster(managers = 3, swarm = false, images = false)
@Tag("group.storage")
class FullDiskIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int SMALL = 1;
    private static final int OTHER = 2;
    private static final int MAX_WRITES = 100;

    private final TestCluster cluster;
    private final SwarmView swarm;
    private final String directory;
    private final List<String> acknowledged = new ArrayList<>();

    FullDiskIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
        this.directory = cluster.dir() + "/node-" + SMALL + "/manager";
    }

    private Run type(int host, String line) {
        return cluster.type(host, line);
    }

    private void write(int host, String name, int bytes) {
        type(host, "head -c " + bytes + " /dev/zero | tr '\\0' x | muster config create " + name + " -")
                .ok();
        acknowledged.add(name);
    }

    private void everybodyHasAll() {
        for (int host = 1; host <= 3; host++) {
            assertThat(swarm.configs(host)).as("read through node-" + host).containsAll(acknowledged);
        }
    }

    private static String ready(int host, String status) {
        return "node-" + host + " Ready " + status;
    }

    @Test
    @Order(1)
    void aClusterBeginsOnASmallDisk() {
        type(SMALL, "mkdir -m 700 " + directory + " && mount -t tmpfs -o size=160m,mode=700 small " + directory)
                .ok();
        type(SMALL, "muster swarm init --advertise-addr " + cluster.address(SMALL))
                .ok();
        String token = type(SMALL, "muster swarm join-token -q manager").ok();
        for (int host : List.of(2, 3)) {
            type(host, "muster swarm join --token " + token + " " + cluster.address(SMALL) + ":2377")
                    .ok();
        }
        Eventually.within(
                SOON,
                () -> assertThat(swarm.nodes(OTHER))
                        .containsExactly(ready(SMALL, "Leader"), ready(2, "Reachable"), ready(3, "Reachable")));
        write(SMALL, "before", 10);
    }

    @Test
    @Order(2)
    void aLeaderWithLittleRoomLetsAnotherLead() {
        type(
                        SMALL,
                        "head -c $(($(df --output=avail -B1 " + directory + " | tail -1) - 60000000)) /dev/zero >"
                                + directory + "/most")
                .ok();
        Eventually.within(SOON, () -> assertThat(swarm.leader(OTHER)).isNotEqualTo(SMALL));
        for (int host = 1; host <= 3; host++) {
            write(host, "through-" + host, 10);
        }
        everybodyHasAll();
    }

    @Test
    @Order(3)
    void aFollowerWithoutAnyStopsAndSaysWhy() {
        type(SMALL, "cat /dev/zero >" + directory + "/rest");
        // The space that Ratis has preallocated takes some more writes.
        for (int number = 1; number <= MAX_WRITES && swarm.managers(OTHER).contains(SMALL); number++) {
            write(OTHER, "full-" + number, 400_000);
        }
        Eventually.within(SOON, () -> assertThat(swarm.nodes(OTHER)).contains(ready(SMALL, "Unreachable")));
        Eventually.within(
                SOON,
                () -> assertThat(type(SMALL, "muster info --format '{{.Swarm.Error}}'")
                                .ok())
                        .contains("the disk of this manager is full: " + directory));
        write(OTHER, "without-it", 10);
        write(3, "without-it-too", 10);
    }

    @Test
    @Order(4)
    void withRoomItComesBackByItself() {
        type(SMALL, "rm " + directory + "/rest " + directory + "/most").ok();
        Eventually.within(SOON, () -> {
            assertThat(swarm.nodes(OTHER)).contains(ready(SMALL, "Reachable"));
            everybodyHasAll();
        });
        write(SMALL, "after", 10);
        everybodyHasAll();
    }
}
