package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.TrustCalls;
import dev.muster.api.image.SigningKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustCommandsTest {
    private static final String KEY = """
        -----BEGIN PUBLIC KEY-----
        MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEDEE56m+3nLwRwhe5ZvwieN4lQyFZ
        iEDY0zNo/8n4ovhxs1A3jkP2JgOGEf5TSwKS6rx9vdkWhmdW47IHNqOTJg==
        -----END PUBLIC KEY-----
        """;
    private static final String RULE = "rule { pattern: 'r.com/*' keys { id: '0123456789abcdef' } } services: 'web'";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void sendsOnlyTheKeysOfFilesAsPeopleSaveThem(@TempDir Path directory) throws IOException {
        daemon.on(TrustCalls.set(), RULE + " warnings: 'old nodes'");
        var windows = "\ufeffour key\r\n" + KEY.replace("\n", "\r\n");
        var notepad = Files.writeString(directory.resolve("a"), windows + KEY.strip());
        var powerShell = Files.writeString(directory.resolve("b"), windows, StandardCharsets.UTF_16LE);

        var result = daemon.run(
                "registry trust r.com/* --key - --key " + notepad + " --key " + powerShell, KEY.replace("\n", "\\n"));

        assertThat(daemon.sent(TrustCalls.set()).getKeysList())
                .hasSize(4)
                .containsOnly(SigningKeys.pem(SigningKeys.parse(KEY).getFirst()));
        assertThat(result.out()).contains("r.com/* must be signed with the key 0123456789ab.", "changes: web");
        assertThat(result.err()).contains("old nodes");
    }

    @Test
    void refusesOtherFilesItself() {
        Map.of(
                        KEY + "-----BEGIN ENCRYPTED SIGSTORE PRIVATE KEY-----",
                        "a private key",
                        "",
                        "not a public key",
                        KEY.substring(0, 70),
                        "damaged")
                .forEach((text, problem) -> assertThat(daemon.run("registry trust r.com/* --key -", text)
                                .err())
                        .contains(problem, "Nothing was sent"));
        assertThat(daemon.run("registry trust ls").err()).contains("To list the rules, omit both");
    }

    @Test
    void listsAndRemovesRules() {
        daemon.on(TrustCalls.list(), "entries { " + RULE + " }");
        daemon.on(TrustCalls.remove(), "pattern: 'r.com/*'");

        assertThat(daemon.run("registry trust").out())
                .isEqualToNormalizingWhitespace("PATTERN KEYS SERVICES r.com/* 0123456789ab web");
        assertThat(daemon.run("registry untrust R.com/*").out()).isEqualTo("r.com/*\n");
    }
}
