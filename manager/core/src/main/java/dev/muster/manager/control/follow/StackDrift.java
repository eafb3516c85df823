package dev.muster.manager.control.follow;

import dev.muster.api.DeployedCommit;
import dev.muster.api.FollowedStack;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.image.ImageBuilds;
import dev.muster.api.label.FollowSpec;
import dev.muster.manager.control.request.SpecHashes;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Finds how the services of a followed stack, or a later commit, differ from what was deployed. Pure. */
public final class StackDrift {
    private StackDrift() {}

    /** Such as {@code shop_web changed}, in the order of the names. */
    public static List<String> of(ClusterState state, FollowedStack stack) {
        var hashes = stack.getDeployed().getSpecHashesMap();
        var drift = new TreeMap<String, String>();
        hashes.keySet().forEach(name -> drift.put(name, "removed"));
        for (var service : state.services().values()) {
            var annotations = service.getSpec().getAnnotations();
            if (!service.getPendingDelete() && StackCheck.in(stack.getId(), annotations)) {
                var name = annotations.getName();
                drift.put(
                        name,
                        hashes.containsKey(name)
                                ? of(state, stack.getId(), service, hashes.get(name))
                                : "not in the commit");
            }
        }
        return drift.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .toList();
    }

    private static String of(ClusterState state, String stack, Service service, String deployed) {
        if (service.hasStopped()) {
            return "stopped";
        }
        boolean same = SpecHashes.of(state, stack, service.getSpec()).equals(deployed);
        return switch (service.getUpdateStatus().getState()) {
            case PAUSED -> "update paused";
            case ROLLBACK_PAUSED -> "rollback paused";
            case ROLLBACK_STARTED, ROLLBACK_COMPLETED -> same ? "" : "rolled back";
            case UNKNOWN, UPDATING, COMPLETED, UNRECOGNIZED -> same ? "" : "changed";
        };
    }

    /** What later states and commits are compared with. */
    static DeployedCommit.Builder baseline(ClusterState state, ChangeSetBuilder deploy, StackSpec stack) {
        var written = new HashMap<String, Service>();
        for (var change : deploy.build().getChangesList()) {
            var service = change.getObject().getService();
            written.put(service.getSpec().getAnnotations().getName(), service);
        }
        var deployed = DeployedCommit.newBuilder().setStackHash(SpecHashes.ofAll(stack));
        for (var spec : stack.getServicesList()) {
            var name = spec.getAnnotations().getName();
            Optional.ofNullable(written.get(name))
                    .or(() -> state.serviceNamed(name))
                    .map(Service::getSpec)
                    .ifPresent(
                            stored -> deployed.putSpecHashes(name, SpecHashes.of(state, stack.getNamespace(), stored))
                                    .putDigests(name, digest(stored)));
        }
        return deployed;
    }

    static boolean sameStack(DeployedCommit deployed, StackSpec stack) {
        return deployed.getStackHash().equals(SpecHashes.ofAll(stack));
    }

    /** Whether the spec has a digest that neither the last deploy nor the service knows. */
    static boolean hasNewImage(ClusterState state, DeployedCommit deployed, ServiceSpec resolved) {
        var name = resolved.getAnnotations().getName();
        var digest = digest(resolved);
        return !digest.isEmpty()
                && !digest.equals(deployed.getDigestsOrDefault(name, ""))
                && state.serviceNamed(name)
                        .filter(service -> digest.equals(digest(service.getSpec()))
                                || service.getFollow().getRolledBackList().contains(digest))
                        .isEmpty();
    }

    private static String digest(ServiceSpec spec) {
        return FollowSpec.digest(spec).or(() -> ImageBuilds.id(spec)).orElse("");
    }
}
