package dev.muster.packaging.contents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentsTest {
    private final ObjectMapper json = new ObjectMapper();
    private final ObjectNode libraries = json.createObjectNode().put("specVersion", "1.6");

    @TempDir
    private Path root;

    @BeforeEach
    void makeFolder() throws IOException {
        Files.createDirectory(root.resolve("lib"));
        Files.writeString(root.resolve("LICENSE"), "The Apache licence");
    }

    private Path library(String name, String license, Map<String, String> files, String... uses) throws IOException {
        var jar = root.resolve("lib/" + name + ".jar");
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.setComment(name);
            for (var file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
        String checksum = Digests.of(Files.readAllBytes(jar), "sha256").substring("sha256:".length());
        var library = libraries.withArray("components").addObject();
        library.put("name", name).put("bom-ref", "pkg:maven/" + name);
        library.putArray("hashes").addObject().put("content", checksum);
        library.putArray("licenses").addObject().putObject("license").put("id", license);
        var used = libraries
                .withArray("dependencies")
                .addObject()
                .put("ref", "pkg:maven/" + name)
                .putArray("dependsOn");
        List.of(uses).forEach(other -> used.add("pkg:maven/" + other));
        return jar;
    }

    private JsonNode write() throws IOException {
        var list = Files.writeString(root.resolve("bom.json"), libraries.toString());
        ContentsMain.main(new String[] {root.toString(), "muster", "1", list.toString()});
        return json.readTree(root.resolve("sbom.cdx.json").toFile());
    }

    @Test
    void theSbomHasOnlyWhatIsShipped() throws IOException {
        library("a", "Apache-2.0", Map.of(), "b", "left-out");
        library("b", "Apache-2.0", Map.of());
        Files.delete(library("left-out", "Apache-2.0", Map.of()));
        Files.writeString(Files.createDirectory(root.resolve("runtime")).resolve("release"), "JAVA_VERSION=\"25.0.3\"");

        var sbom = write();

        assertThat(sbom.path("components").findValuesAsText("bom-ref"))
                .containsExactly("pkg:maven/a", "pkg:maven/b", "pkg:generic/openjdk@25.0.3");
        assertThat(sbom.at("/dependencies/1/dependsOn").toString()).isEqualTo("[\"pkg:maven/b\"]");
        assertThat(write()).isEqualTo(sbom);
    }

    @Test
    void theSbomHasTheScriptsAndLibrariesInsideJars() throws IOException {
        var files = new HashMap<String, String>();
        for (var name : List.of("dashboard/vendor/VENDOR.md", "dashboard/vendor/codemirror.LICENSE")) {
            try (var file = ClassLoader.getSystemResourceAsStream(name)) {
                files.put(name, new String(file.readAllBytes(), UTF_8));
            }
        }
        files.put("META-INF/maven/a/dashboard/pom.properties", "groupId=a\nartifactId=dashboard\nversion=1");
        files.put("META-INF/maven/b/copied/pom.properties", "groupId=b\nartifactId=copied\nversion=2");
        library("dashboard", "Apache-2.0", files);

        assertThat(write().path("components").findValuesAsText("name"))
                .containsOnlyOnce(
                        "idiomorph",
                        "uplot",
                        "@xterm/xterm",
                        "@xterm/addon-fit",
                        "@codemirror/view",
                        "crelt",
                        "dashboard",
                        "copied");
        assertThat(root.resolve("THIRD-PARTY-NOTICES.txt")).content().contains("contains pkg:maven/b/copied@2\n");
    }

    @Test
    void theNoticesHaveEachTextOnce() throws IOException {
        library("a", "Apache-2.0", Map.of());
        library("b", "MIT", Map.of("META-INF/LICENSE", "B's licence\r\n", "b/LICENSE.class", "code"));
        library("c", "MIT", Map.of("META-INF/LICENSE.txt", "B's licence", "META-INF/NOTICE", "C's notice"));
        library("re2j", "BSD-3-Clause", Map.of());

        write();

        assertThat(root.resolve("THIRD-PARTY-NOTICES.txt"))
                .content()
                .contains("""
                    pkg:maven/a
                        Apache-2.0 [1]
                    pkg:maven/b
                        MIT [2]
                    pkg:maven/c
                        MIT [2] [3]
                    pkg:maven/re2j
                        BSD-3-Clause [4]
                    """)
                .containsOnlyOnce("B's licence")
                .containsSubsequence(
                        "[1]\n\nThe Apache licence", "[3]\n\nC's notice", "[4]\n\nCopyright (c) 2009 The Go Authors");
    }

    @Test
    void refusesAJarThatWasChanged() throws IOException {
        Files.writeString(library("a", "Apache-2.0", Map.of()), "x", StandardOpenOption.APPEND);

        assertThatIllegalStateException().isThrownBy(this::write).withMessageContaining("a.jar differs");
    }

    @Test
    void refusesALibraryWithoutATextOfItsLicence() throws IOException {
        library("a", "MIT", Map.of());

        assertThatIllegalStateException().isThrownBy(this::write).withMessageContaining("add a.txt");
    }
}
