package dev.muster.worker.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.TaskFile;
import dev.muster.api.TaskFileRequest;
import dev.muster.worker.secret.InjectedFile;
import dev.muster.worker.secret.SecretMounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Browses the files that this process sees. */
class FileBrowserTest {
    private final FileBrowser browser =
            new FileBrowser((int) ProcessHandle.current().pid());

    @TempDir
    Path folder;

    private List<TaskFile> ask(Path path, int page, boolean download) throws IOException {
        var parts = new ArrayList<TaskFile>();
        browser.answer(
                TaskFileRequest.newBuilder()
                        .setPath(path.toString())
                        .setPage(page)
                        .setDownload(download)
                        .build(),
                parts::add);
        return parts;
    }

    private void assertWithheld(Path path, String why) throws IOException {
        assertThat(ask(path, 1, false))
                .singleElement()
                .matches(file -> !file.hasContent() && file.getWithheld().contains(why));
        assertThatThrownBy(() -> ask(path, 1, true)).hasMessageContaining(why);
    }

    @Test
    void listsInPagesShowsTextAndDownloadsAnything() throws IOException {
        for (int i = 100; i < 200; i++) {
            Files.writeString(folder.resolve("f" + i), "text");
        }
        Files.createSymbolicLink(folder.resolve("link"), Path.of("f100"));
        Files.write(folder.resolve("zeros"), new byte[300_000]);

        assertThat(ask(folder, 2, false).getFirst().getEntriesList())
                .map(entry -> entry.getName() + ">" + entry.getLinkTarget())
                .containsExactly("link>f100", "zeros>");
        assertThat(ask(folder.resolve("link"), 1, false).getFirst().getContent().toStringUtf8())
                .isEqualTo("text");
        assertThat(ask(folder.resolve("zeros"), 1, false).getFirst().hasContent())
                .isFalse();
        assertThat(ask(folder.resolve("zeros"), 1, true).stream()
                        .mapToInt(part -> part.getContent().size())
                        .sum())
                .isEqualTo(300_000);
    }

    @Test
    void opensNoPipeAndNoFileOfTheKernel() throws Exception {
        assertThat(new ProcessBuilder("mkfifo", folder.resolve("pipe").toString())
                        .start()
                        .waitFor())
                .isZero();

        assertWithheld(folder.resolve("pipe"), "a pipe");
        assertWithheld(Path.of("/proc/self/status"), "kernel");
    }

    @Test
    @Tag("kernel")
    void givesNoSecretByAnyName() throws IOException {
        var secrets = SecretMounts.open(folder.resolve("secrets"));
        try {
            Path secret = secrets.mount(
                            "t1",
                            List.of(new InjectedFile("/run/secrets/a", ByteString.copyFromUtf8("word"), 0, 0, 0444)))
                    .getFirst();

            assertWithheld(secret, "secret");
            assertWithheld(Files.createSymbolicLink(folder.resolve("link"), secret), "secret");
        } finally {
            secrets.unmount("t1");
        }
    }
}
