package dev.muster.worker.volume;

import static org.assertj.core.api.Assertions.assertThat;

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
        assertThat(kept.names()).containsExactly("db");

        Files.writeString(root.resolve("empty/_data/file"), "x");
        Files.delete(root.resolve("db/opts.json"));
        assertThat(kept.names()).containsExactly("empty");
    }

    @Test
    void volumesThatAreNotListedTakeNoRoomInTheList() throws IOException {
        for (int i = 0; i < 520; i++) {
            volume("%064x".formatted(i), Map.of(), true, true);
        }
        volume("pgdata", Map.of(), false, true);

        assertThat(new VolumeInventory(root, "boot").names()).containsExactly("pgdata");
    }

    @Test
    void soManyThatManagersWouldRefuseThemAreCutShort() throws IOException {
        for (int i = 0; i < 200; i++) {
            volume("%03d".formatted(i) + "x".repeat(200), Map.of(), false, true);
        }
        assertThat(new VolumeInventory(root, "boot").names()).hasSizeBetween(100, 199);
    }
}
