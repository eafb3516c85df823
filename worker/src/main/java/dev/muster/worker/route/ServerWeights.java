package dev.muster.worker.route;

import dev.muster.net.plan.Balance;
import java.util.Map;
import java.util.TreeMap;

/**
 * The weights that give canaries their share. They are in one backend with the stable tasks, so a request that a canary
 * drops is tried on another task, and a promotion moves no sticky client of theirs. Pure.
 */
final class ServerWeights {
    /** HAProxy's limit. */
    private static final int MAX_WEIGHT = 256;

    /** Small weights even out after fewer requests, so the search ends at this relative error. */
    private static final double TOLERANCE = 0.01;

    private ServerWeights() {}

    /** By address. */
    static Map<String, Integer> of(Balance.Target target) {
        var canaries = target.canaries().tasks();
        double percent = target.canaries().percent();
        int stable = target.backends().size() - canaries.size();
        double canaryToStable = canaries.isEmpty() ? 1 : percent * stable / ((100 - percent) * canaries.size());
        double ratio = Math.min(MAX_WEIGHT, Math.max(canaryToStable, 1 / canaryToStable));
        int light = 1;
        // Ends at the latest when the product reaches 50, where rounding is within the tolerance.
        while (Math.abs(Math.rint(light * ratio) / (light * ratio) - 1) > TOLERANCE) {
            light++;
        }
        int heavy = (int) Math.rint(light * ratio);
        var weights = new TreeMap<String, Integer>();
        for (var task : target.backends()) {
            weights.put(task.toString(), canaries.contains(task) == (canaryToStable > 1) ? heavy : light);
        }
        return weights;
    }
}
