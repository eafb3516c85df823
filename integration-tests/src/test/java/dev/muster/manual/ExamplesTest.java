package dev.muster.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.architecture.SourceTree;
import dev.muster.cli.Muster;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandGroup;
import dev.muster.cli.command.CommandTree;
import dev.muster.cli.console.Console;
import dev.muster.stack.StackFiles;
import dev.muster.stack.StackResult;
import dev.muster.stack.load.StackLoader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every stack file of the manual loads without an error or a warning, and every command line parses. */
class ExamplesTest {

    private static final Path ROOT = Path.of("..");
    private static final Pattern VARIABLE_WITHOUT_DEFAULT = Pattern.compile("\\b[A-Z][A-Z0-9_]+\\b(?!:?-)");
    /** A command after a colon or a quote in a message, up to the end of its sentence or of the message. */
    private static final Pattern ADVICE =
            Pattern.compile("(?:: |['`])muster (?=[a-z])((?:(?!\\. |\\.\"| (?:if|and|or|on|then) )[\\w .=/:@-])+)");

    private static final Pattern VALUE_IN_MESSAGE = Pattern.compile("\"\\s*\\+(?:[^\";]*?\\+)?\\s*\"");
    private static final CommandTree COMMANDS = withoutActions(Muster.commands());

    @Test
    void theExamplesOfAllPagesAreValid() throws IOException {
        var problems = new ArrayList<String>();
        var blocks = new ArrayList<CodeBlock>();
        try (var manual = Files.list(ROOT.resolve("deploy/docs")).filter(Files::isRegularFile)) {
            var others =
                    Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md").map(ROOT::resolve);
            for (var page : Stream.concat(others, manual).toList()) {
                var text = Files.readString(page);
                blocks.addAll(CodeBlock.of(text));
                problems(text).forEach(problem -> problems.add(page.getFileName() + ", " + problem));
            }
        }
        assertThat(problems).isEmpty();
        assertThat(blocks).anyMatch(block -> block.stackFile().isPresent());
        assertThat(blocks).anyMatch(block -> !block.commands().isEmpty());
    }

    /** A message may name a command without its arguments, so only commands and flags are checked. */
    @Test
    void theCommandsThatMessagesAdviseExist() throws IOException {
        var advised = new TreeSet<String>();
        for (var file : SourceTree.files()) {
            if (file.toString().contains("/src/main/")) {
                var source = VALUE_IN_MESSAGE
                        .matcher(Files.readString(file).replaceAll("(?m)^ *(/?[*]|//).*", ""))
                        .replaceAll(found -> found.group().matches("\"\\s*\\+\\s*\"") ? "" : "1");
                ADVICE.matcher(source.replaceAll(" \"\\s*\\+|%s", " 1\""))
                        .results()
                        .forEach(found -> advised.add(found.group(1).strip()));
            }
        }

        assertThat(advised).contains("stack rollback 1", "node df 1");
        assertThat(advised.stream().flatMap(line -> parse(List.of(line.split(" +"))).stream()))
                .noneMatch(complaint -> complaint.contains("unknown"));
    }

    @Test
    void findsMistakesInEachKindOfBlock() {
        var page = """
                # Title
                    muster service lss

                    $ echo 'a | b' | muster secret create \\
                        --lable a=b key -   # a comment
                Text with `muster nonsense`.

                ```yaml
                services:
                  web:
                    image: nginx:${TAG}
                    deploy: {replica: 2}
                ```
                ```sh
                cat >stack.yml <<'EOF'
                services:
                  web: {image: nginx, deploy: {replicas: many}}
                EOF
                root@node-1# muster swarm join --token $(muster swarm join-token -q) host:2377 >log
                ```
                ```yaml
                services:
                  - docker:dind
                script:
                  - A=1 muster stack deploy --timeout soon shop
                ```
                """;
        assertThat(problems(page))
                .satisfiesExactly(
                        problem -> assertThat(problem).contains("line 2", "unknown command: muster service lss"),
                        problem -> assertThat(problem).contains("line 2", "unknown flag: --lable"),
                        problem -> assertThat(problem).contains("line 9", "replica"),
                        problem -> assertThat(problem).contains("line 15", "replicas"),
                        problem -> assertThat(problem).contains("line 15", "join-token' requires 1 argument"),
                        problem -> assertThat(problem).contains("line 22", "invalid argument \"soon\""));
    }

    private static List<String> problems(String page) {
        return CodeBlock.of(page).stream()
                .flatMap(block -> Stream.concat(
                                block.stackFile().stream().flatMap(ExamplesTest::load),
                                block.commands().stream().flatMap(words -> parse(words).stream()))
                        .map(problem -> "block at line " + block.line() + ": " + problem))
                .toList();
    }

    /** The errors and warnings of a deploy, if the variables that the file needs are set and its other files exist. */
    private static Stream<String> load(String stackFile) {
        var variables = new HashMap<String, String>();
        VARIABLE_WITHOUT_DEFAULT.matcher(stackFile).results().forEach(name -> variables.put(name.group(), "1"));
        var files =
                new StackFiles(List.of(new StackLoader.Source("file", stackFile)), "/stack", variables, (path, _) -> {
                    if (path.equals("/stack/.env")) {
                        throw new NoSuchFileException(path);
                    }
                    return "A=1\n".getBytes(UTF_8);
                });
        // Only `config` applies the managers' rules, and only `specs` warns of keys that have no effect.
        return Stream.of(files.specs("shop"), files.config(true))
                .<Object>flatMap(result -> switch (result) {
                    case StackResult.Parsed parsed -> parsed.warnings().stream();
                    case StackResult.Rendered rendered -> rendered.refused().stream();
                    case StackResult.Invalid invalid -> invalid.problems().stream();
                })
                .map(Object::toString)
                .distinct();
    }

    /** The command's complaint about these arguments, if it has one. */
    private static Optional<String> parse(List<String> words) {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, UTF_8);
        var console = new Console(
                stream,
                stream,
                InputStream.nullInputStream(),
                Console.Terminal.NONE,
                Map.of(),
                ROOT,
                () -> Instant.EPOCH,
                () -> 0);
        return COMMANDS.run(words, console) == 0
                ? Optional.empty()
                : Optional.of("muster " + String.join(" ", words) + ": " + output.toString(UTF_8));
    }

    /** The same commands, which parse their arguments and then do nothing. */
    private static CommandTree withoutActions(CommandTree tree) {
        var groups = new HashMap<String, CommandTree.Branch>();
        tree.groups().forEach((name, branch) -> {
            var commands = branch.group().get().commands().stream()
                    .map(ExamplesTest::withoutAction)
                    .toList();
            groups.put(name, new CommandTree.Branch("", () -> new CommandGroup(name, "", commands)));
        });
        var single = new HashMap<String, Supplier<Command>>();
        tree.commands().forEach((name, command) -> single.put(name, () -> withoutAction(command.get())));
        return new CommandTree(groups, () -> single, (_, _) -> {
            throw new IllegalStateException("no command may look for a daemon");
        });
    }

    private static Command withoutAction(Command command) {
        return new Command(
                command.name(),
                command.aliases(),
                command.usage(),
                command.summary(),
                command.minOperands(),
                command.maxOperands(),
                command.interspersed(),
                command.flags(),
                command.exitCodes(),
                _ -> 0);
    }
}
