package dev.muster.cli.stack;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Console;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.stack.StackFiles;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Problem;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.SourceText;
import dev.muster.stack.load.StackLoader;
import dev.muster.stack.load.StackOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stack files that {@code --compose-file} names, read from disk or standard input. */
final class StackSources {

    private static final String STANDARD_INPUT = "-";
    private static final int MAX_BYTES = 5 << 20;

    private StackSources() {}

    /** The flags of all commands that read stack files. */
    static Flags flags() {
        return new Flags()
                .list("compose-file", 'c', "strings", "Stack file, or - for standard input", _ -> {})
                .list("env-file", "strings", "File with variables for the stack files, instead of .env", _ -> {})
                .list("profile", "strings", "Also include the services of this profile (* for all)", _ -> {})
                .bool("strict-swarm", "Read the files exactly as docker stack deploy does");
    }

    static StackFiles read(Invocation invocation) {
        Console console = invocation.console();
        List<String> names = names(invocation.arguments());
        if (names.isEmpty()) {
            throw new CommandFailure("specify a Compose file (with --compose-file)");
        }
        List<StackLoader.Source> sources = new ArrayList<>();
        names.forEach(name -> sources.add(source(name, console)));
        Path directory = shellDirectory(console);
        if (!names.getFirst().equals(STANDARD_INPUT)) {
            Path parent = directory
                    .resolve(names.getFirst())
                    .toAbsolutePath()
                    .normalize()
                    .getParent();
            directory = parent == null ? directory : parent;
        }
        return new StackFiles(
                sources, directory.toString(), console.environment(), StackSources::bytes, options(invocation));
    }

    private static StackOptions options(Invocation invocation) {
        Path directory = shellDirectory(invocation.console());
        return new StackOptions(
                invocation.is("strict-swarm") ? Dialect.SWARM : Dialect.COMPOSE,
                values(invocation.arguments(), "env-file")
                        .map(path -> directory.resolve(path).toString())
                        .toList(),
                values(invocation.arguments(), "profile").collect(Collectors.toSet()));
    }

    /**
     * The current directory as the shell names it, which may contain a symbolic link. If the link leads to another release later, the
     * path stays the same, and services that mount it do not change.
     */
    private static Path shellDirectory(Console console) {
        Path named = Path.of(console.variable("PWD"));
        try {
            return named.isAbsolute() && Files.isSameFile(named, console.directory()) ? named : console.directory();
        } catch (IOException _) {
            // PWD names a directory that does not exist.
            return console.directory();
        }
    }

    /** The file names. One value may hold several, separated by commas. */
    static List<String> names(Arguments arguments) {
        return values(arguments, "compose-file").toList();
    }

    private static Stream<String> values(Arguments arguments, String flag) {
        return arguments.list(flag).stream().flatMap(value -> Stream.of(value.split(",")));
    }

    private static StackLoader.Source source(String name, Console console) {
        boolean standard = name.equals(STANDARD_INPUT);
        try {
            byte[] bytes = standard
                    ? console.in().readNBytes(MAX_BYTES + 1)
                    : bytes(console.directory().resolve(name).toString(), MAX_BYTES);
            if (bytes.length > MAX_BYTES) {
                throw new CommandFailure(name + " is larger than " + MAX_BYTES + " bytes");
            }
            String shown = standard ? "<stdin>" : name;
            var problems = new Problems();
            return SourceText.decode(shown, bytes, problems)
                    .map(text -> new StackLoader.Source(shown, text))
                    .orElseThrow(() -> failure(problems.all()));
        } catch (NoSuchFileException _) {
            throw new CommandFailure("open " + name + ": no such file or directory");
        } catch (IOException failure) {
            throw new CommandFailure("open " + name + ": " + failure.getMessage());
        }
    }

    private static byte[] bytes(String path, int maxBytes) throws IOException {
        try (InputStream input = Files.newInputStream(Path.of(path))) {
            return input.readNBytes(maxBytes + 1);
        }
    }

    static CommandFailure failure(List<Problem> problems) {
        return new CommandFailure(problems.stream().map(Object::toString).collect(Collectors.joining("\n")));
    }
}
