package dev.muster.manager.notify;

import dev.muster.api.Cluster;
import dev.muster.api.Node;
import dev.muster.api.Route;
import dev.muster.api.SavedState;
import dev.muster.api.StorageFailure;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.manager.notify.Finding.Ended;
import dev.muster.manager.notify.Finding.Failed;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.route.RouteStatuses;
import dev.muster.manager.route.VirtualHosts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.FollowedStacks;
import dev.muster.manager.state.ImageHealth;
import dev.muster.manager.storage.VolumePolicies;
import java.time.Instant;

/** The findings about nodes, backups, certificates, shared images and followed stacks. Pure. */
record ClusterFindings(ClusterState state, Instant now) {
    static Finding node(Node node) {
        var status = node.getStatus();
        var hostname = node.getDescription().getHostname();
        return switch (status.getState()) {
            case NODE_DOWN ->
                new Failed(
                        "Node " + (hostname.isEmpty() ? node.getId() : hostname),
                        status.getMessage().isEmpty() ? "is down" : "is down: " + status.getMessage());
            case NODE_READY -> new Ended("is ready again");
            case NODE_UNKNOWN, NODE_DISCONNECTED, UNRECOGNIZED -> Finding.UNDECIDED;
        };
    }

    private Cluster cluster() {
        return state.cluster().orElseThrow();
    }

    Finding savedState(String nodeId) {
        var saved = cluster().getSavedStatesOrDefault(nodeId, SavedState.getDefaultInstance());
        return state.managers().containsKey(nodeId)
                ? Finding.of(
                        "Node " + saved.getManager(),
                        "could not save the cluster's state",
                        saved.getFailure().getMessage(),
                        "has saved the cluster's state")
                : new Ended("is no longer a manager");
    }

    Finding sentState() {
        var target = cluster().getBackupTarget();
        return ofTarget(
                "did not get the cluster's state",
                target.getStateFailure(),
                target.hasStateSentAt(),
                "has got the cluster's state");
    }

    Finding pruning() {
        var target = cluster().getBackupTarget();
        return ofTarget("could not be pruned", target.getPruneFailure(), target.hasPrunedAt(), "was pruned");
    }

    /** A new target has neither failed nor succeeded. */
    private Finding ofTarget(String failed, StorageFailure failure, boolean succeeded, String recovered) {
        if (!cluster().hasBackupTarget()) {
            return Finding.REMOVED;
        }
        return failure.getMessage().isEmpty() && !succeeded
                ? Finding.UNDECIDED
                : Finding.of("The backup target", failed, failure.getMessage(), recovered);
    }

    Finding backup(String id) {
        var volume = state.volumes().getOrDefault(id, Volume.getDefaultInstance());
        if (volume.getHome().isEmpty()) {
            return new Ended("is no longer backed up");
        }
        var subject = "Volume " + volume.getName() + " on " + volume.getHomeName();
        if (volume.hasBackupFailure()) {
            return new Failed(
                    subject,
                    "could not be backed up: " + volume.getBackupFailure().getMessage());
        }
        if (VolumePolicies.overdue(volume, now)) {
            return new Failed(
                    subject, "lacks the backup that was due at " + Timestamps.instant(volume.getBackupDueAt()));
        }

        return volume.getBackupsCount() == 0
                ? Finding.UNDECIDED
                : new Ended("was last backed up at "
                        + Instant.ofEpochSecond(
                                volume.getBackupsList().getLast().getAt().getSeconds()));
    }

    Finding certificate(String host) {
        var routes = VirtualHosts.routes(state, host);
        if (routes.isEmpty() || routes.getFirst().getTls() == Route.Tls.OFF) {
            return new Ended("is no longer needed");
        }
        var subject = "The certificate of " + host;
        var certificate = HostCertificates.of(state, routes.getFirst());
        var expires = Timestamps.instant(certificate.getExpiresAt());
        boolean own = routes.getFirst().getTls() == Route.Tls.SECRET;
        var problem = certificate.getProblem();
        if (certificate.getChainPem().isEmpty()) {
            return problem.isEmpty() ? Finding.UNDECIDED : new Failed(subject, "is missing: " + problem);
        }
        if (now.isAfter(expires)) {
            return new Failed(subject, "has expired", "expired");
        }
        if (own && now.plus(RouteStatuses.EXPIRY_WARNING).isAfter(expires)) {
            problem = "put a new one into secret " + routes.getFirst().getTlsSecret();
        }
        // New settings clear the problem before the next attempt.
        return problem.isEmpty() && !own && now.isAfter(Timestamps.instant(certificate.getRenewAt()))
                ? Finding.UNDECIDED
                : Finding.of(
                        subject, "expires at " + expires + " and is not renewed", problem, "is valid until " + expires);
    }

    Finding sharedImages() {
        var problems = ImageHealth.problems(state);
        if (problems.stream()
                .anyMatch(one -> one.isLost()
                        && one.image().getAwaitedList().stream()
                                .anyMatch(id -> state.managers().containsKey(id)))) {
            return Finding.UNDECIDED;
        }
        var attempt = problems.stream().anyMatch(ImageHealth::isUnavailable) ? "unavailable" : "";
        return ImageHealth.warning(problems)
                .<Finding>map(text -> new Failed("Shared images", text, attempt))
                .orElse(new Ended("in use are on a majority of the managers"));
    }

    Finding stack(String name) {
        return FollowedStacks.named(state, name)
                .map(stack -> Finding.of(
                        "Stack " + name,
                        "cannot follow its repository",
                        stack.getFailure().getError(),
                        "follows its repository again"))
                .orElse(new Ended("is no longer followed"));
    }
}
