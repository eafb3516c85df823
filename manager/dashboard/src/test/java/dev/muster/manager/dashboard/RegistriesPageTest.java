package dev.muster.manager.dashboard;

import static dev.muster.manager.image.registry.LoginCluster.password;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.TrustedKey;
import dev.muster.api.image.SigningKeys;
import dev.muster.manager.image.registry.FakeRegistries;
import dev.muster.manager.image.registry.LoginCluster;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.security.KeyPairGenerator;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegistriesPageTest {
    private final LoginCluster cluster = new LoginCluster();
    private final LoginClusterPages pages = new LoginClusterPages(cluster);

    private String page(UserRole role, String query) throws IOException {
        return pages.get(role, "registries" + query);
    }

    private String post(UserRole role, String action, Map<String, String> form) throws IOException {
        return pages.post(role, action + "-registry-login", form);
    }

    private String set(UserRole role, long serial) throws IOException {
        return post(
                role,
                "set",
                Map.of(
                        "registry",
                        "r.example",
                        "username",
                        "ci",
                        "password",
                        "right",
                        "serial",
                        Long.toString(serial)));
    }

    @Test
    void aFormChangesOnlyTheLoginThatItShowed() throws IOException {
        assertThat(set(UserRole.OPERATOR, 0)).contains("logs in to r.example as ci");
        long first = cluster.stored().getSerial();
        assertThatThrownBy(() -> set(UserRole.OPERATOR, 0)).hasMessageContaining("already");
        assertThat(page(UserRole.OPERATOR, "?registry=https://R.example/"))
                .contains("Replace the login", "name=\"serial\" value=\"" + first + "\"");

        set(UserRole.OPERATOR, first);

        assertThatThrownBy(() -> set(UserRole.OPERATOR, first)).hasMessageContaining("has changed");
        assertThatThrownBy(() -> remove(UserRole.OPERATOR, first)).hasMessageContaining("has changed");
        assertThat(remove(UserRole.OPERATOR, cluster.stored().getSerial())).contains("is removed");
        assertThat(cluster.state().logins()).isEmpty();
    }

    @Test
    void anEmptyPasswordKeepsTheLogin() throws IOException {
        var before = cluster.login(password("r.example", "right"));
        var form = RenderedForm.fields(
                RenderedForm.form(page(UserRole.ADMIN, "?registry=r.example"), "set-registry-login"));
        form.remove("no-check");
        assertThat(post(UserRole.ADMIN, "set", form)).contains("This changes nothing");
        assertThat(cluster.stored().getSerial()).isEqualTo(before.getSerial());
    }

    private String remove(UserRole role, long serial) throws IOException {
        return post(
                role, "remove", Map.of("registry", "r.example", "name", "r.example", "serial", Long.toString(serial)));
    }

    @Test
    void eachRoleGetsWhatItMayDo() throws IOException {
        long serial = cluster.login(password("r.example", "right")).getSerial();
        var helper = Map.of("registry", "r.example", "helper", "cloud", "serial", Long.toString(serial));

        assertThat(page(UserRole.VIEWER, "?add=1"))
                .contains("r.example")
                .doesNotContain("/do/set-registry", "/do/remove-registry");
        assertThatThrownBy(() -> set(UserRole.DEPLOYER, serial)).hasMessageContaining("operator");
        assertThatThrownBy(() -> remove(UserRole.DEPLOYER, serial)).hasMessageContaining("operator");
        assertThat(page(UserRole.OPERATOR, "?add=1"))
                .contains("/do/set-registry")
                .doesNotContain("name=\"helper\"");
        assertThatThrownBy(() -> post(UserRole.OPERATOR, "set", helper)).hasMessageContaining("needs the role admin");
        post(UserRole.ADMIN, "set", helper);
        assertThat(page(UserRole.ADMIN, "?add=1")).contains("name=\"helper\"", "from the helper cloud");
    }

    @Test
    void anAdminAddsAndRemovesATrustRule() throws Exception {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        var key = SigningKeys.pem(TrustedKey.newBuilder()
                .setDer(ByteString.copyFrom(
                        generator.generateKeyPair().getPublic().getEncoded()))
                .build());
        cluster.create("web", "r.example/app", "");

        assertThatThrownBy(() -> trust("set", "keys", "text")).hasMessageContaining("not a public key");
        assertThat(trust("set", "keys", key)).contains("Images of r.example/* must be signed");
        assertThat(trust("set", "keys", key)).contains("This changes nothing");
        assertThat(pages.get(UserRole.OPERATOR, "settings"))
                .contains("r.example/*", "/services/web", "a tag without a digest")
                .doesNotContain("-trust-rule");
        assertThat(pages.get(UserRole.ADMIN, "settings")).contains("/do/remove-trust-rule");

        assertThatThrownBy(() -> trust("remove", "name", "other")).hasMessageContaining("Nothing was removed");
        trust("remove", "name", "r.example/*");
        assertThat(pages.get(UserRole.ADMIN, "settings")).contains("No image needs a signature");
        assertThat(pages.get(UserRole.ADMIN, "audit")).contains("SetTrustRule", "RemoveTrustRule", "r.example/*");
    }

    private String trust(String action, String field, String value) throws IOException {
        return pages.post(UserRole.ADMIN, action + "-trust-rule", Map.of("pattern", "r.example/*", field, value));
    }

    @Test
    void namesTheServicesAndShowsNeitherPasswordsNorMarkup() throws IOException {
        cluster.login(password("r.example", "s3cret").setUsername("<u>ci").setNoCheck(true));
        cluster.create("needs", "r.example/app", "");
        cluster.create("own", "r.example/app", FakeRegistries.auth("r.example", "right"));

        assertThat(page(UserRole.ADMIN, "?registry=%22%3E%3Cu%3E"))
                .contains(
                        "/services/needs", "/services/own", "pulled for <b>needs</b>", "&lt;u&gt;ci", "not checked yet")
                .doesNotContain("s3cret", cluster.stored().getAuth(), "<u>");
    }
}
