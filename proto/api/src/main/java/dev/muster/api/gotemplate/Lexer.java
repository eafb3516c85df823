package dev.muster.api.gotemplate;

import java.util.ArrayList;
import java.util.List;

/** Cuts a template into text and actions, and an action into tokens. */
final class Lexer {

    /** Text outside of actions, or the tokens of one action. */
    sealed interface Piece {
        record Text(String text) implements Piece {}

        record Action(String source, List<Token> tokens) implements Piece {}
    }

    enum Kind {
        WORD,
        FIELD,
        DOT,
        VARIABLE,
        STRING,
        NUMBER,
        PUNCTUATION
    }

    /** A token. Preceding blanks matter: {@code .A .B} are two operands, and {@code .A.B} is one. */
    record Token(Kind kind, String text, boolean afterBlank) {
        boolean is(String punctuation) {
            return kind == Kind.PUNCTUATION && text.equals(punctuation);
        }

        boolean isWord(String word) {
            return kind == Kind.WORD && text.equals(word);
        }
    }

    /** How many characters of a broken template an error quotes. */
    private static final int QUOTED = 40;

    private final String source;
    private final List<Token> tokens = new ArrayList<>();

    /** @param source the whole action, for messages */
    private Lexer(String source) {
        this.source = source;
    }

    static List<Piece> cut(String template) {
        List<Piece> pieces = new ArrayList<>();
        int at = 0;
        boolean trimAfter = false;
        while (true) {
            int open = template.indexOf("{{", at);
            int end = open < 0 ? template.length() : open;
            boolean trimBefore = open >= 0 && template.startsWith("-", open + 2) && isBlank(template, open + 3);
            while (trimAfter && at < end && isBlank(template, at)) {
                at++;
            }
            while (trimBefore && at < end && isBlank(template, end - 1)) {
                end--;
            }
            if (at < end) {
                pieces.add(new Piece.Text(template.substring(at, end)));
            }
            if (open < 0) {
                return pieces;
            }
            int start = open + (trimBefore ? 3 : 2);
            int first = start;
            while (isBlank(template, first)) {
                first++;
            }
            boolean comment = template.startsWith("/*", first);
            int close = comment ? commentEnd(template, first) : actionEnd(template, start);
            trimAfter = close - 2 >= start && template.charAt(close - 1) == '-' && isBlank(template, close - 2);
            if (!comment) {
                String action =
                        template.substring(start, trimAfter ? close - 1 : close).strip();
                pieces.add(new Piece.Action(action, new Lexer(action).tokens()));
            }
            at = close + 2;
        }
    }

    /** Whether Go treats the character as a blank, and trims it. */
    private static boolean isBlank(String text, int at) {
        return at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0;
    }

    private static int commentEnd(String template, int start) {
        int end = template.indexOf("*/", start + 2);
        int close = end < 0 ? -1 : template.indexOf("}}", end);
        if (close < 0) {
            throw unclosed("comment", template, start);
        }
        return close;
    }

    /** Finds the }} that ends an action, skipping those inside strings. */
    private static int actionEnd(String template, int start) {
        char quote = 0;
        for (int i = start; i < template.length(); i++) {
            char letter = template.charAt(i);
            if (quote == 0 && template.startsWith("}}", i)) {
                return i;
            }
            if (quote == 0 && (letter == '"' || letter == '`')) {
                quote = letter;
            } else if (quote == '"' && letter == '\\') {
                i++;
            } else if (letter == quote) {
                quote = 0;
            }
        }
        throw unclosed("action", template, start);
    }

    private static TemplateFailure unclosed(String what, String template, int start) {
        String quoted = template.substring(start, Math.min(template.length(), start + QUOTED));
        return new TemplateFailure("template: unclosed " + what + " {{" + quoted);
    }

    private List<Token> tokens() {
        int at = 0;
        while (at < source.length()) {
            int start = at;
            while (isBlank(source, at)) {
                at++;
            }
            int end = tokenEnd(at);
            tokens.add(token(source.substring(at, end), at > start || at == 0));
            at = end;
        }
        return tokens;
    }

    private TemplateFailure wrong(String why) {
        return TemplateParser.wrong(source, why);
    }

    private int tokenEnd(int at) {
        char first = source.charAt(at);
        if (first == '"' || first == '`') {
            return stringEnd(at, first);
        }
        boolean sign = (first == '-' || first == '+') && at + 1 < source.length() && isDigit(source.charAt(at + 1));
        if (first == '.' || first == '$' || isName(first) || isDigit(first) || sign) {
            boolean number = sign || isDigit(first);
            int end = at + 1;
            while (end < source.length()
                    && (isName(source.charAt(end))
                            || isDigit(source.charAt(end))
                            || (number && source.charAt(end) == '.'))) {
                end++;
            }
            return end;
        }
        if (source.startsWith(":=", at)) {
            return at + 2;
        }
        if ("|(),=".indexOf(first) >= 0) {
            return at + 1;
        }
        throw wrong("unexpected \"" + first + "\"");
    }

    private int stringEnd(int at, char quote) {
        for (int i = at + 1; i < source.length(); i++) {
            if (quote == '"' && source.charAt(i) == '\\') {
                i++;
            } else if (source.charAt(i) == quote) {
                return i + 1;
            }
        }
        throw wrong("a string is not closed");
    }

    private Token token(String text, boolean afterBlank) {
        char first = text.charAt(0);
        Kind kind = switch (first) {
            case '"', '`' -> Kind.STRING;
            case '.' -> text.length() == 1 ? Kind.DOT : Kind.FIELD;
            case '$' -> Kind.VARIABLE;
            case '|', '(', ')', ',', '=', ':' -> Kind.PUNCTUATION;
            default -> isName(first) ? Kind.WORD : Kind.NUMBER;
        };
        return new Token(kind, kind == Kind.STRING ? unquote(text) : text, afterBlank);
    }

    private String unquote(String quoted) {
        String inside = quoted.substring(1, quoted.length() - 1);
        try {
            return quoted.charAt(0) == '`' ? inside : inside.translateEscapes();
        } catch (IllegalArgumentException _) {
            throw wrong("bad escape in " + quoted);
        }
    }

    /** All non-ASCII characters count too, because a template may hold the bytes of a letter instead of the letter. */
    private static boolean isName(char letter) {
        return letter == '_' || (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') || letter > 0x7f;
    }

    private static boolean isDigit(char letter) {
        return letter >= '0' && letter <= '9';
    }
}
