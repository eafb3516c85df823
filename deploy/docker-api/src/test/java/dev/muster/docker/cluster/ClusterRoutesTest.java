package dev.muster.docker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Ipam;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterRoutesTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String WEB = """
        {"Name":"web","TaskTemplate":{"ContainerSpec":{"Image":"nginx"}},"Mode":{"Replicated":{"Replicas":2}}}\
        """;

    @TempDir
    Path dir;

    private final LocalLog log = new LocalLog(new ClusterStates());
    private final List<String> resolved = new ArrayList<>();
    private final EventFeed events = new EventFeed(() -> Optional.of(log.states()), () -> NOW);
    private final Router router = new Router(new Gate(_ -> HttpCaller.ROOT));
    private boolean manager = true;
    private List<Network> networksHere = List.of();
    private String version = "1.51";
    private String registryAuth = "";
    private final HttpServer server = new HttpServer(
            exchange -> router.handle(exchange.at(exchange.path(), Map.of(DockerRequest.API_VERSION, version))));

    ClusterRoutesTest() {
        var control = TestControl.of(
                log,
                log.states(),
                (image, auth) -> {
                    resolved.add(image);
                    return new ImageResolver.Unresolved("");
                },
                (selector, options, sink) -> {},
                _ -> {
                    throw new IllegalStateException("nothing is run here");
                },
                ExternalAuthority.NONE,
                () -> NOW,
                new Random(7),
                new SecureRandom());
        new ClusterRoutes(
                        () -> {
                            if (manager) {
                                return control;
                            }
                            throw ControlFailure.unavailable("no manager");
                        },
                        new NodeNetworks(
                                () -> networksHere,
                                Ipam::getDefaultInstance,
                                id -> Json.object().put("in", id).node(),
                                Optional.empty(),
                                () -> true),
                        () -> NOW)
                .addTo(router);
        new EventRoutes(events, () -> NOW).addTo(router);
        var node = Node.newBuilder().setId("n1").setRole(NodeRole.ROLE_WORKER);
        node.getDescriptionBuilder().setHostname("w1");
        assertThat(log.propose(new ChangeSetBuilder(NOW, "test")
                                .create(Cluster.newBuilder()
                                        .setId("c1")
                                        .setFeatureLevel(FeatureLevel.CURRENT)
                                        .build())
                                .create(node.build())
                                .build())
                        .accepted())
                .isTrue();
    }

    @BeforeEach
    void listen() {
        events.start();
        server.listen(socket());
    }

    @AfterEach
    void stop() {
        server.close();
        events.close();
    }

    private Path socket() {
        return dir.resolve("docker.sock");
    }

    /** The answer's status and body. */
    private String ask(String method, String target, String body) {
        return ask(method, target, body, body.length());
    }

    private String ask(String method, String target, String body, int announced) {
        String head = method + " " + target + " HTTP/1.1\r\nHost: docker\r\nConnection: close\r\n"
                + (registryAuth.isEmpty() ? "" : "X-Registry-Auth: " + registryAuth + "\r\n")
                + "Content-Type: application/json\r\nContent-Length: " + announced + "\r\n\r\n";
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket()));
            Channels.newOutputStream(channel).write((head + body).getBytes(UTF_8));
            if (body.length() < announced) {
                channel.shutdownOutput();
            }
            String answer = new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
            String text = answer.substring(answer.indexOf("\r\n\r\n") + 4);
            return answer.substring("HTTP/1.1 ".length(), "HTTP/1.1 200 ".length())
                    + text.replaceFirst("^\\{\"message\":\"(.*)\"}$", "$1");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private String id(String created) {
        return created.replaceAll(".*\"I[Dd]\":\"([^\"]+)\".*", "$1");
    }

    @Test
    void aServiceIsReadSentBackAndRemoved() {
        String created = ask("POST", "/services/create", WEB);
        assertThat(created).matches("201 \\{\"ID\":\"[0-9a-z]{25}\",\"Warnings\":null}");
        var stored = log.states().current().service(id(created)).orElseThrow();
        String read = ask("GET", "/services/web", "").substring("200 ".length());
        String spec = read.replaceAll(".*\"Spec\":(\\{.*}),\"Endpoint\":.*", "$1")
                .replace("\"Replicas\":2", "\"Replicas\":3");

        String target = "/services/web/update?version=" + stored.getMeta().getVersion();
        assertThat(ask("POST", target, spec)).isEqualTo("200 {\"Warnings\":null}");

        var updated = log.states().current().service(stored.getId()).orElseThrow();
        assertThat(updated.getSpec().getReplicated().getReplicas()).isEqualTo(3);
        assertThat(updated.getSpec().getTask()).isEqualTo(stored.getSpec().getTask());
        assertThat(updated.getRevision()).isEqualTo(1);
        assertThat(ask("POST", target, spec)).isEqualTo("500 rpc error: code = Unknown desc = update out of sequence");
        assertThat(ask("DELETE", "/services/web", "")).isEqualTo("200 ");
        assertThat(ask("DELETE", "/services/web", "")).isEqualTo("404 service web not found");
    }

    @Test
    void refusalsHaveSwarmsStatusAndWords() {
        ask("POST", "/services/create", WEB);

        assertThat(ask("POST", "/services/create", WEB))
                .isEqualTo(
                        "409 rpc error: code = AlreadyExists desc = name conflicts with an existing object: service web"
                                + " already exists");

        assertThat(ask("POST", "/secrets/create", "{\"Name\":\"s\",\"Driver\":{\"Name\":\"x\"}}"))
                .isEqualTo("501 secret drivers: not supported yet");
        assertThat(ask("POST", "/services/web/update?version=x", WEB)).isEqualTo("400 invalid service version 'x'");
        assertThat(ask("POST", "/services/web/update?version=1&rollback=later", WEB))
                .isEqualTo("500 unrecognized rollback option later");
        assertThat(ask("POST", "/services/create", ""))
                .isEqualTo("400 invalid JSON: got EOF while reading request body");
        assertThat(ask("POST", "/services/create", "{} {}")).startsWith("400 invalid JSON: ");
    }

    @Test
    void onlyClientsThatDoNotAskARegistryHaveItAsked() {
        ask("POST", "/services/create", WEB);
        assertThat(resolved).isEmpty();

        version = "1.29";
        ask("POST", "/services/create", WEB.replace("web", "old"));
        assertThat(resolved).containsExactly("nginx");
    }

    @Test
    void networksMayStandBesideTheTaskAsBeforeApi144() {
        String mesh = id(ask("POST", "/networks/create", "{\"Name\":\"mesh\",\"Driver\":\"overlay\"}"));
        String other = id(ask("POST", "/networks/create", "{\"Name\":\"other\",\"Driver\":\"overlay\"}"));

        String beside = WEB.replaceFirst("\\{", "{\"Networks\":[{\"Target\":\"mesh\"}],");
        ask("POST", "/services/create", beside);
        assertThat(ask("GET", "/services/web", "")).contains("\"Networks\":[{\"Target\":\"" + mesh + "\"}]");

        String both = beside.replace("web", "api")
                .replace("\"TaskTemplate\":{", "\"TaskTemplate\":{\"Networks\":[{\"Target\":\"other\"}],");
        ask("POST", "/services/create", both);
        assertThat(ask("GET", "/services/api", "")).contains("\"Networks\":[{\"Target\":\"" + other + "\"}]");
    }

    @Test
    void tasksAreCountedForWhoeverAsks() {
        ask("POST", "/services/create", WEB);

        assertThat(ask("GET", "/services?status=1", "")).contains("\"DesiredTasks\":2");
        assertThat(ask("GET", "/services?status=false", "")).doesNotContain("ServiceStatus");
    }

    @Test
    void aBodyThatBreaksOffIsTheClientsFault() {
        assertThat(ask("POST", "/services/create", "{\"Name\":", 1000)).startsWith("400 ");
    }

    @Test
    void aFilterWithoutValuesLeavesAllEvents() {
        ask("POST", "/services/create", WEB);
        String past = "/events?since=1&until=" + NOW.getEpochSecond() + "&filters=";

        assertThat(ask("GET", past + "%7B%22type%22:%5B%5D%7D", "")).contains("\"name\":\"web\"");
        assertThat(ask("GET", past + "%7B%22type%22:%5B%22node%22%5D%7D", "")).doesNotContain("\"name\":\"web\"");
    }

    @ParameterizedTest
    @CsvSource({
        "eyJ1c2VybmFtZSI6ImEifQ,true",
        "eyJ1c2VybmFtZSI6ImEifQ==,true",
        "null,false",
        "bnVsbA==,false",
        "e,false"
    })
    void emptyCredentialsAreNotStored(String header, boolean kept) {
        registryAuth = header;

        ask("POST", "/services/create", WEB);

        var container = log.states()
                .current()
                .serviceNamed("web")
                .orElseThrow()
                .getSpec()
                .getTask()
                .getContainer();
        assertThat(container.getPull().getRegistryAuth()).isEqualTo(kept ? header : "");
    }

    @Test
    void secretsAndConfigsAreWrittenOnce() {
        String secret = "{\"Name\":\"word\",\"Data\":\"b25l\"}";
        assertThat(ask("POST", "/secrets/create", secret)).startsWith("201 {\"ID\":");
        assertThat(ask("GET", "/secrets/word", "")).endsWith("\"Spec\":{\"Name\":\"word\",\"Labels\":{}}}");
        long version = log.states()
                .current()
                .secretNamed("word")
                .orElseThrow()
                .getMeta()
                .getVersion();
        assertThat(ask(
                        "POST",
                        "/secrets/word/update?version=" + version,
                        "{\"Name\":\"word\",\"Labels\":{\"a\":\"b\"}}"))
                .isEqualTo("200 ");
        assertThat(ask("DELETE", "/secrets/word", "")).isEqualTo("204 ");

        assertThat(ask("POST", "/configs/create", secret)).startsWith("201 {\"ID\":");
        assertThat(ask("GET", "/configs/word", "")).contains("\"Data\":\"b25l\"");
        assertThat(ask("DELETE", "/configs/word", "")).isEqualTo("204 ");
    }

    @Test
    void unusedNetworksArePruned() {
        String mesh = "{\"Name\":\"mesh\",\"Driver\":\"overlay\",\"IPAM\":{\"Driver\":\"default\"}}";
        assertThat(ask("POST", "/networks/create", mesh)).matches("201 \\{\"Id\":\"[0-9a-z]{25}\",\"Warning\":\"\"}");
        assertThat(ask("POST", "/networks/create", mesh)).isEqualTo("409 network with name mesh already exists");

        assertThat(ask("POST", "/networks/prune", "")).isEqualTo("200 {\"NetworksDeleted\":[\"mesh\"]}");
        assertThat(ask("POST", "/networks/prune", "")).isEqualTo("200 {\"NetworksDeleted\":null}");
    }

    @Test
    void onlyUnusedNetworksThatTheFiltersNameArePruned() {
        ask(
                "POST",
                "/networks/create",
                "{\"Name\":\"kept\",\"Driver\":\"overlay\",\"Labels\":{\"keep\":\"yes\",\"of\":\"a\"}}");
        ask("POST", "/networks/create", "{\"Name\":\"going\",\"Driver\":\"overlay\",\"Labels\":{\"of\":\"a\"}}");

        assertThat(prune("{\"until\":[\"1h\"]}")).isEqualTo("200 {\"NetworksDeleted\":null}");
        assertThat(prune("{\"until\":[\"soon\"]}")).startsWith("400 invalid filter 'until': ");
        assertThat(prune("{\"name\":[\"a\"]}")).isEqualTo("400 invalid filter 'name'");
        assertThat(prune("{\"label\":[\"of=a\"],\"label!\":[\"keep\"],\"until\":[\""
                        + NOW.plusSeconds(1).getEpochSecond() + "\"]}"))
                .isEqualTo("200 {\"NetworksDeleted\":[\"going\"]}");
    }

    private String prune(String filters) {
        return ask("POST", "/networks/prune?filters=" + URLEncoder.encode(filters, UTF_8), "");
    }

    @Test
    void aNodeThatIsNoManagerShowsTheNetworksOfItsTasksAndMakesNone() {
        String id = id(ask("POST", "/networks/create", "{\"Name\":\"mesh\",\"Driver\":\"overlay\"}"));
        networksHere = List.of(log.states().current().network(id).orElseThrow());
        manager = false;

        assertThat(ask("GET", "/networks", "")).startsWith("200 [{\"Name\":\"mesh\",\"Id\":\"" + id);
        assertThat(ask("GET", "/networks?filters=%7B%22name%22:%5B%22x%22%5D%7D", ""))
                .isEqualTo("200 []");
        assertThat(ask("GET", "/networks/mesh", "")).startsWith("200 {\"Name\":\"mesh\"");
        assertThat(ask("GET", "/networks/other", "")).isEqualTo("404 network other not found");
        assertThat(ask("POST", "/networks/create", "{\"Name\":\"more\",\"Driver\":\"overlay\"}"))
                .isEqualTo("403 no manager");
        assertThat(ask("GET", "/services", "")).isEqualTo("503 no manager");
        assertThat(ask("GET", "/networks/" + id.substring(0, 12), "")).contains("\"Containers\":{\"in\":\"" + id);
        assertThat(ask("POST", "/networks/prune", "")).isEqualTo("200 {\"NetworksDeleted\":null}");
        assertThat(ask("DELETE", "/networks/other", "")).isEqualTo("404 network other not found");
        assertThat(ask("DELETE", "/networks/mesh", "")).isEqualTo("503 no manager");
        assertThat(ask("DELETE", "/networks/host", "")).startsWith("403 host is a pre-defined network");
    }

    @Test
    void aNetworkIsFoundInItsScopeAndHasThisNodesContainers() {
        String id = id(ask("POST", "/networks/create", "{\"Name\":\"mesh\",\"Driver\":\"overlay\"}"));

        assertThat(ask("GET", "/networks/mesh?scope=swarm", "")).contains("\"Containers\":{\"in\":\"" + id);
        assertThat(ask("GET", "/networks/mesh?scope=local", "")).isEqualTo("404 network mesh not found");
        assertThat(ask("GET", "/networks/bridge?scope=local", "")).startsWith("200 ");
        assertThat(ask("GET", "/networks/host?scope=swarm", "")).startsWith("200 ");
        assertThat(ask("POST", "/networks/create", "{\"Name\":\"x\",\"Driver\":\"ipvlan\"}"))
                .startsWith("501 network driver");
        ask(
                "POST",
                "/networks/create",
                "{\"Name\":\"s_a\",\"Driver\":\"bridge\",\"Labels\":{\"com.docker.stack.namespace\":\"s\"}}");
        assertThat(ask("GET", "/networks/s_a", "")).contains("\"Driver\":\"overlay\"");
    }

    @Test
    void afterAnUpdateThatChangesNothingThePreviousSpecIsTheSameButARollbackGoesFurther() {
        String three = WEB.replace(":2", ":3");
        String id = id(ask("POST", "/services/create", WEB));
        Supplier<String> update = () -> "/services/web/update?version="
                + log.states().current().service(id).orElseThrow().getMeta().getVersion();

        ask("POST", update.get(), three);
        assertThat(ask("GET", "/services/web", "")).containsPattern("\"PreviousSpec.*\"Replicas\":2");
        ask("POST", update.get(), three);
        assertThat(ask("GET", "/services/web", "")).containsPattern("\"PreviousSpec.*\"Replicas\":3");
        ask("POST", update.get() + "&rollback=previous", three);
        assertThat(ask("GET", "/services/web", "")).containsPattern("\"Replicas\":2.*\"PreviousSpec.*\"Replicas\":3");
    }

    @Test
    void aServiceReservesAGenericResourceByItsName() {
        String card = "{\"NamedResourceSpec\":{\"Kind\":\"card\",\"Value\":\"c1\"}}";
        String spec = WEB.replace("}},", "},\"Resources\":{\"Reservations\":{\"GenericResources\":[CARDS]}}},");

        assertThat(ask("POST", "/services/create", spec.replace("CARDS", card + "," + card)))
                .startsWith("400 ");
        assertThat(ask("POST", "/services/create", spec.replace("CARDS", card))).startsWith("201 ");
    }

    @Test
    void nullInAFilterIsAnEmptyText() {
        assertThat(ask("GET", "/nodes?filters=" + URLEncoder.encode("{\"name\":[null]}", UTF_8), ""))
                .contains("w1");
    }

    @Test
    void aNodeIsDrained() {
        long version = log.states().current().node("n1").orElseThrow().getMeta().getVersion();

        assertThat(ask(
                        "POST",
                        "/nodes/w1/update?version=" + version,
                        "{\"Role\":\"worker\",\"Availability\":\"drain\"}"))
                .isEqualTo("200 ");

        assertThat(ask("GET", "/nodes/n1", "")).contains("\"Availability\":\"drain\"");
    }
}
