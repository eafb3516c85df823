package dev.muster.fuzz;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Generates inputs from valid examples. Most inputs keep much of the example's grammar, so that they get far into a
 * parser: a part is removed, doubled, or exchanged for another of its kind. Some contain things that no example has:
 * numbers at limits, odd characters, long runs, deep nesting. Immutable; all randomness comes from the argument.
 */
final class Mutator {
    private static final int MAX_CHANGES = 5;

    /** The maximum length of a text: longer texts find no further bugs. */
    private static final int MAX_LENGTH = 64 * 1024;

    /** Numbers at which a type, or a limit of ours, ends; and other ways to write numbers. */
    private static final List<String> NUMBERS =
            List.of(("0 -1 1 00 -0 255 256 1000 65535 65536 2147483647 2147483648 -2147483648 -2147483649 4294967295"
                            + " 4294967296 9223372036854775807 9223372036854775808 -9223372036854775808 -9223372036854775809"
                            + " 18446744073709551615 18446744073709551616 253402300799 315576000000 1e3 1e400 1e-400 1e999999999"
                            + " 1E-999999999 -1e22 1.7976931348623157e308 0.1 .5 5. 1.2.3 0x7f 0o17 0777 08 1_000 1:30 NaN .inf"
                            + " Infinity ٣ １ ²")
                    .split(" ", -1));

    /** Characters with a meaning in some grammar, and characters that programs mistake for others. */
    private static final List<String> ODD = List.of(
            "\0",
            "\u0001",
            "\u001b",
            "\u007f",
            "\t",
            "\n",
            "\r",
            "\r\n",
            "\u000b",
            "\f",
            "\u0085",
            "\u00a0",
            "\u2028",
            "\u202e",
            "\u200b",
            "\ufeff",
            "\ufffd",
            "\uffff",
            "\ud800",
            "\udc00",
            "\ud83d\ude00",
            "é",
            "e\u0301",
            "ß",
            "İ",
            "ı",
            "ſ",
            "K",
            "µ",
            "μ",
            "ﬀ",
            "",
            " ",
            "  ",
            "null",
            "~",
            "true",
            "no",
            "<<",
            "*a",
            "&a ",
            "!!int ",
            "!x ",
            "%s",
            "%zz",
            "%00",
            "%",
            "..",
            "../",
            "/",
            "//",
            "\\",
            "\\u",
            "'",
            "\"",
            "`",
            "$",
            "$$",
            "${",
            "{{",
            "}}",
            "-",
            "--",
            "+",
            "#",
            ":",
            "::",
            ": ",
            "=",
            "==",
            "!=",
            "@",
            ",",
            ";",
            "|",
            "*",
            "?",
            "[",
            "]",
            "{",
            "}",
            "(",
            ")");

    private static final List<List<String>> AROUND = List.of(
            List.of("[", "]"),
            List.of("{", "}"),
            List.of("(", ")"),
            List.of("{\"a\":", "}"),
            List.of("{a: ", "}"),
            List.of("- ", ""),
            List.of("${A:-", "}"),
            List.of("{{if .}}", "{{end}}"),
            List.of("\"", "\""),
            List.of("&a [*a, ", "]"));

    private final List<String> examples;
    private final Map<Part.Kind, List<String>> known = new EnumMap<>(Part.Kind.class);

    Mutator(List<String> examples) {
        this.examples = List.copyOf(examples);
        for (String example : examples) {
            for (Part part : Part.of(example)) {
                known.computeIfAbsent(part.kind(), _ -> new ArrayList<>()).add(part.in(example));
            }
        }
    }

    /** An example that is changed a few times, or now and then as it is. */
    String input(RandomGenerator random) {
        String text = any(examples, random);
        for (int changes = random.nextInt(MAX_CHANGES); changes > 0; changes--) {
            String changed = change(text, random);
            text = changed.length() > MAX_LENGTH ? text : changed;
        }
        return text;
    }

    private String change(String text, RandomGenerator random) {
        List<Part> parts = Part.of(text);
        if (parts.isEmpty()) {
            return any(ODD, random);
        }
        Part part = any(parts, random);
        String old = part.in(text);
        return switch (random.nextInt(16)) {
            case 0, 1 -> replaced(text, withComma(text, part), "");
            case 2 -> replaced(text, part, old + between(part) + old);
            case 3, 4 -> swapped(text, part, any(parts, random));
            case 5, 6, 7, 8 -> replaced(text, part, any(known.getOrDefault(part.kind(), examples), random));
            case 9, 10 -> replaced(text, part, any(NUMBERS, random));
            case 11 -> replaced(text, part, any(ODD, random));
            case 12 -> inserted(text, random.nextInt(text.length() + 1), any(ODD, random));
            case 13 ->
                inserted(text, random.nextInt(text.length() + 1), (old + between(part)).repeat(many(old, random)));
            case 14 -> {
                int times = many("{{if .}}", random);
                List<String> around = any(AROUND, random);
                yield replaced(
                        text,
                        part,
                        around.getFirst().repeat(times) + old + around.getLast().repeat(times));
            }
            default -> {
                int at = random.nextInt(text.length());
                yield text.substring(0, at)
                        + (char) (text.charAt(at) ^ (1 << random.nextInt(7)))
                        + text.substring(at + 1);
            }
        };
    }

    /** Usually a small number, but sometimes large enough to reach a parser's limits. */
    private static int many(String text, RandomGenerator random) {
        int times = 1 + random.nextInt(1 << random.nextInt(random.nextInt(8) == 0 ? 14 : 5));
        return Math.min(times, MAX_LENGTH / (text.length() + 1) + 1);
    }

    private static String between(Part part) {
        return part.kind() == Part.Kind.ELEMENT ? "," : "";
    }

    /** An element, and the comma behind it: a list stays one without it. */
    private static Part withComma(String text, Part part) {
        boolean comma = part.kind() == Part.Kind.ELEMENT && text.startsWith(",", part.to());
        return comma ? new Part(part.kind(), part.from(), part.to() + 1) : part;
    }

    private static String swapped(String text, Part one, Part other) {
        if (one.from() > other.from()) {
            return swapped(text, other, one);
        }
        return one.to() > other.from()
                ? replaced(text, one, other.in(text))
                : replaced(replaced(text, other, one.in(text)), one, other.in(text));
    }

    private static String replaced(String text, Part part, String with) {
        return text.substring(0, part.from()) + with + text.substring(part.to());
    }

    private static String inserted(String text, int at, String added) {
        return text.substring(0, at) + added + text.substring(at);
    }

    private static <T> T any(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
