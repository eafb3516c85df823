package dev.muster.api.label;

import dev.muster.api.ServiceSpec;
import dev.muster.api.SyntaxFailure;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A label of a service that is a setting. Pure.
 *
 * @param parser reads the value; throws {@link SyntaxFailure} if it is wrong, or does not suit the service
 */
public record Label<T>(String key, BiFunction<String, ServiceSpec, T> parser) {
    private static final int MAX_LENGTH = 1024;

    public boolean isIn(ServiceSpec spec) {
        return spec.getAnnotations().containsLabels(key);
    }

    /** Empty also if the value is wrong: earlier versions stored any label. */
    public Optional<T> of(ServiceSpec spec) {
        try {
            return parse(spec);
        } catch (SyntaxFailure e) {
            return Optional.empty();
        }
    }

    public Optional<String> problem(ServiceSpec spec) {
        try {
            var _ = parse(spec);
            return Optional.empty();
        } catch (SyntaxFailure e) {
            return Optional.of("label " + key + ": " + e.getMessage());
        }
    }

    private Optional<T> parse(ServiceSpec spec) {
        if (!isIn(spec)) {
            return Optional.empty();
        }
        var value = spec.getAnnotations().getLabelsOrThrow(key);
        if (value.length() > MAX_LENGTH) {
            throw new SyntaxFailure("the value has at most " + MAX_LENGTH + " characters");
        }
        return Optional.of(parser.apply(value.strip(), spec));
    }
}
