package dev.muster.worker.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.ReportedVolume;
import dev.muster.api.ReportedVolume.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeInventoryTest {
    @TempDir
    private Path root;

    private void volume(String name, Map<String, String> options, boolean anonymous, boolean content)
            throws IOException {
        var directory = Files.createDirectories(root.resolve(name));
        var data = Files.createDirectories(directory.resolve("_data"));
        if (content) {
            Files.writeString(data.resolve("file"), "x");
        }
        VolumeFile.write(directory, new Volume(name, options, Map.of(), Instant.EPOCH, anonymous, data, Volume.DRIVER));
    }

    @Test
    void listsVolumesWhoseContentIsOnlyOnThisHost() throws IOException {
        volume("db", Map.of(), false, true);
        volume("empty", Map.of(), false, false);
        volume("unnamed", Map.of(), true, true);
        volume("share", Map.of("type", "nfs", "device", "nas:/x"), false, true);
        Files.createDirectories(root.resolve("half"));
        var kept = new VolumeInventory(root, "boot");
        assertThat(kept.all().values())
                .extracting(ReportedVolume::getName, ReportedVolume::getContent)
                .containsExactly(tuple("db", Content.FILLED), tuple("empty", Content.EMPTY));

        Files.writeString(root.resolve("empty/_data/file"), "x");
        Files.delete(root.resolve("db/opts.json"));
        assertThat(kept.all().values())
                .extracting(ReportedVolume::getName, ReportedVolume::getContent)
                .containsExactly(tuple("empty", Content.FILLED));
    }
}
