package dev.muster.manager.state.index;

import com.google.protobuf.Message;
import dev.muster.api.AuditEntry;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.manager.state.collection.Index;
import dev.muster.manager.state.collection.PersistentMap;
import dev.muster.manager.state.object.ObjectKey;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All indexes of one state. Immutable: {@link #with} gives those of the next state. */
public record StateIndexes(
        NodeIndex nodes,
        TaskIndex tasks,
        ReferenceIndex references,
        AddressIndex addresses,
        NodeRanking ranking,
        Selections selections,
        RouteIndex routes,
        VolumeIndex volumes,
        Index<Integer, AuditEntry> auditByGroup) {
    /** Automatic acts that may come every minute, and would soon displace the record of a rollback. */
    private static final Set<String> ROUTINE_ACTS = Set.of("RunJob", "SkipRun", "EndRun", "Autoscale");

    public static final StateIndexes EMPTY = new StateIndexes(
            NodeIndex.EMPTY,
            TaskIndex.EMPTY,
            ReferenceIndex.EMPTY,
            AddressIndex.EMPTY,
            NodeRanking.EMPTY,
            Selections.EMPTY,
            RouteIndex.EMPTY,
            VolumeIndex.EMPTY,
            Index.rankedBy(Integer::longValue));

    /** The indexes after an object was created ({@code before} null), changed, or deleted ({@code after} null). */
    public StateIndexes with(
            ObjectKey key,
            @Nullable Message before,
            @Nullable Message after,
            PersistentMap<String, ServiceRevision> revisions) {
        if (key.kind() == Kind.KIND_TASK) {
            return withTask(key.id(), (Task) before, (Task) after, revisions);
        }
        boolean node = key.kind() == Kind.KIND_NODE;
        return new StateIndexes(
                node ? nodes.with(key.id(), (Node) before, (Node) after) : nodes,
                tasks,
                references.with(key, before, after),
                addresses.with(before, after),
                node ? ranking.with(key.id(), (Node) after, tasks.load(key.id()).activeTasks()) : ranking,
                selections.with(key, before, after),
                routes.with(key, before, after),
                volumes.with(key, before, after),
                key.kind() == Kind.KIND_AUDIT
                        ? auditByGroup.with(key.id(), category(before), category(after), (AuditEntry) after)
                        : auditByGroup);
    }

    /** Most changes are those of tasks, which few indexes have. */
    private StateIndexes withTask(
            String id, @Nullable Task before, @Nullable Task after, PersistentMap<String, ServiceRevision> revisions) {
        var next = tasks.with(id, before, after, revisions);
        var from = before == null ? "" : before.getNodeId();
        var to = after == null ? "" : after.getNodeId();
        var newRanking = moved(from.equals(to) ? ranking : moved(ranking, from, next), to, next);
        return new StateIndexes(
                nodes,
                next,
                references,
                addresses.with(before, after),
                newRanking,
                selections,
                routes,
                volumes,
                auditByGroup);
    }

    private static @Nullable Integer category(@Nullable Message object) {
        return object instanceof AuditEntry entry ? Integer.valueOf(auditGroup(entry)) : null;
    }

    private NodeRanking moved(NodeRanking old, String nodeId, TaskIndex next) {
        return nodeId.isEmpty()
                ? old
                : old.moved(
                        nodeId,
                        tasks.load(nodeId).activeTasks(),
                        next.load(nodeId).activeTasks());
    }

    /** Audit entries displace only those of the same group. */
    public static int auditGroup(AuditEntry entry) {
        return entry.getCategory() == AuditEntry.Category.AUTOMATIC && ROUTINE_ACTS.contains(entry.getAction())
                ? -1
                : entry.getCategoryValue();
    }
}
