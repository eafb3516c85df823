package dev.muster.worker.guard;

import static dev.muster.worker.guard.GuardLab.STANDBY;
import static dev.muster.worker.guard.GuardLab.await;
import static dev.muster.worker.guard.GuardLab.list;
import static dev.muster.worker.guard.GuardLab.sh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.api.GuardReport;
import dev.muster.api.TaskLease;
import dev.muster.host.Program;
import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.process.ProcessStat;
import dev.muster.worker.runtime.containerd.GuardedCgroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script and its supervision on the real kernel. */
@Tag("kernel")
class GuardsTest {
    private static final Duration SHORT = Duration.ofSeconds(3);

    /** Neither this lease nor a probe runs out in a test. */
    private static final Duration LONG = Duration.ofHours(1);

    @TempDir
    Path directory;

    @Test
    void theStandbyWitnessAloneRenewsTheLeaseUntilItRevokesIt() throws IOException {
        try (var lab = new GuardLab(directory, SHORT)) {
            lab.grant(STANDBY);
            lab.assign(list(1, 1, 1, 2));
            var first = lab.awaitState(state -> !state.expired());
            lab.awaitState(state -> state.until().compareTo(first.until().plus(SHORT)) > 0);
            // From here on, the guard is on its own.
            lab.guards.close();

            lab.revoke(STANDBY);
            var revoked = GuardState.uptime();

            var last = lab.awaitState(state -> state.at().compareTo(revoked.plus(SHORT)) >= 0);
            assertThat(last.until()).isLessThanOrEqualTo(revoked.plus(SHORT));
            assertThat(lab.cgroup.isFrozen()).isTrue();
            lab.grant(STANDBY);
            await("the thaw", () -> !lab.cgroup.isFrozen());
        }
    }

    @Test
    void itTakesEnoughManagersAndTheOldestOfTheirAnswersCounts() throws IOException {
        try (var lab = new GuardLab(directory, LONG)) {
            lab.grant(1);
            lab.assign(list(1, 2, 1, 2, 3, 4));
            assertThat(lab.settled().until()).isZero();
            assertThat(lab.cgroup.isFrozen()).isTrue();
            var expired = GuardReport.newBuilder().setNumber(1).setExpired(true);
            Stream.of(2, 3, 4, STANDBY).forEach(node -> expired.addSilent("node" + node));
            await("the report", () -> lab.report().equals(expired.build()));

            lab.grant(3);
            lab.awaitState(state -> !state.expired());
            assertThat(lab.cgroup.isFrozen()).isFalse();

            lab.revoke(3);
            var revoked = GuardState.uptime();
            assertThat(lab.settled().until()).isLessThanOrEqualTo(revoked.plus(LONG));
        }
    }

    @Test
    void aLateAnswerCountsFromTheFirstProbe() throws IOException {
        try (var lab = new GuardLab(directory, LONG)) {
            lab.assign(list(1, 1));
            var asked = lab.settled();
            lab.guards.close();
            // Only the socket that has been waiting gets an answer.
            var port = KernelFiles.words(Path.of("/proc/" + lab.pid() + "/net/udp"))
                    .filter(socket -> socket[2].equals("090000F0:0009"))
                    .map(socket -> Integer.parseInt(socket[1].substring(9), 16))
                    .findFirst()
                    .orElseThrow();
            sh(("nsenter --net=%s nft 'add table ip t; add chain ip t c { type filter hook input priority 0; };"
                            + " add rule ip t c udp sport != %d drop'")
                    .formatted(lab.namespace.orElseThrow(), port));

            lab.grant(STANDBY);

            assertThat(lab.awaitState(state -> !state.expired()).until())
                    .isLessThan(asked.at().plus(LONG));
        }
    }

    @Test
    void answersThatHaveWaitedForAStoppedGuardRenewNothing() throws IOException {
        try (var lab = new GuardLab(directory, SHORT)) {
            lab.grant(STANDBY);
            lab.assign(list(1, 1));
            lab.awaitState(state -> !state.expired());
            lab.guards.close();
            long pid = lab.pid();
            sh("kill -STOP " + pid);
            await("the stop", () -> ProcessStat.of(pid).orElseThrow().state() == 'T');
            lab.revoke(STANDBY);
            var end = GuardState.uptime().plus(SHORT);
            await("the end of the lease", () -> GuardState.uptime().compareTo(end) > 0);

            sh("kill -CONT " + pid);

            assertThat(lab.settled().until()).isLessThanOrEqualTo(end);
            assertThat(lab.cgroup.isFrozen()).isTrue();
        }
    }

    @Test
    void followsTheLastListAndStartsNoProcess() throws IOException {
        try (var lab = new GuardLab(directory, LONG)) {
            lab.assign(list(1, 1, 1).setEnforced(false));
            assertThat(lab.settled().expired()).isTrue();
            assertThat(lab.cgroup.isFrozen()).isFalse();
            long pid = lab.pid();
            var before = faultsOfChildren(pid);

            lab.assign(TaskLease.newBuilder()
                    .addLists(list(1, 1, 1).setEnforced(false))
                    .addLists(list(2, 1, 2)));
            lab.awaitState(state -> state.number() == 2);
            lab.grant(1);
            assertThat(lab.settled().until())
                    .as("a witness of the earlier list")
                    .isZero();
            assertThat(lab.cgroup.isFrozen()).isTrue();
            lab.grant(2);
            lab.awaitState(state -> !state.expired());
            lab.assign(list(3, 0).clearStandby().setEnforced(false));
            await("the report", () -> lab.report().getNumber() == 3);

            assertThat(lab.pid()).isEqualTo(pid);
            assertThat(faultsOfChildren(pid)).isEqualTo(before);
            assertThat(lab.process.lastError()).isEmpty();
        }
    }

    /** Each child that has ended has added to this number. */
    private static String faultsOfChildren(long pid) {
        return KernelFiles.words(KernelFiles.text(Path.of("/proc/" + pid + "/stat")))[10];
    }

    @Test
    void aGuardIsAdoptedAndItsSuccessorsGoOnWithItsLease() throws IOException {
        try (var lab = new GuardLab(directory, LONG)) {
            lab.grant(STANDBY);
            lab.assign(list(1, 1));
            lab.awaitState(state -> !state.expired());
            lab.revoke(STANDBY);
            var until = lab.settled().until();
            long first = lab.pid();
            lab.guards.close();
            Files.delete(directory.resolve("guard.sh"));
            lab.guards = lab.nextDaemon();
            lab.assign(list(1, 1));
            lab.settled();
            assertThat(lab.pid()).isEqualTo(first);

            for (var fault : new String[] {"kill -KILL %d", "kill -STOP %d", "ip netns del " + lab.name}) {
                long pid = lab.pid();
                sh(fault.replace("%d", Long.toString(pid)));
                if (fault.startsWith("ip")) {
                    lab.makeNamespace();
                }
                await(
                        "another guard",
                        () -> lab.process.pid().filter(next -> next != pid).isPresent());
                assertThat(ProcessStat.startTime(pid)).isEmpty();
                assertThat(lab.settled().until()).isEqualTo(until);
                assertThat(lab.cgroup.isFrozen()).isFalse();
            }
        }
    }

    @Test
    void withoutAGuardTheDaemonFreezesAndThawsTheTask() throws IOException {
        try (var lab = new GuardLab(directory, SHORT)) {
            lab.grant(STANDBY);
            lab.assign(list(1, 1));
            lab.awaitState(state -> !state.expired());
            lab.namespace = Optional.of(directory.resolve("missing"));

            sh("kill -KILL " + lab.pid());

            await("the problem", () -> lab.report().getProblem().matches("its guard cannot run: nsenter: .*missing.*"));
            await("the freeze", lab.cgroup::isFrozen);
            lab.assign(list(2, 1).setEnforced(false));
            await("the thaw", () -> !lab.cgroup.isFrozen());
            assertThat(lab.report().getNumber()).isZero();
        }
    }

    @Test
    void aLeaseFromBeforeTheHostsStartDoesNotCount() throws IOException {
        try (var lab = new GuardLab(directory, LONG)) {
            Files.writeString(Files.createDirectories(lab.process.directory()).resolve("state"), "1 1 999999999999\n");

            lab.assign(list(1, 1));

            assertThat(lab.settled().until()).isZero();
        }
    }

    @Test
    void aContainerWithoutAParentCgroupCannotBeGuarded() throws IOException {
        try (var lab = new GuardLab(directory, LONG)) {
            var plain = Files.createDirectories(lab.cgroup.containers().resolve(lab.cgroup.containerId()));
            try {
                lab.assign(list(1, 1).setEnforced(false));

                await("the problem", () -> lab.report().getProblem().endsWith("'muster service update --force db'"));
                assertThat(lab.process.pid()).isEmpty();
            } finally {
                Files.delete(plain);
            }
        }
    }

    @Test
    void freezesThawsAndKillsUnderCgroupV2() throws IOException {
        var root = Stream.of("/sys/fs/cgroup", "/sys/fs/cgroup/unified")
                .map(Path::of)
                .filter(path -> Files.exists(path.resolve("cgroup.controllers")))
                .findFirst();
        assumeTrue(root.isPresent(), "this host has no cgroup v2");
        try (var lab = new GuardLab(directory, LONG);
                var program = new Program("sleep", "1000").start()) {
            var cgroup = new GuardedCgroup(root.get().resolve(lab.name), true, "one");
            cgroup.create();
            var child = Files.createDirectory(cgroup.freezer().resolveSibling("one"));
            Files.writeString(
                    child.resolve("cgroup.procs"),
                    Long.toString(program.handle().pid()));
            var guard = new GuardProcess(directory.resolve("v2"), cgroup.freezer());
            try {
                guard.order(list(1, 1).build());
                guard.start(lab.guards.script(), lab.namespace.orElseThrow(), LONG);
                await("the freeze", () -> isFrozen(child));
                guard.order(list(2, 1).setEnforced(false).build());
                await("the thaw", () -> !isFrozen(child));
                guard.order(list(3, 1).build());
                await("the freeze", () -> isFrozen(child));

                assertThat(cgroup.kill()).isTrue();

                await("its end", () -> !cgroup.hasProcesses());
                assertThat(cgroup.isFrozen()).isTrue();
            } finally {
                guard.remove();
                cgroup.kill();
                await("its removal", () -> child.toFile().delete());
                Files.delete(child.getParent());
            }
        }
    }

    private static boolean isFrozen(Path cgroup) {
        return KernelFiles.fields(cgroup.resolve("cgroup.events")).of("frozen") == 1;
    }
}
