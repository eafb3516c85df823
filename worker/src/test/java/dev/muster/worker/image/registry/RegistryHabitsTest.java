package dev.muster.worker.image.registry;

import static dev.muster.worker.image.registry.ScriptedRegistry.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.image.ImageReference;
import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.TestRegistry;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.registry.ScriptedRegistry.Answer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What particular registries do, within the distribution specification: scopes, redirects and passing errors. */
class RegistryHabitsTest {
    private static final String AUTH = TestRegistry.auth("me", "secret");
    private static final String BASIC = "Basic bWU6c2VjcmV0";
    private static final String MANIFEST = "/v2/team/app/manifests/1";

    private final AtomicLong nanos = new AtomicLong();

    @AutoClose
    private ScriptedRegistry own;

    @AutoClose
    private ScriptedRegistry other;

    @AutoClose
    private RegistryClient client;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        own = new ScriptedRegistry().on("/token", text(200, "{\"token\":\"T\"}"));
        other = new ScriptedRegistry().on("/token", text(200, "{\"token\":\"T\"}"));
        Path hosts = Files.createDirectories(directory.resolve(own.host()));
        Files.writeString(hosts.resolve("hosts.toml"), "server = \"http://" + own.host() + "\"\n");
        client = new RegistryClient(
                new RegistryHosts(directory), nanos::get, time -> nanos.addAndGet(time.toNanos()), Map.of());
    }

    private RegistryRepository repository(RegistryPurpose purpose) {
        return client.open(ImageReference.parse(own.host() + "/team/app:1"), AUTH, purpose);
    }

    private static Answer withToken(ScriptedRegistry issuer, String scope, Answer answer) {
        String challenge = "Bearer realm=\"http://" + issuer.host() + "/token\",service=\"s\"" + scope;
        return exchange -> ("Bearer T".equals(exchange.getRequestHeaders().getFirst("Authorization"))
                        ? answer
                        : text(401, "", "WWW-Authenticate", challenge))
                .to(exchange);
    }

    @Test
    void aLoginAsksForNoScopeAndShowsWhatTheTokenServiceSays() throws InterruptedException {
        own.on("/v2/", withToken(own, "", text(200, "{}")));
        client.login(own.host(), AUTH);
        assertThat(own.requests()).contains("GET /token?service=s&account=me " + BASIC);

        own.on("/token", text(403, "{\"details\":\"the key has expired\"}"));
        assertThatThrownBy(() -> client.login(own.host(), AUTH)).hasMessageEndingWith("says: the key has expired)");
    }

    @Test
    void aLoginDoesNotSucceedAtAHostThatHasNotSeenTheCredentials() {
        own.on("/v2/", text(307, "", "Location", "http://" + other.host() + "/v2/"));
        other.on("/v2/", withToken(other, "", text(200, "{}")));
        assertThatThrownBy(() -> client.login(own.host(), AUTH)).hasMessageEndingWith(other.host() + ": log in there");
    }

    @Test
    void aChallengeAfterARedirectIsAnsweredWithoutTheCredentials() throws InterruptedException {
        own.on(MANIFEST, withToken(own, "", text(302, "", "Location", "http://" + other.host() + "/v2/x/manifests/1")));
        other.on("/v2/x/manifests/1", withToken(other, ",scope=\"repository:x:pull\"", text(200, "{}")));

        assertThat(repository(RegistryPurpose.TASK).manifest("1").bytes())
                .asString()
                .isEqualTo("{}");
        assertThat(other.requests())
                .containsExactly(
                        "GET /v2/x/manifests/1 null",
                        "GET /token?service=s&scope=repository%3Ax%3Apull null",
                        "GET /v2/x/manifests/1 Bearer T");
    }

    @Test
    void aPushAsksForBothRightsAndTakesARefusedCheckForNotThere() throws InterruptedException {
        own.on("/v2/team/app/blobs/sha256:0", withToken(own, ",scope=\"repository:team/app:pull\"", text(403, "")));

        assertThat(new RegistryUpload(repository(RegistryPurpose.PUSH)).has("sha256:0"))
                .isFalse();
        assertThat(own.requests())
                .contains("GET /token?service=s&scope=repository%3Ateam%2Fapp%3Apull%2Cpush&account=me " + BASIC);
    }

    @ParameterizedTest
    @ValueSource(ints = {307, 308})
    void anUploadFollowsARedirectWithItsBody(int status) throws InterruptedException {
        own.on(MANIFEST, withToken(own, "", text(status, "", "Location", "http://" + other.host() + "/write")));
        other.on(
                "/write",
                exchange -> text(exchange.getRequestBody().readAllBytes().length == 2 ? 201 : 400, "")
                        .to(exchange));

        new RegistryUpload(repository(RegistryPurpose.PUSH))
                .manifest("1", new Document(MediaTypes.OCI_MANIFEST, "", "{}".getBytes(StandardCharsets.UTF_8)));

        assertThat(other.requests()).containsExactly("PUT /write null");
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 500, 502, 503, 504})
    void aPullByHandGetsPastOneError(int status) throws InterruptedException {
        own.on(
                MANIFEST,
                exchange ->
                        text(own.requests().size() == 1 ? status : 200, "{}").to(exchange));
        assertThat(repository(RegistryPurpose.PULL).manifest("1").bytes())
                .asString()
                .isEqualTo("{}");
    }

    @Test
    void aPullByHandGivesUpAfterAFewAttemptsAndAtALongPause() {
        own.on(MANIFEST, text(500, ""));
        assertThatThrownBy(() -> repository(RegistryPurpose.PULL).manifest("1")).hasMessageContaining("status 500");
        own.on(MANIFEST, text(429, "", "Retry-After", "60"));
        assertThatThrownBy(() -> repository(RegistryPurpose.PULL).manifest("1")).hasMessageContaining("after 1 min");

        assertThat(own.requests()).hasSize(5);
        assertThat(Duration.ofNanos(nanos.get())).hasMillis(1750);
    }

    @Test
    void aRedirectMayLeadToAnyAddressThatGoAccepts() throws IOException {
        assertThat(RegistryRequests.target(URI.create("http://a/"), "http://minio_1:9000/a b?acl=x|y{%}&z=%2F", true))
                .hasToString("http://minio_1:9000/a%20b?acl=x%7Cy%7B%25%7D&z=%2F");
    }
}
