package dev.muster.fuzz;

import java.util.List;
import java.util.function.Function;

/**
 * A parser, and the property that must hold for every input.
 *
 * @param examples valid inputs, out of which others are made
 * @param most how many bytes an input may make it allocate, whatever its length
 * @param mostForCharacter how many bytes more for each of its characters
 * @param property throws if it does not hold
 */
record Subject(String name, List<String> examples, long most, long mostForCharacter, Property property) {
    private static final long MAX = 1 << 20;
    private static final long MAX_FOR_CHARACTER = 2000;

    /** What is tried with each input. */
    @FunctionalInterface
    interface Property {
        /** Whether the parser has accepted the text. Anything thrown is a fault of the parser. */
        boolean accepts(String text);
    }

    Subject {
        examples = List.copyOf(examples);
    }

    static Subject of(String name, Property property, String... examples) {
        return new Subject(name, List.of(examples), MAX, MAX_FOR_CHARACTER, property);
    }

    /** The same, with more room. */
    Subject allocating(long bytes, long forCharacter) {
        return new Subject(name, examples, bytes, forCharacter, property);
    }

    /** The property of a parser that refuses input only with this exception. */
    static Property refusing(Class<? extends RuntimeException> refusal, Function<String, ?> parser) {
        return text -> {
            try {
                var _ = parser.apply(text);
                return true;
            } catch (RuntimeException thrown) {
                return refused(refusal, thrown);
            }
        };
    }

    /** The same for a parser whose values can be written: a written value is read back as the same value. */
    static <T> Property writing(
            Class<? extends RuntimeException> refusal, Function<String, T> parser, Function<T, String> writer) {
        return text -> {
            T value;
            try {
                value = parser.apply(text);
            } catch (RuntimeException thrown) {
                return refused(refusal, thrown);
            }
            String written = writer.apply(value);
            T again = parser.apply(written);
            if (!again.equals(value)) {
                throw new AssertionError("reads " + value + ", writes '" + written + "' and reads " + again);
            }
            return true;
        };
    }

    /** Returns false for an exception that gives a reason; throws any other. */
    static boolean refused(Class<? extends RuntimeException> refusal, RuntimeException thrown) {
        if (!thrown.getClass().equals(refusal)) {
            throw thrown;
        }
        if (thrown.getMessage() == null || thrown.getMessage().isBlank()) {
            throw new AssertionError("refuses without saying why", thrown);
        }
        return false;
    }

    /** Its name: tests are called by it. */
    @Override
    public String toString() {
        return name;
    }
}
