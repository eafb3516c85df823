package dev.muster.manager.address;

import dev.muster.api.AddressReport.Role;
import dev.muster.api.AddressStatus;
import dev.muster.api.FloatingAddress;
import dev.muster.api.Node;
import dev.muster.api.text.ShownText;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/** Says who holds a floating address, and what is wrong with it. Pure. */
public final class AddressStatuses {
    private static final int MAX_PROBLEM_LENGTH = 400;

    private AddressStatuses() {}

    public static List<AddressStatus> all(ClusterState state) {
        return AddressCandidates.addresses(state).stream()
                .map(address -> of(state, address))
                .toList();
    }

    public static AddressStatus of(ClusterState state, FloatingAddress address) {
        var candidates = new AddressCandidates(state, address);
        var status = AddressStatus.newBuilder().setSpec(address.getSpec());
        var byProblem = new LinkedHashMap<String, List<String>>();
        var nodes = candidates.nodes().stream()
                .sorted(Comparator.comparing(node -> NodeName.of(state, node.getId())))
                .toList();
        var unreported = candidates.unreportedHolders();
        for (var node : nodes) {
            var name = NodeName.of(state, node.getId());
            var report = candidates.report(node);
            var shown = candidates.holds(node) || unreported.contains(node)
                    ? status.addHoldersBuilder()
                    : status.addStandbysBuilder();
            shown.setId(node.getId()).setHostname(name).setNote(note(candidates, node));
            if (!AddressCandidates.isDown(node)) {
                status.setStarting(status.getStarting()
                        || report.getRole() == Role.STARTING
                        || report.getVrrp().getPending());
                if (!report.getProblem().isEmpty()) {
                    byProblem
                            .computeIfAbsent(shortened(report.getProblem()), _ -> new ArrayList<>())
                            .add(name);
                }
            }
        }
        if (nodes.isEmpty()) {
            status.addProblems("No node serves published ports and routes, and meets the constraints.");
        }
        byProblem.forEach((problem, names) -> status.addProblems("On " + Words.list(names) + ", " + problem + "."));
        var holders = candidates.holders();
        var blocked = blockedVrrp(candidates, nodes);
        if (!blocked.isEmpty()) {
            status.setVrrpBlocked(true)
                    .addProblems("VRRP is blocked " + Words.few(blocked)
                            + ". Allow IP protocol 112 between their data path addresses: in the hosts' firewalls (musterd --open-firewall), in the provider's, and in the VPN's rules."
                            + " If the provider has no such rule, use its private network or a VPN for the data path.");
        } else if (status.getHoldersCount() > 1) {
            status.addProblems(Words.list(status.getHoldersList().stream()
                            .map(AddressStatus.Node::getHostname)
                            .toList())
                    + " do not hear each other. Unless one has just failed, check that their data path addresses reach each other,"
                    + " also with IP protocol 112 (VRRP).");
        } else if (holders.size() == 1 && candidates.report(holders.getFirst()).getHearsOtherHolder()) {
            status.addProblems("Another node holds it too, and does not hear "
                    + status.getHolders(0).getHostname() + ".");
        }
        return status.setWorks(status.getHoldersCount() == 1
                        && (address.getSpec().getHook().isEmpty()
                                || candidates.report(holders.getFirst()).getHookSucceeded()))
                .build();
    }

    private static List<String> blockedVrrp(AddressCandidates candidates, List<Node> nodes) {
        var ways = new ArrayList<String>();
        for (var receiver : nodes) {
            for (var sender : candidates.blockedSenders(receiver)) {
                var from = NodeName.of(candidates.state(), sender.getId());
                var to = NodeName.of(candidates.state(), receiver.getId());
                if (!candidates.blockedSenders(sender).contains(receiver)) {
                    ways.add("from " + from + " to " + to);
                } else if (nodes.indexOf(sender) < nodes.indexOf(receiver)) {
                    ways.add("between " + from + " and " + to);
                }
            }
        }
        return ways;
    }

    /** Whether another candidate would take the address if its holder failed. */
    public static boolean hasStandby(ClusterState state, FloatingAddress address) {
        var candidates = new AddressCandidates(state, address);
        return candidates.nodes().stream()
                .anyMatch(node -> !AddressCandidates.isDown(node)
                        && candidates.report(node).getRole() == Role.STANDBY);
    }

    private static String note(AddressCandidates candidates, Node node) {
        var report = candidates.report(node);
        if (AddressCandidates.isDown(node)) {
            return "down";
        }
        if (candidates.holders().stream()
                .filter(holder -> candidates.report(holder).getProblem().isEmpty())
                .anyMatch(holder -> holder.getDescription()
                        .getNetwork()
                        .getSilentHostsList()
                        .contains(node.getStatus().getAddress()))) {
            return "not answering";
        }
        if (!report.getProblem().isEmpty()) {
            return "failing";
        }
        if (report.getRole() == Role.STARTING) {
            return "starting";
        }
        if (node.getDescription().hasProxy()
                && !node.getDescription().getProxy().getRunning()) {
            return "no proxy";
        }
        if (AddressCandidates.isFirewalled(node)) {
            return "firewall";
        }
        if (!candidates.eligible().test(node)) {
            return "leaving";
        }
        return NodeEligibility.isDrained(node) ? "drained" : "";
    }

    /** A node's text, as one line of limited length. */
    public static String shortened(String text) {
        return ShownText.line(text.substring(0, Math.min(text.length(), MAX_PROBLEM_LENGTH)));
    }
}
