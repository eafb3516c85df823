package dev.muster.api.gotemplate;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A function that templates may call.
 *
 * @param least the minimum number of arguments
 * @param most the maximum number of arguments
 */
public record TemplateFunction(int least, int most, Body body) {

    /** The implementation of the function; it throws {@link TemplateFailure} if the arguments are wrong. */
    @FunctionalInterface
    public interface Body {
        @Nullable
        Object call(List<@Nullable Object> arguments);
    }

    /** A function with exactly {@code count} arguments. */
    public static TemplateFunction of(int count, Body body) {
        return new TemplateFunction(count, count, body);
    }

    /** A function with at least {@code least} arguments. */
    public static TemplateFunction from(int least, Body body) {
        return new TemplateFunction(least, Integer.MAX_VALUE, body);
    }

    @Nullable
    Object call(String name, List<@Nullable Object> arguments) {
        if (arguments.size() < least || arguments.size() > most) {
            throw new TemplateFailure("wrong number of args for " + name + ": want " + least
                    + (most == least ? "" : " or more") + " got " + arguments.size());
        }
        return body.call(arguments);
    }
}
