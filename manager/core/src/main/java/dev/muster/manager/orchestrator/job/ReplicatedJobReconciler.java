package dev.muster.manager.orchestrator.job;

import dev.muster.api.ChangeSet;
import dev.muster.api.Service;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.PassLimit;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Brings as many tasks of a job to completion as it asks for, never more at a time than it allows. Slots count from 0;
 * a slot whose task failed for good is not tried again, so the job then ends with fewer completions. A new task waits
 * for a task that is still stopping, even one of an earlier iteration, so that the two do not run at the same time.
 */
public final class ReplicatedJobReconciler implements ControlLoop {
    /** Changes in one change set. */
    private static final int CHUNK = 500;

    @Override
    public String name() {
        return "replicated-job";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        var limit = new PassLimit(state, now);
        for (var service : Mode.touched(state, touched, Mode.REPLICATED_JOB)) {
            var slots = SlotTasks.all(state, service);
            if (!JobRuns.isIdle(service) && !service.hasStopped()) {
                create(service, slots, limit, now, random, changeSets);
            }
            changeSets.addAll(EarlierRuns.retire(state, service, limit, now, name()));
        }
        return limit.decided(Decision.propose(changeSets));
    }

    private void create(
            Service service,
            List<SlotTasks> slots,
            PassLimit limit,
            Instant now,
            RandomGenerator random,
            List<ChangeSet> changeSets) {
        long active = 0;
        Set<Long> taken = new HashSet<>();
        var leaving = new TreeMap<Long, SlotTasks>();
        for (var slot : slots) {
            var present = SlotTasks.of(slot.slot(), JobSlot.ofIteration(service, slot.tasks()));
            var progress = JobSlot.of(service, present);
            if (progress != JobSlot.OPEN) {
                taken.add(slot.slot().number());
            } else if (slot.furthest().isPresent()) {
                leaving.put(slot.slot().number(), slot);
            }
            // Also in a complete slot: a lost node may report the completion while the replacement runs.
            if (present.tasks().stream().anyMatch(JobSlot::isActive)) {
                active++;
            }
        }
        var mode = service.getSpec().getReplicatedJob();
        long missing = Math.min(Replicas.totalCompletions(mode) - taken.size(), Replicas.maxConcurrent(mode) - active);
        int creations = missing <= 0 ? 0 : limit.creations(missing);
        var changes = new ChangeSetBuilder(now, name()).require(service);
        for (long number = 0; creations > 0; number++) {
            if (!taken.contains(number)) {
                changes.create(NewTasks.inSlot(service, next(leaving, number), random, now)
                        .setSlot(number)
                        .build());
                creations--;
            }
            if (changes.size() == CHUNK) {
                changeSets.add(changes.build());
                changes = new ChangeSetBuilder(now, name()).require(service);
            }
        }
        changeSets.add(changes.build());
    }

    /** The slot whose stopping task a new task waits for: its own slot, or else a slot that is not used again. */
    private static Optional<SlotTasks> next(NavigableMap<Long, SlotTasks> leaving, long number) {
        var own = leaving.remove(number);
        return own != null || leaving.isEmpty()
                ? Optional.ofNullable(own)
                : Optional.of(leaving.pollLastEntry().getValue());
    }
}
