package dev.muster.worker.image.registry;

import static dev.muster.worker.image.registry.ScriptedRegistry.bytes;
import static dev.muster.worker.image.registry.ScriptedRegistry.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Digests;
import dev.muster.api.Platform;
import dev.muster.api.image.ImageReference;
import dev.muster.oci.MediaTypes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DigestResolverTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);

    @AutoClose
    private ScriptedRegistry own;

    @AutoClose
    private RegistryClient client;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        own = new ScriptedRegistry();
        Files.writeString(
                Files.createDirectory(directory.resolve(own.host())).resolve("hosts.toml"),
                "server = \"http://" + own.host() + "\"\n");
        client = new RegistryClient(new RegistryHosts(directory), () -> 0, _ -> {}, Map.of());
    }

    @Test
    void aHeadRequestIsEnoughForTheDigest() throws Exception {
        own.on("/v2/team/app/manifests/1", text(200, "", "Docker-Content-Digest", DIGEST));
        var ref = ImageReference.parse(own.host() + "/team/app:1");

        assertThat(new DigestResolver(client).head(ref, "")).isEqualTo(ref.withDigest(DIGEST));
        assertThat(own.requests()).containsExactly("HEAD /v2/team/app/manifests/1 null");
    }

    @Test
    void pinsTheIndexAndNamesTheNodesThatRunIts32BitImages() throws Exception {
        String entry = """
            {"mediaType": "application/vnd.oci.image.manifest.v1+json", "size": 1, "digest": "%s",
            "platform": {"os": "linux", "architecture": "%s"}}\
            """;
        String index = "{\"schemaVersion\": 2, \"manifests\": [" + entry.formatted(DIGEST, "386") + ", "
                + entry.formatted(DIGEST, "arm") + "]}";
        own.on("/v2/team/app/manifests/1", text(200, index, "Content-Type", MediaTypes.OCI_INDEX));

        var resolved = new DigestResolver(client).resolve(ImageReference.parse(own.host() + "/team/app:1"), "");

        assertThat(resolved.ref().digest()).contains(Digests.of(index.getBytes(StandardCharsets.UTF_8), "sha256"));
        assertThat(resolved.platforms())
                .extracting(Platform::getArchitecture)
                .containsExactly("386", "arm", "amd64", "arm64");
    }

    @Test
    void aTagIsAskedForEachTimeAndWhatItsManifestIsForOnce() throws Exception {
        byte[] config = "{\"os\":\"linux\",\"architecture\":\"amd64\"}".getBytes(StandardCharsets.UTF_8);
        String digest = Digests.of(config, "sha256");
        own.on("/v2/team/app/blobs/" + digest, bytes(200, config));
        own.on(
                "/v2/team/app/manifests/1",
                text(
                        200,
                        """
                        {"schemaVersion": 2, "config": {"mediaType": "application/vnd.oci.image.config.v1+json", "size": %d,
                        "digest": "%s"}, "layers": [{"mediaType": "application/vnd.oci.image.layer.v1.tar", "size": 1,
                        "digest": "%s"}]}\
                        """.formatted(config.length, digest, DIGEST),
                        "Content-Type",
                        "application/vnd.oci.image.manifest.v1+json"));
        DigestResolver resolver = new DigestResolver(client);
        ImageReference ref = ImageReference.parse(own.host() + "/team/app:1");

        ResolvedImage first = resolver.resolve(ref, "");

        assertThat(first.platforms())
                .containsExactly(Platform.newBuilder()
                        .setOs("linux")
                        .setArchitecture("amd64")
                        .build());
        assertThat(resolver.resolve(ref, "")).isEqualTo(first);
        assertThat(own.requests())
                .containsExactly(
                        "GET /v2/team/app/manifests/1 null",
                        "GET /v2/team/app/blobs/" + digest + " null",
                        "GET /v2/team/app/manifests/1 null");
    }
}
