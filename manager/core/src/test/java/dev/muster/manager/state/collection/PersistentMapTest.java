package dev.muster.manager.state.collection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After any sequence of operations, the map has the same contents as the JDK's sorted map. */
class PersistentMapTest {
    private static final int STEPS = 20_000;

    /** Texts that begin alike, are a part of others, or have characters at the limits of what a rank can say. */
    private static final String CHARACTERS = "ab\0\u00fe\u00ff\u0100\uffff";

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void holdsWhatASortedMapHolds(long seed) {
        var random = new SplittableRandom(seed);
        compare(PersistentMap.<Integer>ofTexts(), random, PersistentMapTest::text);
        compare(PersistentMap.<Integer>ofTexts(), random, any -> Integer.toString(any.nextInt(5000)));
        compare(PersistentMap.<Long, Integer>rankedBy(key -> key / 100), random, any -> any.nextLong(-3000, 3000));
        compare(PersistentMap.<Long, Integer>rankedBy(_ -> 0), random, any -> any.nextLong(50));
    }

    private static String text(RandomGenerator random) {
        var text = new StringBuilder();
        for (int length = random.nextInt(12); length > 0; length--) {
            text.append(CHARACTERS.charAt(Math.min(random.nextInt(10), random.nextInt(CHARACTERS.length()))));
        }
        return text.toString();
    }

    /** No two steps write the same value. */
    private static <K extends Comparable<K>> void requireDifference(
            PersistentMap<K, Integer> one, PersistentMap<K, Integer> other) {
        var keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        keys.removeIf(key -> Objects.equals(one.get(key), other.get(key)));
        assertThat(one.differingKeys(other)).isEqualTo(List.copyOf(keys)).isEqualTo(other.differingKeys(one));
    }

    /** Grows, then shrinks until nothing is left. */
    private static <K extends Comparable<K>> void compare(
            PersistentMap<K, Integer> empty, RandomGenerator random, Function<RandomGenerator, K> keys) {
        var expected = new TreeMap<K, Integer>();
        var map = empty;
        var earlier = new ArrayList<>(List.of(empty));
        for (int step = 0; step < STEPS; step++) {
            var key = keys.apply(random);
            boolean adds = random.nextInt(10) < (step < STEPS / 2 ? 8 : 2);
            map = adds ? map.plus(key, step) : map.minus(key);
            if (adds) {
                expected.put(key, step);
            } else {
                expected.remove(key);
            }
            assertThat(map.get(key)).isEqualTo(expected.get(key));
            if (step % 500 == 0) {
                requireSame(map, expected);
                requireSameParts(map, expected, keys.apply(random), keys.apply(random));
                requireDifference(map, earlier.get(random.nextInt(earlier.size())));
                requireDifference(map, map.minus(key).plus(keys.apply(random), -1));
                earlier.add(map);
            }
        }
        for (var key : List.copyOf(expected.keySet())) {
            map = map.minus(key);
            expected.remove(key);
            assertThat(map).hasSameSizeAs(expected);
        }
        requireSame(map, expected);
    }

    private static <K extends Comparable<K>> void requireSameParts(
            PersistentMap<K, Integer> map, SortedMap<K, Integer> expected, K one, K other) {
        var from = one.compareTo(other) < 0 ? one : other;
        var to = one.compareTo(other) < 0 ? other : one;
        requireSame(map.subMap(from, to), expected.subMap(from, to));
        requireSame(map.headMap(to), expected.headMap(to));
        requireSame(map.tailMap(from), expected.tailMap(from));
        // A part is a map like any other.
        var grown = new TreeMap<>(expected.subMap(from, to));
        grown.put(to, -1);
        requireSame(map.subMap(from, to).plus(to, -1), grown);
    }

    private static <K extends Comparable<K>> void requireSame(
            PersistentMap<K, Integer> map, SortedMap<K, Integer> expected) {
        assertThat(map).hasSameSizeAs(expected);
        assertThat(List.copyOf(map.entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
        assertThat(List.copyOf(map.keySet())).isEqualTo(List.copyOf(expected.keySet()));
        assertThat(List.copyOf(map.values())).isEqualTo(List.copyOf(expected.values()));
        var seen = new ArrayList<K>();
        map.forEach((key, _) -> seen.add(key));
        assertThat(seen).isEqualTo(List.copyOf(expected.keySet()));
        if (expected.isEmpty()) {
            assertThatThrownBy(map::firstKey).isInstanceOf(NoSuchElementException.class);
            assertThatThrownBy(map::lastKey).isInstanceOf(NoSuchElementException.class);
        } else {
            assertThat(map.firstKey()).isEqualTo(expected.firstKey());
            assertThat(map.lastKey()).isEqualTo(expected.lastKey());
        }
    }

    @Test
    void aMapStaysAsItIsWhateverIsMadeOfIt() {
        var maps = new ArrayList<PersistentMap<String, Integer>>();
        var map = PersistentMap.<Integer>ofTexts();
        for (int i = 0; i < 2000; i++) {
            maps.add(map);
            map = map.plus("k" + i % 1000, i);
        }
        for (int i = 0; i < 1000; i++) {
            map = map.minus("k" + i);
        }
        assertThat(map).isEmpty();
        for (int i = 0; i < maps.size(); i++) {
            assertThat(maps.get(i)).hasSize(Math.min(i, 1000));
            assertThat(maps.get(i).get("k0")).isEqualTo(i == 0 ? null : Integer.valueOf(i <= 1000 ? 0 : 1000));
        }
    }

    @Test
    void isItselfWhereNothingChanges() {
        var map = PersistentMap.<String>ofTexts().plus("a", "x").plus("b", "y");
        assertThat(map.plus("a", "x")).isSameAs(map);
        assertThat(map.minus("c")).isSameAs(map);
    }

    @Test
    void cannotBeChangedThroughItsViews() {
        var map = PersistentMap.<String>ofTexts().plus("a", "x");
        assertThatThrownBy(() -> map.put("b", "y")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> map.remove("a")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> map.values().clear()).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> map.firstEntry().setValue("z")).isInstanceOf(UnsupportedOperationException.class);
    }

    /** What the way to a key costs, however the map came to be. */
    @Test
    void removalsLeaveNoHighTreeBehind() {
        var map = PersistentMap.<Integer>ofTexts();
        for (int i = 0; i < 30_000; i++) {
            map = map.plus(Integer.toString(i), i);
        }
        for (int i = 0; i < 30_000; i++) {
            map = i % 1000 == 0 ? map : map.minus(Integer.toString(i));
        }
        assertThat(map).hasSize(30);
        assertThat(map.height()).isLessThanOrEqualTo(1);
    }
}
