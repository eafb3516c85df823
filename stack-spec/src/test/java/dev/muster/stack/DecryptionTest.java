package dev.muster.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.DecryptFileResponse;
import dev.muster.api.StackSpec;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.SopsFile;
import dev.muster.stack.load.FileReader;
import dev.muster.stack.load.StackLoader;
import dev.muster.stack.load.StackOptions;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which files are decrypted, and what happens to those that cannot be. The manager's tests use the real sops. */
class DecryptionTest {
    private static final String ENCRYPTED = "A=ENC[AES256_GCM,data:x]\nsops_mac=ENC[AES256_GCM,data:y]\n";

    private final Map<String, String> plain = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private StackOptions options = StackOptions.DEFAULT;

    /** The files with these names exist, and are encrypted. */
    private StackFiles files(String text, String... names) {
        FileReader disk = (path, _) -> {
            if (!List.of(names).contains(path.substring(1))) {
                throw new NoSuchFileException(path);
            }
            return ENCRYPTED.getBytes(UTF_8);
        };
        return new StackFiles(List.of(new StackLoader.Source("f.yml", text)), "/", environment, disk, options);
    }

    private StackResult read(String text, String... names) {
        return files(text, names)
                .read("s", new Decryption(request -> {
                    asked.add(request.getPath());
                    var content = Optional.ofNullable(plain.get(request.getPath()))
                            .orElseThrow(() -> new IOException("wrong key"));
                    return DecryptFileResponse.newBuilder()
                            .setContent(ByteString.copyFromUtf8(content))
                            .build();
                }))
                .result();
    }

    private static StackSpec specs(StackResult result) {
        return ((StackResult.Parsed) result).specs();
    }

    private static List<String> problems(StackResult result) {
        return ((StackResult.Invalid) result)
                .problems().stream().map(Object::toString).toList();
    }

    @Test
    void aFileIsDecryptedOnceAndAConfigNever() {
        plain.put("/.env", "A=1\n");

        var specs = specs(read(
                "{services: {a: {image: 'a:$A', env_file: .env}, b: {image: b, env_file: .env}}, configs: {c: {file: .env}}}",
                ".env"));

        assertThat(specs.getServices(0).getTask().getContainer().getImage()).isEqualTo("a:1");
        assertThat(specs.getServices(1).getTask().getContainer().getEnvList()).containsExactly("A=1");
        assertThat(specs.getConfigs(0).getData().toStringUtf8()).isEqualTo(ENCRYPTED);
        assertThat(asked).containsExactly("/.env");
    }

    @Test
    void aDefaultDoesNotHideThatDotEnvCannotBeDecrypted() {
        var text = "services: {a: {image: 'a:${A:-latest}'}}";
        assertThat(problems(read(text, ".env"))).containsExactly("/.env: wrong key");

        environment.put("A", "2");
        assertThat(specs(read(text, ".env"))
                        .getServices(0)
                        .getTask()
                        .getContainer()
                        .getImage())
                .isEqualTo("a:2");
    }

    @Test
    void anEncryptedDotEnvThatIsTooLargeIsNotSkipped() {
        var large = (ENCRYPTED + "#".repeat(SopsFile.MAX_BYTES)).getBytes(UTF_8);
        var files = new StackFiles(
                List.of(new StackLoader.Source("f.yml", "services: {a: {image: a}}")), "/", Map.of(), (_, _) -> large);

        assertThat(problems(files.read("s", new Decryption(_ -> {
                            throw new IOException("too large");
                        }))
                        .result()))
                .containsExactly("/.env: too large");
    }

    @Test
    void anOptionalEnvFileThatCannotBeDecryptedIsAProblem() {
        assertThat(problems(read("services: {a: {image: a, env_file: [{path: a.env, required: false}]}}", "a.env")))
                .singleElement()
                .asString()
                .endsWith("open /a.env: wrong key");
    }

    @Test
    void noMessageQuotesAWrongLine() {
        plain.put("/a.env", "export A=s3c\nB: s3c\n=s3c\ns3c s3c\ns3c+/\n");

        assertThat(problems(read("services: {a: {image: a, env_file: a.env}}", "a.env")))
                .hasSize(4)
                .noneMatch(problem -> problem.contains("s3c"));
    }

    @Test
    void aMessageHidesOnlyTheValuesThatTheStackFileUses() {
        plain.put("/.env", "A=s3cret\nOTHER=expected\n");

        assertThat(problems(read("services: {a: {image: a, deploy: {replicas: $A}}}", ".env")))
                .singleElement()
                .asString()
                .contains("${A}")
                .doesNotContain("s3cret", "${OTHER}");
    }

    @Test
    void strictSwarmDecryptsNothing() {
        options = new StackOptions(Dialect.SWARM, List.of(), Set.of());

        assertThat(specs(read("secrets: {k: {file: k}}", "k"))
                        .getSecrets(0)
                        .getData()
                        .toStringUtf8())
                .isEqualTo(ENCRYPTED);
    }

    @Test
    void stackConfigLeavesEncryptedVariablesUnsetAndSaysSo() {
        var rendered = (StackResult.Rendered) files(
                        "{services: {a: {image: 'a:${A:-none}'}}, secrets: {k: {file: k}, a: {environment: A}}}",
                        ".env",
                        "k")
                .config(true);

        assertThat(rendered.yaml()).contains("a:none");
        assertThat(rendered.refused()).isEmpty();
        assertThat(rendered.warnings())
                .containsExactly(
                        "/.env: the file is encrypted, so its variables are not set here: a deploy decrypts it");
        assertThat(problems(files("services: {a: {image: '${A:?}'}}", ".env").config(true)))
                .last()
                .asString()
                .contains("the file is encrypted");
    }
}
