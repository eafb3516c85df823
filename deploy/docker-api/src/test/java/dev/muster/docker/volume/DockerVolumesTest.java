package dev.muster.docker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.VolumeNeed;
import dev.muster.docker.request.ServedApi;
import dev.muster.http.Access;
import dev.muster.http.Router;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.NodeVolumes;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DockerVolumesTest {
    private ControlFixture fixture;

    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");

    @TempDir
    Path directory;

    private final Map<String, Set<String>> tasks = new HashMap<>();
    private Optional<Map<String, VolumeNeed>> needs = Optional.of(Map.of());
    private ServedApi api;

    @BeforeEach
    void serve() {
        var router = new Router(Access.ROOT);
        var volumes = new NodeVolumes(
                LocalVolumes.open(directory.resolve("volumes"), () -> NOW, new HostEvents()), () -> tasks);
        new DockerVolumes(
                        volumes,
                        () -> NOW,
                        new Random(1),
                        () -> {
                            if (fixture == null) {
                                throw ControlFailure.unavailable("not a manager");
                            }
                            return fixture.control;
                        },
                        _ -> needs)
                .addTo(router);
        api = new ServedApi(directory, router);
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private String list(String filters) throws IOException {
        var answer = api.ask("GET", "/volumes?filters=" + URLEncoder.encode(filters, StandardCharsets.UTF_8));
        return answer.status() + " " + answer.body().replaceAll("\"(?!Name\")[A-Za-z]+\":(\"[^\"]*\"|\\{[^}]*}),?", "");
    }

    @Test
    void aNameMayHaveSlashesAsThoseOfPluginsDo() throws IOException {
        for (var path : List.of("/volumes/gv/app", "/volumes/gv%2Fapp")) {
            assertThat(api.ask("GET", path).body()).contains("get gv/app: no such volume");
            assertThat(api.ask("DELETE", path).body()).contains("get gv/app: no such volume");
        }
    }

    @Test
    void aVolumeIsMadeShownAndRemoved() throws IOException {
        var made = api.ask(
                "POST",
                "/volumes/create",
                "{\"Name\":\"data\",\"Driver\":\"local\",\"DriverOpts\":null,\"Labels\":{\"env\":\"production\"}}");

        assertThat(made.status()).isEqualTo(201);
        assertThat(made.body())
                .isEqualTo(
                        "{\"Name\":\"data\",\"Driver\":\"local\",\"Scope\":\"local\",\"Mountpoint\":\""
                                + directory.toRealPath().resolve("volumes/data/_data")
                                + "\",\"CreatedAt\":\"2026-03-01T10:00:00Z\",\"Labels\":{\"env\":\"production\"},\"Options\":{}}");
        assertThat(api.ask("GET", "/v1.51/volumes/data").body()).isEqualTo(made.body());
        assertThat(api.ask("DELETE", "/volumes/data").status()).isEqualTo(204);
        assertThat(api.ask("GET", "/volumes/data").body()).isEqualTo("{\"message\":\"get data: no such volume\"}");
        assertThat(api.ask("DELETE", "/volumes/data").status()).isEqualTo(404);
        assertThat(api.ask("DELETE", "/volumes/data?force=1").status()).isEqualTo(204);
    }

    @Test
    void refusesABackupLabelThatHasNoEffectHere() throws IOException {
        var made = api.ask("POST", "/volumes/create", "{\"Name\":\"db\",\"Labels\":{\"muster.backup\":\"@daily\"}}");

        assertThat(made.status()).isEqualTo(400);
        assertThat(made.body()).contains("outside the mount of a service");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"Name":"a/b"}                                 | 400
        {"Name":".."}                                  | 400
        {"Name":"ok","DriverOpts":{"size":"1"}}        | 400
        {"Name":"ok","DriverOpts":"x"}                 | 400
        {"Name":"ok","Driver":"rexray"}                | 404
        {"Name":"ok","ClusterVolumeSpec":{}}           | 503
        """)
    void refusesInvalidVolumes(String body, int status) throws IOException {
        assertThat(api.ask("POST", "/volumes/create", body).status()).isEqualTo(status);
        assertThat(list("{}")).isEqualTo("200 {\"Volumes\":[],\"Warnings\":[]}");
    }

    @Test
    void filtersAreAlternativesAndLabelsAddUp() throws IOException {
        api.ask("POST", "/volumes/create", "{\"Name\":\"one\",\"Labels\":{\"a\":\"1\",\"b\":\"\"}}");
        api.ask("POST", "/volumes/create", "{\"Name\":\"two\",\"Labels\":{\"a\":\"1\"}}");
        tasks.put("two", Set.of("task"));

        assertThat(list("{\"label\":{\"a=1\":true}}")).contains("one", "two");
        assertThat(list("{\"label\":[\"a=1\",\"b\"]}")).contains("one").doesNotContain("two");
        assertThat(list("{\"name\":{\"w\":true,\"x\":true}}")).contains("two").doesNotContain("one");
        assertThat(list("{\"dangling\":[\"true\"]}")).contains("one").doesNotContain("two");
        assertThat(list("{\"dangling\":[\"maybe\"]}")).startsWith("400");
        assertThat(list("{\"color\":[\"red\"]}")).startsWith("400");
    }

    @Test
    void keepsVolumesThatTasksUse() throws IOException {
        api.ask("POST", "/volumes/create", "{\"Name\":\"data\"}");
        api.ask("POST", "/volumes/create", "{\"Name\":\"old\"}");
        Files.writeString(directory.resolve("volumes/old/_data/file"), "12345");
        var unnamed =
                api.ask("POST", "/volumes/create", "{}").body().replaceAll(".*\"Name\":\"([0-9a-f]{64})\".*", "$1");
        tasks.put("data", Set.of("task"));

        assertThat(api.ask("DELETE", "/volumes/data?force=true").body())
                .isEqualTo("{\"message\":\"remove data: volume is in use - [task]\"}");
        assertThat(api.ask("POST", "/volumes/prune").body())
                .isEqualTo("{\"VolumesDeleted\":[\"" + unnamed + "\"],\"SpaceReclaimed\":0}");
        assertThat(api.ask("POST", "/volumes/prune?filters=%7B%22all%22%3A%5B%22true%22%5D%7D")
                        .body())
                .isEqualTo("{\"VolumesDeleted\":[\"old\"],\"SpaceReclaimed\":5}");
        assertThat(directory.resolve("volumes/data/_data")).isDirectory();
    }

    private void createNeeded() throws IOException {
        for (var name : List.of("db", "left", "old")) {
            api.ask("POST", "/volumes/create", "{\"Name\":\"" + name + "\"}");
        }
        var need = VolumeNeed.newBuilder().addServices("shop_db");
        needs = Optional.of(
                Map.of("db", need.build(), "left", need.setLeftBehind(true).build()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1.41/volumes/prune", "/volumes/prune?filters=%7B%22all%22%3A%5B%22true%22%5D%7D"})
    void aPruneKeepsWhatServicesReferTo(String path) throws IOException {
        createNeeded();
        assertThat(api.ask("POST", path).body()).isEqualTo("{\"VolumesDeleted\":[\"old\"],\"SpaceReclaimed\":0}");
    }

    @Test
    void keepsAllVolumesIfNoManagerAnswers() throws IOException {
        createNeeded();
        needs = Optional.empty();
        assertThat(api.ask("POST", "/v1.41/volumes/prune").body())
                .contains("\"VolumesDeleted\":[]", "All volumes are kept");
        assertThat(api.ask("DELETE", "/volumes/old").body()).contains("no manager has said", "--force old");
        assertThat(api.askAs("muster/0.4.0", "DELETE", "/volumes/old?force=1").status())
                .isEqualTo(204);
    }

    @ParameterizedTest
    @CsvSource({
        "muster/0.4.0, 204",
        "Docker-Client/20.10.24+dfsg1 (linux), 204",
        "compose/v2.29.7, 409",
        "Docker-Client/unknown-version (linux), 409",
        "Go-http-client/1.1, 409"
    })
    void onlyAUsersOwnForceRemovesWhatAServiceNeeds(String client, int status) throws IOException {
        createNeeded();
        assertThat(api.askAs(client, "DELETE", "/volumes/db").body())
                .contains("service shop_db needs it", "muster volume rm --force db");
        assertThat(api.askAs(client, "DELETE", "/volumes/db?force=1").status()).isEqualTo(status);
        assertThat(api.askAs(client, "DELETE", "/volumes/left").status()).isEqualTo(204);
    }

    @Test
    void aManagerAlsoHasClusterVolumes() throws IOException {
        fixture = new ControlFixture();
        var body = """
            {"Name":"data","Driver":"san","ClusterVolumeSpec":{"Group":"g","AccessMode":{"Scope":"multi","Sharing":"all"}}}\
            """;
        assertThat(api.ask("POST", "/volumes/create", body).status()).isEqualTo(201);
        assertThat(api.ask("POST", "/volumes/create", body.replace("all", "none"))
                        .status())
                .isEqualTo(409);
        assertThat(api.ask("POST", "/volumes/create", body.replace("san", "local"))
                        .status())
                .isEqualTo(400);
        assertThat(api.ask("PUT", "/volumes/data?version=1", "{\"Spec\":{\"Availability\":\"pause\"}}")
                        .status())
                .isEqualTo(200);

        assertThat(list("{\"driver\":[\"san\"]}")).contains("data");
        assertThat(api.ask("GET", "/volumes/data").body())
                .contains("\"Scope\":\"global\"", "\"Group\":\"g\",\"Availability\":\"pause\"", "\"Sharing\":\"all\"");
        assertThat(list("{\"driver\":[\"local\"]}")).doesNotContain("data");
        assertThat(api.ask("DELETE", "/volumes/data", "").status()).isEqualTo(204);
        assertThat(api.ask("GET", "/volumes/data").body()).contains("pending removal");
    }
}
