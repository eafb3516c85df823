package dev.muster.manager.assembly.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.Actor;
import dev.muster.api.BackupTarget;
import dev.muster.api.Cluster;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.SavedState;
import dev.muster.api.Timestamps;
import dev.muster.api.UnconfirmedRestore;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.backup.TargetAddress;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.state.write.CurrentActor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One manager's saves, over a log in memory. A file has the version of its state as text. */
class StateSavesTest {
    private final ControlFixture cluster = new ControlFixture();
    private final List<String> sent = new ArrayList<>();
    private long freeBytes = Long.MAX_VALUE;
    private boolean away;
    private int prunings;
    private Optional<String> lacking = Optional.empty();
    private Optional<Instant> otherWriterAt = Optional.empty();
    private boolean leads = true;
    private Runnable whileWriting = () -> {};
    private Path directory;
    private SavedStates files;
    private StateSaves saves;

    @BeforeEach
    void start(@TempDir Path manager) {
        directory = manager.resolve("saved");
        files = new SavedStates(
                manager,
                cluster::state,
                (to, state) -> {
                    whileWriting.run();
                    to.write(Long.toString(state.version()).getBytes(StandardCharsets.UTF_8));
                },
                () -> freeBytes);
        restart();
    }

    private void restart() {
        saves = new StateSaves(
                files,
                cluster.control.stateRecords(),
                (repository, file, state, _, _, prune) -> {
                    prunings += prune ? 1 : 0;
                    assertThat(file).isNotEmptyFile();
                    sent.add(repository.getAddress() + " "
                            + state.cluster().orElseThrow().getId());
                    if (away) {
                        throw ControlFailure.precondition("away");
                    }
                    return new StateSaves.Sent(lacking, otherWriterAt);
                },
                ControlFixture.MANAGER,
                "m1",
                () -> cluster.now);
    }

    private Cluster stored() {
        return cluster.state().cluster().orElseThrow();
    }

    private void change(UnaryOperator<Cluster.Builder> change) {
        cluster.change(
                changes -> changes.update(change.apply(stored().toBuilder()).build()));
    }

    private void setTarget() {
        change(one -> one.setBackupTarget(BackupTarget.newBuilder()
                .setSetAt(Timestamps.of(cluster.now.plusMillis(1)))
                .setState(new TargetAddress("/b").state("p", Map.of()))));
    }

    @Test
    void aRestoredClusterSendsNothingUntilItIsConfirmed() {
        setTarget();
        change(one -> one.setUnconfirmedRestore(UnconfirmedRestore.getDefaultInstance()));
        after(400);
        assertThat(saves.send()).get().asString().endsWith("muster swarm confirm");
        assertThat(sent).isEmpty();

        change(Cluster.Builder::clearUnconfirmedRestore);
        after(1);
        assertThat(sent).hasSize(1);
    }

    @Test
    void theStatusFailsWhileASecondClusterWritesToTheTarget() {
        setTarget();
        otherWriterAt = Optional.of(cluster.now);
        assertThat(saves.send()).isEmpty();
        assertThat(cluster.control
                        .status()
                        .get(GetHealthRequest.getDefaultInstance())
                        .getProblemsList())
                .anyMatch(problem ->
                        Problems.isFailing(problem) && problem.getText().contains("second cluster"));

        otherWriterAt = Optional.empty();
        assertThat(saves.send()).isEmpty();
        assertThat(stored().getBackupTarget().hasOtherWriterAt()).isFalse();
    }

    private void lock(String key) {
        change(one -> one.setUnlockKey(ByteString.copyFromUtf8(key)));
    }

    private void after(int minutes) {
        cluster.now = cluster.now.plus(Duration.ofMinutes(minutes));
        saves.pass(cluster.state(), leads);
    }

    private List<String> times() {
        return Stream.of(directory.toFile().list())
                .sorted()
                .map(name -> name.substring(6, 13))
                .toList();
    }

    @Test
    void savesAMinuteAfterTheFirstStartThenEverySixHoursAndKeepsFive() {
        after(0);
        assertThat(directory).doesNotExist();
        after(1);
        int proposals = cluster.proposals();
        restart();
        after(359);
        assertThat(times()).containsExactly("01T0001");
        assertThat(cluster.proposals()).isEqualTo(proposals);
        after(1);
        IntStream.range(0, 4).forEach(_ -> after(360));
        assertThat(times()).containsExactly("01T0601", "01T1201", "01T1801", "02T0001", "02T0601");
        assertThat(stored().getSavedStatesMap())
                .isEqualTo(Map.of(
                        ControlFixture.MANAGER,
                        SavedState.newBuilder()
                                .setManager("m1")
                                .setAt(Timestamps.of(cluster.now))
                                .build()));
    }

    @Test
    void aNearlyFullDiskKeepsItsOldFilesAndIsTriedAgain() {
        after(1);
        freeBytes = SavedStates.RESERVE_BYTES;
        after(360);
        var record = stored().getSavedStatesOrThrow(ControlFixture.MANAGER);
        assertThat(record.getFailure().getMessage()).startsWith("the disk is too full");
        assertThat(record.getAt()).isEqualTo(Timestamps.of(ControlFixture.NOW.plusSeconds(60)));
        freeBytes = Long.MAX_VALUE;
        after(4);
        assertThat(times()).containsExactly("01T0001");
        after(1);
        assertThat(times()).containsExactly("01T0001", "01T0606");
        assertThat(stored().getSavedStatesOrThrow(ControlFixture.MANAGER).hasFailure())
                .isFalse();
    }

    @Test
    void onlyTheLeaderSendsAtOnceToANewTargetAndThenAfterEachSave() {
        setTarget();
        leads = false;
        after(0);
        assertThat(sent).isEmpty();
        leads = true;
        after(0);
        after(359);
        assertThat(sent).containsExactly("/b/state c1");
        after(1);
        assertThat(sent).hasSize(2);
        assertThat(times()).containsExactly("01T0000", "01T0600");
    }

    @Test
    void eachChangeByAUserIsSentWithinAMinuteAndPruningKeepsUp() {
        setTarget();
        after(1);
        after(5);
        assertThat(sent).hasSize(1);

        for (int number = 1; number <= 20; number++) {
            var name = "secret" + number;
            CurrentActor.as(Actor.newBuilder().setName("ann").build(), () -> cluster.secret(name));
            after(0);
            assertThat(sent).hasSize(number);
            after(1);
            assertThat(sent).hasSize(number + 1);
        }
        after(5);

        assertThat(sent).hasSize(21);
        assertThat(prunings).isEqualTo(3);
    }

    @Test
    void aFailureToSendIsRecordedAndTriedAgainAfterFiveMinutes() {
        assertThat(saves.send()).get().asString().startsWith("the cluster has no backup target");
        setTarget();
        away = true;
        after(1);
        after(4);
        assertThat(stored().getBackupTarget().getStateFailure().getMessage()).isEqualTo("away");
        away = false;
        after(1);
        assertThat(sent).hasSize(2);
        assertThat(stored().getBackupTarget().hasStateFailure()).isFalse();
        assertThat(stored().getBackupTarget().getStateSentAt()).isEqualTo(Timestamps.of(cluster.now));
    }

    @Test
    void aProblemIsAsOldAsTheFirstFailureInARow() {
        setTarget();
        away = true;
        after(1);
        var first = Timestamps.of(cluster.now);
        after(6);
        after(6);

        assertThat(stored().getBackupTarget().getStateFailure().getAt()).isEqualTo(Timestamps.of(cluster.now));
        assertThat(Health.NONE
                        .next(cluster.state(), UsageView.NOTHING, cluster.now)
                        .problems(Topic.SENT_STATE, stored().getId()))
                .map(HealthProblem::getSince)
                .containsExactly(first);
    }

    @Test
    void aStateWithoutItsImagesIsAFailureThatIsTriedAgainLessAndLessOften() {
        setTarget();
        lacking = Optional.of("not app:1");
        IntStream.range(0, 60).forEach(_ -> after(5));

        assertThat(sent).hasSize(3);
        assertThat(saves.send()).contains("the backup is incomplete: not app:1");
        assertThat(stored().getBackupTarget().hasStateSentAt()).isFalse();
        assertThat(stored().getBackupTarget().hasStateFailure()).isTrue();

        lacking = Optional.empty();
        after(65);
        assertThat(stored().getBackupTarget().hasStateFailure()).isFalse();
    }

    @Test
    void aNewUnlockKeyReplacesAllFilesAndTheCopyAtTheTarget() throws IOException {
        setTarget();
        after(1);
        lock("first");
        var replayed = cluster.state();
        files.follow(replayed);
        assertThat(times()).isEmpty();
        after(1);
        lock("second");
        after(1);
        files.follow(replayed);
        assertThat(times()).containsExactly("01T0003");
        assertThat(sent).hasSize(3);
    }

    @Test
    void aFileThatIsWrittenWhileManagersAreLockedDoesNotStay() {
        whileWriting = () -> lock("key");
        after(1);
        assertThat(times()).isEmpty();
    }
}
