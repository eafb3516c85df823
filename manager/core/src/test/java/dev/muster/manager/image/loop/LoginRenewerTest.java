package dev.muster.manager.image.loop;

import static dev.muster.manager.image.registry.FakeRegistries.auth;
import static dev.muster.manager.image.registry.LoginCluster.helper;
import static dev.muster.manager.image.registry.LoginCluster.password;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.manager.image.registry.FakeRegistries;
import dev.muster.manager.image.registry.LoginCheck;
import dev.muster.manager.image.registry.LoginCluster;
import dev.muster.manager.loop.SteppedJob;
import dev.muster.manager.state.ChangeSetBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoginRenewerTest {
    private final LoginCluster cluster = new LoginCluster();
    private final FakeRegistries registries = cluster.registries;
    private final SteppedJob renewer = new SteppedJob(
            new LoginRenewer(cluster.log.states(), cluster.log, new LoginCheck(registries, () -> cluster.now)),
            cluster.log.states(),
            () -> cluster.now);

    /** The seconds from now at which the renewer writes to the state. */
    private List<Integer> writes(int seconds, Runnable eachSecond) {
        var writes = new ArrayList<Integer>();
        for (int second = 1; second <= seconds; second++) {
            cluster.now = cluster.now.plusSeconds(1);
            eachSecond.run();
            long version = cluster.state().version();
            renewer.runDue();
            if (cluster.state().version() != version) {
                writes.add(second);
            }
        }
        return writes;
    }

    private List<Integer> writes(int seconds) {
        return writes(seconds, () -> {});
    }

    private void reject(Service service, Code code) {
        var task = Task.newBuilder()
                .setId("t" + cluster.now.getEpochSecond())
                .setServiceId(service.getId())
                .setRevision(service.getRevision())
                .setSlot(1)
                .setDesiredState(TaskState.TASK_SHUTDOWN);
        Explained.of(code, "refused")
                .into(task.getStatusBuilder())
                .setState(TaskState.TASK_REJECTED)
                .setAppliedAt(Timestamps.of(cluster.now));
        assertThat(cluster.log
                        .propose(new ChangeSetBuilder(cluster.now, "test")
                                .create(task.build())
                                .build())
                        .accepted())
                .isTrue();
    }

    @Test
    void runsAHelperAtOnceAndThenEveryThirtyMinutes() {
        long serial = cluster.login(helper()).getSerial();
        registries.helperGives = "next";
        registries.passwords.put("r.example", "next");

        assertThat(writes(3700)).containsExactly(1, 1801, 3601);
        assertThat(cluster.stored().getAuth()).isEqualTo(auth("r.example", "next"));
        assertThat(cluster.stored().getSerial()).isEqualTo(serial);
    }

    @Test
    void aHelperThatFailsIsRetriedWithGrowingPausesAndTheCredentialsStay() {
        cluster.login(helper());
        registries.helperGives = "";

        assertThat(writes(1000)).containsExactly(1, 6, 16, 36, 76, 156, 316, 616, 916);
        assertThat(cluster.stored().getStatus().getError()).isEqualTo("the helper failed");
        assertThat(cluster.stored().getAuth()).isEqualTo(auth("r.example", "right"));

        registries.helperGives = "right";
        assertThat(writes(1000)).containsExactly(216);
        assertThat(cluster.stored().getStatus().getError()).isEmpty();
    }

    @Test
    void refusalsOfTasksLeadToChecksWithGrowingPauses() {
        cluster.login(password("r.example", "right"));
        var service = cluster.create("web", "r.example/app", "").getService();
        var accepted = cluster.stored().getStatus().getSucceededAt();
        registries.passwords.put("r.example", "changed");

        assertThat(writes(100, () -> reject(service, Code.COMMAND_NOT_FOUND))).isEmpty();
        assertThat(writes(100, () -> reject(service, Code.LOGIN_REFUSED))).containsExactly(1, 6, 16, 36, 76);
        assertThat(writes(1000)).containsExactly(56);
        assertThat(cluster.stored().getStatus().getError()).contains("refused");
        assertThat(cluster.stored().getStatus().getSucceededAt()).isEqualTo(accepted);
    }

    @Test
    void aRefusalOnAManagerRenewsTheLogin() {
        cluster.login(helper());
        assertThat(writes(60)).containsExactly(1);
        registries.helperGives = "next";
        registries.passwords.put("r.example", "next");

        cluster.create("web", "r.example/app", "");

        assertThat(writes(60)).containsExactly(1);
        assertThat(cluster.stored().getAuth()).isEqualTo(auth("r.example", "next"));
    }

    @Test
    void aCheckDoesNotOverwriteALoginThatWasReplacedMeanwhile() {
        cluster.login(helper());
        registries.duringCheck =
                () -> cluster.login(password("r.example", "typed").setNoCheck(true));

        writes(1);

        assertThat(cluster.stored().getAuth()).isEqualTo(auth("r.example", "typed"));
    }
}
