package dev.muster.manager.allocator;

import dev.muster.manager.loop.ControlLoop;
import java.util.List;

/** The loop that allocates addresses and ports. */
public final class Allocators {
    private Allocators() {}

    /** The loops to register with a leader's term. */
    public static List<ControlLoop> loops() {
        return List.of(new AllocatorReconciler());
    }
}
