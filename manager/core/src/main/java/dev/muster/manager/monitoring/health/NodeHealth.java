package dev.muster.manager.monitoring.health;

import dev.muster.api.Availability;
import dev.muster.api.Cluster;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.LowDisk;
import dev.muster.api.Node;
import dev.muster.api.NodeHost;
import dev.muster.api.NodeProblem;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.Reachability;
import dev.muster.api.Reason;
import dev.muster.api.Timestamps;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.text.ShownText;
import dev.muster.host.SizeText;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;

/** What is wrong with nodes, their disks, and the managers' majority. Pure. */
public final class NodeHealth {
    public static final String FAILING = "cannot apply its configuration";

    private static final Duration JOINS_WITHIN = Duration.ofSeconds(30);

    private NodeHealth() {}

    public static boolean isConnected(Node node) {
        return node.getStatus().getState() == NodeState.NODE_READY;
    }

    static Optional<HealthProblem> of(ClusterState state, Node node, Instant now) {
        var name = NodeName.of(state, node.getId());
        if (!isConnected(node)) {
            return Optional.of(lost(node, name, now));
        }
        var failing = FailedChecks.of(node, name);
        if (failing.isPresent()) {
            return failing;
        }
        if (node.getManagerStatus().getReachability() == Reachability.REACHABILITY_UNREACHABLE) {
            return Optional.of(warning(node, name, "is unreachable as a manager")
                    .setWhy("If its host is down, its tasks move when its heartbeats are overdue.")
                    .setFix("Check its daemon, and that the other managers reach "
                            + node.getManagerStatus().getRaftAddress() + ".")
                    .build());
        }
        var why = reported(node);
        if (!why.isEmpty()) {
            return Optional.of(warning(node, name, FAILING)
                    .setWhy(why)
                    .setFix("Read the log of musterd on " + name + ".")
                    .build());
        }
        var list = node.getVolumeList();
        if (list.getCut()) {
            boolean tooMany = list.getError().isEmpty();
            return Optional.of(warning(node, name, "cannot report all its volumes")
                    .setWhy((tooMany ? "It has too many." : Words.sentence(ShownText.line(list.getError())))
                            + " No numbered replica moves there.")
                    .setFix(
                            tooMany
                                    ? "Remove the named volumes that you do not need."
                                    : "Check the disk of its volumes.")
                    .build());
        }
        return relayed(state, node, name);
    }

    /** Whether the node was promoted, and has not joined the managers. */
    static boolean isJoining(Node node) {
        return isConnected(node) && node.getSpec().getRole() == NodeRole.ROLE_MANAGER && !node.hasManagerStatus();
    }

    /** @param known whether it is reported already: then it stays when the node changes for another reason */
    static Optional<HealthProblem> notJoined(ClusterState state, Node node, Instant now, boolean known) {
        if (!isJoining(node)
                || (!known
                        && now.isBefore(Timestamps.instant(node.getMeta().getUpdatedAt())
                                .plus(JOINS_WITHIN)))) {
            return Optional.empty();
        }
        var name = NodeName.of(state, node.getId());
        return Optional.of(warning(node, name, "was promoted, but is not a manager yet")
                .setWhy("It does not count for the quorum.")
                .setFix("To see why, run this on that host: muster info")
                .build());
    }

    private static Optional<HealthProblem> relayed(ClusterState state, Node node, String name) {
        var relay = node.getDescription().getRelay();
        if (relay.isEmpty()) {
            return Optional.empty();
        }
        var through = "another manager";
        var leader = "the leader";
        for (var manager : state.managers().values()) {
            var status = manager.getManagerStatus();
            if (status.getLeader()) {
                leader = NodeName.of(state, manager.getId()) + " at " + status.getAddress();
            } else if (status.getAddress().equals(relay)) {
                through = NodeName.of(state, manager.getId());
            }
        }
        return Optional.of(warning(node, name, "reaches the leader only through " + through)
                .setWhy("It cannot connect to " + leader + ". It keeps its tasks and gets new ones.")
                .setFix("Check the network and the firewalls between these two hosts.")
                .build());
    }

    /** What the node cannot apply, as sentences. */
    public static String reported(Node node) {
        return NodeProblems.of(node).stream().map(Words::sentence).collect(Collectors.joining(" "));
    }

    private static HealthProblem.Builder warning(Node node, String name, String text) {
        return Problems.of(Topic.NODE, node.getId(), Mark.WARN, node.getMeta().getUpdatedAt(), name, text);
    }

    /** A node is drained before it is switched off on purpose. */
    private static HealthProblem lost(Node node, String name, Instant now) {
        boolean down = node.getStatus().getState() == NodeState.NODE_DOWN;
        boolean drained = node.getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN;
        var advice = advice(node, now);
        var removal =
                (node.hasManagerStatus() ? "demote and remove it: muster node demote " : "remove it: muster node rm ")
                        + node.getId();
        return Problems.of(
                        Topic.NODE,
                        node.getId(),
                        down && !drained ? Mark.BAD : Mark.WARN,
                        node.getStatus().getSince(),
                        name,
                        down ? "is down" : "is not connected")
                .setWhy(why(node, now))
                .setFix(advice
                        + (down ? (advice.endsWith(".") ? " " : "\n") + "If it is lost permanently, " + removal : ""))
                .build();
    }

    /** What to do about a node that is not connected. It may end with a command. */
    public static String advice(Node node, Instant now) {
        return CertificateHealth.obstacle(node, now)
                .map(CertificateHealth.Obstacle::fix)
                .or(() -> UpgradeHealth.advice(node))
                .orElse("Check the host, its network and musterd.");
    }

    /** Why a node is not connected, as sentences. */
    public static String why(Node node, Instant now) {
        return silence(node, now)
                + node.getDescription().getProblemsList().stream()
                        .filter(problem -> problem.getFailedCheck() != NodeProblem.Check.NONE)
                        .findFirst()
                        .map(problem -> " In its last report, " + ShownText.line(problem.getMessage()) + ".")
                        .orElse("")
                + CertificateHealth.obstacle(node, now)
                        .map(found -> " " + found.why())
                        .orElse("");
    }

    private static String silence(Node node, Instant now) {
        var status = node.getStatus();
        return switch (status.getState()) {
            case NODE_DOWN ->
                "It sends no heartbeats, and was marked as down at "
                        + new Age(Timestamps.instant(status.getSince()), now).plainMinute() + ".";
            case NODE_DISCONNECTED ->
                status.hasAwaitedUntil() ? "Its daemon was stopped." : "It has lost the connection to its manager.";
            default ->
                UpgradeHealth.advice(node).isPresent()
                        ? "It has not registered with this leader."
                        : "The leader has not heard from it yet. With a new leader, this can take ten seconds.";
        };
    }

    static Optional<HealthProblem> cloned(ClusterState state, Node node) {
        // A node that is down cannot report the end of a conflict.
        boolean conflict =
                node.getDescription().hasAddressConflict() && node.getStatus().getState() != NodeState.NODE_DOWN;
        if (node.getClonesCount() == 0 && !conflict) {
            return Optional.empty();
        }
        var name = NodeName.of(state, node.getId());
        var others = Words.few(node.getClonesList().stream()
                .map(NodeHost::getAddress)
                .distinct()
                .toList());
        var other = node.getDescription().getAddressConflict();
        return Optional.of(Problems.of(
                        Topic.CLONE, node.getId(), Mark.WARN, node.getMeta().getUpdatedAt(), name, "has a clone")
                .setWhy(
                        conflict
                                ? ShownText.line("Another host, with the MAC address " + other.getMac()
                                        + ", also has the node's address " + other.getAddress() + ".")
                                : "The node is at " + node.getStatus().getAddress()
                                        + ". The managers refuse another host with its identity, at " + others + ".")
                .setFix("Switch the clone off, or make it a new node" + (conflict ? " with its own IP address" : "")
                        + ". Run this on it, remove its copies of the volumes, and join: muster swarm leave --force")
                .build());
    }

    static HealthProblem disk(ClusterState state, String nodeId, LowDisk disk) {
        var name = NodeName.of(state, nodeId);
        if (disk.getHangs()) {
            return Problems.of(
                            Topic.DISK, nodeId, Mark.BAD, disk.getSince(), name, "cannot store changes of the cluster")
                    .setWhy("The disk of " + ShownText.line(disk.getDirectory())
                            + " does not respond, so no task is started, and other problems may go unnoticed.")
                    .setFix(FailedChecks.diskAdvice(name))
                    .setReason(Reason.newBuilder()
                            .setCode(Reason.Code.NODE_CHECK_FAILED)
                            .addSubjects(nodeId))
                    .setAttempt("hangs")
                    .build();
        }
        boolean manager = state.managers().containsKey(nodeId);
        return Problems.of(
                        Topic.DISK,
                        nodeId,
                        disk.getFull() ? Mark.BAD : Mark.WARN,
                        disk.getSince(),
                        name,
                        disk.getFull() ? "has a full disk" : "has a nearly full disk")
                .setWhy(ShownText.line(disk.getDirectory()) + " has " + SizeText.of(disk.getFreeMib() * (1L << 20))
                        + " left."
                        + (disk.getFull()
                                ? " New images, logs and data" + (manager ? ", and changes of the cluster," : "")
                                        + " need disk space."
                                : ""))
                .setFix("Enlarge the disk, or see what uses it and what can be removed: muster node df " + nodeId)
                .build();
    }

    public static boolean isHungLog(HealthProblem problem) {
        return problem.getTopic() == Topic.DISK && problem.getReason().getCode() == Reason.Code.NODE_CHECK_FAILED;
    }

    public static long answeringManagers(ClusterState state) {
        return state.managers().values().stream().filter(NodeHealth::answers).count();
    }

    public static boolean answers(Node manager) {
        return manager.getManagerStatus().getReachability() == Reachability.REACHABILITY_REACHABLE;
    }

    /** A cluster that has never had three managers has never been able to lose one, so that is no news. */
    static Optional<HealthProblem> majority(ClusterState state, Cluster cluster) {
        int all = state.managers().size();
        long answering = answeringManagers(state);
        if (Math.max(all, cluster.getMostManagers()) < 3 || answering > all / 2 + 1) {
            return Optional.empty();
        }
        var since = state.managers().values().stream()
                .filter(node -> answering == all || !answers(node))
                .map(node -> node.getMeta().getUpdatedAt())
                .max(Comparator.comparing(Timestamps::instant))
                .orElse(cluster.getMeta().getUpdatedAt());
        return Optional.of(Problems.of(
                        Topic.MANAGERS, cluster.getId(), Mark.WARN, since, "The cluster", "cannot lose another manager")
                .setWhy((answering < all
                                ? answering + " of " + all + " managers " + (answering == 1 ? "answers" : "answer")
                                : "It has " + Words.count(all, "manager", "managers") + ", and had "
                                        + cluster.getMostManagers())
                        + ". If one more fails, nothing can be changed until it is back.")
                .setFix(
                        answering < all
                                ? "Bring the others back, or replace them."
                                : "Promote nodes until there are three, or accept it: muster status --dismiss managers")
                .build());
    }
}
