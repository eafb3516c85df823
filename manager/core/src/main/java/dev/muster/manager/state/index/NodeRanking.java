package dev.muster.manager.state.index;

import dev.muster.api.Node;
import dev.muster.manager.state.collection.PersistentMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes in families, each family ordered by active tasks, then by id. Nodes of a family have the same state,
 * availability, role, platform and labels, except for labels that {@linkplain NodeLabels#identifies identify} nodes.
 * Immutable.
 *
 * @param families the ids of the nodes of each family
 */
public record NodeRanking(
        PersistentMap<Family, PersistentMap<Place, String>> families,
        PersistentMap<String, Member> members,
        NodeLabels labels) {
    static final NodeRanking EMPTY = new NodeRanking(
            PersistentMap.rankedBy(family -> family.traits().hashCode()), PersistentMap.ofTexts(), NodeLabels.EMPTY);

    private static final PersistentMap<Place, String> NO_NODES = PersistentMap.rankedBy(Place::rank);

    /** What decides a node's family. */
    record Traits(String kind, SortedMap<String, String> labels) {
        static Traits of(Node node) {
            var platform = node.getDescription().getPlatform();
            var kind = new StringBuilder(node.getStatus().getStateValue() + " "
                    + node.getSpec().getAvailabilityValue() + " " + node.getRoleValue() + " ");
            Family.append(kind, platform.getOs(), platform.getArchitecture());
            return new Traits(kind.toString(), NodeLabels.of(node));
        }
    }

    record Member(Traits traits, Family family) {}

    /** Ordered by hash first: the texts are long, and begin alike. */
    record Family(String traits) implements Comparable<Family> {
        static Family of(Traits traits, NodeLabels labels) {
            var text = new StringBuilder(traits.kind());
            traits.labels().forEach((key, value) -> {
                if (!labels.identifies(key)) {
                    append(text, key, value);
                }
            });
            return new Family(text.toString());
        }

        /** Appends the pair with its lengths, so that one label cannot be mistaken for two. */
        private static void append(StringBuilder text, String key, String value) {
            text.append(key.length() + ":" + key + value.length() + ":" + value);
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

    /** The ids of the nodes of each family, those with fewer active tasks first. */
    public List<Collection<String>> nodeIds() {
        var all = new ArrayList<Collection<String>>(families.size());
        families.values().forEach(family -> all.add(family.values()));
        return all;
    }

    /** The ranking after a node with this many active tasks was written, or deleted ({@code after} null). */
    NodeRanking with(String id, @Nullable Node after, int tasks) {
        var member = members.get(id);
        var from = member == null ? null : member.traits();
        var to = after == null ? null : Traits.of(after);
        if (Objects.equals(from, to)) {
            return this;
        }
        Map<String, String> had = from == null ? Map.of() : from.labels();
        Map<String, String> has = to == null ? Map.of() : to.labels();
        var nextLabels = had.equals(has) ? labels : labels.with(id, had, has);
        var place = new Place(tasks, id);
        var others = new NodeRanking(
                member == null ? families : without(member.family(), place), members.minus(id), nextLabels);
        if (Stream.concat(had.keySet().stream(), has.keySet().stream())
                .anyMatch(key -> labels.identifies(key) != nextLabels.identifies(key))) {
            others = others.regrouped();
        }
        return to == null ? others : others.plus(place, to);
    }

    private PersistentMap<Family, PersistentMap<Place, String>> without(Family family, Place place) {
        var rest = nodes(family).minus(place);
        return rest.isEmpty() ? families.minus(family) : families.plus(family, rest);
    }

    private NodeRanking plus(Place place, Traits traits) {
        var family = Family.of(traits, labels);
        return new NodeRanking(
                families.plus(family, nodes(family).plus(place, place.nodeId())),
                members.plus(place.nodeId(), new Member(traits, family)),
                labels);
    }

    /** Puts all nodes into new families, after a label has begun or ceased to identify nodes. */
    private NodeRanking regrouped() {
        var next = new NodeRanking(EMPTY.families, EMPTY.members, labels);
        for (var family : families.values()) {
            for (var place : family.keySet()) {
                next = next.plus(
                        place,
                        Objects.requireNonNull(members.get(place.nodeId())).traits());
            }
        }
        return next;
    }

    /** The ranking after the number of a node's active tasks has changed. */
    public NodeRanking moved(String id, int before, int after) {
        var member = before == after ? null : members.get(id);
        if (member == null) {
            return this;
        }
        var nodes = nodes(member.family()).minus(new Place(before, id)).plus(new Place(after, id), id);
        return new NodeRanking(families.plus(member.family(), nodes), members, labels);
    }

    private PersistentMap<Place, String> nodes(Family family) {
        return families.getOrDefault(family, NO_NODES);
    }
}
