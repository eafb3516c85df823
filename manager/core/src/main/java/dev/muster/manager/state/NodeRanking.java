package dev.muster.manager.state;

import dev.muster.api.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The nodes in families, each family ordered by active tasks, then by id. Nodes of a family have the same state,
 * availability, role, platform and labels. Immutable.
 *
 * @param families the ids of the nodes of each family
 * @param familyOf the family of each node
 */
record NodeRanking(
        PersistentMap<Family, PersistentMap<Place, String>> families, PersistentMap<String, Family> familyOf) {
    static final NodeRanking EMPTY =
            new NodeRanking(PersistentMap.rankedBy(family -> family.traits().hashCode()), PersistentMap.ofTexts());

    private static final PersistentMap<Place, String> NO_NODES = PersistentMap.rankedBy(Place::rank);

    /** Ordered by hash first: the texts are long, and begin alike. */
    record Family(String traits) implements Comparable<Family> {
        static Family of(Node node) {
            var platform = node.getDescription().getPlatform();
            var traits = new StringBuilder(node.getStatus().getStateValue() + " "
                    + node.getSpec().getAvailabilityValue() + " " + node.getRoleValue());
            append(traits, Map.of(platform.getOs(), platform.getArchitecture()));
            append(traits, node.getSpec().getAnnotations().getLabelsMap());
            append(traits, node.getDescription().getEngineLabelsMap());
            return new Family(traits.toString());
        }

        /** Appends the pairs with their lengths, so that one label cannot be mistaken for two. */
        private static void append(StringBuilder traits, Map<String, String> pairs) {
            traits.append(';');
            new TreeMap<>(pairs)
                    .forEach((key, value) -> traits.append(key.length() + ":" + key + value.length() + ":" + value));
        }

        @Override
        public int compareTo(Family other) {
            int byHash = Integer.compare(traits.hashCode(), other.traits.hashCode());
            return byHash != 0 ? byHash : traits.compareTo(other.traits);
        }
    }

    /** Where a node stands in its family. */
    record Place(int tasks, String nodeId) implements Comparable<Place> {
        private long rank() {
            return ((long) tasks << Integer.SIZE) + (PersistentMap.rank(nodeId) >> Integer.SIZE);
        }

        @Override
        public int compareTo(Place other) {
            return tasks != other.tasks ? Integer.compare(tasks, other.tasks) : nodeId.compareTo(other.nodeId);
        }
    }

    List<Collection<String>> nodeIds() {
        var all = new ArrayList<Collection<String>>(families.size());
        families.values().forEach(family -> all.add(family.values()));
        return all;
    }

    /** The ranking after a node with this many active tasks was written, or deleted ({@code after} null). */
    NodeRanking with(String id, @Nullable Node after, int tasks) {
        var from = familyOf.get(id);
        var to = after == null ? null : Family.of(after);
        if (Objects.equals(from, to)) {
            return this;
        }
        var place = new Place(tasks, id);
        var changed = families;
        if (from != null) {
            var rest = members(from).minus(place);
            changed = rest.isEmpty() ? changed.minus(from) : changed.plus(from, rest);
        }
        return to == null
                ? new NodeRanking(changed, familyOf.minus(id))
                : new NodeRanking(changed.plus(to, members(to).plus(place, id)), familyOf.plus(id, to));
    }

    /** The ranking after the number of a node's active tasks has changed. */
    NodeRanking moved(String id, int before, int after) {
        var family = before == after ? null : familyOf.get(id);
        if (family == null) {
            return this;
        }
        var members = members(family).minus(new Place(before, id)).plus(new Place(after, id), id);
        return new NodeRanking(families.plus(family, members), familyOf);
    }

    private PersistentMap<Place, String> members(Family family) {
        return families.getOrDefault(family, NO_NODES);
    }
}
