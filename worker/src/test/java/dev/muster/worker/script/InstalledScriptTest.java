package dev.muster.worker.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledScriptTest {
    @TempDir
    private Path directory;

    @Test
    void doesNotRewriteAnIntactScript() throws IOException {
        Path file = directory.resolve("a.sh");
        assertThat(InstalledScript.of(file, "one").require()).isExecutable().hasContent("one");
        var before = FileTime.fromMillis(1000);
        Files.setLastModifiedTime(file, before);

        InstalledScript.of(file, "one");
        assertThat(Files.getLastModifiedTime(file)).isEqualTo(before);
        InstalledScript.of(file, "two");
        assertThat(file).hasContent("two");
        assertThat(directory).isDirectoryNotContaining("glob:**.new");
    }

    @Test
    void whereItCannotBeWrittenTheOldOneServes() throws IOException {
        Path file = InstalledScript.of(directory.resolve("a.sh"), "one").require();
        // Stands for a full disk: nothing can be written beside it.
        Files.createDirectories(directory.resolve("a.sh.new/x"));
        assertThat(InstalledScript.of(file, "two").require()).hasContent("one");
    }

    @Test
    void withoutAnyItIsTriedAgainWhenItIsNeeded() throws IOException {
        Path blocked = directory.resolve("a.sh.new/x");
        Files.createDirectories(blocked);
        var script = InstalledScript.of(directory.resolve("a.sh"), "one");
        assertThatThrownBy(script::require).isInstanceOf(IOException.class);

        Files.delete(blocked);
        Files.delete(blocked.getParent());
        assertThat(script.require()).hasContent("one");
    }
}
