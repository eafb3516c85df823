package dev.muster.stack.document;

import org.yaml.snakeyaml.error.Mark;

/** A place in a file. Lines and columns count from 1; 0 means that the whole file is meant. */
public record Position(String file, int line, int column) {

    public static Position start(String file) {
        return new Position(file, 0, 0);
    }

    static Position of(String file, Mark mark) {
        return new Position(file, mark.getLine() + 1, mark.getColumn() + 1);
    }

    /** The position after the given first part of a file. A line ends with LF, CR or both. */
    public static Position after(String file, String beginning) {
        int line = 1;
        int start = 0;
        for (int i = 0; i < beginning.length(); i++) {
            char letter = beginning.charAt(i);
            boolean half = letter == '\r' && i + 1 < beginning.length() && beginning.charAt(i + 1) == '\n';
            if (letter == '\n' || (letter == '\r' && !half)) {
                line++;
                start = i + 1;
            }
        }
        return new Position(file, line, beginning.codePointCount(start, beginning.length()) + 1);
    }

    @Override
    public String toString() {
        return line == 0 ? file : file + ":" + line + ":" + column;
    }
}
