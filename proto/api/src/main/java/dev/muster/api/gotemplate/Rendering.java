package dev.muster.api.gotemplate;

import dev.muster.api.gotemplate.Node.Operand;
import dev.muster.api.gotemplate.Node.Pipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One run of a template. The parser has already checked that variables are declared and blocks are closed. */
final class Rendering {

    /**
     * The limit for the work of loops and copied variables, as a multiple of the output limit. Real templates stay far
     * below it.
     */
    private static final long WORK = 8;

    /** The cost of one step of a loop, in addition to the text that it handles. */
    private static final int STEP = 16;

    /** How a list of nodes ended. */
    private enum Flow {
        ON,
        BREAK,
        CONTINUE
    }

    private static final class Variable {
        private final String name;
        private @Nullable Object value;

        private Variable(String name, @Nullable Object value) {
            this.name = name;
            this.value = value;
        }
    }

    private final StringBuilder out = new StringBuilder();
    private final List<Variable> variables = new ArrayList<>();
    private final int most;
    private long work;

    private Rendering(@Nullable Object root, int most) {
        this.most = most;
        variables.add(new Variable("$", root));
    }

    static String text(List<Node> nodes, @Nullable Object value, int most) {
        var rendering = new Rendering(value, most);
        rendering.run(nodes, value);
        return rendering.out.toString();
    }

    private Flow run(List<Node> list, @Nullable Object dot) {
        int known = variables.size();
        Flow flow = Flow.ON;
        for (int i = 0; i < list.size() && flow == Flow.ON; i++) {
            flow = run(list.get(i), dot);
        }
        variables.subList(known, variables.size()).clear();
        return flow;
    }

    private Flow run(Node node, @Nullable Object dot) {
        return switch (node) {
            case Node.Text(String literal) -> write(literal);
            case Node.Action(Pipeline pipeline) -> {
                Object value = value(pipeline, dot);
                yield pipeline.variable().isEmpty() ? write(GoValues.text(value)) : Flow.ON;
            }
            case Node.If(Pipeline condition, List<Node> then, List<Node> otherwise) -> {
                int known = variables.size();
                Flow flow = run(GoValues.isTrue(value(condition, dot)) ? then : otherwise, dot);
                variables.subList(known, variables.size()).clear();
                yield flow;
            }
            case Node.With(Pipeline subject, List<Node> then, List<Node> otherwise) -> {
                int known = variables.size();
                Object value = value(subject, dot);
                Flow flow = GoValues.isTrue(value) ? run(then, value) : run(otherwise, dot);
                variables.subList(known, variables.size()).clear();
                yield flow;
            }
            case Node.Range range -> range(range, dot);
            case Node.Break _ -> Flow.BREAK;
            case Node.Continue _ -> Flow.CONTINUE;
        };
    }

    private Flow write(String text) {
        if (out.length() + (long) text.length() > most) {
            throw new TemplateFailure("template expands to more than " + most + " bytes");
        }
        work(STEP);
        out.append(text);
        return Flow.ON;
    }

    private void work(long amount) {
        work += amount;
        if (work / WORK > most) {
            throw new TemplateFailure("the template copies too much data or loops too often");
        }
    }

    private Flow range(Node.Range range, @Nullable Object dot) {
        Object subject = value(range.subject(), dot);
        List<Map.Entry<Object, Optional<Object>>> entries = entries(range.subject(), subject);
        if (entries.isEmpty()) {
            return run(range.otherwise(), dot);
        }
        int known = variables.size();
        for (var entry : entries) {
            work(STEP);
            Object value = entry.getValue().orElse(null);
            range.key().ifPresent(name -> variables.add(new Variable(name, entry.getKey())));
            range.value().ifPresent(name -> variables.add(new Variable(name, value)));
            Flow flow = run(range.body(), value);
            variables.subList(known, variables.size()).clear();
            if (flow == Flow.BREAK) {
                break;
            }
        }
        return Flow.ON;
    }

    private static List<Map.Entry<Object, Optional<Object>>> entries(Pipeline source, @Nullable Object subject) {
        List<Map.Entry<Object, Optional<Object>>> entries = new ArrayList<>();
        switch (subject) {
            case null -> {}
            case List<?> list -> {
                for (Object item : list) {
                    entries.add(Map.entry((long) entries.size(), Optional.ofNullable(item)));
                }
            }
            case Map<?, ?> map ->
                new TreeMap<>(map).forEach((key, value) -> entries.add(Map.entry(key, Optional.ofNullable(value))));
            default ->
                throw TemplateParser.wrong(source.source(), "range can't iterate over " + GoValues.text(subject));
        }
        return entries;
    }

    /** Evaluates a pipeline. A failure names the action in which it occurred. */
    private @Nullable Object value(Pipeline pipeline, @Nullable Object dot) {
        try {
            return evaluate(pipeline, dot);
        } catch (TemplateFailure failure) {
            throw TemplateParser.wrong(pipeline.source(), String.valueOf(failure.getMessage()));
        }
    }

    private @Nullable Object evaluate(Pipeline pipeline, @Nullable Object dot) {
        Object value = null;
        boolean first = true;
        for (Node.Call call : pipeline.calls()) {
            List<@Nullable Object> arguments = new ArrayList<>();
            for (Operand argument : call.arguments()) {
                arguments.add(operand(argument, List.of(), dot));
                if (decides(call.head(), arguments.getLast())) {
                    break;
                }
            }
            if (!first) {
                arguments.add(value);
            }
            value = operand(call.head(), arguments, dot);
            first = false;
        }
        if (pipeline.variable().isPresent()) {
            String name = pipeline.variable().get();
            if (pipeline.declares()) {
                variables.add(new Variable(name, value));
            } else {
                variable(name).value = value;
            }
        }
        return value;
    }

    /** {@code and} and {@code or} do not evaluate the arguments after the one that decides their result. */
    private static boolean decides(Operand head, @Nullable Object argument) {
        return head instanceof Operand.Function function
                && function.name().equals(GoValues.isTrue(argument) ? "or" : "and");
    }

    private Variable variable(String name) {
        return variables.reversed().stream()
                .filter(variable -> variable.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    private @Nullable Object operand(Operand operand, List<@Nullable Object> arguments, @Nullable Object dot) {
        if (!arguments.isEmpty() && !(operand instanceof Operand.Function || operand instanceof Operand.Field)) {
            throw new TemplateFailure("can't give argument to a value that is neither function nor field");
        }
        return switch (operand) {
            case Operand.Literal(Object value) -> value;
            case Operand.Dot _ -> dot;
            case Operand.Variable(String name) -> variable(name).value;
            case Operand.Nested(Pipeline pipeline) -> evaluate(pipeline, dot);
            case Operand.Function(String name, TemplateFunction function) -> call(name, function, arguments);
            case Operand.Field(Operand of, List<String> names) -> {
                Object value = operand(of, List.of(), dot);
                for (int i = 0; i < names.size(); i++) {
                    value = field(value, names.get(i), i == names.size() - 1 ? arguments : List.of());
                }
                yield value;
            }
        };
    }

    private @Nullable Object call(String name, TemplateFunction function, List<@Nullable Object> arguments) {
        arguments.forEach(argument -> work(argument instanceof String text ? text.length() : 1));
        Object result = function.call(name, arguments);
        work(result instanceof String text ? text.length() : 1);
        return result;
    }

    private static @Nullable Object field(@Nullable Object of, String name, List<@Nullable Object> arguments) {
        return switch (of) {
            case Fields fields ->
                fields.field(name, arguments)
                        .orElseThrow(() -> new TemplateFailure("can't evaluate field " + name + "; valid fields are "
                                + String.join(", ", fields.fieldNames())));
            case Map<?, ?> map
            when arguments.isEmpty() -> {
                if (!map.containsKey(name)) {
                    throw new TemplateFailure("map has no entry for key \"" + name + "\"" + GoValues.keys(map));
                }
                yield map.get(name);
            }
            case Map<?, ?> _ -> throw new TemplateFailure(name + " takes no arguments");
            case null -> throw new TemplateFailure("nil data; no entry for key \"" + name + "\"");
            default -> throw new TemplateFailure("can't evaluate field " + name + " of " + GoValues.text(of));
        };
    }
}
