package dev.muster.manager.state.collection;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;

/** Compares two {@link PersistentMap}s without reading the nodes that they share. Pure. */
final class MapDifference {
    private MapDifference() {}

    /** Gives, in order, the keys whose values are not the same object below both roots. */
    @SuppressWarnings("ReferenceEquality") // an untouched value is the same object
    static void keys(MapNode oneRoot, MapNode otherRoot, Consumer<Object> differs) {
        List<MapNode> ones = List.of(oneRoot);
        List<MapNode> others = List.of(otherRoot);
        for (int height = Math.max(oneRoot.height(), otherRoot.height()); height > 0; height--) {
            var unshared = without(ones, others);
            others = below(without(others, ones), height);
            ones = below(unshared, height);
        }
        var one = new Cursor(without(ones, others));
        var other = new Cursor(without(others, ones));
        while (!one.ended() || !other.ended()) {
            int order = one.ended() ? 1 : other.ended() ? -1 : PersistentMap.compare(one.key(), other.key());
            if (order != 0 || one.value() != other.value()) {
                differs.accept(order < 0 ? one.key() : other.key());
            }
            if (order <= 0) {
                one.advance();
            }
            if (order >= 0) {
                other.advance();
            }
        }
    }

    private static List<MapNode> without(List<MapNode> nodes, List<MapNode> shared) {
        var known = new HashSet<>(shared);
        return nodes.stream()
                .filter(node -> node.size() > 0 && !known.contains(node))
                .toList();
    }

    /** The same values, with the children of each node of this height in its place. */
    private static List<MapNode> below(List<MapNode> nodes, int height) {
        var lower = new ArrayList<MapNode>();
        for (var node : nodes) {
            if (node.height() < height) {
                lower.add(node);
                continue;
            }
            for (int place = 0; place < node.width(); place++) {
                lower.add(node.child(place));
            }
        }
        return lower;
    }

    /** Goes through the values of some nodes of the lowest level. */
    private static final class Cursor {
        private final List<MapNode> leaves;
        private int leaf;
        private int place;

        Cursor(List<MapNode> leaves) {
            this.leaves = leaves;
        }

        boolean ended() {
            return leaf == leaves.size();
        }

        Object key() {
            return leaves.get(leaf).key(place);
        }

        Object value() {
            return leaves.get(leaf).item(place);
        }

        void advance() {
            if (++place == leaves.get(leaf).width()) {
                leaf++;
                place = 0;
            }
        }
    }
}
