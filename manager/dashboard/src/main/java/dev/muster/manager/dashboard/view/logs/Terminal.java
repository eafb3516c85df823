package dev.muster.manager.dashboard.view.logs;

import dev.muster.api.log.LogPattern;
import dev.muster.api.log.LogText;
import dev.muster.api.text.ShownText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts terminal output into pieces of text for a page. Pure. */
public final class Terminal {
    private static final int PICTURES = 0x2400;

    private Terminal() {}

    /**
     * A run of text with one style.
     *
     * @param css the classes for its colour and weight
     * @param hit whether a search matched it
     */
    public record Piece(String text, String css, boolean hit) {}

    /**
     * Converts a line without its line ending. Colours become classes, cursor movements are dropped, and other control
     * characters are shown, not interpreted.
     */
    public static List<Piece> pieces(String line, Optional<LogPattern> search) {
        var plain = new StringBuilder();
        var colours = new TreeMap<Integer, Colour>();
        colours.put(0, Colour.PLAIN);
        String text = line.stripTrailing();
        var sequence = LogText.SEQUENCE.matcher(text);
        int at = 0;
        while (sequence.find()) {
            plain.append(text, at, sequence.start());
            at = sequence.end();
            if (sequence.group(2).equals("m")) {
                colours.put(plain.length(), colours.lastEntry().getValue().after(sequence.group(1)));
            }
        }
        plain.append(text, at, text.length());

        var hits = search.map(pattern -> pattern.in(plain.toString())).orElse(List.of());
        var cuts = new TreeSet<>(colours.keySet());
        hits.forEach(hit -> cuts.addAll(List.of(hit.from(), hit.to())));
        var pieces = new ArrayList<Piece>();
        for (int from : cuts) {
            Integer next = cuts.higher(from);
            int to = next == null ? plain.length() : next;
            if (to > from) {
                pieces.add(new Piece(
                        shown(plain.substring(from, to)),
                        colours.floorEntry(from).getValue().css(),
                        hits.stream().anyMatch(hit -> hit.from() <= from && from < hit.to())));
            }
        }
        return pieces;
    }

    private static String shown(String text) {
        if (text.chars().noneMatch(c -> c < ' ' && c != '\t')) {
            return ShownText.lines(text);
        }
        var shown = new StringBuilder(text.length());
        text.chars().forEach(c -> shown.append((char) (c < ' ' && c != '\t' ? PICTURES + c : c)));
        return ShownText.lines(shown.toString());
    }
}
