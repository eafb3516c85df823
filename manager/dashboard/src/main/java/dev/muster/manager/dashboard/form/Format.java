package dev.muster.manager.dashboard.form;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.ProtocolMessageEnum;
import dev.muster.api.Durations;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.host.DurationText;
import dev.muster.stack.grammar.ByteSize;
import dev.muster.stack.grammar.GoDuration;
import dev.muster.stack.grammar.NanoCpus;
import dev.muster.stack.grammar.ShellWords;
import dev.muster.stack.grammar.Vocabulary;
import java.util.List;
import java.util.function.Function;

/**
 * How the value of a protobuf field is written, as on the command line.
 *
 * @param parse throws {@link SyntaxFailure}
 * @param choices all its words; empty for free text
 */
record Format(Function<Object, String> show, Function<String, Object> parse, List<String> choices) {
    static final Format TEXT = free(Object::toString, text -> text);
    static final Format COUNT = free(Object::toString, text -> number(text, Integer.MAX_VALUE));
    static final Format SMALL_COUNT = free(Object::toString, text -> (int) number(text, Integer.MAX_VALUE));
    static final Format PORT = free(Object::toString, text -> (int) number(text, 65_535));
    static final Format RATIO = free(Object::toString, Format::ratio);
    static final Format CPUS =
            free(cpus -> NanoCpus.format((Long) cpus), NanoCpus::parse).expecting("a number of CPUs, such as 0.5");
    static final Format MEMORY = free(bytes -> ByteSize.format((Long) bytes), text -> Sizes.parse(text, 4 << 20, "M"));
    static final Format TIME = free(
                    time -> DurationText.compact(Durations.duration((Duration) time)),
                    text -> Durations.of(GoDuration.parse(text)))
            .expecting("a duration with its unit, such as 10s or 1m30s");
    static final Format WORDS = free(
            words -> ShellWords.join(
                    ((List<?>) words).stream().map(String::valueOf).toList()),
            Commands::words);

    private static Format free(Function<Object, String> show, Function<String, Object> parse) {
        return new Format(show, parse, List.of());
    }

    private Format expecting(String what) {
        return free(show, text -> {
            try {
                return parse.apply(text);
            } catch (SyntaxFailure _) {
                throw new SyntaxFailure("expected " + what);
            }
        });
    }

    static <E extends Enum<E> & ProtocolMessageEnum> Format of(Vocabulary<E> vocabulary) {
        Function<String, E> find =
                word -> vocabulary.find(word).orElseThrow(() -> new SyntaxFailure("expected " + vocabulary.choice()));
        return new Format(
                value -> vocabulary.words().stream()
                        .filter(word -> find.apply(word).getNumber() == ((EnumValueDescriptor) value).getNumber())
                        .findFirst()
                        .orElse(""),
                word -> find.apply(word).getValueDescriptor(),
                vocabulary.words());
    }

    /** A boolean, as one of two words. */
    static Format either(String no, String yes) {
        return new Format(
                value -> (Boolean) value ? yes : no,
                word -> {
                    if (!word.equals(no) && !word.equals(yes)) {
                        throw new SyntaxFailure("expected " + no + " or " + yes);
                    }
                    return word.equals(yes);
                },
                List.of(no, yes));
    }

    static long number(String text, long max) {
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) > max) {
            throw new SyntaxFailure("expected a whole number" + (max < Integer.MAX_VALUE ? " up to " + max : ""));
        }
        return Long.parseLong(text);
    }

    private static float ratio(String text) {
        if (!text.matches("[0-9]*\\.?[0-9]+") || Float.parseFloat(text) > 1) {
            throw new SyntaxFailure("expected a number from 0 to 1, such as 0.2");
        }
        return Float.parseFloat(text);
    }
}
