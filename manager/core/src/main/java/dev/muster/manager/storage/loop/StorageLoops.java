package dev.muster.manager.storage.loop;

import dev.muster.manager.loop.ControlLoop;
import java.util.List;

/** The loops that look after the data in volumes. */
public final class StorageLoops {
    private StorageLoops() {}

    /** One of each, to register with a leader's term. */
    public static List<ControlLoop> loops() {
        return List.of(
                new RecordReconciler(),
                new PlaceReconciler(),
                new StorageScheduleReconciler(),
                new OperationReconciler(),
                new LeaseReconciler(),
                new FailoverReconciler());
    }
}
