package dev.muster.node.host;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import java.util.regex.Pattern;

/** Parses the text of daemon.json, and explains its mistakes in an operator's words. Pure. */
final class DaemonJson {

    /** A mistake, by the library's words for it. The explanation may use the groups of the pattern. */
    private record Mistake(Pattern words, String explanation) {
        Mistake(String words, String explanation) {
            this(Pattern.compile("(?s).*?(?:" + words + ").*"), explanation);
        }
    }

    private static final List<Mistake> MISTAKES = List.of(
            new Mistake("character \\('[/#]'", "JSON does not allow comments: remove this one"),
            new Mistake(
                    "character \\('[\u2018\u2019\u201C\u201D\u201E']'|token '[\u2018\u201C\u201E]",
                    "use straight double quotes: \""),
            new Mistake(
                    "code (?:160|8203|8239|12288|65279)\\b",
                    "there is an invisible character, such as a no-break space: type a plain space"),
            new Mistake("character \\('`'", "``` is Markdown, not JSON: delete this line"),
            new Mistake("Duplicate field '([^']*)'", "\"$1\" appears twice: remove one"),
            new Mistake(
                    "(?:Non-standard|Unrecognized) token '([^']*)'",
                    "$1 is not a value: use a number, true, false, or a string in double quotes"),
            new Mistake("end-of-input", "the file ends too early: a closing quote, ] or } is missing"),
            new Mistake(
                    "Trailing token|Unexpected close marker.*[Rr]oot",
                    "there is text after the last }: all keys go into one {...}"),
            new Mistake("close marker '(.)': expected '(.)'", "$2 is missing before $1"),
            new Mistake("expecting comma", "a comma is missing before this position"),
            new Mistake("expecting a colon", "a colon is missing after the key"),
            new Mistake("character \\('[\\]}]'", "remove the comma after the last entry, or add the missing value"),
            new Mistake("double-quote to start field name", "a key needs double quotes"),
            new Mistake("character escape", "escape the backslash with a second backslash"),
            new Mistake("Illegal unquoted character", "a closing quote is missing, or the string contains a tab"));

    private DaemonJson() {}

    /** Throws {@link IllegalArgumentException} with the line of the mistake. An empty text has no keys. */
    static JsonNode parse(String text) {
        try {
            return JsonMapper.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build()
                    .readTree(text.isBlank() ? "{}" : text);
        } catch (JsonProcessingException e) {
            var at = e.getLocation();
            String place = at == null ? "" : " in line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw new IllegalArgumentException("invalid JSON" + place + ": " + explain(e.getOriginalMessage()), e);
        }
    }

    private static String explain(String words) {
        for (var mistake : MISTAKES) {
            var found = mistake.words().matcher(words);
            if (found.matches()) {
                return found.replaceFirst(mistake.explanation());
            }
        }
        return "expected a string in double quotes, a number, true, false, [...] or {...}";
    }
}
