package dev.muster.cli.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.muster.cli.Run;
import dev.muster.cli.console.Console.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the TLS transport against the JDK's server. The certificates are made by {@code tls/make.sh}. */
class TlsTest {

    private static final Path FILES = files();

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<InetSocketAddress> clients = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private static Path files() {
        try {
            return Path.of(TlsTest.class.getResource("/tls/ca.pem").toURI()).getParent();
        } catch (URISyntaxException impossible) {
            throw new AssertionError(impossible);
        }
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    /** Asks each client for a certificate, and answers each call with the version. */
    private String daemon(String certificate) throws IOException {
        var files = new TlsFiles(
                true,
                Optional.of(FILES.resolve("ca.pem")),
                Optional.of(FILES.resolve(certificate)),
                Optional.of(FILES.resolve("key.pem")));
        SSLContext context = TlsCredentials.context(files);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = context.getDefaultSSLParameters();
                wanted.setNeedClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        });
        return start(server);
    }

    private String start(HttpServer server) {
        server.createContext("/", this::answer);
        server.start();
        servers.add(server);
        return "tcp://localhost:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        clients.add(exchange.getRemoteAddress());
        byte[] body = "{\"Version\":\"7\"}".getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private Run version(String host, String... flags) {
        List<String> words = new ArrayList<>(List.of("-H", host));
        words.addAll(List.of(flags));
        words.addAll(List.of("version", "--format", "{{.Server.Version}}"));
        return Run.of(words, "", Map.of("HOME", directory.toString()), directory, Terminal.NONE);
    }

    private static String[] credentials(String certificate, String key) {
        return new String[] {
            "--tlsverify",
            "--tlscacert",
            FILES.resolve("ca.pem").toString(),
            "--tlscert",
            FILES.resolve(certificate).toString(),
            "--tlskey",
            FILES.resolve(key).toString()
        };
    }

    @ParameterizedTest
    @CsvSource({"client.pem, key.pem", "client.pem, key-sec1.pem", "client-rsa.pem, key-pkcs1.pem"})
    void showsTheClientsCertificateWhateverFormItsKeyHas(String certificate, String key) throws IOException {
        assertThat(version(daemon("daemon.pem"), credentials(certificate, key))).isEqualTo(new Run(0, "7\n", ""));
    }

    @Test
    void findsCertificatesWhereDockersClientDoes() throws IOException {
        String host = daemon("daemon.pem");
        Path home = Files.createDirectories(directory.resolve(".docker"));
        Files.copy(FILES.resolve("ca.pem"), home.resolve("ca.pem"));
        Files.copy(FILES.resolve("client.pem"), home.resolve("cert.pem"));
        Files.copy(FILES.resolve("key.pem"), home.resolve("key.pem"));
        assertThat(version(host, "--tlsverify")).isEqualTo(new Run(0, "7\n", ""));
        var environment = Map.of("DOCKER_HOST", host, "DOCKER_TLS_VERIFY", "1", "DOCKER_CERT_PATH", home.toString());
        List<String> words = List.of("version", "--format", "{{.Server.Version}}");
        assertThat(Run.of(words, "", environment, directory, Terminal.NONE)).isEqualTo(new Run(0, "7\n", ""));
    }

    @Test
    void aConnectionServesTheNextCallToo() throws IOException {
        String host = daemon("daemon.pem");
        var files = new TlsFiles(
                true,
                Optional.of(FILES.resolve("ca.pem")),
                Optional.of(FILES.resolve("client.pem")),
                Optional.of(FILES.resolve("key.pem")));
        try (var daemon = new Daemon(
                () -> DaemonAddress.parse(host, Optional.of(files)), System::nanoTime, Duration.ofMinutes(1))) {
            daemon.json("/a");
            daemon.json("/b");
        }
        assertThat(clients).as("the check of the version, and two calls").hasSize(3);
        assertThat(clients.getFirst()).isEqualTo(clients.getLast());
    }

    @Test
    void tlsWithoutVerifyTakesAnyDaemon() throws IOException {
        String host = daemon("elsewhere.pem");
        String[] files = credentials("client.pem", "key.pem");
        files[0] = "--tls";
        assertThat(version(host, files)).isEqualTo(new Run(0, "7\n", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "elsewhere.pem, 'its certificate is for node-7.example.com, not for'",
        "expired.pem, its certificate has expired"
    })
    void saysWhatIsWrongWithTheDaemonsCertificate(String certificate, String reason) throws IOException {
        Run run = version(daemon(certificate), credentials("client.pem", "key.pem"));
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).contains("Cannot connect to the Muster daemon at tcp://localhost:", reason);
    }

    @Test
    void saysThatItDoesNotTrustTheAuthority() throws IOException {
        String[] flags = credentials("client.pem", "key.pem");
        flags[2] = FILES.resolve("client.pem").toString();
        assertThat(version(daemon("daemon.pem"), flags).err())
                .contains("its certificate is not signed by a CA in " + flags[2]);
    }

    @Test
    void saysThatTheDaemonWantsACertificate() throws IOException {
        Run run = version(
                daemon("daemon.pem"),
                "--tlsverify",
                "--tlscacert",
                FILES.resolve("ca.pem").toString());
        assertThat(run.status()).isEqualTo(1);
        // The reset of the connection can overtake the server's alert.
        assertThat(run.err())
                .containsPattern("(it rejects|may be rejecting) clients without a certificate: specify yours");
    }

    @Test
    void saysWhatItMayMeanIfTheDaemonClosesWithoutAnAnswer() throws IOException {
        var files = new TlsFiles(
                true,
                Optional.of(FILES.resolve("ca.pem")),
                Optional.of(FILES.resolve("daemon.pem")),
                Optional.of(FILES.resolve("key.pem")));
        var factory = TlsCredentials.context(files).getServerSocketFactory();
        try (var server = factory.createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try (var client = server.accept()) {
                    ((SSLSocket) client).startHandshake();
                } catch (IOException _) {
                    // The client has what it needs.
                }
            });
            Run run = version("tcp://localhost:" + server.getLocalPort(), credentials("client.pem", "key.pem"));
            assertThat(run.status()).isEqualTo(1);
            assertThat(run.err())
                    .contains(
                            "closed the connection without a response. It may be rejecting the client's certificate, ");
        }
    }

    @Test
    void saysThatAServerDoesNotSpeakTls() throws IOException {
        byte[] refusal = "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try (var client = server.accept()) {
                    client.getOutputStream().write(refusal);
                    client.getInputStream().transferTo(OutputStream.nullOutputStream());
                } catch (IOException _) {
                    // The client has what it needs.
                }
            });
            String host = "tcp://localhost:" + server.getLocalPort();
            assertThat(version(host, credentials("client.pem", "key.pem")).err())
                    .contains("does not use TLS; it may use plain HTTP");
        }
    }

    @Test
    void saysThatNobodyListens() throws IOException {
        int port;
        try (var closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = closed.getLocalPort();
        }
        assertThat(version("tcp://localhost:" + port, credentials("client.pem", "key.pem"))
                        .err())
                .contains("connection refused. Does musterd there listen on this port (--docker-addr)");
    }

    @Test
    void namesTheFileWithWhichSomethingIsWrong() {
        String host = "tcp://localhost:1";
        assertThat(version(host, "--tlsverify").err())
                .contains("the file " + directory.resolve(".docker/ca.pem")
                        + " does not exist: specify yours with --tlscacert");
        assertThat(version(host, credentials("client.pem", "key-locked.pem")).err())
                .contains("key-locked.pem is protected by a password");
        assertThat(version(host, credentials("client.pem", "ca.pem")).err()).contains("ca.pem has no private key");
        assertThat(version(host, credentials("key.pem", "key.pem")).err()).contains("key.pem has no certificate");
        assertThat(version(host, credentials("client.pem", "key-pkcs1.pem")).err())
                .contains("key-pkcs1.pem has no private key of the same type as the certificate, EC");
    }

    @Test
    void thereIsNoTcpWithoutTls() {
        assertThat(version("tcp://localhost:1").err()).contains("use --tlsverify");
    }
}
