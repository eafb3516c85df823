package dev.muster.manager.control.sops;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.muster.api.DecryptFileRequest;
import dev.muster.api.GetStackKeyRequest;
import dev.muster.api.ProgramVersion;
import dev.muster.api.channel.CallFrames;
import dev.muster.host.SearchPath;
import dev.muster.host.Tool;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.container.ScriptedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files of the real sops, as people save them. */
@Tag("kernel")
@Tag("group.stacks")
class SopsTest {
    private final ControlFixture cluster = new ControlFixture();
    private final String key = key("shop");
    private Sops sops = new Sops(RealSops.ENVIRONMENT);

    private String key(String stack) {
        return cluster.control
                .stackKeys()
                .get(GetStackKeyRequest.newBuilder().setName(stack).build())
                .getPublicKey();
    }

    private ByteString decrypt(String path, byte[] content) throws IOException {
        var request =
                DecryptFileRequest.newBuilder().setName("shop").setPath(path).setContent(ByteString.copyFrom(content));
        return sops.decrypt(cluster.state(), request.build()).getContent();
    }

    private String decrypt(String path, String content) throws IOException {
        return decrypt(path, content.getBytes(UTF_8)).toStringUtf8();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            password.txt | pä55\\r\\n
            .env         | A="pä55 w"\\n# note\\nB=\\n
            app.yaml     | a:\\n    b: pä55\\n
            app.json     | {\\n\\t"a": "pä55"\\n}\\n
            data.json    | {\\n\\t"data": "pä55"\\n}\\n
            app.ini      | [db]\\npassword = pä55\\n
            """)
    void eachFormatGivesItsContentAsLinuxAndWindowsSaveIt(String name, String escaped) throws IOException {
        var plain = escaped.translateEscapes();
        var linux = RealSops.encrypt(name, plain, key("other") + "," + key);
        var windows = linux.replace("\n", "\r\n");

        assertThat(decrypt(name, linux)).isEqualTo(plain);
        assertThat(decrypt(name, windows)).as("checked out by git").isEqualTo(plain);
        assertThat(decrypt(name, "\uFEFF" + windows)).as("saved by an editor").isEqualTo(plain);
        assertThat(decrypt(name, ("\uFEFF" + windows).getBytes(UTF_16LE)).toStringUtf8())
                .as("written by PowerShell")
                .isEqualTo(plain);
    }

    @Test
    void anEnvFileMayComeFromWindowsBeforeItIsEncrypted() throws IOException {
        var plain = "\uFEFFA=pa55\r\nB_unencrypted=open\r\n";

        assertThat(decrypt(".env.enc", RealSops.encrypt(".env", plain, key))).isEqualTo(plain);
    }

    @Test
    void theLargestSecretArrivesByteForByteUnderAnyName() throws IOException {
        var plain = new byte[500 * 1024 - 1];
        new Random(1).nextBytes(plain);

        assertThat(decrypt("key.json", RealSops.encrypt("key.bin", plain, "--age", key)))
                .isEqualTo(ByteString.copyFrom(plain));
    }

    /** The server's address is one of the isolated program's own loopback, which is down. */
    @Test
    void aFileThatAlsoNamesAKeyServerOpensWithoutIt() throws IOException {
        var file = RealSops.encrypt("a.yaml", "a: 1\n", key).replace("\nsops:\n", """

                sops:
                    hc_vault: [{vault_address: "http://127.0.0.1:8200", engine_path: e, key_name: k, created_at: "2026-01-01T00:00:00Z", enc: "vault:v1:x"}]
                """);

        assertThat(decrypt("a.yaml", file)).isEqualTo("a: 1\n");
    }

    @Test
    void anotherStacksFileIsRefusedWithTheRightKey() {
        var foreign = RealSops.encrypt("a.txt", "pa55", key("other"));

        assertThatThrownBy(() -> decrypt("a.txt", foreign))
                .hasMessage("it is not encrypted for the stack shop: add " + key
                        + " to .sops.yaml, and run `sops updatekeys` on the file");
        assertThatThrownBy(() -> decrypt("a.txt", foreign.replace(key("other"), key)))
                .hasMessageStartingWith("the stack's key does not open it");
    }

    /** With the wrong type, sops quotes the decrypted value. */
    @Test
    void aDamagedFileIsRefusedWithoutItsContent() {
        var file = RealSops.encrypt(".env", "A=pa55\nB=other\n", key);

        for (var damaged : List.of(
                file.replaceFirst("type:str", "type:int"),
                file.replaceFirst("B=.*\n", ""),
                "C=added\n" + file,
                "<<<<<<< HEAD\n" + file)) {
            assertThatThrownBy(() -> decrypt(".env", damaged))
                    .hasMessage("it is damaged, or was changed without sops: restore it, or encrypt it again");
        }
        for (var name : List.of(".env", "a.txt")) {
            var cut = RealSops.encrypt(name, "A=1\n", key).substring(0, 400);
            assertThatThrownBy(() -> decrypt(name, cut)).hasMessageContaining("missing or cut off");
        }
    }

    @Test
    void anIniFileMayHaveItsKeyOnOneLineAsMostVersionsWriteIt() throws IOException {
        var file = Pattern.compile("(?s)\"\"\"(.*)\"\"\"")
                .matcher(RealSops.encrypt("a.ini", "[db]\na = 1\n", key))
                .replaceAll(armor -> Matcher.quoteReplacement(armor.group(1).replace("\n", "\\n")));

        assertThat(decrypt("a.ini", file)).isEqualTo("[db]\na = 1\n");
    }

    @Test
    void aMissingProgramStopsTheDeployAndItsManagerIsNamed() {
        var none = new SearchPath("/nonexistent");
        var report = ProgramVersion.newBuilder()
                .setProblem(Tool.SOPS.obstacle(none).orElseThrow())
                .build();
        cluster.node.set(new ScriptedNode(CallFrames.message(report)));
        assertThat(cluster.control
                        .stackKeys()
                        .get(GetStackKeyRequest.newBuilder().setName("shop").build())
                        .getWarningsList())
                .singleElement()
                .asString()
                .startsWith("Every manager needs sops. On m1, sops is not installed: copy it from");

        assumeTrue(SearchPath.of(Map.of()).find("sops").isEmpty(), "this machine has sops in a standard directory");
        var file = RealSops.encrypt("a.txt", "pa55", key);
        sops = new Sops(Map.of());
        assertThatThrownBy(() -> decrypt("a.txt", file)).hasMessageContaining("sops is not installed");
    }

    @Test
    void aProgramThatIsTooOldOrOnlyForRootIsNamedAsTheCause(@TempDir Path directory) throws IOException {
        var file = RealSops.encrypt("a.txt", "pa55", key);
        Files.writeString(directory.resolve("sops"), "#!/bin/sh\necho sops 3.9.4; [ $1 = --version ]");
        Files.setPosixFilePermissions(directory.resolve("sops"), PosixFilePermissions.fromString("rwxr-xr-x"));
        sops = new Sops(Map.of("PATH", directory.toString()));

        assertThatThrownBy(() -> decrypt("a.txt", file))
                .hasMessageContainingAll("on the manager that reads it", "Permission denied");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThatThrownBy(() -> decrypt("a.txt", file)).hasMessageContaining("sops 3.9.4 is too old");
    }
}
