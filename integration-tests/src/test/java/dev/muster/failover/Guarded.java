package dev.muster.failover;

import static dev.muster.failover.GuardedStack.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A service with the label, and its first task, whose freezer is watched from outside. */
final class Guarded implements AutoCloseable {
    private final TestCluster cluster;
    private final int manager;
    private final String name;
    private final Path record;
    private final String first;
    private final String container;
    private final Background freezer;

    Guarded(TestCluster cluster, int manager, int home, String name, Path record) {
        this.cluster = cluster;
        this.manager = manager;
        this.name = name;
        this.record = record;
        awaitRunningOn(home);
        this.first = tasks("{{.ID}}");
        this.container = cluster.type(home, "docker ps -qf name=" + first).ok();
        this.freezer = watchFreezer(home);
    }

    /**
     * Prints each new state of the container's parent cgroup: a standby copy freezes only the container's own. A guard decides
     * twice a second, so no freeze is shorter.
     */
    private Background watchFreezer(int home) {
        var file = cluster.type(home, """
            groups=/proc/$(docker inspect -f '{{.State.Pid}}' %s)/cgroup
            v1=$(sed -n 's/^[0-9]*:freezer://p' $groups) v2=$(sed -n 's/^0:://p' $groups)
            if [ -n "$v1" ]; then echo freezer$v1/freezer.parent_freezing; else echo $v2/../cgroup.freeze; fi
            """.formatted(container)).ok();
        return cluster.outsideInBackground("while read -r now </sys/fs/cgroup/" + file
                + "; do [ $now = \"$last\" ] || echo $now; last=$now; sleep 0.2; done");
    }

    String name() {
        return name;
    }

    String firstTask() {
        return first;
    }

    String firstContainer() {
        return container;
    }

    /** The tasks that should run. */
    String tasks(String format) {
        return cluster.type(
                        manager,
                        "docker service ps --no-trunc -f desired-state=running --format '" + format + "' " + name)
                .ok();
    }

    void awaitRunningOn(int host) {
        Eventually.within(
                SOON,
                () -> assertThat(tasks("{{.Node}} {{.CurrentState}} {{.Error}}"))
                        .as(name)
                        .startsWith("node-" + host + " Running"));
    }

    List<Write> writes() {
        try {
            var text = Files.readString(record);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(Write::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for new writes, and returns the task that takes them. */
    String awaitWrites() {
        int before = writes().size();
        Eventually.within(SOON, () -> assertThat(writes().size()).as(name).isGreaterThan(before + 3));
        return writes().getLast().task();
    }

    void awaitFrozen() {
        Eventually.within(SOON, () -> assertThat(freezer.out()).as(name).endsWith("1\n"));
    }

    void assertNeverFrozen() {
        assertThat(freezer.out().lines()).as("the freezer of " + name).containsExactly("0");
    }

    void assertFirstTaskWrites() {
        awaitWrites();
        assertThat(writes().stream().map(Write::task).distinct()).as(name).containsExactly(first);
    }

    /** Waits until the first task's node has killed it. */
    void awaitKilled() {
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(
                                        manager,
                                        "docker inspect --type task -f '{{.Status.State}} {{.Status.ContainerStatus.ExitCode}}' "
                                                + first)
                                .ok())
                        .as(name)
                        .isEqualTo("shutdown 137"));
    }

    /** The first task's writes after the first write of any other. */
    List<Write> lateWrites() {
        var later =
                writes().stream().dropWhile(write -> write.task().equals(first)).toList();
        assertThat(later).as("the writes of a successor of " + name).isNotEmpty();
        return later.stream().filter(write -> write.task().equals(first)).toList();
    }

    @Override
    public void close() {
        freezer.close();
    }
}
