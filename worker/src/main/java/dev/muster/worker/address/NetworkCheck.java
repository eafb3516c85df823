package dev.muster.worker.address;

import dev.muster.api.AddressReport;
import dev.muster.api.FloatingAddress.Candidate;
import dev.muster.api.Peer;
import dev.muster.api.check.AddressSyntax;
import dev.muster.api.network.ProbeRing;
import java.io.IOException;
import java.net.Inet4Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code check-network.sh} has found for one address.
 *
 * @param gateway empty if none has answered
 * @param reaches by data path address; without the candidates that have never answered
 */
record NetworkCheck(Fault fault, boolean hearsOtherHolder, String gateway, Map<String, Boolean> reaches) {
    static final NetworkCheck NONE = new NetworkCheck(Fault.NONE, false, "", Map.of());

    /** Each change of a report is a write for the managers, so one or two odd rounds do not count. */
    private static final int LASTING_ROUNDS = 3;

    /** Why the candidate has a low priority. */
    enum Fault {
        NONE(""),
        LOSS("many packets to other hosts are lost: check the host's link"),
        PEERS("most other nodes have stopped answering pings: check them, and the network and firewalls in between"),
        GATEWAY(
                "the gateway does not answer pings any more, so clients may not get through: check the link, the default route and the firewall");

        private final String problem;

        Fault(String problem) {
            this.problem = problem;
        }
    }

    /** The script's input. Its lines are: where the gateway is, the peers, those that are down, and gateways that answer others. */
    static String targets(Placement placement, List<Peer> managers) {
        var candidates = placement.address().getCandidatesList();
        var others = managers.stream()
                .filter(manager ->
                        candidates.stream().noneMatch(one -> one.getNodeId().equals(manager.getNodeId())))
                .map(manager -> manager.getAddress().replaceFirst(":[0-9]+$", ""));
        var route = placement.ips().stream()
                .findFirst()
                .map(ip -> (ip.ip() instanceof Inet4Address ? "-4 " : "-6 ")
                        + ip.link().name())
                .orElse("-4");
        return route + "\n"
                + line(Stream.concat(placement.peers().stream(), others)
                        .limit(Math.max(
                                ProbeRing.ADDRESS_PEERS, placement.peers().size())))
                + line(candidates.stream().filter(Candidate::getDown).map(Candidate::getDataPathAddress))
                + line(placement.address().getGatewaysList().stream());
    }

    private static String line(Stream<String> addresses) {
        return addresses
                .filter(text -> AddressSyntax.literal(text).isPresent())
                .distinct()
                .collect(Collectors.joining(" ", "", "\n"));
    }

    static NetworkCheck read(Path directory, Placement placement) {
        List<String> lines;
        try {
            lines = Files.readAllLines(directory.resolve(placement.address().getId() + ".network"));
        } catch (IOException notRunYet) {
            return NONE;
        }
        var reaches = new TreeMap<String, Boolean>();
        for (var line : lines.subList(1, lines.size())) {
            var peer = line.split(" ", -1);
            reaches.put(peer[0], Integer.parseInt(peer[1]) < LASTING_ROUNDS);
        }
        reaches.keySet().retainAll(placement.peers());
        var head = lines.getFirst().split(" ", -1);
        return new NetworkCheck(Fault.valueOf(head[0]), Integer.parseInt(head[2]) >= LASTING_ROUNDS, head[3], reaches);
    }

    void addTo(AddressReport.Builder report) {
        report.setGateway(gateway).putAllReaches(reaches).setHearsOtherHolder(hearsOtherHolder);
        if (fault != Fault.NONE) {
            report.setProblem(fault.problem);
        }
    }
}
