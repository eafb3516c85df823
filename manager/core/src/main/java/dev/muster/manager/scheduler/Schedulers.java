package dev.muster.manager.scheduler;

import dev.muster.manager.loop.ControlLoop;
import java.util.List;

/** The loops that pick nodes. */
public final class Schedulers {
    private Schedulers() {}

    /** The loops to register with a leader's term. */
    public static List<ControlLoop> loops() {
        return List.of(new SchedulerReconciler(), new RebalanceReconciler());
    }
}
