package dev.muster.manager.storage.loop;

import dev.muster.api.Kind;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.Collections;
import java.util.random.RandomGenerator;

/** Begins the backups, standby copies and prunings that are due. Missed times make one run. */
final class StorageScheduleReconciler implements ControlLoop {
    @Override
    public String name() {
        return "storage-schedule";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        boolean relevant = touched.touches(Kind.KIND_VOLUME)
                || touched.touches(Kind.KIND_OPERATION)
                || touched.touches(Kind.KIND_CLUSTER)
                || touched.ids(Kind.KIND_REPORTED_VOLUME).stream()
                        .map(VolumeRecords::nameIn)
                        .anyMatch(name -> VolumeRecords.anyNamed(state, name))
                || !Collections.disjoint(touched.roomierNodes(), touched.ids(Kind.KIND_NODE));
        return state.volumes().isEmpty() || !relevant
                ? Decision.NOTHING
                : new StorageSchedulePass(state, now, random, name()).decide();
    }
}
