package dev.muster.cli.host;

import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.LocalNodeState;
import dev.muster.api.Node;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.NodeState;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.host.Packages.Deb;
import dev.muster.cli.node.NodeNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides what {@code node upgrade} does with a host, and in which order. Pure. A host that cannot be upgraded gets a
 * {@link CommandFailure}.
 *
 * @param version the newest version among the packages, which all nodes get
 */
record UpgradePlan(Packages packages, PackageVersion version) {

    /**
     * The work for one node.
     *
     * @param install empty if the host has the package
     * @param restart whether the daemon has to be started anew
     * @param locked whether the daemon waits for the unlock key, as after an interrupted upgrade
     */
    record Step(Node node, PackageVersion from, List<Deb> install, boolean restart, boolean locked) {
        boolean isDone() {
            return !restart && !locked;
        }
    }

    static UpgradePlan of(Packages packages) {
        return new UpgradePlan(
                packages,
                packages.newest()
                        .orElseThrow(() -> new CommandFailure(
                                packages.place() + " has no file muster_VERSION_ARCHITECTURE.deb: specify --package")));
    }

    /** An upgrade host by host would leave the daemons from before the last release without managers. */
    static void requireLastRelease(Cluster cluster, List<Node> nodes) {
        Optional<String> old = nodes.stream()
                .filter(node -> node.hasDescription() && node.getStatus().getState() != NodeState.NODE_DOWN)
                .filter(node -> node.getDescription().getFeatureLevel() < FeatureLevel.PREVIOUS)
                .map(node -> "the daemon on " + NodeNames.of(node))
                .findFirst();
        if (old.isPresent()) {
            throw new CommandFailure("No node was changed: " + FeatureLevel.tooOld(old.get()));
        }
        if (cluster.getFeatureLevel() < FeatureLevel.PREVIOUS) {
            throw new CommandFailure("No node was changed: the cluster has feature level " + cluster.getFeatureLevel()
                    + ", and needs " + FeatureLevel.PREVIOUS
                    + ". Remove the option --feature-level from all managers, and restart their daemons");
        }
    }

    /**
     * Checks a host.
     *
     * @param expected the node whose address has led to the host; empty if the user has named the host
     */
    Step decide(HostFacts host, Optional<Node> expected, List<Node> nodes) {
        NodeInfoResponse daemon = host.daemon()
                .orElseThrow(() -> new CommandFailure(
                        host.has("command")
                                ? "its daemon does not respond: see 'systemctl status musterd' there"
                                : "Muster is not installed on the host " + host.name()));
        boolean locked = daemon.getState() == LocalNodeState.LOCAL_LOCKED;
        Optional<Node> lockedNode = locked ? lockedManager(host, nodes) : Optional.empty();
        Node node = lockedNode
                .or(() -> AddPlan.member(daemon, nodes))
                .orElseThrow(() -> new CommandFailure("the host " + host.name() + " is not in a cluster"));
        if (expected.isPresent() && !expected.get().getId().equals(node.getId())) {
            throw new CommandFailure("ssh connects to another node, " + NodeNames.of(node) + " (" + node.getId() + ")");
        }
        if (!locked) {
            requireWorking(node);
        }
        PackageVersion from = host.installed()
                .orElseThrow(() ->
                        new CommandFailure("Muster was not installed from the package there: upgrade it manually"));
        if (from.isAfter(version)) {
            throw new CommandFailure(
                    "it has " + from + ", which is newer than " + version + ": downgrades are not supported");
        }
        if (from.equals(version) && !host.has("unfinished")) {
            return new Step(node, from, List.of(), !host.has("current-daemon"), locked);
        }
        Packages.requireApt(host);
        Deb deb = packages.fitting(host).stream()
                .filter(one -> one.version().equals(version))
                .findFirst()
                .orElseThrow(() -> packages.missing("muster_" + version + "_" + host.architecture() + ".deb", ""));
        return new Step(node, from, packages.toInstall(deb, host), true, locked);
    }

    static void requireWorking(Node node) {
        Optional<String> problem = Nodes.problem(node);
        if (problem.isEmpty()) {
            return;
        }
        String name = NodeNames.of(node);
        throw new CommandFailure(
                node.getStatus().getState() == NodeState.NODE_READY && !node.hasManagerStatus()
                        ? name + " has not joined the managers: run `muster node demote " + name
                                + "`, and promote it after the upgrade"
                        : problem.get() + ": bring it back, remove it, or specify the other hosts as arguments");
    }

    /** A locked daemon does not know its id, so its name and its address must do. */
    private static Optional<Node> lockedManager(HostFacts host, List<Node> nodes) {
        return nodes.stream()
                .filter(node -> node.hasManagerStatus() && NodeNames.of(node).equals(host.name()))
                .filter(node -> host.hasAddress(node.getStatus().getAddress()))
                .findFirst();
    }

    /** The leader may change during an upgrade, so the choice is made anew before each step. */
    static Step next(List<Step> open, List<Node> nodes) {
        return open.stream()
                .min(Comparator.comparingInt(step -> turn(step, nodes)))
                .orElseThrow();
    }

    private static int turn(Step step, List<Node> nodes) {
        if (step.locked()) {
            return 0;
        }
        Node node = nodes.stream()
                .filter(one -> one.getId().equals(step.node().getId()))
                .findFirst()
                .orElse(step.node());
        return !Nodes.isManager(node) ? 3 : node.getManagerStatus().getLeader() ? 2 : 1;
    }

    /** The first obstacle that the steps themselves do not remove by unlocking managers. */
    static Optional<String> lastingObstacle(List<Step> steps, List<Node> nodes) {
        List<Node> others = nodes.stream()
                .filter(node -> steps.stream()
                        .noneMatch(step -> step.locked() && step.node().equals(node)))
                .toList();
        return steps.stream().flatMap(step -> obstacle(step, others).stream()).findFirst();
    }

    /** Why the node's daemon must not stop now; empty if it may. A locked manager is missing from the majority anyway. */
    static Optional<String> obstacle(Step step, List<Node> nodes) {
        if (step.locked()) {
            return Optional.empty();
        }
        List<Node> own = nodes.stream()
                .filter(node -> node.getId().equals(step.node().getId()))
                .toList();
        return (own.stream().anyMatch(Nodes::isManager) ? nodes.stream().filter(Nodes::isManager) : own.stream())
                .flatMap(node -> Nodes.problem(node).stream())
                .findFirst();
    }
}
