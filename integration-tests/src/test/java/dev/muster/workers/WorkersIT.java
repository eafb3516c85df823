package dev.muster.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A worker that is cut off from the cluster for a moment, one that can reach no manager, and one that is cut off for so
 * long that its tasks are replaced. Of two web servers behind one virtual address one is on the worker, one beside a
 * manager.
 */
@OnCluster(managers = 3, workers = 1)
@Order(120)
@Tag("group.faults")
class WorkersIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final List<Integer> MANAGERS = List.of(1, 2, 3);
    private static final int BESIDE = 3;
    private static final int WORKER = 4;

    private static final String ON_BOTH = " --constraint node.hostname!=node-1 --constraint node.hostname!=node-2 ";

    /** A command line that no other process has. */
    private static final String MORTAL = "sleep 76543";

    private final TestCluster cluster;
    private final SwarmView swarm;
    private List<TaskView> web = List.of();
    private Set<String> processes = Set.of();

    WorkersIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    private Run type(int host, String line) {
        return cluster.type(host, line);
    }

    /** The web servers' processes on both hosts: which ones, and since when. */
    private Set<String> processes() {
        Set<String> found = new TreeSet<>(processes(BESIDE));
        found.addAll(processes(WORKER));
        return found;
    }

    private Set<String> processes(int host) {
        return swarm.processes(host, "-f '[n]ginx: master'").stream()
                .map(process -> "node-" + host + " " + process)
                .collect(Collectors.toSet());
    }

    /** All tasks that the service ever had. */
    private List<String> tasks() {
        return type(1, "muster service ps -q --no-trunc web").lines();
    }

    private void nothingWasRescheduled() {
        assertThat(processes()).isEqualTo(processes);
        assertThat(TaskView.running(cluster, "web")).isEqualTo(web);
        assertThat(tasks()).hasSize(2);
    }

    /** How often the worker's daemon has logged a line with the text. */
    private long told(String text) {
        Path log = cluster.dir().resolve("node-" + WORKER).resolve("log");
        try (var lines = Files.lines(log)) {
            return lines.filter(line -> line.contains(text)).count();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Order(1)
    void aCutShorterThanTheGraceReschedulesNothing() {
        // The worker may take two periods to notice the cut, and counts as down after three. It must be back in
        // between.
        type(1, "muster swarm update --dispatcher-heartbeat 10s").ok();
        type(1, "muster network create --driver overlay mesh").ok();
        type(1, "muster service create -d --name web --network mesh --replicas 2" + ON_BOTH + "nginx:alpine")
                .ok();
        Eventually.within(SOON, () -> {
            web = TaskView.running(cluster, "web");
            assertThat(web).extracting(TaskView::host).containsExactlyInAnyOrder(BESIDE, WORKER);
        });
        // nginx names its process some time after its start.
        Eventually.within(SOON, () -> assertThat(processes()).hasSize(2));
        processes = processes();
        long over = told("session over");
        long sessions = told("session with manager");

        cluster.host("partition", WORKER);
        Eventually.within(SOON, () -> assertThat(told("session over")).isGreaterThan(over));
        cluster.heal();

        Eventually.within(SOON, () -> assertThat(told("session with manager")).isGreaterThan(sessions));
        Eventually.within(SOON, () -> assertThat(swarm.nodes(1)).contains("node-4 Ready"));
        nothingWasRescheduled();
        type(1, "muster swarm update --dispatcher-heartbeat 5s").ok();
    }

    @Test
    @Order(2)
    void aTaskThatEndsWithoutManagersIsReportedWhenTheyReturn() {
        type(
                        1,
                        "muster service create -d --name mortal --restart-condition none --constraint"
                                + " node.hostname==node-4 busybox " + MORTAL)
                .ok();
        Eventually.within(SOON, () -> assertThat(mortal()).startsWith("Running"));

        atAllManagers("kill");
        type(WORKER, "pkill -KILL -fx '" + MORTAL + "'").ok();
        assertThat(processes()).isEqualTo(processes);
        atAllManagers("start");

        Eventually.within(SOON, () -> assertThat(mortal()).startsWith("Failed").contains("non-zero exit (137)"));
        Eventually.within(SOON, () -> assertThat(swarm.nodes(1)).hasSize(4).allMatch(node -> node.contains(" Ready")));
        nothingWasRescheduled();
    }

    private String mortal() {
        return type(1, "docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' mortal")
                .ok();
    }

    private void atAllManagers(String verb) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var all = MANAGERS.stream()
                    .map(host -> threads.submit(() -> cluster.host(verb, host)))
                    .toList();
            for (var one : all) {
                one.get();
            }
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Order(3)
    void aCutLongerThanTheGraceReplacesTasksAndTheOldOnesNeverAnswerAgain() {
        // A node counts as down after 9 s without a heartbeat, instead of 15 s.
        type(1, "muster swarm update --dispatcher-heartbeat 3s").ok();
        type(1, "muster service create -d --name probe --mode global --network mesh" + ON_BOTH + "busybox sleep 65432")
                .ok();
        String address = type(1, "muster service inspect --format '{{(index .Endpoint.VirtualIPs 0).Addr}}' web")
                .ok()
                .replaceFirst("/.*", "");
        TaskView lost = on(WORKER, web);
        String old = lost.hostname();
        TaskView before = probe(BESIDE);
        try (Background asking = ask(before, address)) {
            Eventually.within(SOON, () -> assertThat(asking.out()).contains("200 " + old));

            cluster.host("partition", WORKER);
            Eventually.within(SOON, () -> {
                web = TaskView.running(cluster, "web");
                assertThat(web).extracting(TaskView::host).containsExactly(BESIDE, BESIDE);
            });
            assertThat(processes(WORKER)).as("nobody could tell it to stop").hasSize(1);
            Set<String> live = web.stream().map(TaskView::hostname).collect(Collectors.toSet());
            Eventually.within(SOON, () -> onlyFrom(live, last(10, answers(asking))));
            int cut = answers(asking).size();

            cluster.heal();
            Eventually.within(SOON, () -> assertThat(processes(WORKER)).isEmpty());
            try (Background there = ask(probe(WORKER), address)) {
                Eventually.within(SOON, () -> assertThat(answers(there)).hasSizeGreaterThan(20));
                onlyFrom(live, answers(there));
            }
            onlyFrom(live, answers(asking).subList(cut, answers(asking).size()));
        }
        assertThat(TaskView.running(cluster, "web"))
                .as("the old task's report is not its replacement's")
                .isEqualTo(web);
        assertThat(tasks()).hasSize(3).contains(lost.id());
    }

    private static TaskView on(int host, List<TaskView> tasks) {
        return tasks.stream().filter(task -> task.host() == host).findFirst().orElseThrow();
    }

    private TaskView probe(int host) {
        TaskView[] found = new TaskView[1];
        Eventually.within(SOON, () -> {
            List<TaskView> running = TaskView.running(cluster, "probe");
            assertThat(running).extracting(TaskView::host).contains(host);
            found[0] = on(host, running);
        });
        return found[0];
    }

    /** Asks an address in the task's network again and again; a line has the status and who answered. */
    private Background ask(TaskView from, String address) {
        return cluster.typeInBackground(
                from.host(),
                "while sleep 0.1; do nsenter --net -t " + from.pid()
                        + " curl -s -m 2 -o /dev/null -w '%{http_code} %header{x-served-by}\\n' http://" + address
                        + "/; done");
    }

    private static List<String> answers(Background asking) {
        String whole = asking.out();
        return whole.substring(0, whole.lastIndexOf('\n') + 1).lines().toList();
    }

    private static List<String> last(int count, List<String> all) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    private static void onlyFrom(Set<String> hosts, List<String> answers) {
        assertThat(answers).isNotEmpty().allSatisfy(answer -> {
            assertThat(answer).startsWith("200 ");
            assertThat(hosts).contains(answer.substring("200 ".length()));
        });
    }
}
