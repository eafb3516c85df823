package dev.muster.api.template;

import dev.muster.api.gotemplate.GoValues;
import dev.muster.api.gotemplate.Template;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.gotemplate.TemplateFunction;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Replaces the placeholders in texts and payloads.
 *
 * <p>Internally a text is "packed": each character holds one byte of UTF-8. So payloads can be binary, and lengths are
 * the same as in Go.
 */
public final class Expansion {
    /** Twice the size of the largest config, so that an expansion cannot fill the memory. */
    private static final int OUTPUT_LIMIT_BYTES = 2 * 1024 * 1024;

    /** Swarm's join function, whose first argument is the separator. */
    private static final TemplateFunction JOIN = TemplateFunction.from(
            1,
            values -> values.stream()
                    .skip(1)
                    .map(GoValues::text)
                    .collect(Collectors.joining(GoValues.text(values.getFirst()))));

    private Expansion() {}

    /** Expands a text with values in the form of {@link Placeholders}. */
    public static String text(String text, Map<String, Object> values) {
        return isTemplate(text) ? unpack(expand(pack(text), values, Map.of())) : text;
    }

    /**
     * Expands a payload, which need not be text.
     *
     * @param functions additional functions; they take and return packed texts
     */
    static byte[] payload(byte[] payload, Map<String, Object> values, Map<String, TemplateFunction> functions) {
        var text = new String(payload, StandardCharsets.ISO_8859_1);
        return isTemplate(text) ? expand(text, values, functions).getBytes(StandardCharsets.ISO_8859_1) : payload;
    }

    /** Parses a payload without expanding it. Throws {@link TemplateFailure} if it is not a valid template. */
    static void check(byte[] payload, Map<String, TemplateFunction> functions) {
        var text = new String(payload, StandardCharsets.ISO_8859_1);
        if (isTemplate(text)) {
            parse(text, functions);
        }
    }

    /** Whether the text holds any action: if not, it expands to itself. */
    private static boolean isTemplate(String text) {
        return text.contains("{{");
    }

    private static String expand(String text, Map<String, Object> values, Map<String, TemplateFunction> functions) {
        var template = parse(text, functions);
        try {
            return template.render(pack(values), OUTPUT_LIMIT_BYTES);
        } catch (TemplateFailure e) {
            throw readable(e);
        }
    }

    private static Template parse(String text, Map<String, TemplateFunction> functions) {
        var known = new HashMap<>(functions);
        known.put("join", JOIN);
        try {
            return Template.parse(text, known);
        } catch (TemplateFailure e) {
            throw readable(e);
        }
    }

    private static TemplateFailure readable(TemplateFailure failure) {
        return new TemplateFailure(unpack(String.valueOf(failure.getMessage())));
    }

    /** The form in which templates hold a text. */
    static String pack(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static String unpack(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private static Object pack(Object value) {
        return switch (value) {
            case String text -> pack(text);
            case Map<?, ?> map -> {
                var packed = new TreeMap<String, Object>();
                map.forEach((key, each) -> packed.put(pack(String.valueOf(key)), pack(each)));
                yield packed;
            }
            default -> throw new IllegalArgumentException("placeholders cannot hold " + value.getClass());
        };
    }
}
