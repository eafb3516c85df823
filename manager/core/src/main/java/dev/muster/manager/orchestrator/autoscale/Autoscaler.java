package dev.muster.manager.orchestrator.autoscale;

import dev.muster.api.ChangeSet;
import dev.muster.api.Scaling;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.service.Replicas;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.node.usage.ServiceLoad;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Samples the load of autoscaled services during one term, and makes their steps. The samples are not replicated: a
 * new leader waits until it has its own. One thread.
 */
public final class Autoscaler {
    /** The default period of heartbeats. */
    public static final Duration PERIOD = Duration.ofSeconds(5);

    private final UsageStore usage;
    private final Map<String, List<ServiceLoad>> samples = new HashMap<>();

    public Autoscaler(UsageStore usage) {
        this.usage = usage;
    }

    /** Runs until the term closes. A step that is rejected is decided again in the next pass. */
    public void begin(LeaderTerm term, InstantSource clock) {
        term.repeat("autoscale", PERIOD, () -> {
            var steps = pass(term.states().current(), clock.instant());
            if (!steps.isEmpty()) {
                term.proposer().propose(steps);
            }
            return true;
        });
    }

    /** Call it once in each {@link #PERIOD}. */
    public List<ChangeSet> pass(ClusterState state, Instant now) {
        var services = state.services().values().stream()
                .filter(service -> AutoscaleSpec.LABEL.isIn(service.getSpec()))
                .filter(service -> !service.getPendingDelete() && !service.hasStopped())
                .toList();
        if (services.isEmpty()) {
            samples.clear();
            return List.of();
        }
        var loads = usage.loads(state, services, now);
        samples.keySet().retainAll(loads.keySet());
        var steps = new ArrayList<ChangeSet>();
        for (var service : services) {
            var recent = samples.computeIfAbsent(service.getId(), _ -> new ArrayList<>());
            recent.add(loads.get(service.getId()));
            if (recent.size() > AutoscaleRule.SAMPLES) {
                recent.removeFirst();
            }
            AutoscaleSpec.LABEL
                    .of(service.getSpec())
                    .flatMap(spec -> new AutoscaleRule(state, service, spec, recent).step(now))
                    .ifPresent(step -> steps.add(change(service, step, now)));
        }
        return steps;
    }

    /** Not a {@code SpecChange}: the update goes on, a rollback keeps its target, and clients' versions stay valid. */
    private static ChangeSet change(Service service, AutoscaleRule.Step step, Instant now) {
        var scaled = service.toBuilder()
                .setAutoscaled(Scaling.newBuilder()
                        .setAt(Timestamps.of(now))
                        .setBefore(Replicas.of(service.getSpec()))
                        .setAfter(step.replicas()));
        scaled.getSpecBuilder().getReplicatedBuilder().setReplicas(step.replicas());
        return new ChangeSetBuilder(now, "autoscale")
                .update(scaled.build())
                .automatic("Autoscale", service, step.reason())
                .build();
    }
}
