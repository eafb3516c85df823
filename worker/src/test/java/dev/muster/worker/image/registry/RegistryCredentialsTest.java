package dev.muster.worker.image.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.TestRegistry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegistryCredentialsTest {
    @Test
    void readsCredentialsInAllTheirForms() {
        assertThat(decode("")).isEqualTo(new RegistryCredentials.None());
        assertThat(decode("e30=")).isEqualTo(new RegistryCredentials.None());
        assertThat(decode(TestRegistry.auth("me", "p>?~")))
                .isEqualTo(new RegistryCredentials.Password("me", "p>?~"))
                .hasToString("Password of me");
        assertThat(decode(base64("{\"identitytoken\":\"t\",\"username\":\"u\"}")))
                .isEqualTo(new RegistryCredentials.IdentityToken("t"));
        assertThat(decode(base64("{\"registrytoken\":\"t\"}"))).isEqualTo(new RegistryCredentials.AccessToken("t"));
        assertThat(decode(base64("{\"auth\":\"" + base64("a:b:c") + "\"}")))
                .isEqualTo(new RegistryCredentials.Password("a", "b:c"));
        assertThatThrownBy(() -> decode("%%%")).isInstanceOf(ImageFailure.class);
    }

    @Test
    void credentialsOpenOnlyTheRegistryThatTheyName() {
        var password = new RegistryCredentials.Password("u", "p");
        var none = new RegistryCredentials.None();
        assertThat(decode(credentialsOf("r.com:5000"), "r.com:5000")).isEqualTo(password);
        assertThat(decode(credentialsOf("https://R.com:5000/v2/"), "r.com:5000"))
                .isEqualTo(password);
        assertThat(decode(credentialsOf("r.com:5000"), "r.com")).isEqualTo(none);
        assertThat(decode(credentialsOf("r.com"), "evil.com")).isEqualTo(none);
        assertThat(decode(credentialsOf("https://evil.com/r.com"), "r.com")).isEqualTo(none);
        for (var hub : List.of("https://index.docker.io/v1/", "index.docker.io", "registry-1.docker.io", "docker.io")) {
            assertThat(decode(credentialsOf(hub), "docker.io")).as(hub).isEqualTo(password);
            assertThat(decode(credentialsOf(hub), "registry-1.docker.io"))
                    .as(hub)
                    .isEqualTo(password);
            assertThat(decode(credentialsOf(hub), "r.com")).as(hub).isEqualTo(none);
        }
        assertThat(decode(base64("{\"registrytoken\":\"t\",\"serveraddress\":\"r.com\"}"), "evil.com"))
                .isEqualTo(none);
        assertThat(decode(base64("{\"username\":\"u\",\"password\":\"p\",\"serveraddress\":null}"), "r.com"))
                .as("clients that do not say which registry they mean")
                .isEqualTo(password);
    }

    private static RegistryCredentials decode(String header) {
        return decode(header, "r.com");
    }

    private static RegistryCredentials decode(String header, String registry) {
        return RegistryCredentials.decode(header, registry);
    }

    private static String credentialsOf(String server) {
        return base64("{\"username\":\"u\",\"password\":\"p\",\"serveraddress\":\"" + server + "\"}");
    }

    private static String base64(String text) {
        return java.util.Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
