package dev.muster.worker.route;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Durations;
import dev.muster.api.Route;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every option of a route, on one HAProxy. */
@Tag("kernel")
class RouteRequestsTest {
    private static final String TRUSTED = "127.0.0.50";
    private static final String HASH = "$2y$05$abcdefghijklmnopqrstuuOQiyCxlgf/oeuTqixKmWdcYUh4Hjl0a";

    @AutoClose
    private static ProxyLab lab;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        lab = new ProxyLab(directory);
        lab.settings.addTrustedProxies(TRUSTED + "/31");
        lab.task(2, "web");
        lab.task(3, "api");
        lab.task(4, "flaky");
        lab.endpoint(5, "flaky");
        lab.endpoint(6, "grpc");
        lab.add(lab.route("a.x.test", "web"));
        lab.add(lab.route("a.x.test/api", "api"));
        lab.add(lab.route("a.x.test/api/v2", "web").setStrip(true));
        lab.add(lab.route("only.x.test/api", "web"));
        lab.add(lab.route("*.x.test", "api"));
        lab.add(lab.route("g.x.test", "web"));
        lab.add(lab.route("g.x.test/admin", "web").addAllow("127.0.0.9/32").addAllow("::1/128"));
        lab.add(lab.route("g.x.test/staff", "web").setUsersSecret("u").putUsers("ann", HASH));
        lab.add(lab.route("g.x.test/nobody", "web").setUsersSecret("u"));
        lab.add(lab.route("bad.x.test/a\n  b", "web"));
        lab.add(lab.route("idle.test", "none"));
        lab.add(lab.route("zero.test", "web").setWeight(0));
        lab.add(lab.route("flaky.test", "flaky"));
        lab.add(lab.route("slow.test", "web").setTimeout(Durations.of(Duration.ofSeconds(1))));
        lab.add(lab.route("tls.test", "web").setTls(Route.Tls.AUTO));
        lab.add(lab.route("new.test", "web").setTls(Route.Tls.AUTO).addAllow("10.0.0.0/8"));
        lab.add(lab.route("*.own.test", "web").setTls(Route.Tls.SECRET));
        lab.add(lab.route("grpc.test", "grpc").setTls(Route.Tls.INTERNAL).setH2C(true));
        lab.add(lab.route("www.test", "web").setRedirect("tls.test"));
        lab.add(lab.route("www.test/old", "web").setRedirect("else.test").setStrip(true));
        lab.add(lab.route("ui.test", "").setRedirect("ui.test:9443").setTls(Route.Tls.AUTO));
        for (var host : List.of("tls.test", "*.own.test", "grpc.test")) {
            lab.certify(host);
        }
        lab.reload();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        a.x.test/, task 2
        A.X.test.:81/, task 2
        a.x.test/api, task 3
        a.x.test/api/x?y=/../z, task 3
        a.x.test/apis, task 2
        a.x.test/api/v2/x, task 2
        b.x.test/x/../%zz, task 3
        c.b.x.test/, 404
        x.test/, 404
        only.x.test/other, 404
        only.x.test/api/../other, 400
        only.x.test/api/%2E.%2fother, 400
        only.x.test/api/..;x/other, 400
        only.x.test/api\\..\\other, 404
        only.x.test/api/x\\..\\other, 400
        only.x.test/api/.., 400
        a.x.test/files/C%23%2FMain.cs, task 2
        a.x.test/img/https%3A%2F%2Fx.test%2Fa.jpg%3Fp%3D1%2F2, task 2
        a.x.test/files/100%, task 2
        a.x.test/.git/.../a..b, task 2
        bad.x.test/, 503
        idle.test/, 503
        zero.test/, 503
        slow.test/hang, 504
        g.x.test/admin, 403
        G.x.test.:80/admin/x, 403
        g.x.test../admin, 404
        g.x.test:x/admin, 404
        g.x.test//admin, 400
        g.x.test/./admin, 400
        g.x.test/x/../admin, 400
        g.x.test/x/%2e%2E;/admin, 400
        g.x.test/admin/../x, 400
        g.x.test/%61dmin, 400
        g.x.test/admin;x, 400
        g.x.test/;x%2fy/admin, 400
        g.x.test/admin%2Fx, 400
        g.x.test/admin\\x, 400
        g.x.test/admin%00, 400
        g.x.test/%61dmin/%zz, 400
        g.x.test/ADMIN, 400
        g.x.test//staff, 400
        g.x.test/A%2Fb//c5x;d, task 2
        tls.test/a?b=%20, 308 https://tls.test:PORT/a?b=%20
        a.own.test/, 308 https://a.own.test:PORT/
        www.test/a?b, 308 https://tls.test:PORT/a?b
        www.test/old/a?b, 308 http://else.test/a?b
        ui.test/a, 308 https://ui.test:9443/a
        new.test/.well-known/acme-challenge/<b>, 403
        a.x.test/.well-known/acme-challenge/t, task 2
        a.own.test/.well-known/acme-challenge/t, 308 https://a.own.test:PORT/.well-known/acme-challenge/t
        """)
    void answersByHostAndPath(String address, String outcome) throws IOException {
        assertThat(lab.get(address).outcome()).isEqualTo(outcome.replace("PORT", "" + lab.settings.getHttpsPort()));
    }

    @Test
    void reportsOnlyTheWrongHost() {
        assertThat(lab.status().getHostProblemsMap())
                .isEqualTo(Map.of("bad.x.test", "one of its routes has an invalid path"));
    }

    @Test
    void answersChallengesBeforeAllOtherRules() throws IOException {
        for (var host : List.of("new.test", "ui.test", "unknown.test")) {
            assertThat(lab.get(host + "/.well-known/acme-challenge/a-B_1").body())
                    .isEqualTo("a-B_1.x");
        }
    }

    @Test
    void stripsThePrefix() throws IOException {
        assertThat(lab.get("a.x.test/api/v2?q").body()).startsWith("GET /?q ");
        assertThat(lab.get("a.x.test/api/v2/a%2Fb/?q").body())
                .startsWith("GET /a%2Fb/?q ")
                .contains("x-forwarded-prefix: /api/v2\r");
    }

    @Test
    void sendsOnlyBrowsersToTheSlashBehindAStrippedPrefix() throws IOException {
        var page = "Accept: text/html,*/*";
        assertThat(lab.get("a.x.test/api/v2", page).outcome()).isEqualTo("307 /api/v2/");
        assertThat(lab.get("a.x.test/api/v2?q=/?", page).outcome()).isEqualTo("307 /api/v2/?q=/?");
        assertThat(lab.get("a.x.test/api/v2/", page).outcome()).isEqualTo("task 2");
        assertThat(lab.get("a.x.test/api/v2", "Accept: */*").outcome()).isEqualTo("task 2");
        assertThat(lab.get("a.x.test/api", page).outcome()).isEqualTo("task 3");
    }

    @Test
    void takesHeadersOf14kBByDefault() throws IOException {
        assertThat(lab.get("a.x.test/", "Cookie: a=" + "a".repeat(14_000)).status())
                .isEqualTo(200);
        assertThat(lab.get("a.x.test/", "Cookie: a=" + "a".repeat(17_000)).status())
                .isIn(400, 431);
    }

    @Test
    void anAnswerThatBreaksOffIsAnErrorForAClientThatPrefersHttp2() throws Exception {
        var curl = new ProcessBuilder(
                        "curl",
                        "-qsk",
                        "--http2",
                        "--noproxy",
                        "*",
                        "-m",
                        "30",
                        "--connect-to",
                        "::127.0.0.1:" + lab.settings.getHttpsPort(),
                        "https://tls.test/cut")
                .start();
        // A partial file, or a stream that was reset.
        assertThat(curl.waitFor()).isIn(18, 92);
    }

    @Test
    void letsOnlyUsersIn() throws IOException {
        assertThat(lab.get("g.x.test/staff").status()).isEqualTo(401);
        assertThat(lab.get("g.x.test/staff", login("ann:wrong")).status()).isEqualTo(401);
        assertThat(lab.get("g.x.test/staff", login("ann:secret")).status()).isEqualTo(200);
        assertThat(lab.get("g.x.test/nobody", login("ann:secret")).status()).isEqualTo(401);
    }

    private static String login(String text) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        127.0.0.9 | 10.0.0.1 | 200
        127.0.0.1 | 127.0.0.9 | 403
        127.0.0.50 | 127.0.0.9 | 200
        127.0.0.50 | ::1 | 200
        127.0.0.50 | 10.0.0.1, 127.0.0.9, 127.0.0.51 | 200
        127.0.0.50 | 127.0.0.9, 10.0.0.1 | 403
        127.0.0.50 | 127.0.0.9, unknown | 403
        127.0.0.50 | 127.0.0.9 ", 10.0.0.1 | 403
        """)
    void allowsByTheRealClient(String from, String forwardedFor, int status) throws IOException {
        assertThat(lab.getFrom(from, "g.x.test/admin", "X-Forwarded-For: " + forwardedFor)
                        .status())
                .isEqualTo(status);
    }

    @Test
    void believesOnlyTheHeadersOfTrustedProxies() throws IOException {
        var claims = Stream.of("X-Forwarded-For", "X-Forwarded-Host", "X_Forwarded_For", "Forwarded", "X-Real-IP")
                .map(name -> name + ": 10.0.0.1")
                .toArray(String[]::new);
        assertThat(lab.get("a.x.test/", claims).body())
                .doesNotContain("10.0.0.1")
                .contains("x-forwarded-for: 127.0.0.1", "x-real-ip: 127.0.0.1", "x-forwarded-proto: http\r");
        assertThat(lab.getFrom(TRUSTED, "a.x.test/", claims).body())
                .contains("x-forwarded-for: 10.0.0.1", "x-real-ip: 10.0.0.1", "x-forwarded-host: 10.0.0.1");
        assertThat(lab.get("tls.test/", "X-Forwarded-Proto: https").status()).isEqualTo(308);
        assertThat(lab.getFrom(TRUSTED, "tls.test/", "X-Forwarded-Proto: https").status())
                .isEqualTo(200);
        assertThat(lab.getFrom(TRUSTED, "tls.test/").outcome()).isEqualTo("308 https://tls.test/");
    }

    @Test
    void servesIpv6() throws IOException {
        Assumptions.assumeTrue(ProxyLab.IPV6, "this host has no IPv6");
        assertThat(lab.getFrom("::1", "g.x.test/admin").body()).contains("x-forwarded-for: ::1");
    }

    @Test
    void shakesHandsOnlyForNamesWithCertificates() throws Exception {
        try (var socket = lab.connectTls("a.own.test")) {
            assertThat(ProxyLab.send(socket, "GET", "a.own.test/").body()).contains("x-forwarded-proto: https");
        }
        assertThatThrownBy(() -> lab.certificate("new.test")).isInstanceOf(IOException.class);
    }

    @Test
    void retriesConnectionsButRepeatsNoPost() throws IOException {
        for (int i = 0; i < 4; i++) {
            try (var socket = lab.connect("127.0.0.1")) {
                assertThat(ProxyLab.send(socket, "POST", "flaky.test/").outcome())
                        .isEqualTo("task 4");
            }
        }
        try (var socket = lab.connect("127.0.0.1")) {
            assertThat(ProxyLab.send(socket, "POST", "a.x.test/drop").status()).isEqualTo(502);
        }
        assertThat(lab.dropped.getAndSet(0)).isEqualTo(1);
        lab.get("a.x.test/drop");
        assertThat(lab.dropped).hasValue(4);
    }

    @Test
    void carriesAGrpcStreamWithItsStatus() throws Exception {
        var marshaller = ProtoUtils.marshaller(Route.getDefaultInstance());
        var method = MethodDescriptor.newBuilder(marshaller, marshaller)
                .setFullMethodName("Echo/Twice")
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .build();
        var service = ServerServiceDefinition.builder("Echo")
                .addMethod(method, ServerCalls.asyncServerStreamingCall((request, answers) -> {
                    answers.onNext(request);
                    answers.onNext(request);
                    answers.onError(Status.NOT_FOUND.withDescription("no more").asException());
                }));
        var server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.ofLiteral("127.0.0.6"), lab.taskPort))
                .addService(service.build())
                .build()
                .start();
        var channel = NettyChannelBuilder.forAddress(
                        new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), lab.settings.getHttpsPort()))
                .overrideAuthority("grpc.test")
                .sslContext(
                        GrpcSslContexts.forClient().trustManager(lab.trust()).build())
                .build();
        try {
            var request = Route.newBuilder().setHost("hello").build();
            var answers = ClientCalls.blockingServerStreamingCall(
                    channel, method, CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES), request);
            assertThat(List.of(answers.next(), answers.next())).containsOnly(request);
            assertThatThrownBy(answers::next).hasMessage("NOT_FOUND: no more");
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
