package dev.muster.worker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ReportedVolume.Content;
import dev.muster.worker.event.HostEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptVolumesTest {
    private static final String ANONYMOUS = "0123456789abcdef";
    private static final String NAME = "db_data";

    @TempDir
    Path root;

    private Instant now = Instant.EPOCH;
    private LocalVolumes volumes;

    @BeforeEach
    void restart() {
        volumes = LocalVolumes.open(root, () -> now, new HostEvents());
    }

    private Path use(String user, String name) {
        var request = new VolumeRequest(name, "", Map.of(), Map.of(), name.equals(ANONYMOUS));
        return volumes.use(user, request, VolumeFiller.none()).mountpoint();
    }

    private String takeOver() {
        return volumes.kept().takeOver(ANONYMOUS, NAME, Instant.MIN);
    }

    private void keptWithData() throws IOException {
        Files.writeString(use("task", NAME).resolve("rows"), "1");
        volumes.kept().used(NAME, true);
        volumes.release("task", true);
    }

    private void answerAfter(Duration time, boolean needed) {
        now = now.plus(time);
        volumes.kept().answered(NAME, needed);
    }

    @Test
    void anAnonymousVolumeGetsTheNameWhileItsTaskWritesAndOutlastsTheTask() throws IOException {
        try (var open = Files.newBufferedWriter(use("task", ANONYMOUS).resolve("rows"))) {
            assertThat(takeOver()).isEqualTo(NAME);
            open.write("later");
        }
        assertThat(volumes.users(NAME)).containsExactly("task");

        volumes.release("task", true);

        assertThat(volumes.list()).extracting(Volume::name).containsExactly(NAME);
        assertThat(volumes.content(NAME).resolve("rows")).hasContent("later");
        assertThat(volumes.inventory().look(NAME).getContent()).isEqualTo(Content.FILLED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTakeoverIsFinishedAfterARestart(boolean renamed) throws IOException {
        Files.writeString(use("task", ANONYMOUS).resolve("rows"), "1");
        takeOver();
        if (!renamed) {
            Files.move(root.resolve(NAME), root.resolve(ANONYMOUS));
        }
        restart();

        assertThat(takeOver()).isEqualTo(NAME);
        assertThat(volumes.list()).extracting(Volume::name).containsExactly(NAME);
        assertThat(volumes.content(NAME).resolve("rows")).hasContent("1");
        assertThat(volumes.kept().needsFiles(NAME, "image")).isFalse();
    }

    @Test
    void aTakeoverLeavesAVolumeThatHasTheNameAlready() throws IOException {
        keptWithData();
        Files.writeString(use("next", ANONYMOUS).resolve("rows"), "2");

        var name = takeOver();

        assertThat(takeOver()).isEqualTo(name);
        assertThat(volumes.content(name).resolve("rows")).hasContent("2");
        assertThat(volumes.content(NAME).resolve("rows")).hasContent("1");
    }

    @Test
    void filesThatAreOlderThanTheContainerAreNoData() throws IOException {
        Files.writeString(use("task", ANONYMOUS).resolve("index.html"), "1");

        volumes.kept().takeOver(ANONYMOUS, NAME, Instant.MAX);

        assertThat(volumes.kept().needsFiles(NAME, "image")).isTrue();
        assertThat(volumes.inventory().look(NAME).getContent()).isEqualTo(Content.EMPTY);
    }

    @Test
    void anotherImageReplacesTheFilesUntilATaskHasWritten() throws IOException {
        var content = use("task", NAME);
        Files.writeString(content.resolve("old.html"), "1");
        volumes.kept().filled(NAME, "one");
        assertThat(volumes.kept().needsFiles(NAME, "one")).isFalse();
        assertThat(volumes.kept().needsFiles(NAME, "two")).isTrue();

        volumes.kept().fill(NAME, VolumeFiller.none());
        volumes.kept().filled(NAME, "two");
        assertThat(content).isEmptyDirectory();

        Files.writeString(content.resolve("rows"), "1");
        assertThat(volumes.kept().needsFiles(NAME, "three")).isFalse();
    }

    @Test
    void oneWithoutDataGoesWithItsLastTask() throws IOException {
        Files.writeString(use("task", NAME).resolve("index.html"), "1");
        volumes.kept().used(NAME, true);
        volumes.kept().filled(NAME, "one");

        volumes.release("task", true);

        assertThat(volumes.list()).isEmpty();
    }

    @Test
    void itIsDeletedWhenNothingHasNeededItForAWeek() throws IOException {
        keptWithData();
        answerAfter(Duration.ofDays(30), false);
        restart();

        answerAfter(Duration.ofDays(7).minusSeconds(1), false);
        assertThat(volumes.kept().unused(List.of(NAME))).containsExactly(NAME);

        answerAfter(Duration.ofSeconds(1), false);
        assertThat(volumes.list()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWeekBeginsAgainIfItIsNeededOrUsed(boolean used) throws IOException {
        keptWithData();
        answerAfter(Duration.ZERO, false);
        if (used) {
            keptWithData();
        } else {
            answerAfter(Duration.ofDays(6), true);
        }

        answerAfter(Duration.ofDays(8), false);

        assertThat(volumes.inspect(NAME)).isPresent();
    }

    @Test
    void oneThatIsMountedByItsNameStaysForGood() throws IOException {
        keptWithData();
        answerAfter(Duration.ZERO, false);

        volumes.kept().used(NAME, false);
        answerAfter(Duration.ofDays(8), false);

        assertThat(volumes.kept().unused(List.of(NAME))).isEmpty();
        assertThat(volumes.inspect(NAME)).isPresent();
    }
}
