package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.call.MigrationCalls;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.call.StorageCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.json.Json;
import dev.muster.rpc.Call;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every list can be read by a script. The lists are found in the tree of commands, so a new one is tested too. */
class ListsAsJsonTest {
    private static final Set<String> NAMES = Set.of("ls", "ps", "df", "history", "status", "audit", "target");

    /** Docker's have no {@code --format}, and the lines of {@code status} are not a table's rows. */
    private static final Set<String> NO_TABLES = Set.of("container port", "container top", "port", "top", "status");

    /** Those that Docker has too. They have only its fields. */
    private static final Pattern OF_DOCKER = Pattern.compile("ps|images|history|(container|context|image|system) \\w+"
            + "|(config|network|node|secret|service|stack|volume) (ls|ps|services)");

    private static final Pattern TIME_OR_NUMBER =
            Pattern.compile(".* ago\\b.*|in \\d.*|\\d{4}-\\d\\d-.*|[\\d./]+( ?[kMG]?i?B|s| tasks?)?");

    private static final Map<String, String> OPERANDS =
            Map.of("NODE", "alpha", "SERVICE", "web", "STACK", "s", "IMAGE", "nginx");

    /** Ten minutes before {@link Run#NOW}. */
    private static final String AT = "{ seconds: 1772365800 }";

    private static final String AT_TEXT = "2026-03-01T11:50:00Z";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @BeforeEach
    void answers() {
        SampleCluster.answer(daemon);
        on(ControlCalls.nodeContents(), "items { name: 'c' bytes: 1234 } items { name: 'd' }");
        on(ControlCalls.listAudit(), "entries { meta { created_at @ } }");
        on(ControlCalls.listUsers(), "users { meta { created_at @ } last_login @ }");
        on(ControlCalls.listClients(), "clients { created_at @ expires_at @ }");
        on(ControlCalls.listRegistryLogins(), "logins { status { succeeded_at @ checked_at @ error: 'e' } }");
        on(
                ControlCalls.serviceHistory(),
                "versions { revision: 2 current: true created_at @ } versions { revision: 1 }");
        on(ReleaseCalls.stackHistory(), "deploys { number: 1 meta { created_at @ } }");
        on(MigrationCalls.list(), "migrations { id: 'g' since @ waiting: 'for a task' }");
        on(
                ImageCalls.listSharedImages(),
                "entries { image { id: 'sha256:a' meta { created_at @ } holders: 'n1' blobs { size: 9 } } }");
        on(StorageCalls.getBackupTarget(), "target { address: '/b' state_sent_at @ }");
        on(StorageCalls.getBackupStatus(), "state { other_node: 'b' other_node_at @ outside_at @ }");
        on(
                StorageCalls.listStorage(),
                "volumes { id: 'v' backups { at @ bytes: 1234 } standby { at @ } }"
                        + " operations { id: 'o' step_at @ volumes { id: 'v' } }");
    }

    private <R extends Message> void on(Call<?, R> call, String text) {
        daemon.on(call, text.replace("@", AT));
    }

    static Stream<String> lists() {
        var tree = Muster.commands();
        Map<String, Command> all = new TreeMap<>();
        tree.commands().forEach((name, command) -> all.put(name, command.get()));
        tree.groups()
                .forEach((group, branch) ->
                        branch.group().get().commands().forEach(one -> all.put(group + " " + one.name(), one)));
        var found = all.entrySet().stream()
                .filter(one -> NAMES.contains(one.getValue().name())
                        || one.getValue().summary().matches("List .*|.* or list .*"))
                .map(Map.Entry::getKey)
                .filter(path -> !NO_TABLES.contains(path))
                .map(path -> path + operand(all.get(path)));
        return Stream.concat(found, Stream.of("image ls --shared", "service history --runs job"));
    }

    private static String operand(Command command) {
        return command.minOperands() == 0
                ? ""
                : " " + OPERANDS.get(command.usage().replace("[OPTIONS] ", "").split(" ", -1)[0]);
    }

    private List<Map<?, ?>> objects(String line) {
        var run = daemon.run(line + " --format json");
        assertThat(run.out()).as(run.err()).isNotEmpty();
        return run.out()
                .lines()
                .<Map<?, ?>>map(one -> (Map<?, ?>) Json.parse(one))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("lists")
    void aListPrintsOnlyObjectsAndItsTimesAndNumbersAsData(String line) {
        boolean ofDocker = OF_DOCKER
                .matcher(line.replaceFirst(" (alpha|web|s|nginx)$", ""))
                .matches();
        for (var object : objects(line)) {
            var data = object.get("Data") instanceof Map<?, ?> map ? map : Map.of();
            if (ofDocker) {
                assertThat(data).isEmpty();
            } else {
                object.forEach((field, value) -> {
                    if (value instanceof String text
                            && TIME_OR_NUMBER.matcher(text).matches()) {
                        assertThat(data.get(field))
                                .as("Data.%s, for %s", field, text)
                                .isNotNull();
                    }
                });
            }
        }
        assertThat(daemon.run(line + " --format {{json_.}}").out())
                .isEqualTo(daemon.run(line + " --format json").out());
    }

    @Test
    void sizesAreBytesAndWhatIsUnknownIsNull() {
        assertThat(daemon.run("node df alpha --format {{json_.Data}}").out())
                .isEqualTo("{\"Size\":1234}\n{\"Size\":null}\n");
        assertThat(daemon.run("backup status --format {{.Outside}},{{.Data.Outside}}")
                        .out())
                .isEqualTo("10 minutes ago," + AT_TEXT + "\n");
    }

    @Test
    void runsOperationsAndDetailsAreInTheObjects() {
        var revisions = objects("service history job");
        assertThat(revisions).hasSize(2);
        assertThat(revisions.getFirst().get("Runs")).isEqualTo(objects("service history --runs job"));
        assertThat(daemon.run("volume status --format {{range_.Operations}}{{.ID}},{{.Data.Since}}{{end}}")
                        .out())
                .isEqualTo("o," + AT_TEXT + "\n");
        assertThat(objects("migrate status").getFirst().get("Waiting")).isEqualTo("for a task");
    }

    @Test
    void theBackupTargetHasAFormatOnlyWhenItIsShown() {
        assertThat(daemon.run("backup target").out())
                .isEqualTo("Address:     /b\nState sent:  10 minutes ago\nPruned:      never\nChecked:     never\n");
        assertThat(daemon.run("backup target --rm --format json"))
                .isEqualTo(new Run(1, "", "--format is only for showing the target\n"));
        on(StorageCalls.getBackupTarget(), "");
        assertThat(daemon.run("backup target --format json").out()).isEmpty();
    }
}
