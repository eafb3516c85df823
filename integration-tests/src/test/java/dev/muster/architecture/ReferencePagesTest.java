package dev.muster.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.label.LabelPlace;
import dev.muster.api.label.ValueType;
import dev.muster.cli.Muster;
import dev.muster.cli.command.Command;
import dev.muster.node.host.DaemonOptions;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Checks that the manual's tables of commands, routes and options match the code. {@code MUSTER_WRITE_DOCS=1}
 * regenerates them.
 */
class ReferencePagesTest {

    private static final String MARK = "<!-- ReferencePagesTest writes the rest of this page. -->\n";
    private static final Path MANUAL = SourceTree.root().resolve("deploy/docs");

    private static void check(String name, CharSequence generated) throws IOException {
        var page = MANUAL.resolve(name);
        var text = Files.readString(page);
        assertThat(text).contains(MARK);
        var expected = text.substring(0, text.indexOf(MARK)) + MARK + generated;
        if (System.getenv("MUSTER_WRITE_DOCS") != null) {
            Files.writeString(page, expected);
        }
        assertThat(Files.readString(page))
                .as("%s: run this test with MUSTER_WRITE_DOCS=1", name)
                .isEqualTo(expected);
    }

    private static String row(String code, String text) {
        return "| `" + code.strip().replace("|", "\\|") + "` | " + text.replace("|", "\\|") + " |\n";
    }

    private static String row(String path, Command command) {
        return row(path + " " + command.usage(), command.summary());
    }

    @Test
    void commands() throws IOException {
        var head = "| Command | Description |\n|---|---|\n";
        var page = new StringBuilder();
        new TreeMap<>(Muster.commands().groups()).forEach((name, branch) -> {
            page.append("\n## " + name + "\n" + head);
            branch.group().get().commands().forEach(command -> page.append(row(name + " " + command.name(), command)));
        });
        page.append("\n## Short forms and single commands\n" + head);
        new TreeMap<>(Muster.commands().commands()).forEach((name, command) -> page.append(row(name, command.get())));
        check("commands.md", page);
    }

    @Test
    void routes() throws IOException {
        var page = new StringBuilder();
        for (var role : UserRole.values()) {
            var byObject = new TreeMap<String, List<String>>();
            DeclaredRoutes.ofApi().stream()
                    .filter(route -> route.rule().role() == role)
                    .forEach(route -> byObject.computeIfAbsent(route.name().split("/", -1)[1], _ -> new ArrayList<>())
                            .add(route.name()));
            page.append("\n### Minimum role: " + role.word() + "\n\n");
            byObject.forEach((object, routes) -> {
                var calls = "POST /" + object + "/";
                boolean own = object.startsWith("muster.");
                var names = routes.stream()
                        .map(route -> code(own ? route.replace(calls, "") : route))
                        .toList();
                page.append("- " + (own ? code(calls + "NAME") + ": " : "") + String.join(", ", names) + "\n");
            });
        }
        check("api.md", page);
    }

    @Test
    void labels() throws IOException {
        var page = new StringBuilder();
        var head = " | Value | Default | Description |\n|---|---|---|---|\n";
        for (var place : List.of(LabelPlace.SERVICE, LabelPlace.MOUNT, LabelPlace.NODE)) {
            page.append("\n## Labels of " + place.words() + "\n\nSetting them requires the role `"
                    + place.labels().getFirst().role().word() + "`.\n\n");
            page.append("| Label" + head);
            for (var label : place.labels()) {
                var value = label.type().options().isEmpty() ? values(label.type()) : code(label.example());
                page.append(cells(
                        code(label.key()) + (label.flag().isEmpty() ? "" : " (`--" + label.flag() + "`)"),
                        value,
                        code(label.defaultValue()),
                        label.help()));
            }
            for (var label : place.labels()) {
                var options = label.type().options().stream()
                        .filter(option -> !option.help().isEmpty())
                        .toList();
                page.append(options.isEmpty() ? "" : "\n### " + label.key() + "\n\n| Option" + head);
                options.forEach(option -> page.append(
                        cells(code(option.name()), values(option.type()), code(option.defaultValue()), option.help())));
            }
        }
        check("labels.md", page);
    }

    private static String values(ValueType<?> type) {
        return type.expected().replaceFirst("^a (whole number|duration) from ", "");
    }

    private static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    private static String cells(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    @Test
    void daemonOptions() throws IOException {
        var page = new StringBuilder("\n| Option | Description |\n|---|---|\n");
        new CommandLine(new DaemonOptions())
                .getCommandSpec().options().stream()
                        .sorted(Comparator.comparing(CommandLine.Model.OptionSpec::longestName))
                        .forEach(option -> page.append(row(
                                option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel()),
                                String.join(" ", option.description()))));
        check("daemon.md", page);
    }
}
