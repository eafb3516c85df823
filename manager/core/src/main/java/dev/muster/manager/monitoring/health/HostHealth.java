package dev.muster.manager.monitoring.health;

import dev.muster.api.FirewallBlock;
import dev.muster.api.FirewallBlock.Traffic;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Node;
import dev.muster.api.service.TaskStates;
import dev.muster.api.text.ShownText;
import dev.muster.host.Tool;
import dev.muster.manager.service.placement.UnenforcedLimits;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** What the hosts of connected nodes lack. It is a problem only if the cluster needs it there. Pure. */
public final class HostHealth {
    public static final String RESTART = "Run `systemctl restart musterd` when it suits you, on one manager at a time."
            + " Containers keep running. With autolock, unlock each manager afterwards.";

    private HostHealth() {}

    static Optional<HealthProblem> firewall(ClusterState state, Node node) {
        var why = new ArrayList<String>();
        var remedies = new LinkedHashSet<String>();
        for (var block : node.getDescription().getNetwork().getFirewallBlocksList()) {
            var needed = block.getTrafficList().stream()
                    .filter(traffic -> isNeeded(state, node, block, traffic))
                    .map(HostHealth::text)
                    .toList();
            if (!needed.isEmpty()) {
                why.add("The chain " + block.getChain() + " drops " + String.join(" and ", needed) + ".");
                remedies.add(block.getRemedy());
            }
        }
        return problem(
                state, node, Topic.FIREWALL, "has a firewall that blocks Muster", why, String.join(" ", remedies));
    }

    private static boolean isNeeded(ClusterState state, Node node, FirewallBlock block, Traffic traffic) {
        return switch (traffic) {
            case OUTGOING -> true;
            case PUBLISHED_PORTS ->
                block.getTrafficList().contains(Traffic.OUTGOING)
                        || state.services().values().stream()
                                .anyMatch(service -> service.getEndpoint().getPortsCount() > 0);
            case DATA_PATH -> state.nodes().size() > 1;
            // Other nodes may be closed to clients on purpose.
            case ROUTES -> node.getDescription().getFloatingAddressesCount() > 0;
            case UNRECOGNIZED -> false;
        };
    }

    private static String text(Traffic traffic) {
        return switch (traffic) {
            case OUTGOING -> "the containers' outgoing traffic";
            case PUBLISHED_PORTS -> "connections to published ports";
            case DATA_PATH -> "container traffic from other nodes";
            case ROUTES -> "connections to routes";
            case UNRECOGNIZED -> "other traffic";
        };
    }

    static Optional<HealthProblem> programs(ClusterState state, Node node) {
        if (!node.hasManagerStatus()) {
            return Optional.empty();
        }
        var why = new ArrayList<String>();
        for (var tool : Tool.OF_MANAGERS) {
            var obstacle =
                    node.getDescription().getHost().getUnusableProgramsMap().get(tool.program());
            if (obstacle != null && ManagerPrograms.isNeeded(state, tool)) {
                why.add(Words.sentence(tool.purpose() + " fail whenever it is the leader, because " + obstacle));
            }
        }
        return problem(
                state,
                node,
                Topic.PROGRAM,
                "lacks a program that managers need",
                why,
                "Install it there. The daemon finds it within a minute.");
    }

    static Optional<HealthProblem> limits(ClusterState state, Node node) {
        if (!UnenforcedLimits.anyOn(node)) {
            return Optional.empty();
        }
        var services = new TreeSet<String>();
        var controllers = new TreeSet<String>();
        for (var task : state.tasksByNode(node.getId()).values()) {
            var revision = state.revision(task.getServiceId(), task.getRevision());
            if (TaskStates.active(task) && revision.isPresent()) {
                for (var controller : UnenforcedLimits.of(revision.get().getTask(), node)) {
                    controllers.add(controller);
                    services.add(task.getServiceName());
                }
            }
        }
        if (services.isEmpty()) {
            return Optional.empty();
        }
        var why = "Its kernel has no cgroup controller for " + String.join(" and ", controllers) + ", so tasks of "
                + Words.few(List.copyOf(services)) + " run without these limits.";
        return problem(
                state,
                node,
                Topic.LIMITS,
                "cannot enforce limits",
                List.of(why),
                "To see how to enable it, run this on that host: muster info");
    }

    private static Optional<HealthProblem> problem(
            ClusterState state, Node node, Topic topic, String text, List<String> why, String fix) {
        if (why.isEmpty()) {
            return Optional.empty();
        }
        var name = NodeName.of(state, node.getId());
        return Optional.of(
                Problems.of(topic, node.getId(), Mark.WARN, node.getMeta().getUpdatedAt(), name, text)
                        .setWhy(ShownText.line(String.join(" ", why)))
                        .setFix(ShownText.line(fix))
                        .build());
    }

    /** Of a node that is not connected, nothing is known. */
    static Optional<String> recovery(ClusterState state, String nodeId, String text) {
        var node = state.node(nodeId);
        return node.isEmpty()
                ? Optional.of("was removed")
                : node.filter(NodeHealth::isConnected).map(_ -> text);
    }

    /** Work that is due, but is no problem: nobody is notified. */
    public static List<String> notes(ClusterState state) {
        var due = state.nodes().values().stream()
                .filter(node -> NodeHealth.isConnected(node)
                        && node.getDescription().getHost().getRestartDue())
                .map(node -> NodeName.of(state, node.getId()))
                .sorted()
                .toList();
        if (due.isEmpty()) {
            return List.of();
        }
        return List.of(
                "On " + Words.few(due) + ", musterd still uses libraries that an update has replaced.\n" + RESTART);
    }
}
