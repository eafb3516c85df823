package dev.muster.stack.load;

import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.EnvLines;
import dev.muster.stack.document.Problem;
import dev.muster.stack.document.Problems;
import dev.muster.stack.interpolate.DotEnv;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The two readings of a service's env file. Docker's stacks take everything after {@code NAME=} as the value; Compose
 * reads quotes, comments and variables. The long form of {@code env_file} chooses. The short form means both, so it has
 * Docker's reading and a warning for each value that differs.
 */
final class EnvFileFormats {

    /** The format of the long form if it names none. */
    static final String COMPOSE = "compose";

    private static final String CHOICE =
            "use env_file: [{path: FILE}] to read it as Compose does, and add format: raw to keep this behavior";

    private EnvFileFormats() {}

    /** @param raw whether the variables have Docker's reading */
    record Reading(List<EnvLines.Variable> variables, boolean raw) {}

    /**
     * Reads a file.
     *
     * @param format empty for the short form
     * @param known the variables that values may use
     */
    static Reading read(String file, byte[] bytes, String format, Map<String, String> known, LoadContext context) {
        var raw = new Attempt(true, file, bytes, known);
        if (format.equals("raw") || context.dialect() == Dialect.SWARM) {
            return raw.take(context);
        }
        var compose = new Attempt(false, file, bytes, known);
        if (format.equals(COMPOSE)) {
            return compose.take(context);
        }
        if (!raw.problems.none() && compose.problems.none()) {
            compose.warnings.add(
                    raw.problems.all().getFirst().at(),
                    "only Compose accepts such lines, so the whole file is read with quotes, comments and variables",
                    "use env_file: [{path: FILE}] to make this explicit");
            return compose.take(context);
        }
        warnOfDifferences(raw, compose.variables);
        return raw.take(context);
    }

    private static void warnOfDifferences(Attempt raw, List<EnvLines.Variable> compose) {
        Map<Integer, String> byLine = new HashMap<>();
        compose.forEach(variable ->
                variable.value().ifPresent(value -> byLine.put(variable.at().line(), value)));
        var warned = raw.warnings.all().stream().map(Problem::at).collect(Collectors.toSet());
        for (var variable : raw.variables) {
            String other = byLine.get(variable.at().line());
            if (other != null
                    && !warned.contains(variable.at())
                    && !variable.value().equals(Optional.of(other))) {
                String message = variable.name() + "'s value is everything after =, including "
                        + difference(variable.value().orElse("")) + ", unlike in Compose";
                raw.warnings.add(variable.at(), message, CHOICE);
            }
        }
    }

    private static String difference(String value) {
        if (value.stripLeading().matches("(?s)[\"'].*")) {
            return "its quotes";
        }
        if (value.contains(" #") || value.contains("\t#")) {
            return "the comment";
        }
        return value.contains("$") ? "each $ as text" : "its spaces";
    }

    /** One reading, whose problems and warnings count only if it is taken. */
    private static final class Attempt {
        private final Problems problems = new Problems();
        private final Problems warnings = new Problems();
        private final List<EnvLines.Variable> variables;
        private final boolean raw;

        Attempt(boolean raw, String file, byte[] bytes, Map<String, String> known) {
            this.raw = raw;
            this.variables = raw
                    ? EnvLines.read(file, bytes, problems, warnings)
                    : DotEnv.read(file, bytes, known, problems, warnings).variables();
        }

        Reading take(LoadContext context) {
            problems.all().forEach(context.problems()::add);
            context.warn(warnings);
            return new Reading(variables, raw);
        }
    }
}
