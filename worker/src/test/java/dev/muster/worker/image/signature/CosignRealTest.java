package dev.muster.worker.image.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.api.TrustRule;
import dev.muster.api.TrustedKey;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.SigningKeys;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.TestImage;
import dev.muster.worker.image.TestRegistry;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.local.ContainerdImages;
import dev.muster.worker.image.local.UserImages;
import dev.muster.worker.image.registry.DigestResolver;
import dev.muster.worker.image.registry.RegistryClient;
import dev.muster.worker.image.registry.RegistryPurpose;
import dev.muster.worker.image.registry.ScriptedRegistry;
import dev.muster.worker.runtime.containerd.RealContainerd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Signatures that the real cosign has put into Debian's registry, and what a node does with them. */
@Tag("kernel")
@Tag("group.containers")
class CosignRealTest {
    private static final String COSIGN = "/opt/muster-tests/cosign/bin/cosign";

    @TempDir
    static Path work;

    private static TestRegistry registry;
    private static RegistryClient client;
    private static ScriptedRegistry noService;
    private static TrustedKey key;
    private static TrustedKey otherKey;
    private static ImageReference bundled;
    private static ImageReference simple;
    private static ImageReference unsigned;

    @BeforeAll
    static void sign() throws Exception {
        assumeTrue(Files.exists(Path.of(COSIGN)), "cosign is not installed");
        RealContainerd.require();
        registry = TestRegistry.start(work);
        noService = new ScriptedRegistry();
        client = ScriptedRegistry.client(registry.hostsDirectory());
        cosign("generate-key-pair --output-key-prefix " + work.resolve("cosign"));
        key = publicKey("cosign");
        otherKey = SigningKeys.parse(pem(
                        "PUBLIC",
                        KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic()))
                .getFirst();
        bundled = signed(pushed("bundled"), "cosign", true);
        simple = signed(pushed("simple"), "cosign", false);
        unsigned = pushed("unsigned");
    }

    @AfterAll
    static void stop() {
        if (registry != null) {
            registry.close();
            noService.close();
            client.close();
        }
    }

    /** Without a mirror of its own, cosign would ask Sigstore's servers for their roots. */
    private static void cosign(String arguments) throws Exception {
        var local = "http://" + noService.host();
        TestRegistry.run(List.of(
                "sh",
                "-c",
                "env -i COSIGN_PASSWORD= HOME=" + work + " TUF_MIRROR=" + local + " HTTPS_PROXY=" + local + " " + COSIGN
                        + " " + arguments));
    }

    private static TrustedKey publicKey(String name) throws IOException {
        return SigningKeys.parse(Files.readString(work.resolve(name + ".pub"))).getFirst();
    }

    private static String pem(String kind, Key content) {
        return "-----BEGIN %s KEY-----\n%s\n-----END %1$s KEY-----\n"
                .formatted(kind, Base64.getEncoder().encodeToString(content.getEncoded()));
    }

    private static ImageReference pushed(String tag) throws Exception {
        var image = TestImage.small(Files.createDirectories(work.resolve(tag)));
        image.config().putObject("Labels").put("name", tag);
        var name = registry.push(image.writeIndex("layout", List.of("amd64", "arm64")), "app:" + tag);
        return new DigestResolver(client).head(name, registry.auth());
    }

    private static String options(String keyName) {
        return " -y --use-signing-config=false --tlog-upload=false --key " + work.resolve(keyName + ".key")
                + " --registry-cacert " + registry.authority() + " --registry-username " + TestRegistry.USER
                + " --registry-password '" + TestRegistry.PASSWORD + "' ";
    }

    private static ImageReference signed(ImageReference image, String keyName, boolean bundle) throws Exception {
        cosign("sign --new-bundle-format=" + bundle + options(keyName) + image);
        return image;
    }

    private static String signer(ImageReference image, TrustedKey... keys) throws InterruptedException {
        return new ImageSignatures(client)
                .verify(image, List.of(keys), registry.auth())
                .getKeyId();
    }

    @Test
    void acceptsBothFormatsOnlyWithTheirKey() throws Exception {
        for (var image : List.of(bundled, simple)) {
            assertThat(signer(image, otherKey, key)).isEqualTo(key.getId());
            assertThatThrownBy(() -> signer(image, otherKey)).hasMessageContaining("not signed with a key of the rule");
        }
        assertThatThrownBy(() -> signer(unsigned, key)).hasMessageContaining("has no signature");
    }

    @Test
    void anAttestationIsNoSignature() throws Exception {
        var image = pushed("attested");
        cosign("attest --predicate " + Files.writeString(work.resolve("report"), "{}") + options("cosign") + image);

        assertThatThrownBy(() -> signer(image, key)).hasMessageContaining("has no signature");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "Ed25519"})
    void acceptsImportedKeys(String algorithm) throws Exception {
        var file = Files.writeString(
                work.resolve(algorithm),
                pem(
                        "PRIVATE",
                        KeyPairGenerator.getInstance(algorithm)
                                .generateKeyPair()
                                .getPrivate()));
        cosign("import-key-pair --key " + file + " --output-key-prefix " + file);
        var imported = publicKey(algorithm);

        for (boolean bundle : List.of(true, false)) {
            assertThat(signer(signed(pushed(algorithm + bundle), algorithm, bundle), imported))
                    .isEqualTo(imported.getId());
        }
    }

    @Test
    void findsTheConfigurationsOfAllPlatforms() throws Exception {
        assertThat(new ImageSignatures(client).configurations(bundled, registry.auth()))
                .hasSize(2)
                .allSatisfy(digest -> assertThat(work.resolve("bundled/layout/blobs/" + digest.replace(':', '/')))
                        .content()
                        .contains("diff_ids"));
    }

    /** Serves a document of the real registry at a path of another, with all that it refers to. */
    private static void copy(String reference, ScriptedRegistry to, String path) throws InterruptedException {
        var from = client.open(bundled, registry.auth(), RegistryPurpose.PULL);
        var bytes = from.manifest(reference).bytes();
        to.on("/v2/app/" + path, ScriptedRegistry.bytes(200, bytes));
        for (var entry : ImageDocuments.parse(bytes).path("manifests")) {
            var digest = entry.path("digest").asText();
            copy(digest, to, "manifests/" + digest);
        }
        for (var layer : ImageDocuments.parse(bytes).path("layers")) {
            var blob = ImageDocuments.descriptor(layer);
            to.on(
                    "/v2/app/blobs/" + blob.digest(),
                    ScriptedRegistry.bytes(200, from.smallBlob(blob.digest(), blob.size())));
        }
    }

    private static String tag(ImageReference image) {
        return image.reference().replace(':', '-');
    }

    private static String signerAt(ScriptedRegistry other, ImageReference image) throws Exception {
        try (var plain = ScriptedRegistry.client(other.plainHttp(work))) {
            return new ImageSignatures(plain)
                    .verify(ImageReference.parse(other.host() + "/app@" + image.reference()), List.of(key), "")
                    .getKeyId();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopiedSignatureHoldsOnlyForItsDigest(boolean bundle) throws Exception {
        var source = bundle ? bundled : simple;
        try (var other = new ScriptedRegistry()) {
            for (var image : List.of(source, unsigned)) {
                copy(
                        tag(source) + (bundle ? "" : ".sig"),
                        other,
                        bundle ? "referrers/" + image.reference() : "manifests/" + tag(image) + ".sig");
            }

            assertThat(signerAt(other, source)).isEqualTo(key.getId());
            assertThatThrownBy(() -> signerAt(other, unsigned)).hasMessageContaining("is for another digest");
        }
    }

    @Test
    void aFailureIsReportedUnlessAnotherPlaceHasTheSignature() throws Exception {
        try (var other = new ScriptedRegistry()) {
            other.on("/v2/app/referrers/" + simple.reference(), ScriptedRegistry.text(500, ""));
            assertThatThrownBy(() -> signerAt(other, simple)).hasMessageContaining("the registry failed");

            copy(tag(simple) + ".sig", other, "manifests/" + tag(simple) + ".sig");
            assertThat(signerAt(other, simple)).isEqualTo(key.getId());
        }
    }

    @Test
    void findsASignatureOnALaterPageOfReferrers() throws Exception {
        var path = "/v2/app/referrers/" + bundled.reference();
        var attestations = ScriptedRegistry.text(
                200,
                "{\"manifests\": [{\"artifactType\": \"text/spdx\"}]}",
                "Link",
                "<" + path + "?last=a%3Ab>; rel=\"next\"");
        try (var other = new ScriptedRegistry()) {
            copy(tag(bundled), other, "referrers/" + bundled.reference());
            var signatures = other.answer(path);
            other.on(
                    path,
                    exchange -> ("last=a:b".equals(exchange.getRequestURI().getQuery()) ? signatures : attestations)
                            .to(exchange));
            assertThat(signerAt(other, bundled)).isEqualTo(key.getId());

            other.on(path, attestations);
            assertThatThrownBy(() -> signerAt(other, bundled)).hasMessageContaining("too many signatures");
        }
    }

    @Test
    void readsALimitedNumberOfReferrers() throws Exception {
        var entries = Collections.nCopies(500, "{\"size\": 1, \"digest\": \"" + simple.reference() + "\"}");
        try (var other = new ScriptedRegistry()) {
            other.on(
                    "/v2/app/referrers/" + simple.reference(),
                    ScriptedRegistry.text(200, "{\"manifests\": " + entries + "}"));

            assertThatThrownBy(() -> signerAt(other, simple)).hasMessageContaining("too many signatures");
            assertThat(other.requests()).hasSizeLessThan(130);
        }
    }

    private static UserImages trusting(ContainerdImages images, TrustedKey trusted) {
        var node = images.forUsers(work.resolve("uploads"), Set::of);
        var rule = TrustRule.newBuilder()
                .setPattern(registry.host() + "/*")
                .addKeys(trusted)
                .build();
        node.trust().useRules(() -> List.of(rule));
        return node;
    }

    @Test
    void aNodeMakesContainersOnlyOfSignedImages() throws Exception {
        var name = ImageReference.parse(registry.host() + "/app:bundled");
        try (var containerd = RealContainerd.start();
                var images = containerd.images(registry.hostsDirectory())) {
            for (var early : List.of(unsigned, simple)) {
                images.ensure(early, registry.auth(), PullProgress.ignored());
            }
            var node = trusting(images, key);
            assertThatThrownBy(() -> node.pull(unsigned, "", registry.auth(), PullProgress.ignored()))
                    .hasMessageContaining("must be signed");
            node.pull(name, "", registry.auth(), PullProgress.ignored());
            assertThat(trusting(images, key).handle(name.toString()).digest())
                    .as("without credentials")
                    .isEqualTo(bundled.reference());
            assertThatThrownBy(() -> node.handle(simple.toString())).hasMessageContaining("Pull the image");

            images.logins().set(Map.of(registry.host(), registry.auth()));
            assertThat(node.handle(simple.reference()).digest()).isEqualTo(simple.reference());
            assertThatThrownBy(() -> trusting(images, otherKey).handle(name.toString()))
                    .hasMessageContaining("not signed with a key");
            node.tag(unsigned.toString(), name);
            for (var text : List.of(name.toString(), unsigned.toString(), unsigned.reference())) {
                assertThatThrownBy(() -> node.handle(text))
                        .hasMessageContainingAll("must be signed", "has no signature");
            }
        }
    }
}
