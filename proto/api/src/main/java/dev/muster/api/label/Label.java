package dev.muster.api.label;

import dev.muster.api.ServiceSpec;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.rpc.UserRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The declaration of a label that is a setting. Pure.
 *
 * @param help one sentence without a period, for the flag and the manual
 * @param example a valid value
 * @param defaultValue what applies without the label; empty if nothing does
 * @param flag the name of its flag in {@code service create} and {@code service update}; empty if it has none
 * @param obstacle why a valid value does not suit a service
 * @param caption how forms present it
 */
public record Label<T>(
        String key,
        LabelPlace place,
        ValueType<T> type,
        String help,
        String example,
        String defaultValue,
        String flag,
        BiFunction<T, ServiceSpec, Optional<String>> obstacle,
        Caption caption) {

    /**
     * How forms present a label.
     *
     * @param modes the words for an object without and with the label, if forms switch between these; else empty
     */
    public record Caption(LabelTopic topic, String title, List<String> modes) {}

    public Label(String key, LabelPlace place, ValueType<T> type, String help, String example) {
        this(
                key,
                place,
                type,
                help,
                example,
                "",
                "",
                (_, _) -> Optional.empty(),
                new Caption(LabelTopic.OTHER, key, List.of()));
    }

    public Label<T> withDefault(String value) {
        return new Label<>(key, place, type, help, example, value, flag, obstacle, caption);
    }

    /** {@code muster.schedule.options} gets {@code --schedule-options}. */
    public Label<T> withFlag() {
        var name = key.substring(Labels.PREFIX.length()).replace('.', '-');
        return new Label<>(key, place, type, help, example, defaultValue, name, obstacle, caption);
    }

    public Label<T> unless(BiFunction<T, ServiceSpec, Optional<String>> unsuitable) {
        return new Label<>(key, place, type, help, example, defaultValue, flag, unsuitable, caption);
    }

    /** See {@link Caption}. */
    public Label<T> titled(LabelTopic topic, String title, String... modes) {
        return new Label<>(
                key,
                place,
                type,
                help,
                example,
                defaultValue,
                flag,
                obstacle,
                new Caption(topic, title, List.of(modes)));
    }

    /** The same label, read as another type. It suits every service. */
    public <R> Label<R> as(ValueType<R> other) {
        return new Label<>(key, place, other, help, example);
    }

    /** The least role that may set it: that of the call which writes its object. */
    public UserRole role() {
        return (place == LabelPlace.NODE ? ControlCalls.updateNode() : ControlCalls.createService())
                .rule()
                .role();
    }

    public boolean isIn(ServiceSpec service) {
        return service.getAnnotations().containsLabels(key);
    }

    /** The value, or the default. Empty if the value is invalid, as it can be in a stored object. */
    public Optional<T> of(Map<String, String> labels) {
        try {
            return parse(labels);
        } catch (SyntaxFailure e) {
            return Optional.empty();
        }
    }

    /** Also empty if the value does not suit the service. */
    public Optional<T> of(ServiceSpec service) {
        return of(service.getAnnotations().getLabelsMap())
                .filter(value -> obstacle.apply(value, service).isEmpty());
    }

    public Optional<String> problem(Map<String, String> labels) {
        return problem(labels, _ -> Optional.empty());
    }

    public Optional<String> problem(ServiceSpec service) {
        return problem(service.getAnnotations().getLabelsMap(), value -> obstacle.apply(value, service));
    }

    private Optional<String> problem(Map<String, String> labels, Function<T, Optional<String>> check) {
        try {
            return parse(labels).flatMap(check).map(problem -> "label " + key + ": " + problem);
        } catch (SyntaxFailure e) {
            return Optional.of("label " + key + ": " + e.getMessage());
        }
    }

    private Optional<T> parse(Map<String, String> labels) {
        return labels.containsKey(key) || !defaultValue.isEmpty()
                ? Optional.of(type.parse(
                        "value", labels.getOrDefault(key, defaultValue).strip()))
                : Optional.empty();
    }
}
