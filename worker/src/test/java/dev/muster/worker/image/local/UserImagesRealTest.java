package dev.muster.worker.image.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.TestImage;
import dev.muster.worker.image.TestRegistry;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.containerd.RealContainerd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users do with images, in a private containerd and with Debian's registry. */
@Tag("kernel")
class UserImagesRealTest {

    @TempDir
    static Path temporary;

    private static RealContainerd containerd;
    private static TestRegistry registry;
    private static ContainerdImages images;
    private static UserImages hand;

    /** Names of images that containers have. */
    private static final Set<String> IN_USE = Collections.synchronizedSet(new TreeSet<>());

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        RealContainerd.require();
        containerd = RealContainerd.start();
        registry = TestRegistry.start(temporary);
        images = containerd.images(registry.hostsDirectory());
        hand = images.forUsers(temporary.resolve("uploads"), () -> IN_USE);
    }

    @AfterAll
    static void stop() throws IOException {
        if (containerd != null) {
            images.close();
            registry.close();
            containerd.close();
        }
    }

    private static Path layout(String name) throws IOException {
        TestImage image = TestImage.small(Files.createDirectories(temporary.resolve("work-" + name)));
        image.config().putObject("Labels").put("name", name);
        return image.write("layout");
    }

    private static ImageReference pushed(String name) throws IOException, InterruptedException {
        return registry.push(layout(name), "team/" + name + ":1");
    }

    private static Path saved(String... names) throws IOException, InterruptedException {
        Path file = Files.createTempFile(temporary, "saved", ".tar");
        try (ImageArchive archive = hand.save(List.of(names));
                OutputStream out = Files.newOutputStream(file)) {
            archive.writeTo(out);
        }
        return file;
    }

    private static List<String> load(Path file) throws IOException, InterruptedException {
        try (InputStream in = Files.newInputStream(file)) {
            return hand.load(in, PullProgress.ignored());
        }
    }

    @Test
    void aSavedImageLoadsWithoutItsRegistry() throws Exception {
        Path work = Files.createDirectories(temporary.resolve("work-moved"));
        ImageReference ref = registry.push(TestImage.busybox(work).write("layout"), "team/moved:1");
        assertThat(hand.pull(ref, Architectures.ofThisMachine(), registry.auth(), PullProgress.ignored())
                        .downloaded())
                .isTrue();
        assertThat(hand.pull(ref, "", registry.auth(), PullProgress.ignored()).downloaded())
                .isFalse();
        hand.tag(ref.familiar(), ImageReference.parse("moved:2"));
        UserImage before = hand.find("moved:2");
        registry.stop();
        try {
            Path archive = saved("moved", ref.familiar());

            var removed = hand.remove(before.digest(), true);

            assertThat(removed.deleted()).containsExactly(before.digest());
            assertThatThrownBy(() -> hand.find("moved:2")).hasMessage("No such image: moved:2");
            assertThat(load(archive)).containsExactlyInAnyOrder("moved:2", ref.familiar());
            assertThat(hand.find("moved:2")).isEqualTo(before);
            assertThat(images.ensure(
                                    ImageReference.parse("moved:2").withDigest(before.digest()),
                                    "",
                                    PullProgress.ignored())
                            .digest())
                    .isEqualTo(before.digest());
        } finally {
            registry.restart();
        }
    }

    @Test
    void anImageOfAServiceGetsItsLayersBackForAnArchive() throws Exception {
        try (TestRegistry open = TestRegistry.startPlain(temporary.resolve("open"))) {
            ImageReference ref = open.push(layout("lean"), "lean:1");
            ImageHandle handle = images.ensure(ref, open.auth(), PullProgress.ignored());
            ImageReference litter = pushed("litter");
            images.ensure(litter, registry.auth(), PullProgress.ignored());
            // The collection also removes everything else that nothing refers to.
            assertThat(images.collector().collect(Set.of(handle.name()), Duration.ZERO))
                    .contains(litter.toString());

            assertThatThrownBy(() -> hand.save(List.of(ref.toString())))
                    .as("it has a password")
                    .hasMessageContaining("`muster pull`, which keeps the layers");
            hand.pull(ref, "", open.auth(), PullProgress.ignored());

            Path archive = saved(ref.toString());
            hand.remove(handle.digest(), true);
            assertThat(load(archive)).containsExactly(ref.familiar());
        }
    }

    /** An older `docker save`: layers by name, and no manifests. */
    @Test
    void loadsTheOlderFormOfArchives() throws Exception {
        Path layout = layout("older");
        Path archive = temporary.resolve("older.tar");
        TestRegistry.run(
                List.of("skopeo", "copy", "--quiet", "oci:" + layout, "docker-archive:" + archive + ":older:3"));

        assertThat(load(archive)).containsExactly("older:3");

        UserImage loaded = hand.find("older:3");
        assertThat(loaded.labels()).containsEntry("name", "older");
        assertThat(loaded.layers()).hasSize(2);
        assertThat(load(archive)).as("the same again").containsExactly("older:3");
        assertThat(hand.find("older:3").digest()).isEqualTo(loaded.digest());
    }

    @Test
    void housekeepingLeavesWhatAUserHasNamed() throws Exception {
        ImageReference pulled = pushed("mine");
        hand.pull(pulled, "", registry.auth(), PullProgress.ignored());
        ImageReference served = pushed("served");
        images.ensure(served, registry.auth(), PullProgress.ignored());

        assertThat(images.collector().collect(Set.of(), Duration.ZERO)).contains(served.toString());

        String digest = hand.find(pulled.toString()).digest();
        // A service with a newer image under the same tag does not take the name away.
        ImageReference newer = registry.push(layout("mine-newer"), "team/mine:1");
        images.ensure(newer, registry.auth(), PullProgress.ignored());
        assertThat(hand.find(pulled.toString()).digest()).isEqualTo(digest);
        assertThat(hand.pull(pulled, "", registry.auth(), PullProgress.ignored())
                        .downloaded())
                .isTrue();
        assertThat(images.collector().collect(Set.of(), Duration.ZERO)).anyMatch(name -> name.endsWith(digest));
    }

    @Test
    void pushesWhatTheRegistryLacks() throws Exception {
        Path work = Files.createDirectories(temporary.resolve("work-sent"));
        TestImage large = TestImage.busybox(work);
        large.config().putObject("Labels").put("name", "sent");
        ImageReference source = registry.push(large.write("layout"), "team/sent:1");
        hand.pull(source, "", registry.auth(), PullProgress.ignored());
        ImageReference target = ImageReference.parse(registry.host() + "/other/place:9");
        hand.tag(source.toString(), target);
        List<Phase> phases = Collections.synchronizedList(new ArrayList<>());

        PushedImage first = hand.push(target, registry.auth(), (layer, phase, done, total) -> phases.add(phase));

        assertThat(phases).contains(Phase.DOWNLOADED).doesNotContain(Phase.PRESENT);
        assertThat(first.digest()).isEqualTo(hand.find(source.toString()).digest());
        assertThat(hand.tagsAtRegistry(target, registry.auth())).containsExactly(target);
        phases.clear();
        hand.push(target, registry.auth(), (layer, phase, done, total) -> phases.add(phase));
        assertThat(phases).hasSize(2).containsOnly(Phase.PRESENT);
        assertThatThrownBy(() -> hand.push(target, "", PullProgress.ignored()))
                .isInstanceOfSatisfying(
                        ImageFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.UNAUTHORIZED));
    }

    @Test
    void importsTheFilesOfAFileSystem() throws Exception {
        Path tree = Files.createDirectories(temporary.resolve("import"));
        Files.writeString(tree.resolve("hello"), "world");
        TestRegistry.run(List.of("tar", "-czf", temporary + "/i.tar.gz", "-C", tree.toString(), "."));
        ImageReference name = ImageReference.parse("imported:1");

        String id;
        try (InputStream in = Files.newInputStream(temporary.resolve("i.tar.gz"))) {
            id = hand.importFiles(in, Optional.of(name), "", "from a test", List.of("CMD [\"/hello\"]"));
        }

        ImageHandle handle = images.find(name).orElseThrow();
        assertThat(handle.digest()).isEqualTo(id);
        assertThat(handle.config().cmd()).containsExactly("/hello");
        Path copy = Files.createDirectories(temporary.resolve("import-copy"));
        assertThat(images.copyDirectory(handle, "/", copy)).isTrue();
        assertThat(copy.resolve("hello")).hasContent("world");
        assertThatThrownBy(() -> hand.importFiles(
                        new ByteArrayInputStream("no archive".getBytes(StandardCharsets.UTF_8)),
                        Optional.empty(),
                        "",
                        "",
                        List.of()))
                .hasMessage("this is not a tar archive");
        assertThat(temporary.resolve("uploads")).isEmptyDirectory();
    }

    @Test
    void removesNamesOneByOneAndNothingThatIsUsed() throws Exception {
        ImageReference ref = pushed("used");
        hand.pull(ref, "", registry.auth(), PullProgress.ignored());
        hand.tag(ref.toString(), ImageReference.parse("used:1"));
        String digest = hand.find("used:1").digest();
        IN_USE.add(ref.name() + "@" + digest);
        try {
            assertThatThrownBy(() -> hand.remove(digest, false)).hasMessageContaining("multiple repositories");
            assertThat(hand.remove("used:1", false).untagged()).containsExactly("used:1");
            assertThatThrownBy(() -> hand.remove(ref.toString(), true)).hasMessageContaining("cannot be forced");
            assertThat(hand.prune(_ -> true).removed().deleted()).doesNotContain(digest);
        } finally {
            IN_USE.clear();
        }
        assertThat(hand.prune(image -> image.digest().equals(digest)).bytes()).isPositive();
        assertThat(hand.list()).noneMatch(image -> image.digest().equals(digest));
    }

    @Test
    void aTaskFindsAnImageByItsIdAndByANameThatTheRegistryHasToo() throws Exception {
        ImageReference name = pushed("rival");
        ImageReference source = pushed("own");
        String id =
                hand.pull(source, "", registry.auth(), PullProgress.ignored()).digest();
        hand.tag(id, name);
        assertThat(hand.neededByServices(Optional.empty())).doesNotContain(id);

        for (String image : List.of(name.toString(), id, id.substring(0, 19))) {
            assertThat(images.ensure(ImageReference.parse(image), registry.auth(), PullProgress.ignored())
                            .digest())
                    .as(image)
                    .isEqualTo(id);
            assertThat(hand.neededByServices(Optional.of(List.of(image)))).containsExactly(id);
        }
        assertThat(hand.neededByServices(Optional.empty())).contains(id);
        assertThatThrownBy(() ->
                        images.ensure(ImageReference.parse("sha256:" + "0".repeat(64)), "", PullProgress.ignored()))
                .hasMessageContaining("is not on this node");

        assertThat(hand.localId(name.toString())).contains(id);
        hand.pull(name, "", registry.auth(), PullProgress.ignored());
        assertThat(hand.localId(name.toString())).as("after a pull").isEmpty();
        hand.tag(id, name);
        hand.push(name, registry.auth(), PullProgress.ignored());
        assertThat(hand.localId(name.toString())).as("after a push").isEmpty();
        hand.remove(id, true);
    }
}
