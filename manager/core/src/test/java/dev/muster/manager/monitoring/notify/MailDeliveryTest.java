package dev.muster.manager.monitoring.notify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import dev.muster.api.Secret;
import dev.muster.dial.Outbound;
import dev.muster.manager.monitoring.notify.Webhooks.Failure;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With aiosmtpd on loopback. Python's own parser reads what arrives. */
@Tag("slow")
@Tag("group.managers")
@Timeout(300)
class MailDeliveryTest {
    private static final String LOGIN = "ann:t0ken%2Fé@";
    private static final String TO = "ops@example.com";

    @TempDir
    private Path directory;

    private Process server;
    private BufferedReader output;
    private int port;
    private String authority = "";
    private Duration timeout = Duration.ofMinutes(1);

    @BeforeEach
    void needsTheServer() {
        assumeTrue(Files.isDirectory(Path.of("/usr/lib/python3/dist-packages/aiosmtpd")), "needs python3-aiosmtpd");
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.destroyForcibly();
        }
    }

    private void start(String mode, String name) throws Exception {
        var openssl = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem"
                + " -out cert.pem -subj /CN=test -addext subjectAltName=" + name;
        assertThat(run(openssl.split(" ", -1)).waitFor()).isZero();
        authority = Files.readString(directory.resolve("cert.pem"));
        try (var script = MailDeliveryTest.class.getResourceAsStream("mail_server.py")) {
            Files.copy(script, directory.resolve("mail_server.py"));
        }
        server = run("/usr/bin/python3", "mail_server.py", mode);
        output = server.inputReader(UTF_8);
        port = Integer.parseInt(output.readLine());
    }

    private Process run(String... command) throws IOException {
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(directory.resolve("errors").toFile())
                .start();
    }

    private Optional<Failure> send(String scheme, String login, String to, String text) {
        var url = scheme + "://" + login + "127.0.0.1:" + port + "?from=muster@example.com&to=" + to;
        var secret = Secret.newBuilder();
        secret.getSpecBuilder().setData(ByteString.copyFromUtf8(url + "\n" + authority));
        return new Receivers(new Webhooks(Outbound.DIRECT, timeout)).post(secret.build(), text);
    }

    /** Stops the server. */
    private List<JsonNode> arrived() throws IOException {
        server.getOutputStream().close();
        var all = new ArrayList<JsonNode>();
        for (var line : output.lines().toList()) {
            all.add(new JsonMapper().readTree(line));
        }
        return all;
    }

    private static Optional<Failure> retried(String text) {
        return Optional.of(new Failure(text, false));
    }

    @ParameterizedTest
    @CsvSource({"tls,smtps", "starttls,smtp"})
    void arrivesOverTlsWithAndWithoutALogin(String mode, String scheme) throws Exception {
        start(mode, "IP:127.0.0.1");
        assertThat(send(scheme, LOGIN, TO + ",ann@example.com", "Node a is down."))
                .isEmpty();
        assertThat(send(scheme, "", TO, "Node b is down.")).isEmpty();
        assertThat(arrived())
                .extracting(mail -> mail.get("tls") + " " + mail.get("login") + " " + mail.get("to") + " "
                        + mail.at("/headers/Subject"))
                .containsExactly(
                        "true true [\"ops@example.com\",\"ann@example.com\"] \"Node a is down.\"",
                        "true false [\"ops@example.com\"] \"Node b is down.\"");
    }

    @Test
    void textStaysText() throws Exception {
        start("tls", "IP:127.0.0.1");
        var texts = List.of(
                "[Zürich 東京] <b>web</b> fails\nBcc: eve@example.com\n.\nQUIT\n- advice",
                "=?utf-8?q?fine=0ABcc:_eve?= \u0000",
                "😀".repeat(1000),
                "x".repeat(1400));
        texts.forEach(text -> assertThat(send("smtps", LOGIN, TO, text)).isEmpty());
        var all = arrived();
        assertThat(all)
                .extracting(mail -> mail.at("/headers/Subject").asText().strip())
                .containsExactly(
                        "[Zürich 東京] <b>web</b> fails (and 3 more)",
                        "=\u200b?utf-8?q?fine=0ABcc:_eve?= \\u0000",
                        "😀".repeat(150) + "…",
                        "x".repeat(150) + "…");
        assertThat(all)
                .extracting(mail -> mail.get("text").asText().stripTrailing())
                .isEqualTo(texts);
        for (var mail : all) {
            assertThat(mail.get("headers").fieldNames())
                    .toIterable()
                    .containsExactlyInAnyOrder(
                            "Date",
                            "From",
                            "To",
                            "Message-ID",
                            "Subject",
                            "MIME-Version",
                            "Content-Type",
                            "Content-Transfer-Encoding",
                            "Auto-Submitted");
            assertThat(mail.at("/headers/Content-Type").asText()).startsWith("text/plain");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "tls,smtps,DNS:mail.example,true",
        "starttls,smtp,DNS:mail.example,true",
        "starttls,smtp,DNS:localhost,true",
        "tls,smtps,IP:127.0.0.1,false",
        "starttls,smtp,IP:127.0.0.1,false",
        "plain,smtps,IP:127.0.0.1,true"
    })
    void sendsNothingToAServerThatItCannotVerify(String mode, String scheme, String name, boolean trusted)
            throws Exception {
        start(mode, name);
        authority = trusted ? authority : "";
        assertThat(send(scheme, LOGIN, TO, "text").orElseThrow().text())
                .startsWith(
                        mode.equals("plain")
                                ? "TLS has failed: check"
                                : "TLS has failed: the mail server's certificate");
        assertThat(arrived()).isEmpty();
    }

    @Test
    void neverFallsBackToPlainText() throws Exception {
        start("plain", "IP:127.0.0.1");
        assertThat(send("smtp", LOGIN, TO, "text"))
                .isEqualTo(retried("the mail server does not offer STARTTLS, and nothing is sent without TLS"));
        assertThat(arrived()).isEmpty();
    }

    @Test
    void aRefusalQuotesNothingAndOnlyThatOfTheTextIsFinal() throws Exception {
        start("starttls", "IP:127.0.0.1");
        assertThat(send("smtp", "ann:wrong@", TO, "text")).isEqualTo(retried("the mail server refuses the login"));
        assertThat(send("smtp", LOGIN, TO + ",nobody@example.com", "text"))
                .isEqualTo(retried("the mail server refuses a recipient with status 550"));
        assertThat(send("smtp", LOGIN, TO, "spam"))
                .contains(new Failure("the mail server refuses the message with status 554", true));
        assertThat(arrived()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"smtp", "smtps"})
    void givesUpOnASilentServer(String scheme) throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            port = silent.getLocalPort();
            timeout = Duration.ofMillis(200);
            assertThat(send(scheme, LOGIN, TO, "text").orElseThrow().text()).contains("did not respond in time");
        }
    }

    @Test
    void anInterruptionIsCalledSo() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            port = silent.getLocalPort();
            Thread.currentThread().interrupt();
            var failure = send("smtp", LOGIN, TO, "text");
            assertThat(Thread.interrupted()).isTrue();
            assertThat(failure).isEqualTo(retried("sending was interrupted, so the message may not have arrived"));
        }
    }

    @Test
    void givesUpOnAnEndlessResponse() throws IOException {
        try (var endless = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            port = endless.getLocalPort();
            Thread.startVirtualThread(() -> {
                try (var client = endless.accept()) {
                    while (!endless.isClosed()) {
                        client.getOutputStream()
                                .write("220-hello\r\n".repeat(100).getBytes(UTF_8));
                    }
                } catch (IOException _) {
                    // The client has given up.
                }
            });
            assertThat(send("smtp", LOGIN, TO, "text")).isEqualTo(retried("no valid response from the mail server"));
        }
    }
}
