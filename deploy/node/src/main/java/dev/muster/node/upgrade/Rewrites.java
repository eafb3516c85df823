package dev.muster.node.upgrade;

import com.google.protobuf.Message;
import dev.muster.api.ChangeSet;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.StoredObjects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Change sets that give stored objects another form, and leave their times as they are. Pure. */
final class Rewrites {
    private static final String ORIGIN = "upgrade";

    private Rewrites() {}

    /** One change set for each object that the conversion changes. */
    static <T extends Message> Stream<ChangeSet> of(Stream<T> objects, UnaryOperator<T> conversion) {
        return objects.flatMap(stored -> {
            var converted = conversion.apply(stored);
            var at = Timestamps.instant(StoredObjects.meta(stored).getUpdatedAt());
            return converted.equals(stored)
                    ? Stream.empty()
                    : Stream.of(
                            new ChangeSetBuilder(at, ORIGIN).update(converted).build());
        });
    }

    /**
     * The same for revisions. A revision never changes, so it is deleted and created again, which gives it a new
     * version. The managers tell by the versions which revisions one deploy has created, and which came after it. So
     * those of one deploy share a change set, and the later revisions of their services follow in their order.
     */
    static Stream<ChangeSet> ofRevisions(ClusterState state, UnaryOperator<ServiceRevision> conversion) {
        var deploys = state.revisions().values().stream()
                .collect(Collectors.groupingBy(one -> one.getMeta().getVersion(), TreeMap::new, Collectors.toList()));
        var rewritten = new HashMap<String, Long>();
        var changes = new ArrayList<ChangeSet>();
        for (var deploy : deploys.values()) {
            boolean due = deploy.stream()
                    .anyMatch(one -> !conversion.apply(one).equals(one)
                            || one.getRevision() > rewritten.getOrDefault(one.getServiceId(), Long.MAX_VALUE));
            if (due) {
                deploy.forEach(one -> rewritten.merge(one.getServiceId(), one.getRevision(), Math::min));
                changes.add(recreate(deploy, conversion));
            }
        }
        return changes.stream();
    }

    private static ChangeSet recreate(List<ServiceRevision> deploy, UnaryOperator<ServiceRevision> conversion) {
        var at = Timestamps.instant(deploy.getFirst().getMeta().getCreatedAt());
        var deleted = new ChangeSetBuilder(at, ORIGIN);
        var created = new ChangeSetBuilder(at, ORIGIN);
        for (var revision : deploy) {
            deleted.delete(revision);
            created.create(conversion.apply(revision));
        }
        return deleted.build().toBuilder()
                .addAllChanges(created.build().getChangesList())
                .build();
    }
}
