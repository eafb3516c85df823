package dev.muster.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Breaks a line between words, but never inside a command, which people copy. Pure. */
public final class LineWrap {
    /**
     * Blanks, and then what stays together: a text in backticks; a command or a shell script after a colon, up to the
     * end of its sentence; the name of a command; or a word.
     */
    private static final Pattern PIECE = Pattern.compile("( *)(\\S*`[^`]*`\\S*"
            + "|(?<=: {1,200})(?:(?:muster|docker) .*?(?:[.;](?= )|$)|\\w+=.*)"
            + "|muster(?: [a-z-]+){1,2}\\S*"
            + "|\\S+)");

    private LineWrap() {}

    /** The lines. Those after the first start with the indent. Only a piece that fits no line makes one too long. */
    public static List<String> of(String text, String indent, int columns) {
        List<String> lines = new ArrayList<>();
        var line = new StringBuilder();
        var piece = PIECE.matcher(text);
        while (piece.find()) {
            if (line.length() > indent.length() && line.length() + piece.group().length() > columns) {
                lines.add(line.toString());
                line = new StringBuilder(indent).append(piece.group(2));
            } else {
                line.append(piece.group());
            }
        }
        lines.add(line.toString());
        return lines;
    }
}
