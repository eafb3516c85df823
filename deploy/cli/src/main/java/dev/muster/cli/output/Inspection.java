package dev.muster.cli.output;

import dev.muster.api.gotemplate.Template;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prints objects in full: the daemon's JSON as an array, on one line each, or through a template. */
public final class Inspection {

    private Inspection() {}

    /** The JSON of an object, and its kind: {@code service}, {@code container}. */
    public record Found(String kind, String json) {}

    public static Flags prettyFlags() {
        return new Flags().formatWithShorthand().bool("pretty", "Print in a human-readable format");
    }

    /** {@code --pretty}: prints the text that {@code render} gives for each operand. */
    public static void pretty(Invocation invocation, Function<String, String> render) {
        if (invocation.has("format")) {
            throw invocation.failure("--format is incompatible with human friendly format");
        }
        EachOf.run(invocation, name -> invocation.console().out().print(render.apply(name)));
    }

    /** Prints the answer of the route for each operand, in the format of {@code --format}. */
    public static void print(Invocation invocation, String kind, Function<String, Route> route) {
        Function<String, Found> find = name ->
                new Found(kind, invocation.daemon().json(route.apply(name).toString()));
        print(invocation, invocation.text("format"), invocation.operands(), find);
    }

    /** Prints what {@code find} gives for each name. Continues after a missing object, and fails at the end with all errors. */
    public static void print(Invocation invocation, String format, List<String> names, Function<String, Found> find) {
        Template template = format.isEmpty() || format.equals("json") ? null : OutputTemplate.parse(format);
        List<@Nullable Object> found = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String name : names) {
            try {
                Found one = find.apply(name);
                found.add(typed(one.kind(), Json.parse(one.json())));
            } catch (DaemonFailure failure) {
                problems.add(failure.getMessage());
            }
        }
        invocation.console().out().print(render(format, template, found));
        CommandFailure.throwIfAny(problems);
    }

    private static Object typed(String kind, @Nullable Object json) {
        return DockerTypes.typed(json, LetterCase.upper(kind.substring(0, 1)) + kind.substring(1));
    }

    private static String render(String format, @Nullable Template template, List<@Nullable Object> found) {
        if (template == null) {
            return (format.isEmpty() ? Json.indented(found) : Json.compact(found)) + "\n";
        }
        StringBuilder text = new StringBuilder();
        found.forEach(object -> text.append(template.render(object)).append('\n'));
        return text.toString();
    }

    /** Renders a single object instead of a list, for {@code info} and {@code version}. */
    public static String render(String format, @Nullable Object value) {
        return format.equals("json")
                ? Json.compact(value)
                : OutputTemplate.parse(format).render(value);
    }

    /** The same for a kind whose omitted fields have zero values: {@code info}, {@code event}. */
    public static String render(String format, String kind, @Nullable Object value) {
        return render(format, typed(kind, value));
    }
}
