package dev.muster.manager.state;

import static dev.muster.manager.state.Objects.changes;
import static dev.muster.manager.state.Objects.cluster;
import static dev.muster.manager.state.Objects.config;
import static dev.muster.manager.state.Objects.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AuditEntry;
import dev.muster.api.Service;
import org.junit.jupiter.api.Test;

class AuditRingTest {
    private ClusterState state = ClusterState.EMPTY;

    private Verdict apply(ChangeSetBuilder changes) {
        var applied = ClusterReducer.apply(state, entry(0, 1, changes.build()), 1);
        state = applied.state();
        return applied.verdicts().getFirst();
    }

    private static String rule(Verdict verdict) {
        return ((Verdict.Rejected) verdict).reasons().getFirst().message();
    }

    @Test
    void keepsWhatWasDoneLatelyWithTheChangeItself() {
        apply(changes().create(cluster("c")));
        for (int i = 0; i <= ChangeSetCheck.AUDIT_ENTRIES; i++) {
            apply(changes().audit(AuditEntry.newBuilder().setAction("a" + i).build()));
        }
        assertThat(state.audit()).hasSize(ChangeSetCheck.AUDIT_ENTRIES);
        assertThat(state.audit().values().iterator().next().getAction()).isEqualTo("a1");
        assertThat(state.audit().lastKey()).isEqualTo("00000000000000005002");

        var entry = state.audit().get(state.audit().lastKey());
        assertThat(rule(apply(changes().delete(entry)))).contains("an audit entry cannot be deleted");
        assertThat(rule(apply(changes().update(entry)))).contains("an audit entry never changes");
        assertThat(rule(apply(
                        changes().create(AuditEntry.newBuilder().setId("0").build()))))
                .contains("an audit entry is written only with its change");
    }

    @Test
    void aLogOfTheFirstLevelIsReplayedWithoutItsEntries() {
        apply(changes().create(cluster("c").toBuilder().setFeatureLevel(1).build()));
        apply(changes().create(config("c1", "one")).audit(AuditEntry.getDefaultInstance()));
        assertThat(state.configs()).hasSize(1);
        assertThat(state.audit()).isEmpty();
    }

    @Test
    void aLogThatWasWrittenAtALevelBetweenTwoReleasesKeepsItsEntries() {
        apply(changes().create(cluster("c").toBuilder().setFeatureLevel(2).build()));
        apply(changes().create(config("c1", "one")).audit(AuditEntry.getDefaultInstance()));
        assertThat(state.audit()).hasSize(1);
    }

    @Test
    void scheduledRunsDoNotDisplaceARollback() {
        apply(changes().create(cluster("c")));
        apply(changes().automatic("RollbackService", Service.getDefaultInstance(), "errors"));
        for (int i = 0; i <= ChangeSetCheck.OTHER_AUDIT_ENTRIES; i++) {
            apply(changes().automatic("RunJob", Service.getDefaultInstance(), "due"));
        }
        assertThat(state.audit().values().stream().map(AuditEntry::getAction))
                .hasSize(1 + ChangeSetCheck.OTHER_AUDIT_ENTRIES)
                .startsWith("RollbackService");
    }

    @Test
    void refusalsDisplaceOnlyRefusals() {
        apply(changes().create(cluster("c")));
        for (int i = 0; i < ChangeSetCheck.AUDIT_ENTRIES; i++) {
            apply(changes().audit(AuditEntry.newBuilder().setAction("a" + i).build()));
        }
        var actions = state.audit();
        for (int i = 0; i <= ChangeSetCheck.OTHER_AUDIT_ENTRIES; i++) {
            apply(changes()
                    .audit(AuditEntry.newBuilder()
                            .setAction("r" + i)
                            .setCategory(AuditEntry.Category.FAILURE)
                            .build()));
        }
        assertThat(state.audit().keySet().containsAll(actions.keySet())).isTrue();
        assertThat(state.audit().values().stream().skip(actions.size()).map(AuditEntry::getAction))
                .hasSize(ChangeSetCheck.OTHER_AUDIT_ENTRIES)
                .startsWith("r1");
    }
}
