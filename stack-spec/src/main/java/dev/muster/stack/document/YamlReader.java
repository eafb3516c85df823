package dev.muster.stack.document;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads the first document of a text into {@link Value}s: aliases expanded, {@code <<} merged, duplicate keys refused.
 * The text may be hostile, so its size, its depth and the expansion of aliases are limited. An instance reads one text.
 */
public final class YamlReader {

    /** Stack files have a few kilobytes; a generated one may have a few hundred. */
    static final int MAX_CHARACTERS = 4 << 20;

    /** The deepest path of a stack file has about ten steps. */
    static final int MAX_DEPTH = 64;

    /** Values after expansion of aliases: a bomb of nine times nine aliases would reach billions. */
    static final int MAX_VALUES = 200_000;

    private static final Tag IMPLICIT = new Tag("!implicit");

    private final String file;
    private final Problems problems;
    private final Problems warnings;
    private final Replacements replacements;
    private final Set<Node> open = Collections.newSetFromMap(new IdentityHashMap<>());
    private int values;

    private YamlReader(String file, Problems problems, Problems warnings, Replacements replacements) {
        this.file = file;
        this.problems = problems;
        this.warnings = warnings;
        this.replacements = replacements;
    }

    /**
     * The document; empty if the text is empty or has a problem that makes it unreadable. Warns about values that are
     * read differently than their author may expect.
     */
    public static Optional<Value> read(String file, String text, Problems problems, Problems warnings) {
        return read(file, text, problems, warnings, new Replacements(Dialect.SWARM));
    }

    /** The same, and also records the values that replace those of earlier documents. */
    public static Optional<Value> read(
            String file, String text, Problems problems, Problems warnings, Replacements replacements) {
        return new YamlReader(file, problems, warnings, replacements).read(text);
    }

    private Optional<Value> read(String text) {
        if (text.length() > MAX_CHARACTERS) {
            problems.add(Position.start(file), "the file is larger than " + MAX_CHARACTERS + " characters");
            return Optional.empty();
        }
        Lookalikes.remark(file, text, problems);
        String readable = SeparatingTabs.toSpaces(text);
        try {
            Node root = compose(readable);
            return root == null ? Optional.empty() : Optional.of(convert(root, ""));
        } catch (MarkedYAMLException broken) {
            problems.add(BrokenYaml.explain(file, readable, broken));
        } catch (ReaderException broken) {
            Position at = Position.after(file, text.substring(0, Math.max(0, text.indexOf(broken.getCodePoint()))));
            problems.add(at, "yaml: the control character U+%04X".formatted(broken.getCodePoint()), "delete it");
        } catch (LimitExceeded exceeded) {
            problems.add(exceeded.at, "yaml: " + exceeded.getMessage());
        } catch (YAMLException broken) {
            String message =
                    String.valueOf(broken.getMessage()).lines().findFirst().orElse("");
            problems.add(Position.start(file), "yaml: " + message);
        }
        return Optional.empty();
    }

    private static @Nullable Node compose(String text) {
        var composer = new Composer(parser(text), new ImplicitScalars(), options());
        try {
            return composer.checkNode() ? composer.getNode() : null;
        } catch (IllegalArgumentException failure) {
            // SnakeYAML has no error of its own for some invalid escapes and tags.
            throw new YAMLException("an escape sequence or a tag is invalid: " + failure.getMessage(), failure);
        }
    }

    static Parser parser(String text) {
        return new ParserImpl(new StreamReader(text), options());
    }

    private static LoaderOptions options() {
        var options = new LoaderOptions();
        options.setNestingDepthLimit(MAX_DEPTH);
        options.setCodePointLimit(MAX_CHARACTERS);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        return options;
    }

    private Value convert(Node node, String path) {
        Position at = position(node.getStartMark());
        if (++values > MAX_VALUES) {
            throw new LimitExceeded(at, "document contains excessive aliasing: more than " + MAX_VALUES + " values");
        }
        if (!open.add(node)) {
            throw new LimitExceeded(at, "an anchor's value contains itself");
        }
        if (open.size() > MAX_DEPTH) {
            throw new LimitExceeded(at, "nested deeper than " + MAX_DEPTH + " levels");
        }
        if (!(node instanceof ScalarNode) && isOwn(node.getTag())) {
            passOver(node.getTag(), at);
        }
        try {
            return switch (node) {
                case ScalarNode scalar -> scalar(scalar, at);
                case SequenceNode sequence -> {
                    List<Value> items = new ArrayList<>();
                    for (Node item : sequence.getValue()) {
                        items.add(convert(item, step(path, items.size())));
                    }
                    yield new Value.Sequence(at, items);
                }
                case MappingNode mapping -> mapping(mapping, at, path);
                default -> throw new IllegalStateException("a node of an unknown kind: " + node.getNodeId());
            };
        } finally {
            open.remove(node);
        }
    }

    private Value scalar(ScalarNode node, Position at) {
        Tag tag = node.getTag();
        boolean own = isOwn(tag);
        if (own) {
            passOver(tag, at);
        }
        boolean untagged = own || tag.equals(IMPLICIT);
        if (tag.equals(Tag.STR) || (untagged && node.getScalarStyle() != ScalarStyle.PLAIN)) {
            return new Value.Scalar(at, checkedText(node.getValue(), at));
        }
        Lookalikes.atTheEnds(node.getValue())
                .ifPresent(what -> warnings.add(at, "`" + node.getValue() + "` begins or ends with " + what));
        Value.Scalar plain = new Value.Scalar(at, ScalarResolver.resolve(node.getValue()), node.getValue());
        boolean asTagged = untagged
                || (tag.equals(Tag.INT) && plain.kind().equals("integer"))
                || (tag.equals(Tag.FLOAT) && plain.number().isPresent())
                || (tag.equals(Tag.BOOL) && plain.kind().equals("boolean"))
                || (tag.equals(Tag.NULL) && plain.isNull());
        if (!asTagged) {
            problems.add(at, "yaml: cannot read `" + node.getValue() + "` as " + tag.getValue());
        }
        return plain;
    }

    /** Refuses characters that escapes can produce, but that no path, variable or argument can hold. */
    private String checkedText(String text, Position at) {
        if (text.indexOf('\0') < 0 && text.codePoints().noneMatch(YamlReader::isHalf)) {
            return text;
        }
        problems.add(at, "yaml: the text has a zero byte, or half of a surrogate pair", "delete it");
        return "";
    }

    private static boolean isHalf(int point) {
        return point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
    }

    /** Whether a tag is specific to an application, and not a standard YAML tag. */
    private static boolean isOwn(Tag tag) {
        return !tag.equals(IMPLICIT) && !tag.startsWith(Tag.PREFIX);
    }

    private void passOver(Tag tag, Position at) {
        if (!replacements.note(tag.getValue(), at)) {
            warnings.add(at, "the tag " + tag.getValue() + " has no effect in a stack file");
        }
    }

    private Value mapping(MappingNode node, Position at, String path) {
        Map<String, Value.Field> fields = new LinkedHashMap<>();
        List<Node> merged = new ArrayList<>();
        for (NodeTuple tuple : node.getValue()) {
            Position keyAt = position(tuple.getKeyNode().getStartMark());
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                problems.add(
                        keyAt,
                        nonString(path) + "a "
                                + convert(tuple.getKeyNode(), path).kind(),
                        "keys are strings; put quotes around a string that begins with { or [");
                continue;
            }
            boolean plain =
                    key.getScalarStyle() == ScalarStyle.PLAIN && !key.getTag().equals(Tag.STR);
            if (plain && key.getValue().equals("<<")) {
                merged.add(tuple.getValueNode());
                continue;
            }
            if (!((Value.Scalar) scalar(key, keyAt)).isText()) {
                problems.add(keyAt, nonString(path) + key.getValue(), "write \"" + key.getValue() + "\"");
            }
            Value.Field earlier = fields.get(key.getValue());
            if (earlier != null) {
                problems.add(
                        keyAt,
                        "yaml: mapping key \"" + key.getValue() + "\" already defined at line "
                                + earlier.key().line());
                continue;
            }
            fields.put(
                    key.getValue(), new Value.Field(keyAt, convert(tuple.getValueNode(), step(path, key.getValue()))));
        }
        merged.forEach(source -> merge(source, fields, path));
        return new Value.Mapping(at, fields);
    }

    /** Explicit keys win over merged ones, earlier sources over later ones. */
    private void merge(Node source, Map<String, Value.Field> into, String path) {
        for (Node one : source instanceof SequenceNode several ? several.getValue() : List.of(source)) {
            if (one instanceof MappingNode && convert(one, path) instanceof Value.Mapping mapping) {
                mapping.fields().forEach(into::putIfAbsent);
            } else {
                problems.add(
                        position(one.getStartMark()), "yaml: map merge requires map or sequence of maps as the value");
            }
        }
    }

    private static String step(String path, Object next) {
        return path.isEmpty() ? next.toString() : path + "." + next;
    }

    private static String nonString(String path) {
        return "Non-string key " + (path.isEmpty() ? "at top level: " : "in " + path + ": ");
    }

    private Position position(Mark mark) {
        return Position.of(file, mark);
    }

    /** Leaves the type of untagged scalars to {@link ScalarResolver}. */
    private static final class ImplicitScalars extends Resolver {
        @Override
        public Tag resolve(NodeId kind, String value, boolean implicit) {
            return kind == NodeId.scalar ? IMPLICIT : super.resolve(kind, value, implicit);
        }
    }

    /** Aborts a reading that exceeds a limit; never leaves this class. */
    private static final class LimitExceeded extends RuntimeException {
        private final transient Position at;

        private LimitExceeded(Position at, String message) {
            super(message);
            this.at = at;
        }
    }
}
