package dev.muster.worker.image.registry;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.image.ImageReference;
import dev.muster.worker.image.TestRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice about a registry's TLS. Pulls and logins give the same. */
@Tag("kernel")
class RegistryTlsRealTest {
    @TempDir
    Path temporary;

    @Test
    void aCertificateForAnotherNameNeedsSkipVerify() throws Exception {
        try (var registry = TestRegistry.startMisnamed(temporary)) {
            follow(registry, "give it a certificate for its name, or set ", "skip_verify = true");
        }
    }

    @Test
    void plainHttpNeedsItsAddress() throws Exception {
        try (var registry = TestRegistry.startPlain(temporary)) {
            follow(registry, "if it uses plain HTTP, set ", "server = \"http://" + registry.host() + "\"");
        }
    }

    private static Path file(TestRegistry registry) throws Exception {
        return registry.hostsDirectory().resolve(registry.host()).resolve("hosts.toml");
    }

    private static void follow(TestRegistry registry, String advice, String line) throws Exception {
        try (var client = new RegistryClient(new RegistryHosts(registry.hostsDirectory()), System::nanoTime)) {
            var image = ImageReference.parse(registry.host() + "/team/none:1");
            var end = advice + line + " in " + file(registry);
            assertThatThrownBy(() -> new DigestResolver(client).resolve(image, registry.auth()))
                    .hasMessageEndingWith(end);
            assertThatThrownBy(() -> client.login(registry.host(), registry.auth()))
                    .hasMessageEndingWith(end);

            Files.writeString(file(registry), line);

            client.login(registry.host(), registry.auth());
        }
    }
}
