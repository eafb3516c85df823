package dev.muster.stack.schema;

import dev.muster.api.label.LabelPlace;
import dev.muster.stack.schema.Shape.Either;
import dev.muster.stack.schema.Shape.Keyed;
import dev.muster.stack.schema.Shape.ListOf;
import dev.muster.stack.schema.Shape.MapOf;
import dev.muster.stack.schema.Shape.Plain;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The keys of a stack file as a tree, with Muster's labels where they have an effect. An editor completes keys from it.
 * Pure.
 *
 * @param below by key; {@code *} stands for any name, and {@code -} for an item of a list
 * @param after what follows the key; it ends with a line break if the value is always a mapping or a list
 * @param help empty unless it is a label
 */
public record StackOutline(SortedMap<String, StackOutline> below, String after, String help) {
    private static final Map<String, LabelPlace> LABELS =
            Map.of("/services/*/deploy/labels", LabelPlace.SERVICE, "/volumes/*/labels", LabelPlace.MOUNT);

    public StackOutline {
        below = Collections.unmodifiableSortedMap(new TreeMap<>(below));
    }

    public static StackOutline ofFile() {
        return of(StackSchema.ROOT, "");
    }

    private static StackOutline of(Shape shape, String path) {
        SortedMap<String, StackOutline> below = new TreeMap<>();
        LabelPlace place = LABELS.get(path);
        if (place == null) {
            collect(shape, path, below);
        } else {
            below.putAll(labels(place, ": "));
            below.put("-", new StackOutline(labels(place, "="), "", ""));
        }
        return new StackOutline(below, mayBePlain(shape) ? ": " : ":\n", "");
    }

    private static void collect(Shape shape, String path, Map<String, StackOutline> below) {
        switch (shape) {
            case Keyed keyed ->
                keyed.keys().forEach((name, key) -> below.put(name, of(key.shape(), path + "/" + name)));
            case MapOf map -> below.put("*", of(map.value(), path + "/*"));
            case ListOf list -> below.put("-", of(list.item(), path + "/-"));
            case Either either -> either.alternatives().forEach(alternative -> collect(alternative, path, below));
            case Plain _ -> {}
        }
    }

    private static boolean mayBePlain(Shape shape) {
        return shape instanceof Plain
                || (shape instanceof Either either
                        && either.alternatives().stream().anyMatch(StackOutline::mayBePlain));
    }

    private static SortedMap<String, StackOutline> labels(LabelPlace place, String after) {
        SortedMap<String, StackOutline> labels = new TreeMap<>();
        for (var label : place.labels()) {
            String help = label.help().replace("`", "") + ". Example: " + label.example();
            labels.put(label.key(), new StackOutline(new TreeMap<>(), after, help));
        }
        return labels;
    }
}
