package dev.muster.worker.guard;

import dev.muster.api.GuardReport;
import dev.muster.api.Task;
import dev.muster.api.TaskLease;
import dev.muster.api.Witness;
import dev.muster.api.WitnessList;
import dev.muster.api.container.ContainerIds;
import dev.muster.host.Program;
import dev.muster.worker.runtime.containerd.CgroupFiles;
import dev.muster.worker.runtime.containerd.GuardedCgroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/**
 * One guarded task without a container, and a namespace in which witness N answers while the loopback device has
 * 240.0.0.N. Probes for other addresses are lost.
 */
final class GuardLab implements AutoCloseable {
    static final String TASK = "task000000000000000000001";
    static final int STANDBY = 9;

    final String name;
    final GuardedCgroup cgroup;
    final GuardProcess process;
    volatile Optional<Path> namespace;
    Guards guards;

    private final Path runDir;
    private final Duration lease;

    GuardLab(Path runDir, Duration lease) throws IOException {
        this.runDir = runDir;
        this.lease = lease;
        this.name = "muster-" + runDir.getFileName();
        this.cgroup = GuardedCgroup.of("/" + name, ContainerIds.of(TASK));
        this.process = new GuardProcess(runDir.resolve("guards").resolve(TASK), cgroup.freezer());
        this.namespace = Optional.of(Path.of("/run/netns", name));
        makeNamespace();
        this.guards = nextDaemon();
    }

    Guards nextDaemon() {
        return new Guards(runDir, "/" + name, () -> namespace, lease);
    }

    void makeNamespace() throws IOException {
        sh("ip netns add " + name);
        for (var command : new String[] {
            "link set lo up",
            "link add void type bridge",
            "link set void up arp off",
            "address add 10.0.0.1/32 dev void",
            "route add default dev void"
        }) {
            sh("ip -n " + name + " " + command);
        }
    }

    static void sh(String script) throws IOException {
        new Program("sh", "-c", script).answer(Duration.ofMinutes(1));
    }

    void grant(int witness) throws IOException {
        sh("ip -n " + name + " address add 240.0.0." + witness + "/32 dev lo");
    }

    void revoke(int witness) throws IOException {
        sh("ip -n " + name + " address del 240.0.0." + witness + "/32 dev lo");
    }

    static WitnessList.Builder list(long number, int needed, int... managers) {
        var list = WitnessList.newBuilder().setNumber(number).setEnforced(true).setNeeded(needed);
        for (int manager : managers) {
            list.addManagers(witness(manager));
        }
        return list.setStandby(witness(STANDBY));
    }

    static Witness witness(int number) {
        return Witness.newBuilder()
                .setNodeId("node" + number)
                .setAddress("240.0.0." + number)
                .build();
    }

    void assign(WitnessList.Builder list) {
        assign(TaskLease.newBuilder().addLists(list));
    }

    void assign(TaskLease.Builder assigned) {
        var task = Task.newBuilder().setId(TASK).setServiceName("db").setLease(assigned);
        guards.assign(task.build(), () -> false);
    }

    GuardReport report() {
        return guards.reports().getOrDefault(TASK, GuardReport.getDefaultInstance());
    }

    long pid() {
        return process.pid().orElseThrow();
    }

    GuardState awaitState(Predicate<GuardState> wanted) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(process::state, state -> state.filter(wanted).isPresent())
                .orElseThrow();
    }

    /** The state after the guard has taken the answers to all that it has asked until now. */
    GuardState settled() {
        var now = GuardState.uptime();
        var next = awaitState(state -> state.at().compareTo(now) > 0);
        var after = awaitState(state -> state.at().compareTo(next.at()) > 0);
        return awaitState(state -> state.at().compareTo(after.at()) > 0);
    }

    static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    @Override
    public void close() throws IOException {
        guards.clear();
        sh("ip netns del " + name);
        for (var directory : CgroupFiles.directories("/" + name)) {
            await("the removal of " + directory, () -> directory.toFile().delete() || !Files.exists(directory));
        }
    }
}
