package dev.muster.manager.state.collection;

import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A persistent sorted multimap: values by id under a key. Immutable; keys without values are absent.
 *
 * @param <K> the keys by which values are looked up
 * @param <V> the values
 */
public record Index<K extends Comparable<? super K>, V>(PersistentMap<K, PersistentMap<String, V>> entries) {
    public static <V> Index<String, V> ofTexts() {
        return new Index<>(PersistentMap.ofTexts());
    }

    /**
     * An empty index.
     *
     * @param ranking as {@link PersistentMap#rankedBy} takes it
     */
    public static <K extends Comparable<? super K>, V> Index<K, V> rankedBy(ToLongFunction<K> ranking) {
        return new Index<>(PersistentMap.rankedBy(ranking));
    }

    public PersistentMap<String, V> at(K key) {
        var found = entries.get(key);
        return found == null ? PersistentMap.ofTexts() : found;
    }

    public Index<K, V> plus(K key, String id, V value) {
        return new Index<>(entries.plus(key, at(key).plus(id, value)));
    }

    public Index<K, V> minus(K key, String id) {
        var found = entries.get(key);
        if (found == null) {
            return this;
        }
        var values = found.minus(id);
        return new Index<>(values.isEmpty() ? entries.minus(key) : entries.plus(key, values));
    }

    /**
     * The index after a value was replaced.
     *
     * @param before the key of the old value; null if it has none
     * @param after the key of the new value; null if it has none, or if there is no new value
     */
    public Index<K, V> with(String id, @Nullable K before, @Nullable K after, @Nullable V value) {
        var index = before == null || before.equals(after) ? this : minus(before, id);
        return after == null || value == null ? index : index.plus(after, id, value);
    }

    /** The same for a value that has several keys. */
    public Index<K, V> withAll(String id, Set<K> before, Set<K> after, @Nullable V value) {
        var index = this;
        for (var key : before) {
            index = after.contains(key) ? index : index.minus(key, id);
        }
        for (var key : after) {
            index = value == null ? index : index.plus(key, id, value);
        }
        return index;
    }
}
