package dev.muster.worker.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldPathTest {

    @TempDir
    Path temporary;

    private Path root;

    @BeforeEach
    void fill() throws IOException {
        root = Files.createDirectories(temporary.resolve("root"));
        Files.writeString(temporary.resolve("name"), "outside");
        Files.createDirectories(root.resolve("etc"));
        Files.writeString(root.resolve("name"), "inside");
        Files.writeString(root.resolve("etc/name"), "below");
    }

    private void link(String name, String target) throws IOException {
        Files.createSymbolicLink(root.resolve(name), Path.of(target));
    }

    private static Optional<String> text(Optional<HeldPath> found) throws IOException {
        if (found.isEmpty()) {
            return Optional.empty();
        }
        try (var held = found.get()) {
            return Optional.of(Files.readString(held.path()));
        }
    }

    @Test
    void linksInARootEndWhereAContainersWouldEnd() throws IOException {
        link("absolute", "/name");
        link("up", "../../../name");
        link("first", "etc/second");
        link("etc/second", "../../../../name");
        link("directory", "/etc");
        for (String path : new String[] {"/absolute", "up", "/first", "/../name", "etc/../../name"}) {
            assertThat(text(HeldPath.inRoot(root, path))).as(path).contains("inside");
        }
        assertThat(text(HeldPath.inRoot(root, "/directory/name"))).contains("below");
    }

    @Test
    void aMissingPathIsEmpty() throws IOException {
        link("nowhere", "/" + temporary.getFileName() + "/name");
        for (String path : new String[] {"/missing", "/missing/name", "/name/below", "/nowhere"}) {
            assertThat(HeldPath.inRoot(root, path)).as(path).isEmpty();
        }
        assertThat(HeldPath.beneath(root, "missing")).isEmpty();
    }

    @Test
    void linksInARootLeadToNoOpenFileOfThisProcess() throws IOException {
        try (var outside = HeldPath.inRoot(temporary, "name").orElseThrow()) {
            link("magic", outside.path().toString());
            assertThat(HeldPath.inRoot(root, "magic")).isEmpty();
        }
        assertThatThrownBy(() -> HeldPath.inRoot(Path.of("/proc"), "/self/root/etc"))
                .isInstanceOf(MountFailure.class);
    }

    @Test
    void linksBelowADirectoryMustNotLeadOut() throws IOException {
        link("good", "etc/../name");
        link("up", "../name");
        link("absolute", root.resolve("name").toString());
        link("twice", "up");
        assertThat(text(HeldPath.beneath(root, "good"))).contains("inside");
        for (String path : new String[] {"up", "absolute", "twice", "../name", "/name"}) {
            assertThatThrownBy(() -> HeldPath.beneath(root, path))
                    .as(path)
                    .isInstanceOf(MountFailure.class)
                    .hasMessageContaining("'" + path + "' points outside " + root);
        }
    }

    @Test
    void linksInARingAreRefused() throws IOException {
        link("ring", "/ring");
        assertThatThrownBy(() -> HeldPath.inRoot(root, "/ring"))
                .isInstanceOf(MountFailure.class)
                .hasMessageContaining("'/ring'");
    }

    @Test
    void keepsItsFileWhenAnotherTakesTheName() throws IOException {
        try (var held = HeldPath.beneath(root, "etc").orElseThrow()) {
            Files.move(root.resolve("etc"), root.resolve("old"));
            link("etc", temporary.toString());
            assertThat(held.path().resolve("name")).hasContent("below");
            assertThat(Files.isDirectory(held.path())).isTrue();
        }
    }

    @Test
    void theDirectoryItselfCanBeHeld() throws IOException {
        for (String path : new String[] {"", ".", "/"}) {
            try (var held = HeldPath.inRoot(root, path).orElseThrow()) {
                assertThat(held.path().resolve("name")).hasContent("inside");
            }
        }
    }
}
