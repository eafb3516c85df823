package dev.muster.cli.value;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.CallerText;
import dev.muster.cli.console.Console;
import dev.muster.stack.document.EnvLines;
import dev.muster.stack.document.Problems;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Variables from {@code --env-file} and {@code --env}; a variable without a value takes it from the caller's
 * environment.
 */
public final class EnvFile {

    private static final int MAX_BYTES = 1 << 20;

    private EnvFile() {}

    /** The variables of the files, followed by the given ones. */
    public static List<String> variables(List<String> files, List<String> given, Console console) {
        List<String> variables = new ArrayList<>();
        files.forEach(file -> variables.addAll(read(file, console)));
        given.forEach(variable -> variables.add(expand(variable, console)));
        return variables;
    }

    public static List<String> read(String name, Console console) {
        var problems = new Problems();
        var warnings = new Problems();
        List<String> variables = new ArrayList<>();
        for (var variable : EnvLines.read(name, bytes(name, console), problems, warnings)) {
            variable.value()
                    .or(() -> ofCaller(variable.name(), console))
                    .ifPresent(value -> variables.add(variable.name() + "=" + value));
        }
        if (!problems.none()) {
            throw new CommandFailure(
                    problems.all().stream().map(Object::toString).collect(Collectors.joining("\n")));
        }
        warnings.all().forEach(warning -> console.warn(warning.toString()));
        return variables;
    }

    private static byte[] bytes(String name, Console console) {
        try (InputStream input = Files.newInputStream(console.directory().resolve(name))) {
            byte[] bytes = input.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new CommandFailure("env file " + name + " is larger than " + MAX_BYTES + " bytes");
            }
            return bytes;
        } catch (NoSuchFileException _) {
            throw new CommandFailure("open " + name + ": no such file or directory");
        } catch (IOException failure) {
            throw new CommandFailure("open " + name + ": " + failure.getMessage());
        }
    }

    /**
     * Expands a value of {@code --env}. A bare name takes its value from the caller's environment; if it is not set
     * there, it stays a bare name.
     */
    public static String expand(String variable, Console console) {
        return ofCaller(variable, console).map(value -> variable + "=" + value).orElse(variable);
    }

    private static Optional<String> ofCaller(String name, Console console) {
        if (!CallerText.isValid(console.variable(name))) {
            throw new CommandFailure(
                    "the variable " + name + " is not valid UTF-8: convert it, for example with iconv");
        }
        return Optional.ofNullable(console.environment().get(name));
    }
}
