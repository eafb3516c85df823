package dev.muster.manager.state.collection;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A part of a {@link PersistentMap}: keys in order, each with its rank and its item. The items are the map's values;
 * higher up they are nodes, and no key in a child node is before that child's key in its parent. Immutable.
 */
final class MapNode {
    /** Items per node: more make the path to a key shorter, and fewer are copied faster. */
    private static final int WIDTH = 32;

    static final MapNode EMPTY = new MapNode(0, 0, new long[0], new Object[0], new Object[0]);

    private final int height;
    private final int size;
    private final long[] ranks;
    private final Object[] keys;
    private final Object[] items;

    private MapNode(int height, int size, long[] ranks, Object[] keys, Object[] items) {
        this.height = height;
        this.size = size;
        this.ranks = ranks;
        this.keys = keys;
        this.items = items;
    }

    /** How many nodes lie between this one and the values below it; 0 if it has them itself. */
    int height() {
        return height;
    }

    /** The number of values below this node. */
    int size() {
        return size;
    }

    int width() {
        return items.length;
    }

    Object key(int place) {
        return keys[place];
    }

    Object item(int place) {
        return items[place];
    }

    MapNode child(int place) {
        return (MapNode) items[place];
    }

    @Nullable
    Object get(Object key, long rank) {
        var node = this;
        while (node.height > 0) {
            node = node.child(way(node.find(key, rank)));
        }
        int found = node.find(key, rank);
        return found < 0 ? null : node.items[found];
    }

    /**
     * The node with the value under the key; the same node if nothing changes. The result may be too wide, which
     * {@link #root} corrects.
     */
    @SuppressWarnings("ReferenceEquality") // comparing values would cost more than it saves
    MapNode plus(Object key, long rank, Object value) {
        int found = find(key, rank);
        if (height == 0) {
            if (found < 0) {
                return inserted(-found - 1, rank, key, value, size + 1);
            }
            return items[found] == value ? this : replaced(found, value, size);
        }
        int place = way(found);
        var before = child(place);
        var after = before.plus(key, rank, value);
        if (after == before) {
            return this;
        }
        var node = replaced(place, after, size + after.size - before.size);
        if (found == -1) {
            node = node.beginningAt(key, rank);
        }
        return after.width() > WIDTH ? node.split(place) : node;
    }

    /**
     * The node without the key; the same node if nothing changes. The result may have no items or a single child, which
     * {@link #root} corrects.
     */
    MapNode minus(Object key, long rank) {
        int found = find(key, rank);
        if (height == 0) {
            return found < 0 ? this : removed(found, size - 1);
        }
        int place = way(found);
        var after = child(place).minus(key, rank);
        if (after == child(place)) {
            return this;
        }
        if (after.width() == 0) {
            return removed(place, size - 1);
        }
        var node = replaced(place, after, size - 1);
        return after.width() < WIDTH / 4 ? node.joined(place) : node;
    }

    /** The part of the node from the key on. */
    MapNode from(Object key, long rank) {
        int found = find(key, rank);
        if (height == 0) {
            return part(found < 0 ? -found - 1 : found, width());
        }
        var rest = part(way(found), width());
        return rest.cut(0, rest.child(0).from(key, rank));
    }

    /** The part of the node before the key. */
    MapNode to(Object key, long rank) {
        int found = find(key, rank);
        if (height == 0) {
            return part(0, found < 0 ? -found - 1 : found);
        }
        int last = way(found);
        var rest = part(0, last + 1);
        return rest.cut(last, rest.child(last).to(key, rank));
    }

    /** This node, adjusted to be the root of a map. */
    MapNode root() {
        if (width() > WIDTH) {
            return new MapNode(height + 1, size, new long[] {ranks[0]}, new Object[] {keys[0]}, new Object[] {this})
                    .split(0);
        }
        var node = this;
        while (node.height > 0 && node.width() == 1) {
            node = node.child(0);
        }
        return node.width() == 0 ? EMPTY : node;
    }

    /** The position of a key, or -1 minus the position where it would be. Only keys of the same rank are read. */
    private int find(Object key, long rank) {
        int low = 0;
        int high = ranks.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Long.compare(ranks[middle], rank);
            if (order == 0) {
                order = PersistentMap.compare(keys[middle], key);
            }
            if (order < 0) {
                low = middle + 1;
            } else if (order > 0) {
                high = middle - 1;
            } else {
                return middle;
            }
        }
        return -low - 1;
    }

    /** The position of the child that would have the key. */
    private static int way(int found) {
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    private MapNode replaced(int place, Object item, int newSize) {
        var newItems = items.clone();
        newItems[place] = item;
        return new MapNode(height, newSize, ranks, keys, newItems);
    }

    private MapNode beginningAt(Object key, long rank) {
        var newRanks = ranks.clone();
        var newKeys = keys.clone();
        newRanks[0] = rank;
        newKeys[0] = key;
        return new MapNode(height, size, newRanks, newKeys, items);
    }

    private MapNode inserted(int place, long rank, Object key, Object item, int newSize) {
        var newRanks = new long[ranks.length + 1];
        System.arraycopy(ranks, 0, newRanks, 0, place);
        newRanks[place] = rank;
        System.arraycopy(ranks, place, newRanks, place + 1, ranks.length - place);
        return new MapNode(height, newSize, newRanks, inserted(keys, place, key), inserted(items, place, item));
    }

    private static Object[] inserted(Object[] from, int place, Object added) {
        var to = new Object[from.length + 1];
        System.arraycopy(from, 0, to, 0, place);
        to[place] = added;
        System.arraycopy(from, place, to, place + 1, from.length - place);
        return to;
    }

    private MapNode removed(int place, int newSize) {
        var newRanks = new long[ranks.length - 1];
        System.arraycopy(ranks, 0, newRanks, 0, place);
        System.arraycopy(ranks, place + 1, newRanks, place, newRanks.length - place);
        return new MapNode(height, newSize, newRanks, removed(keys, place), removed(items, place));
    }

    private static Object[] removed(Object[] from, int place) {
        var to = new Object[from.length - 1];
        System.arraycopy(from, 0, to, 0, place);
        System.arraycopy(from, place + 1, to, place, to.length - place);
        return to;
    }

    private MapNode part(int from, int to) {
        int newSize = height == 0 ? to - from : 0;
        for (int place = from; height > 0 && place < to; place++) {
            newSize += child(place).size;
        }
        return new MapNode(
                height,
                newSize,
                Arrays.copyOfRange(ranks, from, to),
                Arrays.copyOfRange(keys, from, to),
                Arrays.copyOfRange(items, from, to));
    }

    /** This node with a child replaced by what is left of it, if anything. */
    private MapNode cut(int place, MapNode left) {
        int newSize = size - child(place).size + left.size;
        return left.width() == 0 ? removed(place, newSize) : replaced(place, left, newSize);
    }

    /** This node with a wide child split in two. */
    private MapNode split(int place) {
        var wide = child(place);
        int half = wide.width() / 2;
        var right = wide.part(half, wide.width());
        return replaced(place, wide.part(0, half), size)
                .inserted(place + 1, right.ranks[0], right.keys[0], right, size);
    }

    /** This node with a narrow child and its neighbour merged, if the merged child still has room. */
    private MapNode joined(int place) {
        int first = place + 1 < width() ? place : place - 1;
        if (first < 0 || child(first).width() + child(first + 1).width() > WIDTH * 3 / 4) {
            return this;
        }
        var joined = child(first).followedBy(child(first + 1));
        return removed(first + 1, size).replaced(first, joined, size);
    }

    private MapNode followedBy(MapNode next) {
        int width = width() + next.width();
        var newRanks = Arrays.copyOf(ranks, width);
        var newKeys = Arrays.copyOf(keys, width);
        var newItems = Arrays.copyOf(items, width);
        System.arraycopy(next.ranks, 0, newRanks, width(), next.width());
        System.arraycopy(next.keys, 0, newKeys, width(), next.width());
        System.arraycopy(next.items, 0, newItems, width(), next.width());
        return new MapNode(height, size + next.size, newRanks, newKeys, newItems);
    }
}
