package dev.muster.stack.document;

import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Where a node of a document stands in its text. Aliases are not expanded.
 *
 * @param end the index after its last character, without the comments and blanks that follow
 * @param shared whether it is an alias or has an anchor
 * @param text of a scalar
 * @param children of a mapping, its keys and values in turn
 */
record Span(Style style, boolean isMapping, int start, int end, boolean shared, String text, List<Span> children) {
    enum Style {
        /** Any scalar without double quotes, or an alias. */
        SCALAR,
        DOUBLE_QUOTED,
        /** A collection in brackets or braces. */
        FLOW,
        BLOCK
    }

    /** The root of a text that {@link YamlReader} has accepted. */
    static Span of(String text) {
        var parser = new ParserImpl(new StreamReader(SeparatingTabs.toSpaces(text)), new LoaderOptions());
        while (!(parser.peekEvent() instanceof NodeEvent)) {
            parser.getEvent();
        }
        return new Reader(text, parser).next();
    }

    int size() {
        return isMapping ? children.size() / 2 : children.size();
    }

    /** An entry's key, or the item itself. */
    Span first(int entry) {
        return children.get(isMapping ? 2 * entry : entry);
    }

    Span value(int entry) {
        return children.get(isMapping ? 2 * entry + 1 : entry);
    }

    /** The number of the entry with this key or index; -1 if there is none. */
    int find(Object step) {
        for (int entry = 0; entry < size(); entry++) {
            if (step.equals(isMapping ? first(entry).text : entry)) {
                return entry;
            }
        }
        return -1;
    }

    private static final class Reader {
        private final String text;
        private final Parser parser;
        private int codePoints;
        private int index;

        Reader(String text, Parser parser) {
            this.text = text;
            this.parser = parser;
        }

        Span next() {
            var event = (NodeEvent) parser.getEvent();
            boolean shared = event.getAnchor() != null;
            int start = index(event.getStartMark());
            if (event instanceof CollectionStartEvent collection) {
                var children = new ArrayList<Span>();
                while (!(parser.peekEvent() instanceof CollectionEndEvent)) {
                    children.add(next());
                }
                var last = parser.getEvent();
                boolean flow = collection.isFlow();
                int end = flow ? index(last.getEndMark()) : children.getLast().end;
                return new Span(
                        flow ? Style.FLOW : Style.BLOCK,
                        event.is(Event.ID.MappingStart),
                        start,
                        end,
                        shared,
                        "",
                        children);
            }
            int end = start
                    + text.substring(start, index(event.getEndMark()))
                            .stripTrailing()
                            .length();
            boolean quoted =
                    event instanceof ScalarEvent scalar && scalar.getScalarStyle() == ScalarStyle.DOUBLE_QUOTED;
            String value = event instanceof ScalarEvent scalar ? scalar.getValue() : "";
            return new Span(quoted ? Style.DOUBLE_QUOTED : Style.SCALAR, false, start, end, shared, value, List.of());
        }

        /** SnakeYAML counts code points. */
        private int index(Mark mark) {
            index = text.offsetByCodePoints(index, mark.getIndex() - codePoints);
            codePoints = mark.getIndex();
            return index;
        }
    }
}
