package dev.muster.worker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.host.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageContentTest {
    @TempDir
    Path volume;

    private final ImageContent content = new ImageContent();
    private Path page;

    @BeforeEach
    void fill() throws IOException {
        page = Files.createDirectories(volume.resolve("_data/site")).resolve("index.html");
        Files.writeString(page, "one");
        content.complete(volume, "image", Instant.MAX);
    }

    /** The kernel's clock for files moves in steps of some milliseconds. */
    private void awaitLaterFileTimes() throws IOException {
        var probe = volume.resolve("probe");
        var first = Files.getLastModifiedTime(Files.writeString(probe, "x"));
        Awaitility.await()
                .until(() ->
                        Files.getLastModifiedTime(Files.writeString(probe, "x")).compareTo(first) > 0);
    }

    @Test
    void readingChangesNothing() throws IOException {
        awaitLaterFileTimes();
        assertThat(page).hasContent("one");

        assertThat(new ImageContent().image(volume)).contains("image");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rewrite", "add", "delete", "rename", "empty"})
    void anyChangeIsData(String change) throws IOException {
        awaitLaterFileTimes();
        var modified = Files.getLastModifiedTime(page);
        switch (change) {
            case "rewrite" -> Files.setLastModifiedTime(Files.writeString(page, "two"), modified);
            case "add" -> Files.createFile(volume.resolve("_data/rows"));
            case "delete" -> Files.delete(page);
            case "rename" -> Files.move(page.getParent(), volume.resolve("_data/other"));
            default -> FileTrees.delete(page.getParent());
        }

        assertThat(content.image(volume)).isEmpty();
        assertThat(content.isUnchanged(volume)).isFalse();
    }

    @Test
    void anInterruptedCopyIsOfNoImageAndNoData() throws IOException {
        content.begin(volume);
        Files.delete(page);

        assertThat(new ImageContent().image(volume)).contains("");
    }

    @Test
    void filesThatChangedAfterTheGivenTimeAreData() throws IOException {
        content.complete(volume, "image", Instant.EPOCH);

        assertThat(content.image(volume)).isEmpty();
    }

    @Test
    void onlyReportsTakeAnEarlierLookAtALargeVolume() throws IOException {
        for (int i = 0; i < 1000; i++) {
            Files.createFile(page.resolveSibling("page" + i));
        }
        content.complete(volume, "image", Instant.MAX);
        assertThat(content.isUnchanged(volume)).isTrue();
        Files.delete(page);

        assertThat(content.isUnchanged(volume)).isTrue();
        assertThat(content.image(volume)).isEmpty();
        assertThat(content.isUnchanged(volume)).isFalse();
    }
}
