package dev.muster.cli.backup;

import dev.muster.api.TargetPasswords;
import dev.muster.api.text.FileText;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The passwords of a backup target as {@code backup target} prints them, and as commands read them again. */
public final class PasswordText {
    private static final String VOLUMES = "Volumes password:";
    private static final String STATE = "State password:";
    private static final int MAX_BYTES = 16 * 1024;

    private PasswordText() {}

    static String of(TargetPasswords passwords) {
        return VOLUMES + " " + passwords.getVolumes() + "\n" + STATE + "   " + passwords.getState();
    }

    /** Reads what was printed, or two bare lines in the same order. */
    static TargetPasswords both(Console console) {
        var lines = lines(console);
        var volumes = labelled(lines, VOLUMES);
        var state = labelled(lines, STATE);
        if (volumes.isPresent() != state.isPresent() || (state.isEmpty() && lines.size() != 2)) {
            throw new CommandFailure(
                    "standard input must have two lines: the volumes password, then the state password");
        }
        return TargetPasswords.newBuilder()
                .setVolumes(volumes.orElse(lines.getFirst()))
                .setState(state.orElse(lines.getLast()))
                .build();
    }

    private static Optional<String> labelled(List<String> lines, String label) {
        return lines.stream()
                .filter(line -> line.startsWith(label))
                .map(line -> line.substring(label.length()).strip())
                .findFirst();
    }

    /** The state password in what was printed, or else the last line. */
    public static Optional<String> state(List<String> lines) {
        return labelled(lines, STATE).or(() -> lines.reversed().stream().findFirst());
    }

    /** The lines of standard input that are not blank. */
    public static List<String> lines(Console console) {
        try {
            return FileText.decode(console.in().readNBytes(MAX_BYTES))
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
        } catch (IOException failure) {
            throw new CommandFailure("cannot read standard input: " + failure.getMessage());
        }
    }
}
