package dev.muster.api.gotemplate;

import dev.muster.api.gotemplate.Lexer.Kind;
import dev.muster.api.gotemplate.Lexer.Piece;
import dev.muster.api.gotemplate.Lexer.Token;
import dev.muster.api.gotemplate.Node.Call;
import dev.muster.api.gotemplate.Node.Operand;
import dev.muster.api.gotemplate.Node.Pipeline;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Parses the pieces of a template into nodes. Each parser is used once. */
final class TemplateParser {

    private static final Set<String> NOT_YET = Set.of("define", "template", "block");

    /** The maximum nesting of blocks, and of parentheses. Real templates stay far below it. */
    private static final int MAX_DEPTH = 32;

    /** The maximum number of variables in scope, because each reference searches all of them. */
    private static final int MAX_VARIABLES = 1000;

    private static final int MAX_DIGITS = 1000;

    /** The largest exponent, as for Go's numbers. */
    private static final int MAX_EXPONENT = 308;

    private final List<Piece> pieces;
    private final Map<String, TemplateFunction> functions;

    /** The variables that are in scope. A block's variables go out of scope at its end. */
    private final List<String> variables = new ArrayList<>(List.of("$"));

    private int piece;
    private int depth;
    private int loops;
    private String source = "";
    private List<Token> tokens = List.of();
    private int token;

    private TemplateParser(List<Piece> pieces, Map<String, TemplateFunction> functions) {
        this.pieces = pieces;
        this.functions = functions;
    }

    static List<Node> parse(String template, Map<String, TemplateFunction> functions) {
        var parser = new TemplateParser(Lexer.cut(template), functions);
        List<Node> nodes = parser.nodes();
        if (parser.piece < parser.pieces.size()) {
            throw new TemplateFailure("template: unexpected {{" + parser.source + "}}");
        }
        return nodes;
    }

    static TemplateFailure wrong(String source, String why) {
        return new TemplateFailure("template: in {{" + source + "}}: " + why);
    }

    private TemplateFailure wrong(String why) {
        return wrong(source, why);
    }

    /** Parses up to the end, or up to an {{else}} or {{end}}, which is left in {@link #tokens}. */
    private List<Node> nodes() {
        int known = variables.size();
        List<Node> nodes = new ArrayList<>();
        while (piece < pieces.size() && !closes(pieces.get(piece))) {
            switch (pieces.get(piece)) {
                case Piece.Text(String text) -> {
                    nodes.add(new Node.Text(text));
                    piece++;
                }
                case Piece.Action _ -> {
                    piece++;
                    nodes.add(action());
                }
            }
        }
        variables.subList(known, variables.size()).clear();
        return nodes;
    }

    /** Whether the piece closes a block. If the piece is an action, its tokens become the current ones. */
    private boolean closes(Piece next) {
        if (!(next instanceof Piece.Action(String text, List<Token> parts))) {
            return false;
        }
        source = text;
        tokens = parts;
        token = 0;
        return peekWord("else") || peekWord("end");
    }

    private Node action() {
        String first = token < tokens.size() && tokens.getFirst().kind() == Kind.WORD
                ? tokens.getFirst().text()
                : "";
        if (NOT_YET.contains(first)) {
            throw wrong(first + " is not supported");
        }
        return switch (first) {
            case "if", "with", "range" -> {
                token++;
                yield block(first);
            }
            case "break", "continue" -> {
                token++;
                expectEnd();
                if (loops == 0) {
                    throw wrong("it is not inside a range");
                }
                yield first.equals("break") ? new Node.Break() : new Node.Continue();
            }
            default -> new Node.Action(wholePipeline());
        };
    }

    /** Parses a block from after its keyword up to and including {{end}}. Its variables are in scope only inside it. */
    private Node block(String word) {
        if (++depth > MAX_DEPTH) {
            throw wrong("more than " + MAX_DEPTH + " nested blocks");
        }
        String opened = source;
        int known = variables.size();
        Node node = word.equals("range") ? range(opened) : branch(word, opened);
        variables.subList(known, variables.size()).clear();
        depth--;
        return node;
    }

    private Node branch(String word, String opened) {
        Pipeline pipeline = wholePipeline();
        List<Node> then = nodes();
        List<Node> otherwise = otherwise(opened);
        return word.equals("if") ? new Node.If(pipeline, then, otherwise) : new Node.With(pipeline, then, otherwise);
    }

    /** Parses the {{else}} branch, if there is one, and consumes the {{end}}. */
    private List<Node> otherwise(String opened) {
        expectMore(opened);
        boolean end = peekWord("end");
        token++;
        if (end) {
            expectEnd();
            return List.of();
        }
        if (peekWord("if")) {
            token++;
            return List.of(block("if"));
        }
        expectEnd();
        List<Node> nodes = nodes();
        expectMore(opened);
        if (!peekWord("end")) {
            throw wrong("{{" + opened + "}} already has an else");
        }
        token++;
        expectEnd();
        return nodes;
    }

    /** Requires that {@link #nodes} has stopped at an {{else}} or {{end}}. */
    private void expectMore(String opened) {
        if (piece >= pieces.size()) {
            throw new TemplateFailure("template: {{" + opened + "}} has no {{end}}");
        }
        piece++;
    }

    private Node range(String opened) {
        Optional<String> key = Optional.empty();
        Optional<String> value = Optional.empty();
        int colons = 0;
        while (colons < tokens.size() && !tokens.get(colons).is(":=")) {
            colons++;
        }
        if (colons < tokens.size()) {
            value = Optional.of(variable());
            if (peekPunctuation(",")) {
                token++;
                key = value;
                value = Optional.of(variable());
            }
            if (token != colons) {
                throw wrong("range expects one or two variables before :=");
            }
            token++;
        }
        Pipeline subject = wholePipeline();
        int known = variables.size();
        key.ifPresent(variables::add);
        value.ifPresent(variables::add);
        loops++;
        List<Node> body = nodes();
        loops--;
        variables.subList(known, variables.size()).clear();
        return new Node.Range(subject, key, value, body, otherwise(opened));
    }

    private String variable() {
        if (!peek(Kind.VARIABLE)) {
            throw wrong("range expects one or two variables before :=");
        }
        return tokens.get(token++).text();
    }

    private Pipeline wholePipeline() {
        Pipeline pipeline = pipeline();
        expectEnd();
        return pipeline;
    }

    private void expectEnd() {
        if (token < tokens.size()) {
            throw wrong("unexpected \"" + tokens.get(token).text() + "\"");
        }
    }

    private Pipeline pipeline() {
        Optional<String> variable = Optional.empty();
        boolean declares = false;
        if (peek(Kind.VARIABLE)
                && token + 1 < tokens.size()
                && (tokens.get(token + 1).is(":=") || tokens.get(token + 1).is("="))) {
            variable = Optional.of(tokens.get(token).text());
            declares = tokens.get(token + 1).is(":=");
            if (!declares) {
                expectKnown(variable.get());
            }
            token += 2;
        }
        List<Call> calls = new ArrayList<>();
        calls.add(call());
        while (peekPunctuation("|")) {
            token++;
            calls.add(call());
        }
        if (declares) {
            variable.ifPresent(variables::add);
            if (variables.size() > MAX_VARIABLES) {
                throw wrong("more than " + MAX_VARIABLES + " variables");
            }
        }
        return new Pipeline(source, variable, declares, calls);
    }

    private Call call() {
        if (!startsOperand()) {
            throw wrong("a value is missing");
        }
        Operand head = operand();
        List<Operand> arguments = new ArrayList<>();
        while (startsOperand()) {
            arguments.add(operand());
        }
        boolean takes = head instanceof Operand.Function || head instanceof Operand.Field;
        if (!arguments.isEmpty() && !takes) {
            throw wrong("can't give argument to a value that is neither function nor field");
        }
        return new Call(head, arguments);
    }

    private boolean startsOperand() {
        return token < tokens.size()
                && (tokens.get(token).kind() != Kind.PUNCTUATION
                        || tokens.get(token).is("("));
    }

    private Operand operand() {
        Token first = tokens.get(token++);
        Operand operand = switch (first.kind()) {
            case STRING -> new Operand.Literal(first.text());
            case NUMBER -> new Operand.Literal(number(first.text()));
            case DOT -> new Operand.Dot();
            case FIELD ->
                new Operand.Field(new Operand.Dot(), List.of(first.text().substring(1)));
            case VARIABLE -> {
                expectKnown(first.text());
                yield new Operand.Variable(first.text());
            }
            case WORD -> word(first.text());
            case PUNCTUATION -> nested();
        };
        List<String> names = new ArrayList<>();
        while (peek(Kind.FIELD) && !tokens.get(token).afterBlank()) {
            names.add(tokens.get(token++).text().substring(1));
        }
        if (peek(Kind.DOT) && !tokens.get(token).afterBlank()) {
            throw wrong("a name is missing after a dot");
        }
        if (names.isEmpty()) {
            return operand;
        }
        if (operand instanceof Operand.Field(Operand of, List<String> before)) {
            names.addAll(0, before);
            return new Operand.Field(of, names);
        }
        return new Operand.Field(operand, names);
    }

    private void expectKnown(String variable) {
        if (!variables.contains(variable)) {
            throw wrong("undefined variable \"" + variable + "\"");
        }
    }

    private Operand nested() {
        if (++depth > MAX_DEPTH) {
            throw wrong("more than " + MAX_DEPTH + " nested parentheses");
        }
        Pipeline pipeline = pipeline();
        if (!peekPunctuation(")")) {
            throw wrong("a ) is missing");
        }
        token++;
        depth--;
        return new Operand.Nested(pipeline);
    }

    private Operand word(String word) {
        return switch (word) {
            case "true" -> new Operand.Literal(true);
            case "false" -> new Operand.Literal(false);
            case "nil" -> new Operand.Literal(null);
            default -> {
                TemplateFunction function = functions.getOrDefault(word, GoFunctions.ALL.get(word));
                if (function == null) {
                    Set<String> names = new TreeSet<>(GoFunctions.ALL.keySet());
                    names.addAll(functions.keySet());
                    throw wrong(
                            "function \"" + word + "\" not defined; valid functions are " + String.join(", ", names));
                }
                yield new Operand.Function(word, function);
            }
        };
    }

    private Object number(String text) {
        try {
            return Long.decode(text);
        } catch (NumberFormatException _) {
            return decimal(text);
        }
    }

    /** Limits the exponent, because a number that is written out has as many digits as its exponent says. */
    private BigDecimal decimal(String text) {
        try {
            if (text.length() > MAX_DIGITS) {
                throw wrong("a number has more than " + MAX_DIGITS + " digits");
            }
            var number = new BigDecimal(text);
            if (Math.abs((long) number.precision() - number.scale()) <= MAX_EXPONENT) {
                return number;
            }
        } catch (NumberFormatException _) {
            throw wrong("bad number syntax: \"" + text + "\"");
        }
        throw wrong("the number " + text + " is out of range");
    }

    private boolean peek(Kind kind) {
        return token < tokens.size() && tokens.get(token).kind() == kind;
    }

    private boolean peekWord(String word) {
        return token < tokens.size() && tokens.get(token).isWord(word);
    }

    private boolean peekPunctuation(String text) {
        return token < tokens.size() && tokens.get(token).is(text);
    }
}
