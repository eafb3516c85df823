package dev.muster.manager.orchestrator;

import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.orchestrator.enforcer.BoundTaskReconciler;
import dev.muster.manager.orchestrator.enforcer.FenceReconciler;
import dev.muster.manager.orchestrator.enforcer.LostNodeReconciler;
import dev.muster.manager.orchestrator.enforcer.MoveReconciler;
import dev.muster.manager.orchestrator.global.GlobalReconciler;
import dev.muster.manager.orchestrator.hook.PreStartReconciler;
import dev.muster.manager.orchestrator.job.GlobalJobReconciler;
import dev.muster.manager.orchestrator.job.ReplicatedJobReconciler;
import dev.muster.manager.orchestrator.job.ScheduleReconciler;
import dev.muster.manager.orchestrator.reaper.HistoryReconciler;
import dev.muster.manager.orchestrator.reaper.RemovalReconciler;
import dev.muster.manager.orchestrator.reaper.VersionReconciler;
import dev.muster.manager.orchestrator.replicated.ReplicatedReconciler;
import dev.muster.manager.orchestrator.restart.RestartReconciler;
import dev.muster.manager.orchestrator.restart.StartReconciler;
import dev.muster.manager.orchestrator.update.UpdateReconciler;
import java.util.List;

/** The loops that create and retire tasks. */
public final class Orchestrators {
    private Orchestrators() {}

    /** One of each, to register with a leader's term. */
    public static List<ControlLoop> loops() {
        return List.of(
                new ReplicatedReconciler(),
                new GlobalReconciler(),
                new ScheduleReconciler(),
                new PreStartReconciler(),
                new ReplicatedJobReconciler(),
                new GlobalJobReconciler(),
                new LimitedLoop(new UpdateReconciler()),
                new RestartReconciler(),
                new LimitedLoop(new StartReconciler()),
                new LimitedLoop(new MoveReconciler()),
                new BoundTaskReconciler(),
                new LostNodeReconciler(),
                new FenceReconciler(),
                new HistoryReconciler(),
                new RemovalReconciler(),
                new VersionReconciler());
    }
}
