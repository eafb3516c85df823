package dev.muster.managers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.ConfigWriter;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three managers and a worker, in the order of a cluster's life. One service runs all the time: whatever happens to managers,
 * the processes of its containers stay the same.
 */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(180)
@Tag("group.managers")
class ManagersIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int HOSTS = 4;

    /** A command line that no other process has. */
    private static final String COMMAND = "sleep 98765";

    private final TestCluster cluster;
    private final SwarmView swarm;
    private Set<String> processes = Set.of();

    ManagersIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    /** Types a line into a shell on a host. */
    private Run type(int host, String line) {
        return cluster.type(host, line);
    }

    private static int otherThan(int... hosts) {
        return IntStream.rangeClosed(1, 3)
                .filter(host -> IntStream.of(hosts).noneMatch(other -> other == host))
                .findFirst()
                .orElseThrow();
    }

    private String nodeId(int asked, String name) {
        return type(asked, "docker node inspect --format '{{.ID}}' " + name).ok();
    }

    /** The service's processes on all hosts: which ones, and since when. */
    private Set<String> serviceProcesses() {
        Set<String> found = new TreeSet<>();
        for (int host = 1; host <= HOSTS; host++) {
            int here = host;
            swarm.processes(host, "-fx '" + COMMAND + "'").forEach(line -> found.add("node-" + here + " " + line));
        }
        return found;
    }

    private void everythingStillRuns() {
        assertThat(serviceProcesses()).isEqualTo(processes);
    }

    /**
     * A host whose daemon is away for longer than the grace, as on a busy machine, has its tasks replaced; the others' go on
     * in any case. A task that is being replaced still has its process, so the tasks are asked too.
     */
    private void everythingStillRunsBut(int host) {
        Set<String> onOtherHosts = new TreeSet<>(processes);
        onOtherHosts.removeIf(process -> process.startsWith("node-" + host + " "));
        Eventually.within(SOON, () -> {
            assertThat(type(otherThan(host), "docker service ps --format '{{.DesiredState}} {{.CurrentState}}' still")
                            .lines())
                    .filteredOn(line -> line.contains("Running"))
                    .hasSize(4)
                    .allMatch(line -> line.startsWith("Running Running"));
            assertThat(serviceProcesses()).containsAll(onOtherHosts).hasSize(4);
        });
        processes = serviceProcesses();
    }

    @Test
    @Order(1)
    void everyManagerShowsTheSameCluster() {
        int leader = swarm.leader(1);
        for (int host = 1; host <= 3; host++) {
            assertThat(swarm.nodes(host))
                    .containsExactly(standing(1, leader), standing(2, leader), standing(3, leader), "node-4 Ready");
        }
        assertThat(type(2, "muster info --format '{{.Swarm.ControlAvailable}} {{.Swarm.Managers}} {{.Swarm.Nodes}}'")
                        .ok())
                .isEqualTo("true 3 4");
        assertThat(type(3, "muster swarm join-token manager").ok())
                .contains("muster swarm join --token SWMTKN-1-")
                .contains(cluster.address(3) + ":2377");
        assertThat(type(4, "muster node ls").err()).contains("Worker nodes can't be used to view or modify cluster");
    }

    private static String standing(int host, int leader) {
        return "node-" + host + " Ready " + (host == leader ? "Leader" : "Reachable");
    }

    @Test
    @Order(2)
    void aWriteIsVisibleOnAllManagersAtOnce() {
        for (int writer = 1; writer <= 3; writer++) {
            type(writer, "echo x | muster config create through-" + writer + " -")
                    .ok();
            for (int reader = 1; reader <= 3; reader++) {
                assertThat(swarm.configs(reader)).contains("through-" + writer);
            }
        }
        assertThat(type(2, "echo x | muster config create through-1 -").err()).contains("already exists");
        type(3, "muster service create -d --name still --replicas 4 --restart-delay 1s busybox " + COMMAND)
                .ok();
        Eventually.within(SOON, () -> assertThat(serviceProcesses()).hasSize(4));
        processes = serviceProcesses();
        assertThat(type(2, "muster service logs still").exit())
                .as("logs, read through a manager that does not have them")
                .isZero();
    }

    @Test
    @Order(3)
    void aKilledLeaderIsReplacedAndNothingAcknowledgedIsLost() throws Exception {
        int leader = swarm.leader(2);
        List<Integer> survivors = List.of(otherThan(leader), otherThan(leader, otherThan(leader)));
        List<String> acknowledged = new ArrayList<>();
        try (var writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<List<String>>> written = survivors.stream()
                    .map(host -> writers.submit(() -> writeConfigs(host, 10)))
                    .toList();
            Eventually.within(SOON, () -> assertThat(swarm.configs(leader)).anyMatch(name -> name.startsWith("load-")));
            cluster.host("kill", leader);
            Eventually.within(
                    SOON,
                    () -> assertThat(swarm.nodes(survivors.getFirst()))
                            .anyMatch(
                                    line -> line.startsWith("node-" + leader + " ") && line.endsWith(" Unreachable")));
            assertThat(swarm.leader(survivors.getLast())).isNotEqualTo(leader);
            // Soon enough that its tasks are not replaced.
            cluster.host("start", leader);
            for (Future<List<String>> one : written) {
                acknowledged.addAll(one.get());
            }
        }
        assertThat(acknowledged)
                .as("every write went through, before the kill or after it")
                .hasSize(20);
        Eventually.within(
                SOON,
                () -> assertThat(swarm.nodes(survivors.getFirst())).contains("node-" + leader + " Ready Reachable"));
        for (int host = 1; host <= 3; host++) {
            assertThat(swarm.configs(host)).as("read through node-" + host).containsAll(acknowledged);
        }
        everythingStillRunsBut(leader);
    }

    /** The names of those that were acknowledged. */
    private List<String> writeConfigs(int host, int count) {
        return type(
                        host,
                        "for i in $(seq " + count + "); do echo x | muster config create load-" + host
                                + "-$i - >/dev/null && echo load-" + host + "-$i; done")
                .lines();
    }

    @Test
    @Order(4)
    void aLeaderThatIsStoppedHandsOverFirst() {
        int leader = swarm.leader(1);
        int other = otherThan(leader);
        cluster.host("stop", leader);
        String successor = nodeId(other, "node-" + swarm.leader(other));
        assertThat(logged(leader, "stopping: " + successor + " is now the leader"))
                .as("the leader's last word names the one that leads now")
                .isTrue();
        type(other, "echo x | muster config create after-stop -").ok();
        assertThat(swarm.leader(other)).isNotEqualTo(leader);
        cluster.host("start", leader);
        Eventually.within(SOON, () -> assertThat(swarm.nodes(other)).contains("node-" + leader + " Ready Reachable"));
        assertThat(swarm.configs(leader)).contains("after-stop");
        everythingStillRunsBut(leader);
    }

    /** Whether a daemon has logged a line with the text. */
    private boolean logged(int host, String text) {
        String log = cluster.dir() + "/node-" + host + "/log";
        return type(otherThan(host), "if grep -qF '" + text + "' " + log + "; then echo yes; fi")
                .lines()
                .contains("yes");
    }

    @Test
    @Order(5)
    void promotionAndDemotionRestartNoContainer() {
        assertThat(type(2, "muster node promote node-4").ok())
                .isEqualTo("Node node-4 promoted to a manager in the swarm.");
        assertThat(type(2, "muster node promote node-4").ok())
                .isEqualTo("Node " + nodeId(2, "node-4") + " is already a manager.");
        Eventually.within(SOON, () -> assertThat(swarm.nodes(2)).contains("node-4 Ready Reachable"));
        type(4, "echo x | muster config create through-4 -").ok();
        assertThat(swarm.configs(4)).contains("through-4", "through-1");

        int leader = swarm.leader(4);
        int other = otherThan(leader);
        assertThat(type(4, "muster node demote node-" + leader).ok())
                .isEqualTo("Manager node-" + leader + " demoted in the swarm.");
        Eventually.within(SOON, () -> assertThat(swarm.nodes(other)).contains("node-" + leader + " Ready"));
        assertThat(swarm.leader(other)).isNotEqualTo(leader);
        swarm.awaitWorker(SOON, leader);
        assertThat(type(leader, "muster node ls").err()).contains("Worker nodes can't be used");
        Eventually.within(
                SOON,
                () -> assertThat(cluster.on(leader, "ls", cluster.dir() + "/node-" + leader)
                                .lines())
                        .as("the log and its keys go with the role")
                        .doesNotContain("manager"));
        everythingStillRuns();

        type(4, "muster node promote node-" + leader).ok();
        Eventually.within(SOON, () -> assertThat(swarm.nodes(4)).contains("node-" + leader + " Ready Reachable"));
        type(other, "muster node demote node-4").ok();
        Eventually.within(SOON, () -> assertThat(swarm.nodes(other)).contains("node-4 Ready"));
        assertThat(swarm.configs(leader)).contains("through-4");
        everythingStillRuns();
    }

    @Test
    @Order(6)
    void aManagerThatLostItsLogComesBackAsANewMember() {
        int leader = swarm.leader(1);
        int lost = otherThan(leader);
        int other = otherThan(leader, lost);
        String member = raftMember(other, lost);
        cluster.host("stop", lost);
        type(lost, "rm -r " + cluster.dir() + "/node-" + lost + "/manager").ok();
        cluster.host("start", lost);
        Eventually.within(SOON, () -> {
            assertThat(swarm.nodes(other)).contains("node-" + lost + " Ready Reachable");
            assertThat(raftMember(other, lost)).isNotEqualTo(member);
            // What the other managers report about it may refer to its old log.
            assertThat(swarm.configs(lost)).contains("through-1", "through-4", "after-stop");
        });
        everythingStillRunsBut(lost);
    }

    /** The file that says which member of the Raft group a manager is. */
    private String raftMember(int asked, int manager) {
        return type(asked, "cat " + cluster.dir() + "/node-" + manager + "/manager/member")
                .ok();
    }

    @Test
    @Order(7)
    void refusesChangesThatWouldLoseTheMajority() {
        int leader = swarm.leader(1);
        int dead = otherThan(leader);
        int healthy = otherThan(leader, dead);
        assertThat(type(healthy, "muster swarm leave").err())
                .contains("You are attempting to leave the swarm on a node that is participating as a manager.")
                .contains("Use `--force` to suppress this message.");
        assertThat(type(leader, "muster node rm --force node-" + healthy).err())
                .contains(
                        "is a cluster manager and is a member of the raft cluster. It must be demoted to worker before"
                                + " removal");

        // So that the node counts as down sooner; it is not restarted before that.
        type(healthy, "muster swarm update --dispatcher-heartbeat 3s").ok();
        cluster.host("kill", dead);
        Eventually.within(
                SOON,
                () -> assertThat(swarm.nodes(leader))
                        .anyMatch(line -> line.startsWith("node-" + dead + " ") && line.endsWith(" Unreachable")));
        assertThat(type(healthy, "muster node demote node-" + healthy).err())
                .contains("can't remove member from the raft: this would result in a loss of quorum");
        assertThat(type(healthy, "muster swarm leave").err())
                .contains("Removing this node leaves 1 managers out of 3. Without a Raft quorum your swarm will be"
                        + " inaccessible.");

        // The dead one can go: two are left, and both are there.
        type(healthy, "muster node demote node-" + dead).ok();
        Eventually.within(
                SOON,
                () -> assertThat(swarm.nodes(healthy))
                        .anyMatch(line -> line.startsWith("node-" + dead + " ")
                                && !line.endsWith("able")
                                && !line.endsWith(" Unknown")));
        cluster.host("start", dead);
        Eventually.within(SOON, () -> assertThat(swarm.nodes(healthy)).contains("node-" + dead + " Ready"));
        swarm.awaitWorker(SOON, dead);
        everythingStillRunsBut(dead);
    }

    @Test
    @Order(8)
    void aManagerThatLeavesByForceIsMissedByNobody() {
        int leader = swarm.leader(otherThanWorker());
        int staying = swarm.managers(leader).stream()
                .filter(host -> host != leader)
                .findFirst()
                .orElseThrow();
        String id = nodeId(staying, "node-" + leader);
        assertThat(type(leader, "muster swarm leave --force").ok()).isEqualTo("Node left the swarm.");
        assertThat(swarm.nodes(staying)).contains("node-" + staying + " Ready Leader");
        type(staying, "echo x | muster config create alone -").ok();
        Eventually.within(SOON, () -> assertThat(swarm.nodes(staying)).contains("node-" + leader + " Down"));
        assertThat(type(staying, "muster node rm node-" + leader).ok()).isEqualTo("node-" + leader);
        assertThat(type(staying, "muster node demote node-" + staying).err())
                .contains("attempting to demote the last manager of the swarm");
        assertThat(type(staying, "muster swarm leave").err())
                .contains("Removing the last manager erases all current state of the swarm.");

        String token = type(staying, "muster swarm join-token -q manager").ok();
        assertThat(type(leader, "muster swarm join --token " + token + " " + cluster.address(staying) + ":2377")
                        .ok())
                .isEqualTo("This node joined a swarm as a manager.");
        assertThat(swarm.configs(leader)).contains("alone");
        assertThat(nodeId(leader, "self")).isNotEqualTo(id);
        swarm.awaitReachable(SOON, leader, staying);
    }

    /** From one manager to three: the second to join needs the vote of the first before it can vote itself. */
    @Test
    @Order(9)
    void twoManagersJoinAtOnce() throws Exception {
        int first = swarm.leader(otherThanWorker());
        for (int host : swarm.managers(first)) {
            if (host != first) {
                type(first, "muster node demote node-" + host).ok();
            }
        }
        Eventually.within(SOON, () -> assertThat(swarm.managers(first)).containsExactly(first));
        List<Integer> two = IntStream.rangeClosed(1, 3)
                .filter(host -> host != first)
                .boxed()
                .toList();
        // A manager that was demoted may not have heard of it yet.
        for (int host : two) {
            swarm.awaitWorker(SOON, host);
            type(host, "muster swarm leave").ok();
        }
        String join = "muster swarm join --token "
                + type(first, "muster swarm join-token -q manager").ok() + " " + cluster.address(first) + ":2377";

        List<String> acknowledged;
        try (var writing = ConfigWriter.start(cluster, first, "meanwhile-");
                var joining = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Run>> joined = two.stream()
                    .map(host -> joining.submit(() -> type(host, join)))
                    .toList();
            for (Future<Run> one : joined) {
                assertThat(one.get().ok()).isEqualTo("This node joined a swarm as a manager.");
            }
            Eventually.within(
                    SOON,
                    () -> assertThat(swarm.nodes(first))
                            .contains("node-" + two.getFirst() + " Ready Reachable")
                            .contains("node-" + two.getLast() + " Ready Reachable"));
            acknowledged = writing.stop(SOON);
        }

        assertThat(acknowledged).isNotEmpty();
        for (int host : two) {
            type(host, "echo x | muster config create by-" + host + " -").ok();
            assertThat(swarm.configs(host)).containsAll(acknowledged);
        }
        // All three vote: any one of them can be missed.
        cluster.host("stop", first);
        type(two.getFirst(), "echo x | muster config create without-" + first + " -")
                .ok();
        assertThat(swarm.configs(two.getLast())).contains("without-" + first);
        cluster.host("start", first);
        Eventually.within(
                SOON, () -> assertThat(swarm.nodes(two.getFirst())).contains("node-" + first + " Ready Reachable"));
    }

    private int otherThanWorker() {
        return IntStream.rangeClosed(1, 3)
                .filter(host -> type(host, "docker node ls").exit() == 0)
                .findFirst()
                .orElseThrow();
    }
}
