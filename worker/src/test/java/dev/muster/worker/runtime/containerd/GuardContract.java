package dev.muster.worker.runtime.containerd;

import static dev.muster.worker.task.TaskLab.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import dev.muster.api.ResourceRequirements;
import dev.muster.host.Program;
import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.runtime.ContainerNetwork;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ContainerSummary.Phase;
import dev.muster.worker.runtime.ImageHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What each OCI runtime must do with a container below a parent cgroup that a guard freezes. */
interface GuardContract {
    ContainerRuntime runtime();

    ImageHandle image();

    ContainerdConfig config();

    private String containersCgroup() {
        return config().containersCgroup();
    }

    private GuardedCgroup created(String id, String script) {
        var resources = ResourceRequirements.newBuilder();
        resources.getLimitsBuilder().setMemoryBytes(16 << 20);
        runtime()
                .create(new ContainerPlan(
                        id,
                        Map.of(),
                        image(),
                        ContainerSpec.newBuilder()
                                .addAllCommand(List.of("sh", "-c", script))
                                .build(),
                        resources.build(),
                        "box",
                        new ContainerNetwork.Isolated(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Map.of(),
                        Optional.empty(),
                        true));
        return GuardedCgroup.of(containersCgroup(), id);
    }

    /** Under cgroup v1, a freeze during the execve of runc's first process never completes, and runc waits for it. */
    private GuardedCgroup sleeping(String id, String script) {
        var parent = created(id, script);
        var arguments = Path.of("/proc/" + runtime().start(id), "cmdline");
        await("the script", () -> KernelFiles.text(arguments).contains("sleep"));
        return parent;
    }

    private void delete(GuardedCgroup parent) throws IOException {
        runtime().delete(parent.containerId());
        parent.remove(containersCgroup());
        assertThat(CgroupFiles.directories(containersCgroup() + "/guarded-" + parent.containerId()))
                .noneMatch(Files::exists);
    }

    @Test
    default void noResumeAndNoKillThawsTheParent() throws Exception {
        var parent = sleeping("frozen", "sleep 1000 & sleep 1000");
        runtime().pause("frozen");
        parent.setFrozen(true);

        runtime().resume("frozen");
        assertThat(runtime().kill("frozen", 15, false)).isTrue();

        assertThat(parent.isFrozen()).isTrue();
        assertThat(runtime().find("frozen").orElseThrow().phase()).isEqualTo(Phase.RUNNING);
        parent.setFrozen(false);
        Path own = parent.freezer()
                .resolveSibling("frozen")
                .resolve(parent.freezer().getFileName());
        await("the thaw", () -> List.of("THAWED", "0").contains(KernelFiles.text(own)));
        parent.setFrozen(true);
        assertThat(runtime().kill("frozen", 9, false)).isTrue();
        assertThat(runtime()
                        .await("frozen", Duration.ofMinutes(1))
                        .orElseThrow()
                        .exitCode())
                .isEqualTo(137);
        assertThat(parent.isFrozen()).isTrue();
        delete(parent);
    }

    /** The freeze may come just after the runtime has looked. runc then blocks the shim, and crun refuses. */
    @Test
    default void killsAContainerInWhichACommandIsStarting() throws Exception {
        var parent = sleeping("blocked", "exec sleep 1000");
        parent.setFrozen(true);
        var exec = "ctr --address \"$0\" --namespace \"$1\" tasks exec --exec-id late blocked true";
        try (var late = new Program("sh", "-c", exec, config().socket().toString(), config().namespace()).start()) {
            // runc adds it to one hierarchy after another, and a kill only finds it in the freezer's.
            var freezer = parent.freezer().getParent();
            await(
                    "the command",
                    () -> !late.handle().isAlive()
                            || CgroupFiles.processes(freezer).size() > 1);

            runtime().kill("blocked", 9, true);

            assertThat(runtime().await("blocked", Duration.ofMinutes(1))).isPresent();
            delete(parent);
        }
    }

    @Test
    default void deletesAContainerThatWasFrozenBeforeItsStart() throws IOException {
        var parent = created("unstarted", "true");
        parent.setFrozen(true);

        delete(parent);
    }

    /** The deletion kills it first, so in some rounds it ends between two calls to containerd. */
    @Test
    default void deletesAContainerThatEndsMeanwhile() throws IOException {
        for (int round = 0; round < 20; round++) {
            delete(sleeping("ending" + round, "exec sleep 1000"));
        }
    }

    @Test
    default void aGuardedContainerHasItsMemoryLimit() throws Exception {
        var parent = created("hungry", "a=x; while :; do a=$a$a; done");
        runtime().start("hungry");

        assertThat(runtime()
                        .await("hungry", Duration.ofMinutes(1))
                        .orElseThrow()
                        .oomKilled())
                .isTrue();
        delete(parent);
    }
}
