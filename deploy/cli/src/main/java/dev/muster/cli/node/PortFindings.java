package dev.muster.cli.node;

import dev.muster.api.NewHost;
import dev.muster.api.Node;
import dev.muster.api.PortFault;
import dev.muster.api.PortReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Turns the reports of a {@link PortCheck} into sentences. Nodes and ports with the same fault share one sentence. */
final class PortFindings {
    private static final int MAX_NAMES = 5;

    /** A sentence without its ports and nodes: PORTS do not VERB NODES DETAIL. */
    private record Wording(boolean error, String verb, String detail) {}

    private record OfPort(Wording wording, String port) {}

    private record OfNodes(Wording wording, List<String> nodes) {}

    private final int dataPathPort;
    private final boolean encrypts;
    private final Map<OfPort, List<String>> closed = new LinkedHashMap<>();
    private final Map<String, List<String>> untested = new LinkedHashMap<>();

    /** @param encrypts whether the cluster has an encrypted network */
    PortFindings(int dataPathPort, boolean encrypts) {
        this.dataPathPort = dataPathPort;
        this.encrypts = encrypts;
    }

    void notTested(Node node, String reason) {
        untested.computeIfAbsent(reason, _ -> new ArrayList<>()).add(NodeNames.of(node));
    }

    /** Adds what the node and the host have seen of each other. */
    void add(Node node, PortReport ofNode, NewHost host, PortReport ofHost) {
        if (!ofNode.getNotTested().isEmpty()) {
            notTested(node, ofNode.getNotTested());
            return;
        }
        var seenByHost = ofHost.getFaultsList().stream()
                .filter(fault -> concerns(fault, node))
                .toList();
        boolean nodeOpens = node.getDescription().getNetwork().getOpenedFirewallsCount() > 0;
        for (var fault : seenByHost) {
            if (!isExplainedBy(ofNode.getFaultsList(), fault)) {
                add(node, fault, true, host.getOpensFirewall());
            }
        }
        for (var fault : ofNode.getFaultsList()) {
            // A node has opened the data path port already, but the others only if it has an encrypted network.
            if (!isExplainedBy(seenByHost, fault)) {
                add(node, fault, false, nodeOpens && fault.getPort() != dataPathPort);
            }
        }
    }

    private static boolean concerns(PortFault fault, Node node) {
        var manager = node.getManagerStatus();
        return fault.getKind() == PortFault.Kind.NOT_CONNECTED
                ? List.of(manager.getAddress(), manager.getRaftAddress())
                        .contains(fault.getPeer() + ":" + fault.getPort())
                : fault.getPeer().equals(node.getStatus().getAddress());
    }

    /** A datagram that was not sent needs no second sentence for not arriving. */
    private static boolean isExplainedBy(List<PortFault> ofSender, PortFault fault) {
        return fault.getKind() == PortFault.Kind.NOT_ARRIVED
                && ofSender.stream()
                        .anyMatch(other ->
                                other.getKind() == PortFault.Kind.NOT_SENT && other.getPort() == fault.getPort());
    }

    /**
     * @param byHost the new host has reported the fault
     * @param opensLater the reporter's daemon adds a rule for this port to its firewall when it needs the port
     */
    private void add(Node node, PortFault fault, boolean byHost, boolean opensLater) {
        String reporter = byHost ? "the new host" : "that node";
        String incoming = byHost ? "arrive from" : "arrive at";
        var wording = switch (fault.getKind()) {
            case NOT_ARRIVED, UNRECOGNIZED -> new Wording(true, incoming, "");
            case DROPPED_HERE ->
                new Wording(
                        !opensLater,
                        incoming,
                        " (dropped by " + reporter + "'s firewall"
                                + (opensLater ? ", where --open-firewall will add a rule)" : ")"));
            case NOT_SENT ->
                new Wording(
                        true,
                        byHost ? "arrive at" : "arrive from",
                        " (" + reporter + " cannot send: " + fault.getReason() + ")");
            case NOT_CONNECTED ->
                new Wording(true, byHost ? "connect to" : "connect from", " (" + fault.getReason() + ")");
        };
        boolean tcp = fault.getKind() == PortFault.Kind.NOT_CONNECTED;
        if (!tcp && fault.getPort() != dataPathPort) {
            wording = new Wording(
                    wording.error && encrypts, wording.verb, wording.detail + ", which encrypted networks need");
        }
        closed.computeIfAbsent(new OfPort(wording, fault.getPort() + (tcp ? "/tcp" : "/udp")), _ -> new ArrayList<>())
                .add(NodeNames.of(node));
    }

    PortCheck.Findings sentences() {
        var ports = new LinkedHashMap<OfNodes, List<String>>();
        closed.forEach((key, nodes) -> ports.computeIfAbsent(new OfNodes(key.wording, nodes), _ -> new ArrayList<>())
                .add(key.port));
        var errors = new ArrayList<String>();
        var warnings = new ArrayList<String>();
        ports.forEach((key, names) -> (key.wording.error ? errors : warnings)
                .add(list(names) + (names.size() == 1 ? " does not " : " do not ") + key.wording.verb + " "
                        + list(key.nodes) + key.wording.detail));
        untested.forEach(
                (reason, nodes) -> warnings.add("the ports were not tested with " + list(nodes) + ": " + reason));
        return new PortCheck.Findings(List.copyOf(errors), List.copyOf(warnings));
    }

    private static String list(List<String> names) {
        int shown = Math.min(names.size() - 1, MAX_NAMES);
        String last = names.size() - shown == 1 ? names.getLast() : (names.size() - shown) + " more";
        return shown == 0 ? last : names.stream().limit(shown).collect(Collectors.joining(", ")) + " and " + last;
    }
}
