package dev.muster.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.LocalNodeState;
import dev.muster.dial.HttpProxy;
import dev.muster.manager.dashboard.PlaceholderPage.Reason;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.node.host.DaemonOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The dashboard's options as operators write them, and the settings that a host stores. */
class DashboardSettingsTest {
    private static DashboardSettings settings(String... arguments) {
        var options = new DaemonOptions();
        new CommandLine(options).parseArgs(arguments);
        return DashboardSettings.of(options, InstantSource.system());
    }

    @Test
    void withoutOptionsPeopleSignInHere() {
        assertThat(settings().proxies()).isEmpty();
        assertThat(settings().provider()).isEmpty();
        assertThat(settings().certificate()).isEmpty();
    }

    @Test
    void optionsThatNeedEachOtherAreGivenTogether() {
        String[][] incomplete = {
            {"--dashboard-cert", "a", "must be used together"},
            {"--dashboard-proxy", "192.0.2.1", "--dashboard-group GROUP=ROLE"},
            {"--dashboard-oidc", "https://sso.example.com", "--dashboard-group GROUP=ROLE"},
            {"--dashboard-group", "ops=king", "valid roles are viewer, responder, deployer, operator and admin"}
        };
        for (String[] one : incomplete) {
            assertThatThrownBy(() -> settings(one[0], one[1])).hasMessageContaining(one[2]);
        }
        assertThatThrownBy(() -> settings("--dashboard-proxy", "proxy.example.com", "--dashboard-group", "*=viewer"))
                .hasMessageContaining("expected an address, or a range");
        assertThatThrownBy(
                        () -> settings("--dashboard-oidc", "https://sso.example.com", "--dashboard-group", "*=viewer"))
                .hasMessageContaining("--dashboard-oidc-client");
    }

    private static DashboardSettings withProvider(String more) {
        return settings(
                ("--dashboard-oidc https://sso.example.com --dashboard-oidc-client muster " + more).split(" ", -1));
    }

    @Test
    void aRoleForEverybodyAtAProviderIsWarnedOf() {
        assertThat(withProvider("--dashboard-group *=viewer").warning().orElseThrow())
                .contains("anybody in the world");
        assertThat(withProvider("--dashboard-group ops=admin").warning()).isEmpty();
    }

    @Test
    void theProviderHasItsScopesAndTheProxyOfRegistries() {
        var provider = withProvider("--dashboard-group ops=admin --dashboard-oidc-scope email,roles"
                        + " --https-proxy http://u:p@proxy.example.com:3128 --no-proxy inside.example.com")
                .provider()
                .orElseThrow();

        assertThat(provider.scopes()).containsExactly("email", "roles");
        assertThat(provider.proxies().to(provider.issuer()))
                .contains(new HttpProxy(InetSocketAddress.createUnresolved("proxy.example.com", 3128), "u:p"));
        assertThat(provider.proxies().to(URI.create("https://inside.example.com")))
                .isEmpty();
    }

    @Test
    void aSecretIsReadEachTime(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("secret");
        var secret = settings("--dashboard-proxy-secret", file.toString())
                .proxySecret()
                .orElseThrow();
        assertThatThrownBy(secret::get).hasMessageContaining("cannot be read");
        Files.writeString(file, "short\n");
        assertThatThrownBy(secret::get).hasMessageContaining("too short");
        Files.writeString(file, "long enough to be one\n");
        assertThat(secret.get()).isEqualTo("long enough to be one");
    }

    @Test
    void aHostRemembersWhereTheDashboardWas(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("dashboard");
        assertThat(DashboardStateFile.load(file)).isEmpty();
        Files.createFile(file);
        assertThat(DashboardStateFile.load(file).orElseThrow().isOf("c1")).isTrue();

        var memory = new DashboardStateFile(
                "c1", "10.0.0.1:9377", List.of(new Freshness.Peer("host-2", "https://10.0.0.2:9377")));
        memory.save(file);
        assertThat(DashboardStateFile.load(file)).contains(memory);
        assertThat(memory.isOf("c2")).isFalse();
    }

    /** For each state of a host that does not serve the dashboard. */
    @ParameterizedTest
    @CsvSource({
        "LOCAL_LOCKED, true, false, LOCKED",
        "LOCAL_PENDING, true, false, STARTING",
        "LOCAL_ERROR, true, false, STARTING",
        "LOCAL_ACTIVE, true, true, STARTING",
        "LOCAL_ACTIVE, false, true, DEMOTED",
        "LOCAL_ACTIVE, false, false,",
        "LOCAL_PENDING, false, false,",
        "LOCAL_INACTIVE, false, true,"
    })
    void itsPortSaysWhyThereIsNothing(LocalNodeState state, boolean manager, boolean served, Reason reason) {
        assertThat(PlaceholderListener.reason(state, manager, served).orElse(null))
                .isEqualTo(reason);
    }
}
