package dev.muster.worker.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.worker.runtime.RuntimeFailure;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kernel")
class StartCheckTest {
    @AutoClose
    private TaskLab lab;

    @BeforeEach
    void start(@TempDir Path directory) {
        lab = new TaskLab(directory);
    }

    private Optional<String> obstacle(ContainerSpec.Builder spec) throws InterruptedException {
        return new StartCheck(lab.services).obstacle("", spec.build());
    }

    private static Mount.Builder volume() {
        return Mount.newBuilder().setType(Mount.Type.VOLUME).setSource("data").setTarget("/data");
    }

    @Test
    void makesNeitherAContainerNorAVolume() throws InterruptedException {
        assertThat(obstacle(TaskLab.container().addMounts(volume()))).isEmpty();
        assertThat(lab.runtime.list()).isEmpty();
        assertThat(lab.volumes.list()).isEmpty();
    }

    @Test
    void needsTheImagesOfTheServiceAndOfItsHooks() throws InterruptedException {
        assertThat(obstacle(TaskLab.container().setImage("app:1"))).get(STRING).contains("app:1");
        var hooked = TaskLab.container();
        hooked.getHooksBuilder().addPreStartBuilder().setImage("migrate:1");
        assertThat(obstacle(hooked)).get(STRING).contains("migrate:1");
    }

    @Test
    void needsTheSourcesOfMounts(@TempDir Path directory) throws InterruptedException {
        var missing = directory.resolve("missing").toString();
        assertThat(obstacle(TaskLab.container()
                        .addMounts(volume().setType(Mount.Type.BIND).setSource(missing))))
                .get(STRING)
                .contains(missing);
        var driven = volume();
        driven.getVolumeBuilder().getDriverBuilder().setName("nosuch");
        assertThat(obstacle(TaskLab.container().addMounts(driven))).contains("there is no volume plugin nosuch");
    }

    @Test
    void needsWhatTheNodeAndItsRuntimeAllow() throws InterruptedException {
        assertThat(obstacle(TaskLab.container().setPrivileged(true)))
                .get(STRING)
                .contains("privileged");
        lab.runtime.failNext("check", new RuntimeFailure(RuntimeFailure.Kind.INVALID, "unable to find user app"));
        assertThat(obstacle(TaskLab.container())).get(STRING).contains("unable to find user app");
    }
}
