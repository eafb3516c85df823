package dev.muster.worker.image.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.registry.RegistryEndpoint.Capability;
import dev.muster.worker.image.registry.RegistryEndpoint.ClientKey;
import dev.muster.worker.image.registry.RegistryEndpoint.TlsSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistryHostsTest {

    @TempDir
    Path directory;

    private Path host(String name, String toml) throws IOException {
        Path own = Files.createDirectories(directory.resolve(name));
        Files.writeString(own.resolve("hosts.toml"), toml);
        return own;
    }

    private List<RegistryEndpoint> endpoints(String registry) {
        return new RegistryHosts(directory).endpoints(registry);
    }

    @Test
    void withoutConfigurationAsksTheRegistryItselfByHttps() {
        assertThat(endpoints("registry.example.com:5000"))
                .containsExactly(new RegistryEndpoint(
                        URI.create("https://registry.example.com:5000/v2"),
                        true,
                        Set.of(Capability.values()),
                        Map.of(),
                        TlsSettings.DEFAULT));
        assertThat(endpoints("docker.io").getFirst().base()).isEqualTo(URI.create("https://registry-1.docker.io/v2"));
    }

    @Test
    void aRegistryOnTheLoopbackInterfaceMaySpeakPlainHttpUnlessItIsConfigured() throws IOException {
        for (String registry : List.of("localhost", "localhost:5000", "127.0.0.1:5000", "127.8.8.8", "[::1]:5000")) {
            assertThat(endpoints(registry))
                    .extracting(RegistryEndpoint::base)
                    .containsExactly(
                            URI.create("https://" + registry + "/v2"), URI.create("http://" + registry + "/v2"));
            assertThat(endpoints(registry)).allMatch(RegistryEndpoint::own);
        }
        for (String registry : List.of("localhost.example.com", "127.0.0.1.example.com", "10.127.0.0", "128.0.0.1")) {
            assertThat(endpoints(registry)).hasSize(1).allMatch(RegistryEndpoint::secure);
        }
        Files.createFile(
                Files.createDirectories(directory.resolve("localhost:5000")).resolve("ca.crt"));
        assertThat(endpoints("localhost:5000")).hasSize(1).allMatch(RegistryEndpoint::secure);
    }

    @Test
    void readsMirrorsInOrderAndPutsTheRegistryLast() throws IOException {
        Path own = host("docker.io", """
            server = "https://registry-1.docker.io"
            [host."https://mirror.example.com"]
              capabilities = ["pull", "resolve"]
              ca = ["ca.crt", "/etc/other.crt"]
              client = [["client.crt", "client.key"]]
              [host."https://mirror.example.com".header]
                authorization = "Basic bWU6bWU="
            [host."http://10.0.0.1:5000/prefix"]
              capabilities = ["pull"]
              override_path = true
              skip_verify = true
            """);
        List<RegistryEndpoint> endpoints = endpoints("docker.io");
        assertThat(endpoints)
                .containsExactly(
                        new RegistryEndpoint(
                                URI.create("https://mirror.example.com/v2"),
                                false,
                                Set.of(Capability.PULL, Capability.RESOLVE),
                                Map.of("authorization", List.of("Basic bWU6bWU=")),
                                new TlsSettings(
                                        List.of(own.resolve("ca.crt"), Path.of("/etc/other.crt")),
                                        List.of(new ClientKey(
                                                own.resolve("client.crt"), Optional.of(own.resolve("client.key")))),
                                        false)),
                        new RegistryEndpoint(
                                URI.create("http://10.0.0.1:5000/prefix"),
                                false,
                                Set.of(Capability.PULL),
                                Map.of(),
                                new TlsSettings(List.of(), List.of(), true)),
                        new RegistryEndpoint(
                                URI.create("https://registry-1.docker.io/v2"),
                                true,
                                Set.of(Capability.values()),
                                Map.of(),
                                TlsSettings.DEFAULT));
    }

    /** The example of containerd's own documentation. */
    @Test
    void theHubsTwoNamesAreOneRegistry() throws IOException {
        for (String server : List.of("https://docker.io", "https://index.docker.io/", "https://registry-1.docker.io")) {
            host(
                    "docker.io",
                    "server = \"" + server + "\"\n[host.\"https://registry-1.docker.io\"]\n"
                            + "capabilities = [\"pull\", \"Resolve\"]");
            assertThat(endpoints("docker.io"))
                    .as(server)
                    .singleElement()
                    .satisfies(each -> assertThat(each.own()).isTrue())
                    .satisfies(each -> assertThat(each.host()).isEqualTo("registry-1.docker.io"));
        }
    }

    @Test
    void takesTimesForConnectingAndNoCapabilitiesAsAll() throws IOException {
        host("a.example.com", """
            server = "https://a.example.com"
            dial_timeout = "1m1.5s"
            [host."https://mirror.example.com"]
              capabilities = []
              dial_timeout = "300ms"
            """);
        assertThat(endpoints("a.example.com"))
                .extracting(each -> each.connectLimit().orElseThrow().toMillis())
                .containsExactly(300L, 61_500L);
        assertThat(endpoints("a.example.com").getFirst().capabilities()).containsExactlyInAnyOrder(Capability.values());
        for (String wrong : List.of("5", "s", "5 s", "5s5", "0s")) {
            host("b.example.com", "dial_timeout = \"" + wrong + "\"");
            assertThatThrownBy(() -> endpoints("b.example.com")).hasMessageContaining("dial_timeout = \"" + wrong);
        }
        host("c.example.com", "[header]\ncontent-length =  \"other\"");
        assertThatThrownBy(() -> endpoints("c.example.com")).hasMessageContaining("header 'content-length'");
    }

    @Test
    void theRegistryListedAsItsOwnHostIsStillItself() throws IOException {
        host("r.example.com", """
            server = "https://r.example.com"
            [host."https://r.example.com"]
              skip_verify = true
            """);
        assertThat(endpoints("r.example.com"))
                .singleElement()
                .satisfies(each -> assertThat(each.own()).isTrue())
                .satisfies(each -> assertThat(each.tls().skipVerify()).isTrue());
    }

    @Test
    void theRegistrysNameOverPlainHttpIsAMirrorAndGetsNoCredentials() throws IOException {
        host("r.example.com", "[host.\"http://r.example.com\"]\n");
        assertThat(endpoints("r.example.com")).extracting(RegistryEndpoint::own).containsExactly(false, true);
    }

    /** Otherwise the owner of that server could read users' credentials for every registry. */
    @Test
    void oneServerForAllRegistriesGetsNoCredentialsButItsOwn() throws IOException {
        host("_default", "server = \"https://cache.example.com\"\n[host.\"https://cache.example.com\"]\n");
        assertThat(endpoints("docker.io"))
                .singleElement()
                .satisfies(each -> assertThat(each.own()).isFalse());
        assertThat(endpoints("cache.example.com"))
                .singleElement()
                .satisfies(each -> assertThat(each.own()).isTrue());
        host("_default", "server = \"https://docker.io\"");
        assertThat(endpoints("docker.io"))
                .singleElement()
                .satisfies(each -> assertThat(each.own()).isTrue());
        assertThat(endpoints("r.example.com"))
                .singleElement()
                .satisfies(each -> assertThat(each.own()).isFalse());
    }

    @Test
    void takesDockersCertificateFilesAndBothFormsOfAPort() throws IOException {
        Path own = Files.createDirectories(directory.resolve("r.example.com:5000"));
        for (String file : List.of("ca.crt", "me.cert", "me.key")) {
            Files.writeString(own.resolve(file), "");
        }
        assertThat(endpoints("r.example.com:5000").getFirst().tls())
                .isEqualTo(new TlsSettings(
                        List.of(own.resolve("ca.crt")),
                        List.of(new ClientKey(own.resolve("me.cert"), Optional.of(own.resolve("me.key")))),
                        false));
        host("s.example.com_5000_", "server = \"http://s.example.com:5000\"");
        assertThat(endpoints("s.example.com:5000").getFirst().base())
                .isEqualTo(URI.create("http://s.example.com:5000/v2"));
        host("_default", "[host.\"https://cache\"]");
        assertThat(endpoints("any.example.com")).hasSize(2);
    }

    @Test
    void saysWhatIsWrongInAFile() throws IOException {
        host("a", "server = ");
        host("b", "[host.\"https://x\"]\ncapabilites = [\"pull\"]");
        host("c", "[host.\"https://x\"]\ncapabilities = [\"fetch\"]");
        host("d", "server = \"ftp://x\"");
        host("e", "servr = \"https://x\"");
        assertThatThrownBy(() -> endpoints("a")).isInstanceOf(ImageFailure.class);
        assertThatThrownBy(() -> endpoints("b"))
                .hasMessageContaining("capabilites")
                .hasMessageContaining("hosts.toml");
        assertThatThrownBy(() -> endpoints("c")).hasMessageContaining("'fetch'");
        assertThatThrownBy(() -> endpoints("e")).hasMessageContaining("unknown key 'servr'");
        assertThatThrownBy(() -> endpoints("d")).hasMessageContaining("ftp://x");
    }

    @Test
    void theDaemonsMirrorsServeDockerHubAndItsInsecureRegistriesMaySpeakPlainHttp() {
        var hosts = new RegistryHosts(
                new RegistrySettings(directory, List.of("https://192.0.2.1/"), List.of("old:5000"), Map.of(), 1, 1));
        var bySubnet =
                new RegistryHosts(new RegistrySettings(directory, List.of(), List.of("192.0.2.0/25"), Map.of(), 1, 1));

        assertThat(hosts.endpoints("docker.io"))
                .extracting(each -> each.base() + " " + each.own())
                .containsExactly("https://192.0.2.1/v2 false", "https://registry-1.docker.io/v2 true");
        assertThat(hosts.endpoints("old:5000"))
                .extracting(RegistryEndpoint::secure)
                .containsExactly(true, false);
        assertThat(hosts.endpoints("old")).extracting(RegistryEndpoint::tls).containsExactly(TlsSettings.DEFAULT);
        assertThat(bySubnet.endpoints("192.0.2.9:80")).hasSize(2);
        assertThat(bySubnet.endpoints("192.0.2.200")).hasSize(1);
    }
}
