package dev.muster.manager.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ContainerSpec;
import dev.muster.api.GetStackKeyRequest;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.Stack;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.sops.RealSops;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.dashboard.view.deploy.PlanView.Field;
import dev.muster.stack.StackFiles;
import dev.muster.stack.StackResult;
import dev.muster.stack.StackTexts;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.load.StackLoader;
import dev.muster.stack.load.StackOptions;
import java.nio.file.NoSuchFileException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The files and variables that a stack names are given once, are kept, and are not shown. */
class StackInputsTest {
    private static final byte[] BINARY = {0, -1, -2, 13, 10, -128};
    private static final String FILE = """
            services:
              web:
                image: nginx
                ports: [{published: 80, target: 8080, mode: host}]
                env_file: ./web.env
                environment: [PASSWORD=$PASSWORD]
                secrets: [key, token]
                configs: [site]
            secrets:
              key: {file: ./key.bin}
              token: {environment: TOKEN}
            configs:
              site: {file: ./conf/site.conf}
            """;

    private final Managers cluster = new Managers();
    private final Deployment deployment = new Deployment(new Calls(cluster.control, HttpCaller.ROOT));
    private final Map<String, String> fields = new HashMap<>(Map.of("stack", "shop", "file", FILE));

    private PlanView plan() {
        return deployment.preview(new Form(fields)).plan();
    }

    private List<String> inputs() {
        var inputs = deployment.preview(new Form(fields)).inputs();
        return Stream.concat(inputs.files().stream(), inputs.variables().stream())
                .map(input -> input.label() + " " + input.source())
                .toList();
    }

    private void upload(String path, byte[] content) {
        fields.put("upload." + path, Base64.getEncoder().encodeToString(content));
    }

    /** Afterwards the form is as a new page has it. */
    private void deploy(PlanView plan) {
        assertThat(plan.previewed()).as("%s", plan).isNotEmpty();
        fields.put("previewed", plan.previewed());
        deployment.deploy(new Form(fields));
        fields.keySet().retainAll(Set.of("stack", "file"));
    }

    private void giveAll() {
        upload("/web.env", "LEVEL=from-env-file".getBytes(UTF_8));
        upload("/key.bin", BINARY);
        upload("/conf/site.conf", "listen 8080".getBytes(UTF_8));
        fields.putAll(Map.of("variable.PASSWORD", "first-password", "variable.TOKEN", "first-token"));
    }

    @Test
    void aFileKeepsItsRelativeNameIfItsTargetIsTheSameNameInTheRoot() {
        fields.put("file", """
                services:
                  web:
                    image: nginx
                    configs: [{source: member, target: /member.sh}, other]
                configs:
                  member: {file: ./member.sh}
                  other: {file: /other.sh}
                """);

        assertThat(inputs()).containsExactlyInAnyOrder("member.sh NEEDED", "/other.sh NEEDED");
    }

    private ContainerSpec web() {
        return cluster.state()
                .serviceNamed("shop_web")
                .orElseThrow()
                .getSpec()
                .getTask()
                .getContainer();
    }

    private byte[] secret(String name) {
        return cluster.state()
                .secretNamed(name)
                .orElseThrow()
                .getSpec()
                .getData()
                .toByteArray();
    }

    private Stack lastDeploy() {
        return cluster.state().stacks().get("shop");
    }

    private ApplyStackRequest.Builder fromTerminal(String text, Map<String, String> disk, Set<String> profiles) {
        var sources = List.of(new StackLoader.Source("shop.yml", text));
        var reading = new StackFiles(
                        sources,
                        "/srv/shop",
                        Map.of("PASSWORD", "first-password", "UNUSED", "other", "HOME", "/root"),
                        (path, _) -> Optional.ofNullable(disk.get(path.replace("/srv/shop/", "")))
                                .orElseThrow(() -> new NoSuchFileException(path))
                                .getBytes(UTF_8),
                        new StackOptions(Dialect.COMPOSE, List.of(), profiles))
                .read("shop", cluster.control.stackKeys().decryption("shop"));
        fields.put("file", text);
        return ApplyStackRequest.newBuilder()
                .setStack(((StackResult.Parsed) reading.result()).specs())
                .addAllFiles(StackTexts.kept(sources))
                .setInputs(reading.inputs());
    }

    @Test
    @Tag("kernel")
    @Tag("group.stacks")
    void uploadsAreDecryptedAndAWrongKeyDoesNotLeaveTheKeptValuesInForce() {
        giveAll();
        fields.keySet().removeIf(field -> field.startsWith("variable."));
        var keys = Stream.of("shop", "other")
                .map(stack -> cluster.control
                        .stackKeys()
                        .get(GetStackKeyRequest.newBuilder().setName(stack).build())
                        .getPublicKey())
                .toList();
        Map.of("/.env", "PASSWORD=pa55\nTOKEN=t0ken\n", "/web.env", "LEVEL=high\n", "/key.bin", "k3y")
                .forEach((path, text) -> upload(
                        path, RealSops.encrypt(path, text, keys.getFirst()).getBytes(UTF_8)));
        deploy(plan());

        assertThat(web().getEnvList()).containsExactly("LEVEL=high", "PASSWORD=pa55");
        assertThat(List.of(secret("shop_key"), secret("shop_token")))
                .map(bytes -> new String(bytes, UTF_8))
                .containsExactly("k3y", "t0ken");

        upload("/key.bin", "plain".getBytes(UTF_8));
        deploy(plan());
        assertThat(lastDeploy().getInputs().getPublicKeysMap())
                .isEqualTo(Map.of("/.env", keys.getFirst(), "/web.env", keys.getFirst()));

        upload(
                "/.env",
                RealSops.encrypt(".env", "PASSWORD=next\n", keys.getLast()).getBytes(UTF_8));
        assertThat(plan().previewed()).isEmpty();
        assertThat(deployment
                        .preview(new Form(fields))
                        .inputs()
                        .files()
                        .getFirst()
                        .problem())
                .contains("it is not encrypted for the stack shop: add " + keys.getFirst());
    }

    @Test
    void allThatIsMissingIsAskedForAtOnceAndIsNoMistake() {
        assertThat(inputs())
                .containsExactly(
                        ".env NONE",
                        "web.env NEEDED",
                        "key.bin NEEDED",
                        "conf/site.conf NEEDED",
                        "PASSWORD NONE",
                        "TOKEN NEEDED");
        assertThat(plan()).isEqualTo(PlanView.waiting("The stack needs more files or values."));
        giveAll();
        fields.remove("variable.TOKEN");
        assertThat(plan().sentence()).isEqualTo("The stack needs TOKEN.");
    }

    @Test
    void aNewServiceIsShownWithItsMainFacts() {
        giveAll();
        assertThat(plan().changes().getLast().fields())
                .contains(
                        new Field("image", "", "nginx:latest"),
                        new Field("replicas", "", "1"),
                        new Field("ports", "", "80:8080"),
                        new Field("secrets", "", "shop_key, shop_token"),
                        new Field("variables", "", "LEVEL, PASSWORD"));
    }

    @Test
    void theNextDeployNeedsNothingAgainAndRestartsNothing() {
        giveAll();
        deploy(plan());
        assertThat(secret("shop_key")).isEqualTo(BINARY);
        assertThat(inputs())
                .contains("web.env KEPT", "key.bin KEPT", "conf/site.conf KEPT", "PASSWORD KEPT", "TOKEN KEPT");
        assertThat(plan().sentence()).isEqualTo("This changes nothing.");

        upload("/key.bin", new byte[] {1});
        deploy(plan());
        assertThat(secret("shop_key")).containsExactly(1);
        assertThat(secret("shop_token")).asString(UTF_8).isEqualTo("first-token");
        assertThat(web().getEnvList()).containsExactly("LEVEL=from-env-file", "PASSWORD=first-password");
    }

    @Test
    void aValueIsDroppedWhenItIsRemovedOrUnusedOrItsStackIsGone() {
        giveAll();
        deploy(plan());
        fields.put("unset.PASSWORD", "1");
        assertThat(plan().changes().getFirst().fields())
                .containsExactly(new Field("environment.PASSWORD", "set", "empty"));
        deploy(plan());
        assertThat(lastDeploy().getInputs().getVariablesMap()).containsOnlyKeys("TOKEN");
        fields.put("file", "services: {web: {image: nginx}}");
        deploy(plan());
        assertThat(lastDeploy().toString()).doesNotContain("first-token", "from-env-file");
        cluster.control
                .stacks()
                .remove(RemoveStackRequest.newBuilder().setNamespace("shop").build());
        assertThat(cluster.state().stacks()).isEmpty();
    }

    @Test
    void anUploadedDotEnvReplacesKeptValues() {
        giveAll();
        deploy(plan());
        upload("/.env", "TOKEN=\"two\nlines\"\nUNUSED=other".getBytes(UTF_8));
        deploy(plan());
        assertThat(secret("shop_token")).asString(UTF_8).isEqualTo("two\nlines");
        assertThat(lastDeploy().toString()).doesNotContain("UNUSED");
    }

    @Test
    void aStackFromATerminalIsEditedWithItsDirectoryProfilesAndIncludedFiles() {
        var disk = Map.of(
                ".env", "TOKEN=first-token\nSPARE=other",
                "web.env", "LEVEL=1",
                "key.bin", "the key",
                "conf/site.conf", "listen",
                "db/db.yml", "services: {db: {image: 'db:$V', profiles: [data], volumes: ['./data:/data', '~/x:/x']}}",
                "db/.env", "V=15");
        cluster.control
                .stacks()
                .apply(fromTerminal(FILE + "include: [db/db.yml]", disk, Set.of("data"))
                        .build());
        assertThat(lastDeploy().getInputs().getVariablesMap())
                .containsOnlyKeys("PASSWORD", "TOKEN", "HOME", "COMPOSE_PROFILES");
        assertThat(lastDeploy().toString()).doesNotContain("the key", "SPARE");
        fields.put("prune", "1");
        assertThat(plan().sentence()).isEqualTo("This changes nothing.");
    }

    @Test
    void secretsAndConfigsOfAnOlderClientKeepTheirContent() {
        String text = "{services: {web: {image: nginx, secrets: [key]}}, secrets: {key: {file: ./key}}}";
        cluster.control
                .stacks()
                .apply(fromTerminal(text, Map.of("key", "the key"), Set.of())
                        .clearInputs()
                        .build());
        assertThat(plan().sentence()).isEqualTo("This changes nothing.");
        fields.put("stack", "other");
        fields.put("file", text.replace("file:", "name: shop_key, file:"));
        assertThat(plan().sentence()).isEqualTo("The stack needs key.");
    }

    @Test
    void theFileOfASecretIsNotGivenForAnotherUse() {
        giveAll();
        deploy(plan());
        fields.put("file", FILE.replace("./conf/site.conf", "./key.bin"));
        assertThat(plan().sentence()).isEqualTo("The stack needs key.bin.");
        fields.put("file", FILE.replace("./web.env", "./key.bin"));
        assertThat(plan().sentence()).isEqualTo("The stack needs key.bin.");
    }

    @Test
    void aDeployIsRefusedIfAKeptValueHasChangedSinceThePreview() {
        giveAll();
        deploy(plan());
        var shown = plan();
        fields.put("variable.PASSWORD", "second-password");
        deploy(plan());
        assertThatThrownBy(() -> deploy(shown)).hasMessageContaining("since the preview");
    }

    @Test
    void noValueIsInAPagePreviewMistakeOrAuditEntry() throws Exception {
        var manager = cluster.manager();
        var session = cluster.signIn(manager);
        var json = new JsonMapper();
        giveAll();
        fields.put("previewed", plan().previewed());
        var shown =
                new StringBuilder(Managers.ask(manager, "POST", "/do/deploy", session, json.writeValueAsString(fields))
                        .answer());
        fields.keySet().retainAll(Set.of("stack"));
        for (String use : List.of(
                "labels: {a: $PASSWORD}",
                "stop_grace_period: $PASSWORD",
                "networks: [$TOKEN]",
                "labels: {a: '${<b>}'}")) {
            fields.put("file", FILE.replace("image: nginx", "image: nginx\n    " + use));
            shown.append(Managers.ask(manager, "POST", "/do/preview", session, json.writeValueAsString(fields))
                    .answer());
        }
        fields.put("file", FILE.replace("./web.env", "./<b>.env"));
        shown.append(Managers.ask(manager, "POST", "/do/preview", session, json.writeValueAsString(fields))
                .answer());
        for (String page : List.of("stacks/shop", "stacks/shop/deploy", "audit")) {
            shown.append(
                    Managers.ask(manager, "GET", "/view/" + page, session, "").answer());
        }
        assertThat(shown.append(cluster.state().audit()).toString())
                .contains("is being deployed", "<ins>${PASSWORD}</ins>", "&lt;b&gt;.env")
                .doesNotContain("first-password", "first-token", "from-env-file", "<b>.env");
    }

    @Test
    void aTooLargeFileOrValueIsRefusedWithItsLimit() {
        giveAll();
        upload("/key.bin", new byte[600_000]);
        assertThat(plan().notes().toString()).contains("shop_key", "512000");
        giveAll();
        fields.put("variable.TOKEN", "x".repeat(StackTexts.MAX_BYTES));
        assertThat(plan().notes().toString()).contains("more than 256 kB");
        assertThat(plan().previewed()).isEmpty();
    }
}
