package dev.muster.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagerFilesTest {
    @Test
    void theSavedStatesOfEachClusterAreKeptOutsideTheManagersDirectory(@TempDir Path data) throws IOException {
        assertThat(ManagerFiles.keepSavedStates(data)).isEmpty();
        var saved = Files.createDirectories(data.resolve("manager/saved"));
        var kept = data.resolve("saved-states");

        for (var name : List.of("first", "second")) {
            Files.writeString(saved.resolve(name), name);
            assertThat(ManagerFiles.keepSavedStates(data)).contains(kept);
        }

        assertThat(saved).isEmptyDirectory();
        assertThat(kept.resolve("first")).hasContent("first");
        assertThat(kept.resolve("second")).hasContent("second");
    }
}
