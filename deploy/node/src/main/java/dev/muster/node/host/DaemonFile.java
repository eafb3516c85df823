package dev.muster.node.host;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.text.FileText;
import dev.muster.node.host.DaemonKeys.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Reads daemon.json and merges it with the command line. */
public final class DaemonFile {

    private static final int MAX_BYTES = 1 << 20;

    private DaemonFile() {}

    /**
     * Merges a valid command line with the options of its config file.
     *
     * @throws IllegalArgumentException if the file cannot be used, or sets an option that the command line has too; its
     *     message has a line for each key
     */
    public static DaemonOptions withFile(String... arguments) {
        var given = new DaemonOptions();
        var parsed = parser(given).parseArgs(arguments);
        Path file = given.configFile;
        if (!parsed.hasMatchedOption("--config-file") && Files.notExists(file)) {
            given.check();
            given.notes = labelNotes(given);
            return given;
        }
        var settings = settings(file);
        var all = new ArrayList<String>();
        var findings = new ArrayList<String>();
        for (var setting : settings) {
            all.addAll(setting.options());
            setting.problem()
                    .or(() -> conflict(setting, parsed))
                    .or(() -> wrongValue(setting, logDriver(settings, given)))
                    .ifPresent(problem -> findings.add(file + ": \"" + setting.key() + "\" " + problem));
        }
        if (!findings.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", findings));
        }
        all.addAll(List.of(arguments));
        var joined = new DaemonOptions();
        parser(joined).parseArgs(all.toArray(String[]::new));
        joined.check();
        joined.notes = Stream.concat(
                        settings.stream()
                                .flatMap(setting -> setting.notes().stream())
                                .map(note -> file + ": " + note),
                        labelNotes(joined).stream())
                .toList();
        return joined;
    }

    private static List<String> labelNotes(DaemonOptions options) {
        return LabelPlace.NODE.warnings("--label", options.labels.keySet());
    }

    private static List<Setting> settings(Path file) {
        try {
            return DaemonKeys.settings(read(file));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    private static Optional<String> conflict(Setting setting, CommandLine.ParseResult commandLine) {
        return setting.options().stream()
                .map(option -> option.substring(0, option.indexOf('=')))
                .filter(commandLine::hasMatchedOption)
                .findFirst()
                .map(name -> "is also on the command line, as " + name + ": remove one of them");
    }

    /** The driver that the log options are for. */
    private static List<String> logDriver(List<Setting> settings, DaemonOptions given) {
        return settings.stream()
                .filter(setting -> setting.key().equals("log-driver"))
                .findFirst()
                .map(Setting::options)
                .orElse(List.of("--log-driver=" + given.containers.logDriver));
    }

    /** Tries the options of one key alone, so that the message can name the key. */
    private static Optional<String> wrongValue(Setting setting, List<String> logDriver) {
        var options = new ArrayList<>(setting.options());
        if (options.isEmpty()) {
            return Optional.empty();
        }
        if (setting.key().equals("log-opts")) {
            options.addAll(logDriver);
        }
        try {
            var alone = new DaemonOptions();
            parser(alone).parseArgs(options.toArray(String[]::new));
            alone.check();
            return Optional.empty();
        } catch (CommandLine.OverwrittenOptionException e) {
            return Optional.of("can have only one " + e.getOverwritten().paramLabel());
        } catch (CommandLine.ParameterException e) {
            return Optional.of("has the value \"" + e.getValue() + "\": expected " + expected(e.getArgSpec()));
        } catch (IllegalArgumentException e) {
            return Optional.of("is invalid: " + e.getMessage());
        }
    }

    private static String expected(CommandLine.Model.@Nullable ArgSpec option) {
        return switch (option == null ? "" : option.paramLabel()) {
            case "" -> "a different value";
            case "N" -> "a whole number";
            case "K=V" -> "NAME=VALUE";
            case "LEVEL" -> "debug, info, warn or error";
            case String label -> label;
        };
    }

    public static CommandLine parser(DaemonOptions options) {
        return new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true);
    }

    private static JsonNode read(Path file) {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException("the file is larger than 1 MB");
            }
            return DaemonJson.parse(FileText.decode(bytes));
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("there is no such file", e);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read the file: " + e.getMessage(), e);
        }
    }
}
