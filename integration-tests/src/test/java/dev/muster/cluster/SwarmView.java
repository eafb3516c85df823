package dev.muster.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Queries a host's daemon about the swarm, and the host about its processes. Nothing is cached. Tests poll these, so they
 * use Docker's client, which needs a tenth of the processor time of a JVM.
 */
public record SwarmView(TestCluster cluster) {
    /** HOSTNAME STATUS MANAGER-STATUS of every node, as a manager sees them. */
    public List<String> nodes(int asked) {
        return cluster.type(asked, "docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'")
                .lines();
    }

    /** The host that a manager takes for the leader. */
    public int leader(int asked) {
        var nodes = nodes(asked);
        return nodes.stream()
                .filter(line -> line.endsWith(" Leader"))
                .map(SwarmView::host)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no leader in " + nodes));
    }

    /** The hosts whose managers can be reached. */
    public List<Integer> managers(int asked) {
        return nodes(asked).stream()
                .filter(line -> line.endsWith(" Leader") || line.endsWith(" Reachable"))
                .map(SwarmView::host)
                .toList();
    }

    private static int host(String line) {
        return Integer.parseInt(line.substring("node-".length(), line.indexOf(' ')));
    }

    /** Waits until a host is ready, and its manager can be reached. */
    public void awaitReachable(Duration bound, int host, int asked) {
        Eventually.within(
                bound,
                () -> assertThat(nodes(asked))
                        .anyMatch(line -> line.matches("node-" + host + " Ready (Reachable|Leader)")));
    }

    /** Waits until a host knows that it is no longer a manager. */
    public void awaitWorker(Duration bound, int host) {
        Eventually.within(
                bound,
                () -> assertThat(cluster.type(host, "docker node ls").err())
                        .contains("Worker nodes can't be used to view or modify cluster state"));
    }

    /** A field below {@code .Swarm} of what a host's daemon says of itself. */
    public String info(int host, String field) {
        return cluster.type(host, "docker info --format '{{.Swarm." + field + "}}'")
                .ok();
    }

    public Set<String> configs(int asked) {
        return new TreeSet<>(
                cluster.type(asked, "docker config ls --format '{{.Name}}'").lines());
    }

    /** The processes on a host that {@code pgrep} finds: which ones, and since when. */
    public Set<String> processes(int host, String pgrep) {
        return new TreeSet<>(
                cluster.type(host, "for p in $(pgrep " + pgrep + "); do echo $p $(cut -d' ' -f22 /proc/$p/stat); done")
                        .lines());
    }
}
