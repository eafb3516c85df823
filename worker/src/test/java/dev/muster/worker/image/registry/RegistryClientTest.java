package dev.muster.worker.image.registry;

import static dev.muster.worker.image.registry.ScriptedRegistry.bytes;
import static dev.muster.worker.image.registry.ScriptedRegistry.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Digests;
import dev.muster.api.image.ImageReference;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.TestRegistry;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Challenges, redirects, mirrors and lies, by registries on the loopback interface. */
class RegistryClientTest {

    private static final byte[] MANIFEST = "{\"schemaVersion\":2}".getBytes(StandardCharsets.UTF_8);
    private static final String DIGEST = Digests.of(MANIFEST, "sha256");
    private static final String AUTH = TestRegistry.auth("me", "secret");
    private static final String BASIC =
            "Basic " + Base64.getEncoder().encodeToString("me:secret".getBytes(StandardCharsets.UTF_8));

    @TempDir
    Path directory;

    private final AtomicLong nanos = new AtomicLong();

    @AutoClose
    private ScriptedRegistry own;

    @AutoClose
    private ScriptedRegistry other;

    @AutoClose
    private RegistryClient client;

    @BeforeEach
    void start() throws IOException {
        own = new ScriptedRegistry();
        other = new ScriptedRegistry();
        configure("");
        client = new RegistryClient(
                new RegistryHosts(directory), nanos::get, time -> nanos.addAndGet(time.toNanos()), Map.of());
    }

    private void configure(String mirrors) throws IOException {
        Path hosts = Files.createDirectories(directory.resolve(own.host()));
        Files.writeString(hosts.resolve("hosts.toml"), "server = \"http://" + own.host() + "\"\n" + mirrors);
    }

    private RegistryRepository repository(String auth) {
        return client.open(ImageReference.parse(own.host() + "/team/app:1"), auth, RegistryPurpose.TASK);
    }

    @Test
    void fetchesATokenWithTheCredentialsAndUsesIt() throws Exception {
        own.on("/v2/team/app/manifests/1", exchange -> {
            boolean granted = "Bearer T".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            (granted
                            ? bytes(200, MANIFEST, "Docker-Content-Digest", DIGEST)
                            : text(
                                    401,
                                    "",
                                    "WWW-Authenticate",
                                    "Bearer realm=\"http://" + own.host()
                                            + "/token\",service=\"svc\",scope=\"repository:team/app:pull\""))
                    .to(exchange);
        });
        own.on("/token", text(200, "{\"token\":\"T\"}"));
        assertThat(repository(AUTH).digest("1")).isEqualTo(DIGEST);
        assertThat(own.requests())
                .containsExactly(
                        "HEAD /v2/team/app/manifests/1 null",
                        "GET /token?service=svc&scope=repository%3Ateam%2Fapp%3Apull&account=me " + BASIC,
                        "HEAD /v2/team/app/manifests/1 Bearer T");
    }

    @Test
    void aMirrorIsToldWhoseImageIsMeant() throws Exception {
        configure("[host.\"http://" + other.host() + "\"]\n");
        other.on("/v2/team/app/manifests/1", bytes(200, MANIFEST));
        repository("").manifest("1");
        assertThat(other.requests())
                .containsExactly("GET /v2/team/app/manifests/1?ns=" + own.host().replace(":", "%3A") + " null");
    }

    @Test
    void aRegistryThatWantsAPauseGetsIt() throws Exception {
        own.on("/v2/team/app/manifests/1", text(429, "", "Retry-After", "20"));
        for (int task = 0; task < 3; task++) {
            assertThatThrownBy(() -> repository(AUTH).digest("1"))
                    .isInstanceOfSatisfying(
                            ImageFailure.class,
                            each -> assertThat(each.notBefore()).hasSeconds(20))
                    .hasMessageContaining("too many requests")
                    .hasMessageContaining("retry after 20 s");
        }
        assertThat(own.requests()).hasSize(1);
        own.on("/v2/team/app/manifests/1", bytes(200, MANIFEST));
        assertThat(repository("").digest("1"))
                .as("without the user whose limit it is")
                .isEqualTo(DIGEST);
        nanos.addAndGet(Duration.ofSeconds(20).toNanos());
        assertThat(repository(AUTH).digest("1")).isEqualTo(DIGEST);
    }

    @Test
    void aPauseMayEndAtADateAndMayBeTheTokenServices() {
        own.on(
                "/v2/team/app/manifests/1",
                text(401, "", "WWW-Authenticate", "Bearer realm=\"http://" + own.host() + "/token\""));
        own.on("/token", exchange -> {
            exchange.getResponseHeaders().set("Retry-After", "Fri, 31 Dec 1999 23:59:59 GMT");
            text(503, "").to(exchange);
        });
        assertThatThrownBy(() -> repository("").digest("1"))
                .isInstanceOfSatisfying(
                        ImageFailure.class, each -> assertThat(each.notBefore()).hasSeconds(5));
        assertThat(own.requests()).hasSize(2);
    }

    @Test
    void asksThroughTheProxyThatTheEnvironmentNames() throws Exception {
        Path hosts = Files.createDirectories(directory.resolve("registry.test"));
        Files.writeString(hosts.resolve("hosts.toml"), "server = \"http://registry.test\"");
        other.on("/v2/team/app/manifests/1", exchange -> {
            String login = exchange.getRequestHeaders().getFirst("Proxy-Authorization");
            (BASIC.equals(login) ? bytes(200, MANIFEST) : text(407, "")).to(exchange);
        });
        Map<String, String> environment = Map.of("HTTP_PROXY", "http://me:secret@" + other.host());
        ImageReference ref = ImageReference.parse("registry.test/team/app:1");
        try (RegistryClient proxied = new RegistryClient(
                new RegistryHosts(directory), nanos::get, time -> nanos.addAndGet(time.toNanos()), environment)) {
            assertThat(proxied.open(ref, "", RegistryPurpose.TASK).manifest("1").digest())
                    .isEqualTo(DIGEST);
            assertThat(other.requests()).containsExactly("GET http://registry.test/v2/team/app/manifests/1 null");
            other.close();
            assertThatThrownBy(() -> proxied.open(ref, "", RegistryPurpose.TASK).manifest("1"))
                    .hasMessageContaining("through the proxy " + other.host() + " of HTTP_PROXY");
        }
    }

    @Test
    void aProxyOnTheWayToHttpsIsToldTheHostAndTheProxysPassword() throws Exception {
        ImageReference ref = ImageReference.parse("registry.test:5000/team/app:1");
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<List<String>> heard = threads.submit(() -> refuseOnce(proxy));
            String address = "http://me:secret@127.0.0.1:" + proxy.getLocalPort();
            try (RegistryClient proxied = new RegistryClient(
                    new RegistryHosts(directory),
                    nanos::get,
                    time -> nanos.addAndGet(time.toNanos()),
                    Map.of("https_proxy", address))) {
                assertThatThrownBy(() ->
                                proxied.open(ref, "", RegistryPurpose.TASK).manifest("1"))
                        .hasMessageContaining("through the proxy 127.0.0.1:" + proxy.getLocalPort());
            }
            assertThat(heard.get())
                    .startsWith("CONNECT registry.test:5000 HTTP/1.1")
                    .contains("Proxy-Authorization: " + BASIC);
        }
    }

    /** The lines of one request, which is answered as a proxy does that finds nobody. */
    private static List<String> refuseOnce(ServerSocket proxy) throws IOException {
        try (ServerSocket last = proxy;
                Socket connection = last.accept()) {
            List<String> lines = new ArrayList<>();
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.ISO_8859_1));
            for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
                lines.add(line);
            }
            connection
                    .getOutputStream()
                    .write("HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n"
                            .getBytes(StandardCharsets.ISO_8859_1));
            return lines;
        }
    }

    @Test
    void aLoginSucceedsWithTheRightCredentialsOnly() throws Exception {
        own.on("/v2/", exchange -> {
            boolean known = BASIC.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            (known ? text(200, "{}") : text(401, "", "WWW-Authenticate", "Basic realm=\"r\"")).to(exchange);
        });

        client.login("http://" + own.host() + "/v1/", AUTH);

        assertThatThrownBy(() -> client.login(own.host(), TestRegistry.auth("me", "other")))
                .isInstanceOfSatisfying(
                        ImageFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.UNAUTHORIZED))
                .hasMessageContaining("login to " + own.host() + " refused");
        assertThatThrownBy(() -> client.login(own.host(), "")).hasMessageContaining("refused");
        assertThatThrownBy(() -> client.login("no host", AUTH))
                .isInstanceOfSatisfying(
                        ImageFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.INVALID_REFERENCE));
    }

    @Test
    void wrongCredentialsAreSaidToBeWrong() {
        own.on(
                "/v2/team/app/manifests/1",
                text(
                        401,
                        "{\"errors\":[{\"code\":\"UNAUTHORIZED\",\"message\":\"nope\"}]}",
                        "WWW-Authenticate",
                        "Basic realm=\"x\""));
        assertThatThrownBy(() -> repository(AUTH).digest("1"))
                .isInstanceOfSatisfying(
                        ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.UNAUTHORIZED))
                .hasMessageContaining(own.host() + "/team/app:1")
                .hasMessageContaining("UNAUTHORIZED: nope")
                .hasMessageContaining("muster registry login");
        assertThat(own.requests()).contains("HEAD /v2/team/app/manifests/1 " + BASIC);
    }

    @Test
    void neverShowsARegistryTheCredentialsOfAnother() throws Exception {
        own.on("/v2/team/app/manifests/1", text(401, "", "WWW-Authenticate", "Basic realm=\"x\""));
        String foreign = Base64.getUrlEncoder()
                .encodeToString(
                        "{\"username\":\"me\",\"password\":\"secret\",\"serveraddress\":\"registry.example.com\"}"
                                .getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> repository(foreign).digest("1")).hasMessageContaining("muster registry login");

        assertThat(own.requests()).isNotEmpty().allMatch(each -> each.endsWith(" null"));
    }

    @Test
    void asksTheMirrorFirstAndNeverShowsItTheCredentials() throws Exception {
        configure("[host.\"http://" + other.host() + "\"]\n[host.\"http://" + other.host()
                + "\".header]\nauthorization = \"Basic bWlycm9y\"\n");
        other.on("/v2/team/app/manifests/1", text(401, "", "WWW-Authenticate", "Basic realm=\"x\""));
        own.on(
                "/v2/team/app/manifests/1",
                exchange -> (exchange.getRequestHeaders().containsKey("Authorization")
                                ? bytes(200, MANIFEST, "Docker-Content-Digest", DIGEST)
                                : text(401, "", "WWW-Authenticate", "Basic realm=\"x\""))
                        .to(exchange));
        assertThat(repository(AUTH).digest("1")).isEqualTo(DIGEST);
        assertThat(other.requests()).isNotEmpty().allMatch(each -> each.endsWith(" Basic bWlycm9y"));
    }

    @Test
    void aMirrorThatHasTheImageSparesTheRegistry() throws Exception {
        configure("[host.\"http://" + other.host() + "\"]\n");
        other.on("/v2/team/app/manifests/1", bytes(200, MANIFEST, "Docker-Content-Digest", DIGEST));
        assertThat(repository(AUTH).digest("1")).isEqualTo(DIGEST);
        assertThat(own.requests()).isEmpty();
        assertThat(other.requests()).singleElement().asString().startsWith("HEAD /v2/team/app/manifests/1?");
    }

    @Test
    void leavesTheAuthorizationBehindWhenRedirectedElsewhere() throws Exception {
        byte[] blob = "blob".getBytes(StandardCharsets.UTF_8);
        String digest = Digests.of(blob, "sha256");
        own.on(
                "/v2/team/app/blobs/" + digest,
                exchange -> (exchange.getRequestHeaders().containsKey("Authorization")
                                ? text(307, "", "Location", "http://" + other.host() + "/storage?sig=1")
                                : text(401, "", "WWW-Authenticate", "Basic realm=\"x\""))
                        .to(exchange));
        other.on("/storage", bytes(200, blob));
        assertThat(repository(AUTH).smallBlob(digest, blob.length)).isEqualTo(blob);
        assertThat(other.requests()).containsExactly("GET /storage?sig=1 null");
    }

    @Test
    void onlyWhatIsCheckedMayComeByPlainHttpInTheEnd() throws IOException {
        URI secure = URI.create("https://registry.example.com/v2/app/blobs/" + DIGEST);
        URI storage = URI.create("http://storage.example.com/a?sig=1");
        assertThat(RegistryRequests.target(secure, storage.toString(), true)).isEqualTo(storage);
        assertThat(RegistryRequests.target(secure, "/b", false)).hasToString("https://registry.example.com/b");
        assertThatThrownBy(() -> RegistryRequests.target(secure, storage.toString(), false))
                .hasMessageContaining("refused");
        for (String location : List.of("ftp://example.com/", "file:///etc/passwd", "http://a b/", "mailto:x")) {
            assertThatThrownBy(() -> RegistryRequests.target(storage, location, true))
                    .as(location)
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void goesOnWhereABlobBroke() throws Exception {
        String digest = "sha256:" + "0".repeat(64);
        own.on("/v2/team/app/blobs/" + digest, exchange -> {
            boolean range = "bytes=3-".equals(exchange.getRequestHeaders().getFirst("Range"));
            text(range ? 206 : 200, range ? "def" : "abcdef").to(exchange);
        });
        RegistryRepository.BlobStream stream = repository("").blob(digest, 3);
        try (InputStream body = stream.body()) {
            assertThat(stream.offset()).isEqualTo(3);
            assertThat(body.readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo("def");
        }
    }

    @Test
    void refusesBytesThatAreNotWhatTheDigestSays() {
        own.on("/v2/team/app/manifests/" + DIGEST, text(200, "{\"schemaVersion\":2,\"evil\":1}"));
        assertThatThrownBy(() -> repository("").manifest(DIGEST))
                .isInstanceOfSatisfying(
                        ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.CORRUPT));
    }

    @Test
    void findsTheDigestThoughTheRegistryDoesNotAnswerHead() throws Exception {
        own.on(
                "/v2/team/app/manifests/1",
                exchange -> (exchange.getRequestMethod().equals("HEAD") ? text(405, "") : bytes(200, MANIFEST))
                        .to(exchange));
        assertThat(repository("").digest("1")).isEqualTo(DIGEST);
    }

    @Test
    void saysWhichImageIsMissingAndWhichRegistryIsDown() {
        assertThatThrownBy(() -> repository("").manifest("1"))
                .isInstanceOfSatisfying(
                        ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.NOT_FOUND))
                .hasMessageContaining("team/app:1");
        own.close();
        assertThatThrownBy(() -> repository("").manifest("1"))
                .isInstanceOfSatisfying(ImageFailure.class, each -> {
                    assertThat(each.kind()).isEqualTo(Kind.UNREACHABLE);
                    assertThat(each.temporary()).isTrue();
                })
                .hasMessageContaining(own.host());
    }
}
