package dev.muster.manager.state.index;

import com.google.protobuf.Message;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Volume;
import dev.muster.manager.state.collection.Index;
import dev.muster.manager.state.collection.PersistentMap;
import dev.muster.manager.state.object.ObjectKey;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The indexes of the records of volumes, and of what nodes report of them. Immutable. */
public final class VolumeIndex {
    static final VolumeIndex EMPTY = new VolumeIndex(
            new Records(PersistentMap.ofTexts(), Index.ofTexts(), Index.ofTexts(), Index.ofTexts()),
            new Reports(Index.ofTexts(), Index.ofTexts(), Index.ofTexts(), Index.ofTexts(), PersistentMap.ofTexts()));

    private record Records(
            PersistentMap<String, Volume> explicit,
            Index<String, Volume> byHome,
            Index<String, Volume> bySlot,
            Index<String, Volume> byPolicy) {}

    /** @param duplicated the keys of {@code byData} that have several nodes */
    private record Reports(
            Index<String, ReportedVolume> byNode,
            Index<String, ReportedVolume> byName,
            Index<String, ReportedVolume> withContent,
            Index<String, ReportedVolume> byData,
            PersistentMap<String, String> duplicated) {}

    private final Records records;
    private final Reports reports;

    private VolumeIndex(Records records, Reports reports) {
        this.records = records;
        this.reports = reports;
    }

    /** The records that have had a policy or an operation, by id. Only these can have copies. */
    public SortedMap<String, Volume> explicit() {
        return records.explicit();
    }

    /** The records with this home, by id. */
    public SortedMap<String, Volume> homedOn(String nodeId) {
        return records.byHome().at(nodeId);
    }

    /** The records whose policies come from the service, by id. */
    public SortedMap<String, Volume> withPolicyOf(String serviceId) {
        return records.byPolicy().at(serviceId);
    }

    public Optional<Volume> owned(String name, String owner) {
        for (var volume : ofSlot(name, slot(owner)).values()) {
            if (volume.getOwnersList().contains(owner)) {
                return Optional.of(volume);
            }
        }
        return Optional.empty();
    }

    /** The records of that name which have an owner with this slot, of any service. */
    public SortedMap<String, Volume> ofSlot(String name, String slot) {
        return records.bySlot().at(name + "/" + slot);
    }

    private static String slot(String owner) {
        return owner.substring(owner.lastIndexOf('.') + 1);
    }

    /** What the node has, by name. */
    public SortedMap<String, ReportedVolume> reportedBy(String nodeId) {
        return reports.byNode().at(nodeId);
    }

    /** What nodes have under the name, by node. */
    public SortedMap<String, ReportedVolume> reportedAs(String name) {
        return reports.byName().at(name);
    }

    /** What the node has under the name. Its content is ABSENT if the node has reported nothing. */
    public ReportedVolume reported(String name, String nodeId) {
        return reportedAs(name).getOrDefault(nodeId, ReportedVolume.getDefaultInstance());
    }

    /** The ids of the nodes that have reported something, removed ones too. */
    public Set<String> reporters() {
        return reports.byNode().entries().keySet();
    }

    /** The volumes with this name and id, by node. */
    public SortedMap<String, ReportedVolume> reportedAs(String name, String dataId) {
        return reports.byData().at(name + "/" + dataId);
    }

    /** The volumes whose name and id another node has too. */
    public Stream<ReportedVolume> duplicated() {
        return reports.duplicated().keySet().stream().flatMap(key -> reports.byData().at(key).values().stream());
    }

    public Set<String> nodesWithContent(String name) {
        return reports.withContent().at(name).keySet();
    }

    VolumeIndex with(ObjectKey key, @Nullable Message before, @Nullable Message after) {
        return switch (key.kind()) {
            case KIND_VOLUME -> new VolumeIndex(withRecord(key.id(), (Volume) before, (Volume) after), reports);
            case KIND_REPORTED_VOLUME ->
                new VolumeIndex(records, withReport((ReportedVolume) before, (ReportedVolume) after));
            default -> this;
        };
    }

    private Records withRecord(String id, @Nullable Volume before, @Nullable Volume after) {
        return new Records(
                after == null || after.getImplicit()
                        ? records.explicit().minus(id)
                        : records.explicit().plus(id, after),
                records.byHome()
                        .with(
                                id,
                                before == null ? null : before.getHome(),
                                after == null ? null : after.getHome(),
                                after),
                records.bySlot().withAll(id, slots(before), slots(after), after),
                records.byPolicy().with(id, policyService(before), policyService(after), after));
    }

    private static @Nullable String policyService(@Nullable Volume volume) {
        return volume == null || !volume.hasPolicy() ? null : volume.getPolicy().getServiceId();
    }

    private static Set<String> slots(@Nullable Volume volume) {
        return volume == null
                ? Set.of()
                : volume.getOwnersList().stream()
                        .map(owner -> volume.getName() + "/" + slot(owner))
                        .collect(Collectors.toSet());
    }

    private Reports withReport(@Nullable ReportedVolume before, @Nullable ReportedVolume after) {
        var named = Objects.requireNonNull(after == null ? before : after);
        var name = named.getName();
        var nodeId = named.getNodeId();
        boolean content = after != null
                && after.getContent() != ReportedVolume.Content.ABSENT
                && after.getContent() != ReportedVolume.Content.EMPTY;
        var byData = reports.byData().with(nodeId, dataKey(before), dataKey(after), after);
        var duplicated = reports.duplicated();
        for (var key : Stream.concat(Stream.ofNullable(dataKey(before)), Stream.ofNullable(dataKey(after)))
                .toList()) {
            duplicated = byData.at(key).size() > 1 ? duplicated.plus(key, key) : duplicated.minus(key);
        }
        return new Reports(
                reports.byNode().with(name, nodeId, after == null ? null : nodeId, after),
                reports.byName().with(nodeId, name, after == null ? null : name, after),
                reports.withContent().with(nodeId, name, content ? name : null, after),
                byData,
                duplicated);
    }

    private static @Nullable String dataKey(@Nullable ReportedVolume volume) {
        return volume == null || !volume.hasVersion()
                ? null
                : volume.getName() + "/" + volume.getVersion().getId();
    }
}
