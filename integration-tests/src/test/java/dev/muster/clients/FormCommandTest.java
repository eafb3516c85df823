package dev.muster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.muster.api.Cluster;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.cli.Muster;
import dev.muster.cli.console.Console;
import dev.muster.fuzz.MemoryCluster;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.gate.ControlRoutes;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.dashboard.form.Input;
import dev.muster.manager.dashboard.form.ServiceForm;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.text.difference.Differences;
import dev.muster.stack.grammar.ShellWords;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands that the dashboard's service form prints, and compares what they store with what the form stores. */
@Tag("slow")
class FormCommandTest {
    private static final String FULL = """
        annotations { name: "web" labels { key: "team" value: "a" } }
        replicated { replicas: 2 }
        update { parallelism: 2 delay { seconds: 3 } monitor { seconds: 9 } max_failure_ratio: 0.1 }
        endpoint { ports { published_port: 8080 target_port: 80 publish_mode: PUBLISH_HOST } }
        task {
          container {
            image: "nginx:1" command: "sh" args: "-c" args: "echo 'a b'" env: "KEY=old"
            labels { key: "tier" value: "front" }
            mounts { type: VOLUME source: "data" target: "/data"
              volume { no_copy: true driver { name: "local" options { key: "o" value: "VALUE" }
                options { key: "type" value: "VALUE" } options { key: "device" value: "VALUE" } } } }
            secrets { secret_name: "one" file { name: "key" uid: "7" gid: "7" mode: 256 } }
            configs { config_name: "one" file { name: "/conf" uid: "7" gid: "7" mode: 256 } }
            healthcheck { test: "CMD-SHELL" test: "test a" interval { seconds: 90 } timeout { seconds: 2 } retries: 2
              start_period { seconds: 2 } start_interval { seconds: 2 } }
          }
          resources { limits { nano_cpus: 1500000000 memory_bytes: 100000001 pids: 50 }
            reservations { nano_cpus: 100000000 memory_bytes: 9000000 } }
          restart { max_attempts: 4 delay { seconds: 2 } window { seconds: 60 } }
          placement { constraints: "node.labels.a==b" spread: "node.labels.zone" max_replicas: 4 }
          networks { target: "one" aliases: "www" }
        }""";

    private static final String BARE = "annotations { name: 'web' } task { container { image: 'nginx:1' } } ";

    /** A new text for each field; a list's fields are {@code LIST.COLUMN}. */
    private static final String TEXTS = """
        name made; newest-image true; image other:2; replicas 5; args run --all 'a b'; entrypoint init -v; env.name A; env.value it's $new, "too"
        publish.published 81; publish.target 82; publish.protocol udp; publish.mode ingress
        mount.type volume; mount.source other; mount.target /a,b; mount.access read only
        secret.source two; secret.target other; config.source two; config.target /other; network.name two
        constraint.text node.role != manager; placement-pref.text node.labels.rack; replicas-max-per-node 9
        limit-cpu 2; limit-memory 1G; limit-pids 9; reserve-cpu 0.5; reserve-memory 8M; gpus 2
        healthcheck off; health-cmd test -f "/a b"; health-interval 7s; health-timeout 7s; health-retries 7
        health-start-period 7s; health-start-interval 7s
        restart-condition on-failure; restart-delay 7s; restart-max-attempts 7; restart-window 7s
        update-parallelism 7; update-delay 7s; update-order start-first; update-monitor 8s
        update-failure-action rollback; update-max-failure-ratio 0.5
        label.name other; label.value a=b; container-label.name other; container-label.value a b""";

    /** Defaults that the command writes out and the form leaves unset. */
    private static final String DEFAULTS =
            "init false|deploy.restart_policy.(delay 5s|window 0s)|deploy.update_config.(delay 0s|monitor [05]s)|healthcheck.\\w+ 0s";

    private final ClusterStates states = new ClusterStates();
    private final Control control = MemoryCluster.control(states);
    private final Router router = new Router(new Gate(_ -> HttpCaller.ROOT));
    private final Map<String, String> texts = new HashMap<>();
    private final SoftAssertions softly = new SoftAssertions();

    @AutoClose
    private final HttpServer server = new HttpServer(router);

    @TempDir
    Path dir;

    @BeforeEach
    void start() throws TextFormat.ParseException {
        var started = ClusterReducer.apply(
                states.current(),
                new ChangeSetBuilder(Instant.EPOCH, "test")
                        .create(Cluster.newBuilder()
                                .setId("c1")
                                .setFeatureLevel(FeatureLevel.CURRENT)
                                .build())
                        .build());
        states.publish(started.state(), started.touched());
        Stream.of(TEXTS.split("; |\n", -1))
                .map(text -> text.split(" ", 2))
                .forEach(pair -> texts.put(pair[0], pair[1]));
        for (String name : List.of("one", "two")) {
            String spec = "spec { annotations { name: '" + name + "' } ";
            control.secrets().create(TextFormat.parse(spec + "data: 'x' }", CreateSecretRequest.class));
            control.configs().create(TextFormat.parse(spec + "data: 'x' }", CreateConfigRequest.class));
            control.networks().create(TextFormat.parse(spec + "}", CreateNetworkRequest.class));
        }
        control.networks()
                .create(TextFormat.parse(
                        "spec { annotations { name: 'ingress' } ingress: true }", CreateNetworkRequest.class));
        new ControlRoutes(() -> control, (_, _) -> Optional.empty(), _ -> Optional.empty()).addTo(router);
        server.listen(dir.resolve("s"));
    }

    @AfterEach
    void report() {
        softly.assertAll();
    }

    private Service service(String name) {
        return states.current().serviceNamed(name).orElseThrow();
    }

    private ServiceSpec create(ServiceSpec spec) {
        control.services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
        return service(spec.getAnnotations().getName()).getSpec();
    }

    private ServiceSpec update(ServiceSpec spec) {
        long version = service("web").getMeta().getVersion();
        control.services()
                .update(UpdateServiceRequest.newBuilder()
                        .setId("web")
                        .setVersion(version)
                        .setSpec(spec)
                        .build());
        return service("web").getSpec();
    }

    private ServiceForm form(Optional<ServiceSpec> stored) {
        return new ServiceForm(
                stored,
                id -> states.current()
                        .network(id)
                        .map(network -> network.getSpec().getAnnotations().getName())
                        .orElse(id));
    }

    private static List<Input.Block> blocks(ServiceForm form) {
        return form.sections().stream()
                .flatMap(section -> section.blocks().stream())
                .toList();
    }

    /** These fields depend on each other, so they have a test of their own. */
    private static boolean isLabel(String field) {
        return field.contains("muster.") || field.startsWith("route.");
    }

    /** Hooks have no flags. */
    private static List<Input.Rows> lists(Input.Block block) {
        return block.lists().stream()
                .filter(list ->
                        !block.id().equals("hooks") && !isLabel(list.blank().name()))
                .toList();
    }

    private String text(Input input) {
        return texts.get(input.name().replaceFirst("\\..*\\.", "."));
    }

    private Map<String, String> newRow(Input.Rows list) {
        Map<String, String> fields = new HashMap<>();
        list.blank().inputs().forEach(input -> fields.put(input.name().replace(".new.", ".new1."), text(input)));
        return fields;
    }

    private void compare(ServiceForm.Result read, String name, ServiceSpec byForm) {
        String command = read.command();
        if (command.isEmpty()) {
            softly.assertThat(read.spec()).as("a change without a command").isEqualTo(read.before());
            return;
        }
        var words = new ArrayList<>(ShellWords.split(command));
        words.add(3, "--detach");
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, UTF_8);
        var variables = Map.of("MUSTER_HOST", "unix://" + dir.resolve("s"), "HOME", dir.toString());
        var console = new Console(
                stream,
                stream,
                InputStream.nullInputStream(),
                Console.Terminal.NONE,
                variables,
                dir,
                () -> Instant.EPOCH,
                System::nanoTime);
        int status = Muster.run(words.subList(1, words.size()), console);
        softly.assertThat(status).as("%s: %s", command, output.toString(UTF_8)).isZero();
        if (status == 0) {
            boolean dropsTimes = read.notes().stream().anyMatch(note -> note.contains("keeps its times"));
            softly.assertThat(new Differences(id -> id, true)
                            .between(byForm, service(name).getSpec()))
                    .as(command)
                    .filteredOn(change -> !(change.getBefore().isEmpty()
                            && (change.getField() + " " + change.getAfter()).matches(DEFAULTS)))
                    .filteredOn(change -> !(dropsTimes && change.getField().matches("healthcheck.(?!test).*")))
                    .isEmpty();
        }
    }

    @Test
    void theCommandSetsAndRemovesTheLabelsOfTheServiceAndItsVolumes() throws TextFormat.ParseException {
        ServiceSpec before = create(TextFormat.parse(
                "annotations { name: 'web' } task { container { image: 'nginx:1' mounts { type: VOLUME source: 'data' target: '/a' } } }",
                ServiceSpec.class));
        String volume = "volume." + Integer.toHexString("data".hashCode()) + ".muster.";
        for (var edit : List.of(
                Map.of(
                        "route.new1.host",
                        "a.example.com",
                        "route.new1.allow",
                        "10.0.0.0/8, 192.0.2.1",
                        "muster.backup.before",
                        "echo \"$A\", b"),
                Map.of(volume + "backup", "0 1,2 * * *", volume + "backup.keep.last", "3", volume + "standby", "1m"),
                Map.of(volume + "standby", "", "muster.backup.before", "", "muster.follow", "5m"),
                Map.of("muster.autoscale", "on", "muster.autoscale.max", "3", "muster.autoscale.requests", "50"),
                Map.of("muster.autoscale", "off", "replicas", "2"))) {
            var read = form(Optional.of(before)).read(edit);
            assertThat(read.mistakes()).isEmpty();
            ServiceSpec byForm = update(read.spec());
            update(before);
            compare(read, "web", byForm);
            before = byForm;
        }
    }

    /** Each field is changed and emptied, and each list gets a row and loses one. */
    @ParameterizedTest
    @ValueSource(strings = {FULL, BARE, BARE + "replicated_job { max_concurrent: 2 total_completions: 3 }"})
    void theUpdateCommandStoresWhatTheFormDoes(String stored) throws TextFormat.ParseException {
        ServiceSpec before = create(TextFormat.parse(stored, ServiceSpec.class));
        var form = form(Optional.of(before));
        List<Input> inputs = new ArrayList<>();
        List<Map<String, String>> edits = new ArrayList<>();
        for (var block : blocks(form)) {
            inputs.addAll(block.inputs());
            for (var list : lists(block)) {
                edits.add(newRow(list));
                list.rows().forEach(row -> inputs.addAll(row.inputs()));
                list.rows().forEach(row -> edits.add(Map.of(row.name() + ".remove", "1")));
            }
        }
        inputs.removeIf(input -> input.fixed() || isLabel(input.name()));
        inputs.forEach(input -> edits.add(Map.of(input.name(), text(input))));
        edits.forEach(
                edit -> assertThat(form.read(edit).mistakes()).as("%s", edit).isEmpty());
        inputs.stream()
                .map(input -> Map.of(input.name(), ""))
                .filter(edit -> form.read(edit).mistakes().isEmpty())
                .forEach(edits::add);
        for (var edit : edits) {
            var read = form.read(edit);
            ServiceSpec byForm = update(read.spec());
            update(before);
            compare(read, "web", byForm);
            update(before);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicated", "global", "replicated-job", "global-job"})
    void theCreateCommandStoresWhatTheFormDoes(String mode) {
        var form = form(Optional.empty());
        texts.put("mode", mode);
        texts.put("healthcheck", "on");
        Map<String, String> all = new HashMap<>();
        for (var block : blocks(form)) {
            block.inputs().stream()
                    .filter(input -> !isLabel(input.name()))
                    .forEach(input -> all.put(input.name(), text(input)));
            lists(block).forEach(list -> all.putAll(newRow(list)));
        }
        all.putAll(Map.of(
                "route.new1.host", mode + ".example.com", "muster.priority", "3", "volume.muster.backup", "@daily"));
        all.keySet()
                .removeIf(name -> (mode.startsWith("global") && name.startsWith("replicas"))
                        || (mode.endsWith("job") && name.startsWith("update-")));
        for (var fields : List.of(all, Map.of("name", "bare", "image", "nginx", "mode", mode))) {
            var read = form.read(fields);
            assertThat(read.mistakes()).isEmpty();
            var sameCluster = MemoryCluster.control(new ClusterStates(states.current()));
            var request = CreateServiceRequest.newBuilder().setSpec(read.spec()).build();
            compare(
                    read,
                    fields.get("name"),
                    sameCluster.services().create(request).getService().getSpec());
        }
    }
}
