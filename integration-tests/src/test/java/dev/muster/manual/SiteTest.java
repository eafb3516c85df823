package dev.muster.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.cluster.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds the manual with MkDocs, and checks the HTML. */
@Tag("group.guide")
class SiteTest {

    private static final Path MKDOCS = Path.of("/usr/bin/mkdocs");
    private static final Path CONFIGURATION = Manual.ROOT.resolve("deploy/mkdocs.yml");

    private static Path site;

    @BeforeAll
    static void buildTheManual(@TempDir Path folder) {
        site = folder;
        if (Files.isExecutable(MKDOCS)) {
            build(CONFIGURATION, site).ok();
        }
    }

    @BeforeEach
    void requireMkDocs() {
        assumeTrue(Files.isExecutable(MKDOCS), "mkdocs is not installed: deploy/host-setup.sh --tests installs it");
    }

    @Test
    void everyPageIsInTheNavigation() {
        // This page has the navigation and no other links to pages.
        var navigation = Links.of(site.resolve("404.html"));

        assertThat(Manual.pages())
                .map(page -> "/" + site.relativize(html(page)))
                .isNotEmpty()
                .isSubsetOf(navigation);
    }

    @Test
    void everyLinkAndAnchorResolves() {
        assertThat(brokenLinks(site)).isEmpty();
    }

    @Test
    void thePagesLoadNothingFromOtherHosts() {
        var resource =
                Pattern.compile("<(?!a )\\w+ [^>]*\\b(?:href|src)=\"([^\"]*)|(?:url\\(|@import )[\"']?([^)\"']*)");
        var files = new ArrayList<>(Manual.files(site, ".html"));
        files.addAll(Manual.files(site, ".css"));

        assertThat(files.stream()
                        .flatMap(file -> resource.matcher(Manual.read(file)).results())
                        .map(found -> found.group(found.group(1) == null ? 2 : 1))
                        .filter(address -> !address.startsWith("data:")))
                .contains("search/main.js")
                .noneMatch(Links.OTHER_HOST.asPredicate());
    }

    @Test
    void everyTableAndCodeBlockIsRenderedAsOne() {
        assertThat(Manual.pages())
                .flatMap(page -> wronglyRendered(page, html(page)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"backup, backups.html", "canary, canaries.html", "certificate, routes.html"})
    void theSearchIndexHasUsualWordsInTheHeadingsOfTheirPages(String word, String page) throws IOException {
        var sections = new ObjectMapper()
                .readTree(site.resolve("search/search_index.json").toFile())
                .path("docs");

        assertThat(sections)
                .filteredOn(section ->
                        section.path("title").asText().toLowerCase(Locale.ROOT).contains(word))
                .map(section -> section.path("location").asText())
                .anyMatch(location -> location.startsWith(page));
    }

    @Test
    void aLinkToAMissingPageFailsTheBuild(@TempDir Path folder) throws IOException {
        var run = buildOnePage(folder, "[a](gone.md)\n");

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.out() + run.err()).contains("gone.md");
    }

    @Test
    void findsTheMistakesThatMkDocsAccepts(@TempDir Path folder) throws IOException {
        buildOnePage(folder, """
                # Title

                [a](#title) [b](#gone) <img src="gone.png">
                | a table | without a blank line before it |
                |---|---|

                - A block in a list:

                    ```sh
                    muster version
                    ```
                """).ok();

        assertThat(brokenLinks(folder.resolve("site"))).containsExactly("index.html: #gone", "index.html: gone.png");
        assertThat(wronglyRendered(folder.resolve("docs/index.md"), folder.resolve("site/index.html")))
                .containsExactly("index.md: 0 of 1 table rows", "index.md: 0 of 1 code blocks");
    }

    private static Run buildOnePage(Path folder, String page) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("docs")).resolve("index.md"), page);
        Files.createSymbolicLink(folder.resolve("lib"), CONFIGURATION.resolveSibling("lib"));
        var configuration =
                Files.writeString(folder.resolve("mkdocs.yml"), "INHERIT: " + CONFIGURATION + "\nnav: [index.md]\n");
        return build(configuration, folder.resolve("site"));
    }

    private static Run build(Path configuration, Path target) {
        return Run.command(
                Duration.ofMinutes(3),
                List.of(MKDOCS.toString(), "build", "-f", configuration.toString(), "-d", target.toString()));
    }

    private static Path html(Path page) {
        return site.resolve(Manual.DOCS.relativize(page).toString().replaceFirst("md$", "html"));
    }

    private static List<String> brokenLinks(Path root) {
        return Links.broken(root, Manual.files(root, ".html"));
    }

    private static List<String> wronglyRendered(Path page, Path rendered) {
        var markdown = Manual.read(page);
        var html = Manual.read(rendered).replaceAll("(?s)\\A.*?role=\"main\"|<footer.*", "");
        var problems = new ArrayList<String>();
        long rows = count("(?m)^ *\\|(?![-|: ]+$)", markdown.replaceAll("(?ms)^ *```.*?^ *```$", ""));
        if (count("<tr>", html) != rows) {
            problems.add(count("<tr>", html) + " of " + rows + " table rows");
        }
        int blocks = CodeBlock.of(markdown).size();
        if (count("<pre>", html) != blocks) {
            problems.add(count("<pre>", html) + " of " + blocks + " code blocks");
        }
        if (count("<td.*\\\\\\|", html) > 0) {
            problems.add("a table shows the backslash before a |");
        }
        return problems.stream()
                .map(problem -> page.getFileName() + ": " + problem)
                .toList();
    }

    private static long count(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().count();
    }
}
