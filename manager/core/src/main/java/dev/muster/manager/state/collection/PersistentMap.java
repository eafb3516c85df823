package dev.muster.manager.state.collection;

import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map that never changes: {@link #plus} and {@link #minus} return another map, which shares nearly all of its
 * structure with this one. The main cost of a large map is reaching keys that are scattered in memory. So its nodes are
 * wide, and next to each key they store its rank: a number by which most keys are told apart without being read.
 *
 * <p>{@code subMap}, {@code headMap} and {@code tailMap} return such maps too, and cost as much as a change. Values are
 * never null.
 *
 * @param <K> sorted in their natural order
 */
@SuppressWarnings("JdkObsolete") // no caller needs the methods that NavigableMap adds
public final class PersistentMap<K extends Comparable<? super K>, V> extends AbstractMap<K, V>
        implements SortedMap<K, V> {
    private static final PersistentMap<String, ?> NO_TEXTS = new PersistentMap<>(PersistentMap::rank, MapNode.EMPTY);

    private static final int RANKED_CHARACTERS = 8;

    private final ToLongFunction<K> ranking;
    private final MapNode root;

    private PersistentMap(ToLongFunction<K> ranking, MapNode root) {
        this.ranking = ranking;
        this.root = root;
    }

    /** An empty map whose keys are texts. */
    @SuppressWarnings("unchecked") // it has no values
    public static <V> PersistentMap<String, V> ofTexts() {
        return (PersistentMap<String, V>) NO_TEXTS;
    }

    /**
     * An empty map.
     *
     * @param ranking a key with a lower rank than another's is before it; those of the same rank are compared
     */
    public static <K extends Comparable<? super K>, V> PersistentMap<K, V> rankedBy(ToLongFunction<K> ranking) {
        return new PersistentMap<>(ranking, MapNode.EMPTY);
    }

    /** Nodes on the way to a value, without the last one. */
    int height() {
        return root.height();
    }

    /** The map with this value under the key. */
    public PersistentMap<K, V> plus(K key, V value) {
        return with(root.plus(key, ranking.applyAsLong(key), Objects.requireNonNull(value)));
    }

    /** The map without the key. */
    public PersistentMap<K, V> minus(K key) {
        return with(root.minus(key, ranking.applyAsLong(key)));
    }

    /** The keys whose values are not the same object in the other map. If one map was made from the other, the cost is that of the changes. */
    @SuppressWarnings("unchecked") // only plus() puts keys into nodes
    public List<K> differingKeys(PersistentMap<K, V> other) {
        var keys = new ArrayList<K>();
        MapDifference.keys(root, other.root, key -> keys.add((K) key));
        return keys;
    }

    private PersistentMap<K, V> with(MapNode node) {
        return node == root ? this : new PersistentMap<>(ranking, node.root());
    }

    @Override
    @SuppressWarnings("unchecked") // as in every map: a key of another type is the caller's mistake
    public @Nullable V get(@Nullable Object key) {
        return (V) root.get(Objects.requireNonNull(key), ranking.applyAsLong((K) key));
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return root.size();
    }

    @Override
    public @Nullable Comparator<? super K> comparator() {
        return null;
    }

    @Override
    public PersistentMap<K, V> subMap(K from, K to) {
        if (from.compareTo(to) > 0) {
            throw new IllegalArgumentException(from + " is behind " + to);
        }
        return tailMap(from).headMap(to);
    }

    @Override
    public PersistentMap<K, V> headMap(K to) {
        return with(root.to(to, ranking.applyAsLong(to)));
    }

    @Override
    public PersistentMap<K, V> tailMap(K from) {
        return with(root.from(from, ranking.applyAsLong(from)));
    }

    @Override
    public K firstKey() {
        return keySet().iterator().next();
    }

    public Optional<V> firstValue() {
        var node = root;
        while (node.height() > 0) {
            node = node.child(0);
        }
        return node.width() == 0 ? Optional.empty() : Optional.of(value(node, 0));
    }

    @Override
    public K lastKey() {
        var node = root;
        while (node.height() > 0) {
            node = node.child(node.width() - 1);
        }
        if (node.width() == 0) {
            throw new NoSuchElementException();
        }
        return key(node, node.width() - 1);
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        forEach(root, action);
    }

    private void forEach(MapNode node, BiConsumer<? super K, ? super V> action) {
        for (int place = 0; place < node.width(); place++) {
            if (node.height() > 0) {
                forEach(node.child(place), action);
            } else {
                action.accept(key(node, place), value(node, place));
            }
        }
    }

    @Override
    public Set<K> keySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<K> iterator() {
                return new Walk<>(root, PersistentMap.this::key);
            }

            @Override
            public int size() {
                return root.size();
            }

            @Override
            public boolean contains(@Nullable Object key) {
                return containsKey(key);
            }
        };
    }

    @Override
    public Collection<V> values() {
        return new AbstractCollection<>() {
            @Override
            public Iterator<V> iterator() {
                return new Walk<>(root, PersistentMap.this::value);
            }

            @Override
            public int size() {
                return root.size();
            }
        };
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return new Walk<>(root, (node, place) -> Map.entry(key(node, place), value(node, place)));
            }

            @Override
            public int size() {
                return root.size();
            }
        };
    }

    @SuppressWarnings("unchecked") // only plus() puts keys into nodes
    private K key(MapNode node, int place) {
        return (K) node.key(place);
    }

    @SuppressWarnings("unchecked") // only plus() puts values into nodes
    private V value(MapNode node, int place) {
        return (V) node.item(place);
    }

    @SuppressWarnings("unchecked") // the keys of one map are of one type
    static int compare(Object one, Object other) {
        return ((Comparable<Object>) one).compareTo(other);
    }

    /**
     * The first characters of a text as a number. A character too large for a byte counts as the largest byte, and ends
     * the number.
     */
    public static long rank(String text) {
        long rank = 0;
        boolean exact = true;
        for (int i = 0; i < RANKED_CHARACTERS; i++) {
            int character = exact && i < text.length() ? Math.min(text.charAt(i), 0xFF) : 0;
            exact &= character < 0xFF;
            rank = rank << Byte.SIZE | character;
        }
        return rank ^ Long.MIN_VALUE;
    }

    /** Reads the item at one position of a node. */
    private interface Pick<T> {
        T of(MapNode node, int place);
    }

    /** Goes through the values below a node. */
    private static final class Walk<T> implements Iterator<T> {
        private final Pick<T> pick;
        /** The nodes from the root down to the one with the next value, and the position in each. */
        private final MapNode[] nodes;

        private final int[] places;

        Walk(MapNode root, Pick<T> pick) {
            this.pick = pick;
            nodes = new MapNode[root.height() + 1];
            places = new int[nodes.length];
            nodes[0] = root;
            descend(0);
        }

        private void descend(int from) {
            for (int depth = from + 1; depth < nodes.length; depth++) {
                nodes[depth] = nodes[depth - 1].child(places[depth - 1]);
                places[depth] = 0;
            }
        }

        @Override
        public boolean hasNext() {
            int last = nodes.length - 1;
            return places[last] < nodes[last].width();
        }

        @Override
        public T next() {
            int last = nodes.length - 1;
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            var found = pick.of(nodes[last], places[last]++);
            int depth = last;
            while (places[depth] == nodes[depth].width() && depth > 0) {
                depth--;
                places[depth]++;
            }
            if (depth < last && places[depth] < nodes[depth].width()) {
                descend(depth);
            }
            return found;
        }
    }
}
