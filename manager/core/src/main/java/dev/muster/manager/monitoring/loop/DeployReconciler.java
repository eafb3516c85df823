package dev.muster.manager.monitoring.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.DeployRecord;
import dev.muster.api.Kind;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.monitoring.health.DeployResults;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.query.StackDeploys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Stores the result of each stack's newest deploy, and forgets the history of a stack that is gone. */
public final class DeployReconciler implements ControlLoop {
    @Override
    public String name() {
        return "deploys";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var stacks = new TreeSet<String>();
        (touched.everything() ? state.objects(Kind.KIND_DEPLOY).keySet() : touched.ids(Kind.KIND_DEPLOY))
                .forEach(id -> stacks.add(StackDeploys.stackOf(id)));

        touched.services()
                .forEach(id -> state.service(id).map(StackDeploys::stackOf).ifPresent(stacks::add));
        var changeSets = new ArrayList<ChangeSet>();
        var wakeups = new HashMap<String, Instant>();
        for (var stack : stacks) {
            var deploys = StackDeploys.of(state, stack);
            if (isRemoved(state, deploys)) {
                var changes = new ChangeSetBuilder(now, name());
                deploys.forEach(changes::delete);
                changeSets.add(changes.build());
                continue;
            }
            deploys.stream().findFirst().ifPresent(deploy -> {
                boolean isNew =
                        touched.everything() || touched.ids(Kind.KIND_DEPLOY).contains(deploy.getId());
                var judged = DeployResults.of(
                        state, deploy, now, id -> isNew || touched.services().contains(id));
                // The record is large, so the success of a single service is not stored.
                if (judged.deploy().getResult() != deploy.getResult()
                        || !judged.deploy().getDetail().equals(deploy.getDetail())) {
                    changeSets.add(new ChangeSetBuilder(now, name())
                            .update(judged.deploy())
                            .build());
                }
                wakeups.putAll(judged.wakeups());
            });
        }
        return new Decision(changeSets, Optional.empty(), wakeups);
    }

    /** Docker's client removes a stack service by service. */
    private static boolean isRemoved(ClusterState state, List<DeployRecord> deploys) {
        var parts = deploys.stream()
                .flatMap(deploy -> deploy.getServicesList().stream())
                .toList();
        return !parts.isEmpty()
                && deploys.getFirst().getServicesCount() > 0
                && parts.stream()
                        .allMatch(part -> state.serviceNamed(part.getName()).isEmpty());
    }
}
