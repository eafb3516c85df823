package dev.muster.manager.control.backup;

import dev.muster.api.BackupTarget;
import dev.muster.api.SavedState;
import dev.muster.api.volume.StorageFailures;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Gives a manager the state to save, and records for the dashboard how that went. Any thread; throws {@link ControlFailure}. */
public record StateRecords(Transactions transactions) {
    /** The state as a majority confirms it. */
    public ClusterState read() {
        return transactions.read();
    }

    /** Records a manager's own copies, and drops the records of former managers. */
    public void saved(String nodeId, SavedState saved) {
        transactions.commit("SaveState", (state, changes) -> {
            var all = new TreeMap<>(Lookup.cluster(state).getSavedStatesMap());
            all.keySet().retainAll(state.managers().keySet());
            var next = saved.toBuilder();
            if (saved.hasFailure()) {
                var earlier = all.getOrDefault(nodeId, SavedState.getDefaultInstance());
                next.setFailure(StorageFailures.after(earlier.getFailure(), saved.getFailure()));
            }
            all.put(nodeId, next.build());
            return changes.update(Lookup.cluster(state).toBuilder()
                    .clearSavedStates()
                    .putAllSavedStates(all)
                    .build());
        });
    }

    /** Records an attempt to send the state, unless the target was set anew meanwhile. */
    public void sent(BackupTarget to, UnaryOperator<BackupTarget.Builder> outcome) {
        transactions.commit("SendState", (state, changes) -> {
            var cluster = Lookup.cluster(state);
            return cluster.getBackupTarget().getSetAt().equals(to.getSetAt())
                    ? changes.update(cluster.toBuilder()
                            .setBackupTarget(outcome.apply(cluster.getBackupTarget().toBuilder()))
                            .build())
                    : changes;
        });
    }
}
