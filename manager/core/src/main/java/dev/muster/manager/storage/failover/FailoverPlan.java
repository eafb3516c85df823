package dev.muster.manager.storage.failover;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Whether and when one slot of a service would go on without its node.
 *
 * @param home the id of the node with its data, or with its task
 * @param standbyNode the id of the node where it would run next; empty if there is none
 * @param volumes those that would get their standby copies; none on shared storage
 * @param writers the tasks that have to be frozen first
 * @param dataAt the time of the oldest standby copy
 * @param obstacle a clause: why it does not fail over, or would not if its host were lost now
 * @param tooOld whether the obstacle is the age of the copies
 * @param beginsAt present if the home is down and the failover has not begun; it needs no obstacle then
 * @param underWay whether it has begun, and has not switched yet; an obstacle then says why it is slow
 */
public record FailoverPlan(
        Service service,
        long slot,
        String home,
        String standbyNode,
        List<Volume> volumes,
        List<Task> writers,
        Optional<Instant> dataAt,
        Duration maxLoss,
        Optional<String> obstacle,
        boolean tooOld,
        Optional<Instant> beginsAt,
        boolean underWay) {
    public boolean isDue(Instant now) {
        return obstacle.isEmpty() && beginsAt.filter(at -> !at.isAfter(now)).isPresent();
    }
}
