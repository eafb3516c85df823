package dev.muster.manager.state.object;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import dev.muster.api.Kind;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.collection.PersistentMap;

/** Names one stored object. Ordered by kind, then id. */
public record ObjectKey(Kind kind, String id) implements Comparable<ObjectKey> {
    /** One more than the highest number of a kind. */
    public static final int KINDS = 1
            + Kind.getDescriptor().getValues().stream()
                    .mapToInt(EnumValueDescriptor::getNumber)
                    .max()
                    .orElseThrow();

    private static final int KIND_SHIFT = Long.SIZE - Byte.SIZE;

    public ObjectKey {
        if (kind == Kind.KIND_UNSPECIFIED || kind == Kind.UNRECOGNIZED) {
            throw new IllegalArgumentException("no such kind of object: " + kind);
        }
        if (id.isEmpty()) {
            throw new IllegalArgumentException("an object of kind " + kind + " without id");
        }
    }

    public static ObjectKey service(String id) {
        return new ObjectKey(Kind.KIND_SERVICE, id);
    }

    public static ObjectKey revision(String id) {
        return new ObjectKey(Kind.KIND_REVISION, id);
    }

    public static ObjectKey task(String id) {
        return new ObjectKey(Kind.KIND_TASK, id);
    }

    public static ObjectKey node(String id) {
        return new ObjectKey(Kind.KIND_NODE, id);
    }

    public static ObjectKey network(String id) {
        return new ObjectKey(Kind.KIND_NETWORK, id);
    }

    public static ObjectKey secret(String id) {
        return new ObjectKey(Kind.KIND_SECRET, id);
    }

    public static ObjectKey config(String id) {
        return new ObjectKey(Kind.KIND_CONFIG, id);
    }

    public static ObjectKey registry(String name) {
        return new ObjectKey(Kind.KIND_REGISTRY, name);
    }

    public static ObjectKey cluster(String id) {
        return new ObjectKey(Kind.KIND_CLUSTER, id);
    }

    public long rank() {
        return rank(kind, id);
    }

    /** Orders by kind, then by text, as far as one number can express it: see {@link PersistentMap#rankedBy}. */
    public static long rank(Kind kind, String text) {
        return (long) kind.getNumber() << KIND_SHIFT | (PersistentMap.rank(text) ^ Long.MIN_VALUE) >>> Byte.SIZE;
    }

    @Override
    public int compareTo(ObjectKey other) {
        int byKind = Integer.compare(kind.getNumber(), other.kind.getNumber());
        return byKind != 0 ? byKind : id.compareTo(other.id);
    }

    /** The kind as users read it, and the id: {@code service abc}. */
    @Override
    public String toString() {
        return word(kind) + " " + id;
    }

    /** The kind as users read it. */
    public static String word(Kind kind) {
        return LetterCase.word(kind, "KIND_");
    }
}
