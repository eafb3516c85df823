package dev.muster.cli.node;

import static dev.muster.api.NodeRole.ROLE_MANAGER;
import static dev.muster.api.NodeRole.ROLE_WORKER;
import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ListNodesResponse;
import dev.muster.api.NewHost;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.PortReport;
import dev.muster.api.ProbeClusterRequest;
import dev.muster.api.ProbeClusterResponse;
import dev.muster.api.ProbeNewHostResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.FakeDaemon;
import dev.muster.cli.node.PortCheck.Findings;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.transport.DaemonAddress;
import dev.muster.cli.transport.UnreachableFailure;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The cluster has the manager node-1 and the worker node-2, and the data path port 4889. */
class PortCheckTest {
    @AutoClose
    private final FakeDaemon manager = FakeDaemon.start();

    @AutoClose
    private final FakeDaemon host = FakeDaemon.start();

    private final List<Node> nodes = new ArrayList<>(List.of(node(1, "NODE_READY", """
                role: ROLE_MANAGER manager_status {
                  address: "192.0.2.1:2377" raft_address: "192.0.2.1:2378" reachability: REACHABILITY_REACHABLE }"""), node(2, "NODE_READY", "")));
    private final Map<String, String> reports = new HashMap<>();
    private final NewHost.Builder ready = NewHost.newBuilder().setSeed(7);

    PortCheckTest() {
        manager.answer(
                ControlCalls.listNodes(),
                _ -> ListNodesResponse.newBuilder().addAllNodes(nodes).build());
        manager.on(NodeCalls.nodeInfo(), "cluster { data_path_port: 4889 }");
        manager.on(ControlCalls.listNetworks(), "");
        manager.answer(ControlCalls.probeNewHost(), request -> {
            var response = ProbeNewHostResponse.newBuilder();
            request.getNodeIdsList()
                    .forEach(id -> response.putReports(id, message(reports.getOrDefault(id, ""), PortReport.class)));
            return response.build();
        });
        hostReports("");
    }

    private static Node node(int number, String state, String more) {
        return message("""
            id: "n%1$d" description { hostname: "node-%1$d" } status { state: %2$s address: "192.0.2.%1$d" } %3$s
            """.formatted(number, state, more), Node.class);
    }

    private static String fault(String kind, int peer, int port) {
        return "faults { kind: %s peer: \"192.0.2.%d\" port: %d reason: \"why\" } ".formatted(kind, peer, port);
    }

    private void hostReports(String faults) {
        hostSays(
                ProbeClusterResponse.newBuilder().setReady(ready).build(),
                message("report { " + faults + " }", ProbeClusterResponse.class));
    }

    private void hostSays(ProbeClusterResponse... messages) {
        var answer = new ByteArrayOutputStream();
        answer.writeBytes("HTTP/1.1 101 UPGRADED\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        for (var message : messages) {
            answer.writeBytes(ByteBuffer.allocate(5)
                    .putInt(1, message.getSerializedSize())
                    .array());
            answer.writeBytes(message.toByteArray());
        }
        host.upgrade(NodeCalls.probeCluster(), answer.toByteArray());
    }

    private static Daemon client(FakeDaemon daemon) {
        return new Daemon(
                () -> new DaemonAddress.Local(daemon.directory().resolve("s").toString()), () -> 0);
    }

    private Findings check(NodeRole role) {
        try (var ofManager = client(manager);
                var ofHost = client(host)) {
            return PortCheck.run(ofManager, ofHost, "192.0.2.99", role);
        }
    }

    @Test
    void aWorkerIsTestedOnTheClustersPortsAndHasNoFindingsIfAllAreOpen() {
        assertThat(check(ROLE_WORKER)).isEqualTo(new Findings(List.of(), List.of()));
        assertThat(host.sent(NodeCalls.probeCluster())).isEqualTo(message("""
            advertise_address: "192.0.2.99" data_path_port: 4889
            peers: ["192.0.2.1", "192.0.2.2"] endpoints: "192.0.2.1:2377"
            """, ProbeClusterRequest.class));
        assertThat(manager.sent(ControlCalls.probeNewHost()).getHost()).isEqualTo(ready.build());
    }

    @Test
    void aManagerNeedsTheRaftPortToo() {
        hostReports(fault("NOT_CONNECTED", 1, 2378));
        reports.put("n1", fault("NOT_CONNECTED", 99, 2377) + fault("NOT_CONNECTED", 99, 2378));
        assertThat(check(ROLE_MANAGER).errors())
                .containsExactly(
                        "2378/tcp does not connect to node-1 (why)",
                        "2377/tcp and 2378/tcp do not connect from node-1 (why)");
        assertThat(host.sent(NodeCalls.probeCluster()).getEndpointsList())
                .containsExactly("192.0.2.1:2377", "192.0.2.1:2378");
    }

    @Test
    void saysInWhichDirectionAndWhereDatagramsAreLost() {
        hostReports(fault("NOT_ARRIVED", 1, 4889) + fault("NOT_ARRIVED", 2, 4889) + fault("NOT_SENT", 1, 4889));
        reports.put("n1", fault("NOT_ARRIVED", 99, 4889));
        reports.put("n2", fault("DROPPED_HERE", 99, 4889));
        assertThat(check(ROLE_WORKER).errors())
                .containsExactly(
                        "4889/udp does not arrive from node-1 and node-2",
                        "4889/udp does not arrive at node-1 (the new host cannot send: why)",
                        "4889/udp does not arrive at node-2 (dropped by that node's firewall)");
    }

    @Test
    void thePortsOfEncryptionForbidTheJoinOnlyIfANetworkIsEncrypted() {
        hostReports(fault("NOT_ARRIVED", 2, 4892) + fault("NOT_ARRIVED", 2, 4893));
        var found = List.of("4892/udp and 4893/udp do not arrive from node-2, which encrypted networks need");
        assertThat(check(ROLE_WORKER)).isEqualTo(new Findings(List.of(), found));

        manager.on(ControlCalls.listNetworks(), """
            networks { spec { driver { options { key: "encrypted" } } } }""");
        assertThat(check(ROLE_WORKER)).isEqualTo(new Findings(found, List.of()));
    }

    @Test
    void aFirewallThatTheDaemonWillOpenIsOnlyAWarning() {
        ready.setOpensFirewall(true);
        hostReports(fault("DROPPED_HERE", 1, 4889) + fault("NOT_ARRIVED", 2, 4889));
        var findings = check(ROLE_WORKER);
        assertThat(findings.errors()).containsExactly("4889/udp does not arrive from node-2");
        assertThat(findings.warnings()).singleElement().asString().contains("from node-1", "--open-firewall");
    }

    @Test
    void nodesThatAreDownOrCannotAnswerAreNamedAsNotTested() {
        nodes.add(node(3, "NODE_READY", "role: ROLE_MANAGER"));
        IntStream.range(4, 10).forEach(number -> nodes.add(node(number, "NODE_DOWN", "")));
        reports.put("n2", "not_tested: \"no answer\"");
        hostReports(fault("NOT_ARRIVED", 2, 4889));
        var findings = check(ROLE_WORKER);
        assertThat(findings.errors()).isEmpty();
        assertThat(findings.warnings())
                .containsExactly(
                        "the ports were not tested with node-3, node-4, node-5, node-6, node-7 and 2 more:"
                                + " down or unreachable",
                        "the ports were not tested with node-2: no answer");
    }

    @Test
    void fiveWorkersFromTheWholeRangeOfAddressesAreTested() {
        nodes.removeLast();
        IntStream.rangeClosed(10, 50).forEach(number -> nodes.add(node(number, "NODE_READY", "")));
        check(ROLE_WORKER);
        assertThat(manager.sent(ControlCalls.probeNewHost()).getNodeIdsList())
                .containsExactly("n1", "n10", "n20", "n30", "n40", "n50");
    }

    @Test
    void aPortInUseOnTheHostForbidsTheJoin() {
        host.refuse(NodeCalls.probeCluster(), 400, "failed_precondition", "the host cannot listen on 2377/tcp");
        assertThat(check(ROLE_MANAGER).errors()).containsExactly("the host cannot listen on 2377/tcp");
    }

    @Test
    void aHostThatEndsWithoutAReportIsAFailure() {
        hostSays(ProbeClusterResponse.newBuilder().setReady(ready).build());
        assertThatThrownBy(() -> check(ROLE_WORKER))
                .isInstanceOf(UnreachableFailure.class)
                .hasMessageContaining("was aborted");
    }
}
