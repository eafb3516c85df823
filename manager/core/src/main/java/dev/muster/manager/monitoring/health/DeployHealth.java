package dev.muster.manager.monitoring.health;

import dev.muster.api.DeployRecord;
import dev.muster.api.DeployRecord.Result;
import dev.muster.api.FollowedStack;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Releases that have not arrived, although their services may be healthy: rollbacks, and stacks that cannot follow. Pure. */
public final class DeployHealth {
    private DeployHealth() {}

    /** The last deploy that was rolled back, unless a later one has succeeded or it was dismissed. */
    public static Optional<DeployRecord> openRollback(ClusterState state, String stack) {
        return StackDeploys.of(state, stack).stream()
                .filter(one -> one.getResult() == Result.SUCCEEDED || one.getResult() == Result.ROLLED_BACK)
                .findFirst()
                .filter(one -> one.getResult() == Result.ROLLED_BACK && !one.getDismissed());
    }

    static Optional<HealthProblem> deploy(ClusterState state, String stack, Instant now) {
        return openRollback(state, stack).map(deploy -> {
            var at = deploy.getMeta().getCreatedAt();
            var keeping = withRejectedImage(state, deploy);
            return Problems.of(
                            Topic.DEPLOY,
                            stack,
                            Mark.WARN,
                            deploy.getMeta().getUpdatedAt(),
                            stack,
                            "has a deploy that was rolled back")
                    .setWhy("Deploy " + deploy.getNumber() + " of " + new Age(Timestamps.instant(at), now).plainMinute()
                            + ": " + deploy.getDetail() + "."
                            + (keeping.isEmpty()
                                    ? ""
                                    : " " + Words.few(keeping) + (keeping.size() == 1 ? " still has" : " still have")
                                            + " the rejected image."))
                    .setFix("Deploy a fix, or roll back the whole deploy: muster stack rollback " + stack
                            + ". To accept it: muster status --dismiss " + stack)
                    .setAttempt(Long.toString(deploy.getNumber()))
                    .build();
        });
    }

    /** The services of the deploy that run an image which another one has given up. */
    private static List<String> withRejectedImage(ClusterState state, DeployRecord deploy) {
        var rejected = new HashSet<String>();
        for (var part : deploy.getServicesList()) {
            state.service(part.getId())
                    .filter(service -> part.getResult() == Result.ROLLED_BACK
                            && !StackDeploys.image(service.getSpec()).equals(part.getImage()))
                    .ifPresent(_ -> rejected.add(part.getImage()));
        }
        return deploy.getServicesList().stream()
                .flatMap(part -> state.service(part.getId()).stream())
                .filter(service ->
                        !service.getPendingDelete() && rejected.contains(StackDeploys.image(service.getSpec())))
                .map(service -> service.getSpec().getAnnotations().getName())
                .toList();
    }

    /** The rollback of an update that was not part of a deploy. */
    static Optional<HealthProblem> update(ClusterState state, Service service) {
        var name = service.getSpec().getAnnotations().getName();
        var open = Rejections.open(service);
        if (open.isEmpty() || service.getPendingDelete()) {
            return Optional.empty();
        }
        var rejected = open.get();
        boolean ofDeploy = StackDeploys.of(state, StackDeploys.stackOf(service)).stream()
                .filter(deploy -> deploy.getResult() != Result.SUCCEEDED)
                .flatMap(deploy -> deploy.getServicesList().stream())
                .anyMatch(part -> part.getId().equals(service.getId())
                        && part.getResult() == Result.ROLLED_BACK
                        && part.getRevision() == rejected.getRevision());
        if (ofDeploy) {
            return Optional.empty();
        }
        return Optional.of(Problems.of(
                        Topic.UPDATE,
                        service.getId(),
                        Mark.WARN,
                        rejected.getAt(),
                        name,
                        "has an update that was rolled back")
                .setWhy("Revision " + rejected.getRevision() + " has failed: " + rejected.getCause() + ".")
                .setFix("Update it with a fix, or accept it: muster status --dismiss " + name)
                .setAttempt(Long.toString(rejected.getRevision()))
                .build());
    }

    static Optional<HealthProblem> following(ClusterState state, String name) {
        return FollowedStacks.named(state, name)
                .filter(FollowedStack::hasFailure)
                .map(stack -> Problems.of(
                                Topic.STACK,
                                name,
                                Mark.WARN,
                                stack.getMeta().getUpdatedAt(),
                                name,
                                "cannot follow its repository")
                        .setWhy(Words.sentence(stack.getFailure().getError()))
                        .setFix("See the details: muster stack ls")
                        .build());
    }
}
