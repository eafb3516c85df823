package dev.muster.worker.image.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.TestImage;
import dev.muster.worker.image.TestRegistry;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.registry.DigestResolver;
import dev.muster.worker.image.registry.RegistryClient;
import dev.muster.worker.image.registry.RegistryHosts;
import dev.muster.worker.image.registry.ResolvedImage;
import dev.muster.worker.image.registry.ScriptedRegistry;
import dev.muster.worker.mount.Mounts;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.containerd.RealContainerd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls from Debian's registry, with TLS and a password, into a private containerd. */
@Tag("kernel")
class ContainerdImagesRealTest {

    @TempDir
    static Path temporary;

    private static RealContainerd containerd;
    private static TestRegistry registry;
    private static ContainerdImages images;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        RealContainerd.require();
        containerd = RealContainerd.start();
        registry = TestRegistry.start(temporary);
        images = containerd.images(registry.hostsDirectory());
    }

    @AfterAll
    static void stop() throws IOException {
        if (containerd != null) {
            images.close();
            registry.close();
            containerd.close();
        }
    }

    /** Each image differs from every other by its label, and so by its digest. */
    private static Path layout(String name) throws IOException {
        return layout(name, TestImage.small(work(name)));
    }

    private static Path work(String name) throws IOException {
        return Files.createDirectories(temporary.resolve("work-" + name));
    }

    private static Path layout(String name, TestImage image) throws IOException {
        ObjectNode config = image.config();
        config.putObject("Labels").put("name", name);
        Path marker = Files.createDirectories(temporary.resolve("work-" + name).resolve("marker"));
        Files.writeString(marker.resolve(name), "x".repeat(4000));
        image.layer(marker);
        return image.write("layout");
    }

    private static List<String> phases(List<String> into, Phase... wanted) {
        List<String> names = List.of(wanted).stream().map(Phase::name).toList();
        return into.stream().filter(names::contains).toList();
    }

    @Test
    void pullsOnceThenNeedsNoRegistry() throws Exception {
        Path layout = layout("once");
        ImageReference ref = registry.push(layout, "team/once:1");
        List<String> seen = Collections.synchronizedList(new ArrayList<>());
        PullProgress progress = (layer, phase, done, total) -> seen.add(phase.name());
        ImageHandle handle = images.ensure(ref, registry.auth(), progress);
        assertThat(handle.digest()).isEqualTo(TestImage.digest(layout));
        assertThat(handle.config().cmd()).containsExactly("sleep", "1000000");
        assertThat(phases(seen, Phase.UNPACKED, Phase.PRESENT)).hasSize(3);

        seen.clear();
        registry.stop();
        try {
            ImageReference pinned = ref.withDigest(handle.digest());
            assertThat(images.ensure(pinned, "", progress)).isEqualTo(handle);
            assertThat(images.ensure(ref, "", progress))
                    .as("by tag, with the registry down")
                    .isEqualTo(handle);
            assertThat(seen).isEmpty();
            assertThatThrownBy(() -> images.ensure(ImageReference.parse(registry.host() + "/team/other"), "", progress))
                    .isInstanceOfSatisfying(
                            ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.UNREACHABLE));
        } finally {
            registry.restart();
        }
    }

    @Test
    void sharesLayersAmongImagesAndPullsAmongCallers() throws Exception {
        ImageReference ref = registry.push(layout("shared"), "team/shared:1");
        List<String> seen = Collections.synchronizedList(new ArrayList<>());
        List<ImageHandle> handles = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<ImageHandle>> pulls = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                pulls.add(threads.submit(() ->
                        images.ensure(ref, registry.auth(), (layer, phase, done, total) -> seen.add(phase.name()))));
            }
            for (Future<ImageHandle> each : pulls) {
                handles.add(each.get());
            }
        }
        assertThat(handles).hasSize(8).allMatch(handles.getFirst()::equals);
        assertThat(phases(seen, Phase.UNPACKED, Phase.PRESENT))
                .as("one pull of three layers")
                .hasSize(3);
    }

    @Test
    void pullsWithTheClustersLoginOrElseWithTheServicesCredentials() throws Exception {
        ImageReference first = registry.push(layout("login"), "team/login:1");
        ImageReference second = registry.push(layout("own"), "team/own:1");
        String wrong = TestRegistry.auth("puller", "wrong");
        try {
            images.logins().set(Map.of(registry.host(), registry.auth()));
            assertThat(images.ensure(first, wrong, PullProgress.ignored()).name())
                    .contains("team/login");
            images.logins().set(Map.of(registry.host(), wrong));
            assertThat(images.ensure(second, registry.auth(), PullProgress.ignored())
                            .name())
                    .contains("team/own");
        } finally {
            images.logins().set(Map.of());
        }
    }

    @Test
    void saysWhyAnImageCannotBeHad() throws Exception {
        ImageReference ref = registry.push(layout("denied"), "team/denied:1");
        assertThatThrownBy(() -> images.ensure(ref, "", PullProgress.ignored()))
                .isInstanceOfSatisfying(
                        ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.UNAUTHORIZED))
                .hasMessageContaining("muster registry login");
        assertThatThrownBy(() -> images.ensure(ref, TestRegistry.auth("puller", "wrong"), PullProgress.ignored()))
                .isInstanceOfSatisfying(
                        ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.UNAUTHORIZED));
        ImageReference missing = ImageReference.parse(registry.host() + "/team/denied:2");
        assertThatThrownBy(() -> images.ensure(missing, registry.auth(), PullProgress.ignored()))
                .isInstanceOfSatisfying(
                        ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.NOT_FOUND))
                .hasMessageContaining("team/denied:2");
        Path strict = Files.createDirectories(
                temporary.resolve("strict").resolve(registry.host().replace(':', '_') + "_"));
        Files.writeString(strict.resolve("hosts.toml"), "server = \"https://" + registry.host() + "\"");
        try (RegistryClient untrusting = new RegistryClient(new RegistryHosts(strict.getParent()), System::nanoTime)) {
            assertThatThrownBy(() -> new DigestResolver(untrusting).resolve(ref, registry.auth()))
                    .isInstanceOfSatisfying(
                            ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.UNREACHABLE))
                    .hasMessageContainingAll("has no trusted CA", strict + "/ca.crt", "set ca = \"ca.crt\"");
        }
    }

    @Test
    void pullsByPlainHttpFromTheLoopbackInterfaceWithoutAnyConfiguration() throws Exception {
        Path layout = layout("plain");
        try (TestRegistry plain = TestRegistry.startPlain(temporary.resolve("plain"));
                ContainerdImages other = containerd.images(temporary.resolve("nothing"))) {
            ImageReference ref = plain.push(layout, "team/plain:1");
            assertThat(other.ensure(ref, plain.auth(), PullProgress.ignored()).digest())
                    .isEqualTo(TestImage.digest(layout));
        }
    }

    @Test
    void aRegistryOnTheLoopbackInterfaceMayHaveAnyCertificate() throws Exception {
        Path layout = layout("loopback");
        ImageReference ref = registry.push(layout, "team/loopback:1");
        try (RegistryClient client =
                new RegistryClient(new RegistryHosts(temporary.resolve("nothing")), System::nanoTime)) {
            DigestResolver resolver = new DigestResolver(client);
            assertThat(resolver.resolve(ref, registry.auth()).ref().digest()).contains(TestImage.digest(layout));
            ImageReference missing = ImageReference.parse(registry.host() + "/team/loopback:2");
            assertThatThrownBy(() -> resolver.resolve(missing, registry.auth()))
                    .as("what it said by TLS, not that it takes no plain http")
                    .isInstanceOfSatisfying(
                            ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.NOT_FOUND));
        }
    }

    @Test
    void picksThePlatformOfAnIndexAndRefusesForeignOnes() throws Exception {
        Path work = work("multi");
        Path layout = TestImage.small(work).writeIndex("multi", List.of("arm64", "amd64"));
        ImageReference ref = registry.push(layout, "team/multi:1");
        ImageHandle handle = images.ensure(ref, registry.auth(), PullProgress.ignored());
        assertThat(handle.digest()).isEqualTo(TestImage.digest(layout));
        assertThat(handle.config().architecture()).isEqualTo(Architectures.ofThisMachine());
        assertThat(images.find(ref)).contains(handle);
        try (RegistryClient client =
                new RegistryClient(new RegistryHosts(registry.hostsDirectory()), System::nanoTime)) {
            ResolvedImage resolved = new DigestResolver(client).resolve(ref, registry.auth());
            assertThat(resolved.ref().digest()).contains(handle.digest());
            assertThat(resolved.platforms())
                    .extracting(each -> each.getOs() + "/" + each.getArchitecture())
                    .containsExactly("linux/arm64", "linux/amd64");
        }
        Path foreign = TestImage.small(work("foreign")).writeIndex("foreign", List.of("s390x"));
        ImageReference foreignRef = registry.push(foreign, "team/foreign:1");
        assertThatThrownBy(() -> images.ensure(foreignRef, registry.auth(), PullProgress.ignored()))
                .isInstanceOfSatisfying(
                        ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.WRONG_PLATFORM))
                .hasMessageContaining("[linux/s390x]");
    }

    /** From a registry of our own: skopeo does not push such an index. */
    @Test
    void findsTheImageInAnIndexThatDoesNotSayWhatItIsFor() throws Exception {
        Path work = work("silent");
        Path layout = TestImage.small(work).writeSilentIndex("silent");
        try (ScriptedRegistry own = new ScriptedRegistry();
                ContainerdImages other = containerd.images(own.plainHttp(temporary))) {
            ImageReference ref = serve(own, layout);
            ImageHandle handle = other.ensure(ref, "", PullProgress.ignored());
            assertThat(handle.config().architecture()).isEqualTo(Architectures.ofThisMachine());
            ImageReference litter = registry.push(layout("litter"), "team/litter:1");
            images.ensure(litter, registry.auth(), PullProgress.ignored());
            assertThat(images.collector().collect(Set.of(handle.name()), Duration.ZERO))
                    .contains(litter.toString());
            assertThat(images.find(ref)).as("with all that leads to it").contains(handle);
        }
    }

    @Test
    void takesABrokenDownloadUpWhereItBroke() throws Exception {
        Path layout = layout("broken", TestImage.busybox(work("broken")));
        try (ScriptedRegistry flaky = new ScriptedRegistry()) {
            Path hosts = flaky.plainHttp(temporary);
            byte[] manifest = blob(layout, TestImage.digest(layout));
            for (String reference : List.of("1", TestImage.digest(layout))) {
                flaky.on(
                        "/v2/app/manifests/" + reference,
                        ScriptedRegistry.bytes(200, manifest, "Content-Type", MediaTypes.OCI_MANIFEST));
            }
            ImageDocuments.Manifest parsed = ImageDocuments.manifest(manifest);
            String config = parsed.config().digest();
            flaky.on("/v2/app/blobs/" + config, ScriptedRegistry.bytes(200, blob(layout, config)));
            for (ImageDocuments.Descriptor layer : parsed.layers()) {
                byte[] bytes = blob(layout, layer.digest());
                flaky.on("/v2/app/blobs/" + layer.digest(), exchange -> breakOnce(exchange, bytes));
            }
            try (ContainerdImages other = containerd.images(hosts)) {
                ImageHandle handle =
                        other.ensure(ImageReference.parse(flaky.host() + "/app:1"), "", PullProgress.ignored());
                assertThat(handle.digest()).isEqualTo(TestImage.digest(layout));
                assertThat(other.find(ImageReference.parse(handle.name()))).contains(handle);
            }
        }
    }

    private static ImageReference serve(ScriptedRegistry scripted, Path layout) throws IOException {
        scripted.serve(layout);
        return ImageReference.parse(scripted.host() + "/app").withDigest(TestImage.digest(layout));
    }

    private static byte[] blob(Path layout, String digest) throws IOException {
        return Files.readAllBytes(layout.resolve("blobs/sha256").resolve(digest.substring("sha256:".length())));
    }

    /** Sends half of the bytes and breaks off; a range request gets the rest. */
    private static void breakOnce(HttpExchange exchange, byte[] bytes) throws IOException {
        String range = exchange.getRequestHeaders().getFirst("Range");
        int from = range == null ? 0 : Integer.parseInt(range.substring("bytes=".length(), range.length() - 1));
        exchange.sendResponseHeaders(range == null ? 200 : 206, bytes.length - from);
        exchange.getResponseBody().write(bytes, from, range == null ? bytes.length / 2 : bytes.length - from);
        exchange.getResponseBody().flush();
    }

    @Test
    void fillsAnEmptyDirectoryWithWhatTheImageHolds() throws Exception {
        ImageReference ref = registry.push(layout("copy"), "team/copy:1");
        ImageHandle handle = images.ensure(ref, registry.auth(), PullProgress.ignored());
        Path destination = Files.createDirectories(temporary.resolve("volume"));
        assertThat(images.copyDirectory(handle, "/data", destination)).isTrue();
        assertThat(destination.resolve("hello")).hasContent("from the image\n");
        assertThat(Files.getAttribute(destination, "unix:uid")).isEqualTo(1000);
        Path untouched = Files.createDirectories(temporary.resolve("untouched"));
        assertThat(images.copyDirectory(handle, "/no/such", untouched)).isFalse();
        assertThat(images.copyDirectory(handle, "/etc/passwd", untouched)).isFalse();
        assertThatThrownBy(() -> images.copyDirectory(handle, "/data", destination))
                .as("not empty")
                .isInstanceOf(ImageFailure.class);
    }

    @Test
    void anImagesLinksLeadToNothingOfTheHost() throws Exception {
        Path host = Files.createDirectories(temporary.resolve("host/secret"));
        Files.writeString(host.resolve("key"), "the host's");
        Path work = work("links");
        Path tree = Files.createDirectories(work.resolve("tree"));
        Files.createSymbolicLink(tree.resolve("out"), Path.of("hop/secret"));
        Files.createSymbolicLink(tree.resolve("hop"), host.getParent());
        Files.createSymbolicLink(tree.resolve("linked"), Path.of("real/../real"));
        Files.writeString(Files.createDirectories(tree.resolve("real")).resolve("file"), "the image's");
        Path layout = TestImage.small(work).layer(tree).write("links");
        ImageHandle handle =
                images.ensure(registry.push(layout, "team/links:1"), registry.auth(), PullProgress.ignored());
        Path volume = Files.createDirectories(temporary.resolve("links-volume"));
        assertThat(images.copyDirectory(handle, "/out", volume)).isFalse();
        assertThat(volume).isEmptyDirectory();
        assertThat(images.copyDirectory(handle, "/linked", volume)).isTrue();
        assertThat(volume.resolve("file")).hasContent("the image's");
    }

    @Test
    void takesOffWhatACopyThatNeverEndedLeft() throws Exception {
        Path left = Files.createDirectories(containerd.directory().resolve("images/muster-copy-0123456789abcdef"));
        Mounts.mount("none", left, "tmpfs", 0, "");
        containerd.images(temporary.resolve("nothing")).close();
        assertThat(left).doesNotExist();
    }

    @Test
    void fillsDirectoriesFromImagesOfManyLayers() throws Exception {
        Path work = work("many");
        TestImage image = TestImage.small(work);
        for (int i = 0; i < 50; i++) {
            Path tree = Files.createDirectories(work.resolve("tree-" + i));
            Files.writeString(Files.createDirectories(tree.resolve("many")).resolve("file-" + i), "x");
            image.layer(tree);
        }
        try (ScriptedRegistry own = new ScriptedRegistry();
                ContainerdImages other = containerd.images(own.plainHttp(temporary))) {
            ImageHandle handle = other.ensure(serve(own, image.write("many")), "", PullProgress.ignored());
            Path volume = Files.createDirectories(temporary.resolve("many-volume"));
            assertThat(other.copyDirectory(handle, "/many", volume)).isTrue();
            assertThat(volume.toFile().list()).hasSize(50);
        }
    }

    @Test
    void collectsOnlyWhatNothingUsesAndNobodyWantedLately() throws Exception {
        ImageHandle kept =
                images.ensure(registry.push(layout("kept"), "team/kept:1"), registry.auth(), PullProgress.ignored());
        ImageReference goneRef = registry.push(layout("gone"), "team/gone:1");
        ImageHandle gone = images.ensure(goneRef, registry.auth(), PullProgress.ignored());
        assertThat(images.collector().collect(Set.of(), Duration.ofHours(1))).isEmpty();
        List<String> removed = images.collector().collect(Set.of(kept.name()), Duration.ZERO);
        assertThat(removed)
                .contains(gone.name(), registry.host() + "/team/gone:1")
                .doesNotContain(kept.name());
        assertThat(images.find(goneRef)).isEmpty();
        assertThat(images.find(ImageReference.parse(kept.name()))).contains(kept);
        assertThat(images.ensure(goneRef, registry.auth(), PullProgress.ignored()))
                .isEqualTo(gone);
    }
}
