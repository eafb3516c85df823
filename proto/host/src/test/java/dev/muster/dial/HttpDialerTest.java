package dev.muster.dial;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client runs in a process of its own, with its own host names. */
class HttpDialerTest {
    private static final String PASSWORD = "secret";

    @TempDir
    private Path directory;

    private final List<HttpServer> servers = new ArrayList<>();

    /** Prints the answer or the failure for each URL. */
    public static final class Client {
        private Client() {}

        public static void main(String[] urls) throws IOException, InterruptedException {
            try (var dialer = HttpDialer.withHostAuthorities(Duration.ofSeconds(60), Proxies.NONE)) {
                for (String url : urls) {
                    try {
                        var response = dialer.fetch(ClientRequest.get(URI.create(url)), Duration.ofSeconds(60), 100);
                        System.out.println(response.uri() + " "
                                + new String(response.body().readAllBytes(), StandardCharsets.UTF_8));
                    } catch (IOException e) {
                        System.out.println(e.getMessage());
                    }
                }
            }
        }
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void reachesANameAtItsSecondAddressAndVerifiesItWithTheHostsAuthorities() throws Exception {
        int secure = serve(withTls(), "127.0.0.2");
        int plain = serve(HttpServer.create(), "127.0.0.2");
        String hosts = "127.0.0.3 two.test other.test dead.test\n127.0.0.2 two.test other.test minio_1\n";

        assertThat(get(
                        hosts,
                        "https://two.test:" + secure + "/a?b",
                        "https://other.test:" + secure,
                        "http://minio_1:" + plain + "/c",
                        "http://dead.test:" + plain))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .isEqualTo("https://two.test:%d/a?b two.test:%d two.test", secure, secure),
                        // The certificate is valid for the address, but not for this name.
                        line -> assertThat(line).contains("No subject alternative DNS name matching other.test"),
                        line -> assertThat(line).isEqualTo("http://minio_1:%d/c minio_1:%d", plain, plain),
                        line -> assertThat(line).isEqualTo("no connection to port %d of 127.0.0.3", plain));
    }

    @Test
    void reachesAServerOverIpv6() throws Exception {
        Assumptions.assumeTrue(
                NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "this host has no IPv6");
        int port = serve(HttpServer.create(), "::1");

        assertThat(get(
                        "127.0.0.3 both.test\n::1 six.test both.test\n",
                        "http://six.test:" + port,
                        "http://[::1]:" + port,
                        "http://both.test:" + port))
                .containsExactly(
                        "http://six.test:%d six.test:%d".formatted(port, port),
                        "http://[::1]:%d [::1]:%d".formatted(port, port),
                        "http://both.test:%d both.test:%d".formatted(port, port));
    }

    @Test
    void authoritiesAreThoseOfTheNamedFileAndDirectoriesOnly() throws Exception {
        withTls().stop(0);
        var empty = Files.createDirectory(directory.resolve("empty")).toString();
        var bundle = directory.resolve("bundle.pem").toString();

        assertThat(HostAuthorities.read(Map.of("SSL_CERT_FILE", bundle, "SSL_CERT_DIR", empty)))
                .hasSize(1);
        assertThat(HostAuthorities.read(Map.of("SSL_CERT_FILE", "/dev/null", "SSL_CERT_DIR", empty + ":" + directory)))
                .hasSize(1);
        assertThat(HostAuthorities.read(Map.of("SSL_CERT_FILE", "/dev/null", "SSL_CERT_DIR", empty)))
                .isEmpty();
    }

    /** Answers with the Host header, and the name that TLS has announced. */
    private int serve(HttpServer server, String address) throws IOException {
        servers.add(server);
        server.bind(new InetSocketAddress(InetAddress.ofLiteral(address), 0), 0);
        server.createContext("/", exchange -> {
            String answer = exchange.getRequestHeaders().getFirst("Host");
            if (exchange instanceof HttpsExchange secure) {
                var names = ((ExtendedSSLSession) secure.getSSLSession()).getRequestedServerNames();
                answer += " " + ((SNIHostName) names.getFirst()).getAsciiName();
            }
            try (exchange) {
                exchange.sendResponseHeaders(200, answer.length());
                exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        return server.getAddress().getPort();
    }

    private HttpsServer withTls() throws Exception {
        String create =
                "-genkeypair -keyalg EC -alias a -dname CN=test -ext san=dns:two.test,ip:127.0.0.2 -keystore store -storepass "
                        + PASSWORD;
        run("keytool", List.of(create.split(" ", -1)));
        var store = KeyStore.getInstance(directory.resolve("store").toFile(), PASSWORD.toCharArray());
        String damaged = "# Größe\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
        var own = "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder()
                        .encodeToString(store.getCertificate("a").getEncoded())
                + "\n-----END CERTIFICATE-----\n";
        Files.writeString(directory.resolve("bundle.pem"), damaged + own);
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD.toCharArray());
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        var server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
    }

    private List<String> get(String hosts, String... urls) throws IOException {
        var arguments = new ArrayList<String>();

        // The package's runtime has only these modules.
        arguments.addAll(Files.readAllLines(Path.of("../../deploy/dist/runtime.sh")).stream()
                .filter(line -> line.startsWith("modules="))
                .map(line -> "--limit-" + line)
                .toList());
        arguments.add("-Djdk.net.hosts.file=" + Files.writeString(directory.resolve("hosts"), hosts));
        arguments.addAll(List.of("-cp", System.getProperty("java.class.path"), Client.class.getName()));
        arguments.addAll(List.of(urls));
        return run("java", arguments);
    }

    private List<String> run(String tool, List<String> arguments) throws IOException {
        var builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/" + tool)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.command().addAll(arguments);
        builder.environment().put("SSL_CERT_FILE", "bundle.pem");
        try (var output = builder.start().inputReader(StandardCharsets.UTF_8)) {
            return output.lines().toList();
        }
    }
}
