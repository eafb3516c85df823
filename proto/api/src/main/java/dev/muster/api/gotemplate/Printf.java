package dev.muster.api.gotemplate;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Go's Printf with the verbs that make sense in templates: s v d q x t f, with flags, width and precision. */
final class Printf {

    private static final Pattern VERB =
            Pattern.compile("%([-+# 0]*)([0-9]{0,4})(?:\\.([0-9]{0,3}))?(.?)", Pattern.DOTALL);
    private static final int DECIMALS = 6;

    private Printf() {}

    static String format(String format, List<@Nullable Object> values) {
        StringBuilder out = new StringBuilder();
        Matcher verb = VERB.matcher(format);
        int next = 0;
        int at = 0;
        while (verb.find()) {
            out.append(format, at, verb.start());
            at = verb.end();
            if (verb.group(4).equals("%")) {
                out.append('%');
            } else if (next == values.size()) {
                throw new TemplateFailure("printf has too few values for its format");
            } else {
                append(out, verb, values.get(next++));
            }
        }
        if (next < values.size()) {
            throw new TemplateFailure("printf has too many values for its format");
        }
        return out.append(format, at, format.length()).toString();
    }

    private static void append(StringBuilder out, Matcher verb, @Nullable Object value) {
        String precision = verb.group(3);
        String text = switch (verb.group(4)) {
            case "s", "v" -> cut(GoValues.text(value), precision);
            case "d", "t" -> GoValues.text(value);
            case "q" ->
                '"'
                        + GoValues.text(value)
                                .replace("\\", "\\\\")
                                .replace("\"", "\\\"")
                                .replace("\n", "\\n")
                        + '"';
            case "x" -> value instanceof Long number ? Long.toHexString(number) : hex(GoValues.text(value));
            case "f" -> decimals(value, precision);
            default ->
                throw new TemplateFailure(
                        "printf supports %s, %v, %d, %q, %t, %x, %f and %%, not \"" + verb.group() + "\"");
        };
        int width = verb.group(2).isEmpty() ? 0 : Integer.parseInt(verb.group(2));
        boolean left = verb.group(1).contains("-");
        boolean zeros = verb.group(1).contains("0") && !left && value instanceof Number;
        String padding = (zeros ? "0" : " ").repeat(Math.max(0, width - text.length()));
        out.append(left ? text : padding).append(left ? padding : text);
    }

    private static String cut(String text, @Nullable String precision) {
        return precision == null ? text : text.substring(0, Math.min(text.length(), number(precision)));
    }

    private static int number(String digits) {
        return digits.isEmpty() ? 0 : Integer.parseInt(digits);
    }

    private static String hex(String text) {
        StringBuilder out = new StringBuilder();
        text.chars().forEach(letter -> out.append(letter < 16 ? "0" : "").append(Integer.toHexString(letter)));
        return out.toString();
    }

    private static String decimals(@Nullable Object value, @Nullable String precision) {
        if (!(value instanceof Number number)) {
            throw new TemplateFailure("printf: %f is for numbers, not for " + GoValues.text(value));
        }
        return new BigDecimal(number.toString())
                .setScale(precision == null ? DECIMALS : number(precision), RoundingMode.HALF_EVEN)
                .toPlainString();
    }
}
