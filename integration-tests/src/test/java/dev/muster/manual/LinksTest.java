package dev.muster.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The links of all Markdown files in the repository work on GitHub. {@link SiteTest} checks those of the built site. */
class LinksTest {

    @Test
    void everyLinkAndAnchorResolves() throws IOException {
        var files = markdownFiles();

        assertThat(files)
                .map(file -> Manual.ROOT.relativize(file).toString())
                .contains("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "deploy/docs/index.md", "proto/docs/tar.md");
        assertThat(Links.broken(Manual.ROOT, files)).isEmpty();
    }

    @Test
    void theOverviewLinksEveryOtherPageOfTheManual() {
        var overview = Manual.DOCS.resolve("index.md");

        assertThat(Links.of(overview))
                .map(Manual.DOCS::resolve)
                .containsAll(Manual.pages().stream()
                        .filter(page -> !page.equals(overview))
                        .toList());
    }

    @Test
    void findsMissingFilesAndAnchors(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("other.md"), """
                # CI/CD & `muster.route`
                ## Limits
                ## Limits
                ```sh
                # comment
                ```
                """);
        var page = Files.writeString(folder.resolve("page.md"), """
                # Title
                [a](other.md#cicd--musterroute) [b](other.md#limits-1) [c](#title) [d](https://example.com/) `[e](code)`
                [`f`](gone.md) [g](other.md#limits-2) [h](other.md#comment) [i
                j](#gone) <img src="gone.png">
                """);

        assertThat(Links.broken(folder, List.of(page)))
                .containsExactly(
                        "page.md: gone.md",
                        "page.md: other.md#limits-2",
                        "page.md: other.md#comment",
                        "page.md: #gone",
                        "page.md: gone.png");
    }

    private static List<Path> markdownFiles() throws IOException {
        var files = new ArrayList<Path>();
        Files.walkFileTree(Manual.ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return !folder.equals(Manual.ROOT)
                                && folder.getFileName().toString().matches("target|node_modules|[.].*")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".md")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
