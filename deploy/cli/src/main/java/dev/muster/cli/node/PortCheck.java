package dev.muster.cli.node;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.PortReport;
import dev.muster.api.ProbeClusterRequest;
import dev.muster.api.ProbeClusterResponse;
import dev.muster.api.ProbeNewHostRequest;
import dev.muster.api.Reachability;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.cli.command.Queries;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.host.DurationText;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tests the ports between a cluster and a host that is about to join it. See {@code overlay-net/docs/port-check.md}. */
public final class PortCheck {
    private static final int MAX_WORKERS = 5;

    /** The host needs four seconds at most for an answer. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final int DEFAULT_DATA_PATH_PORT = 4789;

    private PortCheck() {}

    /**
     * What the test found, as sentences without a full stop, such as {@code 4789/udp does not arrive from node-1}. Both
     * lists are empty if all ports are open.
     *
     * @param errors the host must not join
     * @param warnings the host may join
     */
    public record Findings(List<String> errors, List<String> warnings) {}

    /**
     * Runs the test, which takes a few seconds. Several hosts can be tested at the same time, each with its own two
     * {@link Daemon}s, because a {@code Daemon} belongs to one thread. Throws as a {@code Daemon} does if one of the two
     * does not answer or refuses.
     *
     * @param manager a manager of the cluster, called as an administrator
     * @param host the daemon of the new host, which is in no cluster
     * @param address the IPv4 address that the host will advertise; not a name
     */
    public static Findings run(Daemon manager, Daemon host, String address, NodeRole role) {
        var nodes = Queries.nodes(manager).stream()
                .sorted(Comparator.comparing(NodeNames::of))
                .toList();
        int configured = Queries.self(manager).getCluster().getDataPathPort();
        int port = configured == 0 ? DEFAULT_DATA_PATH_PORT : configured;
        boolean encrypts =
                Queries.networks(manager).stream().anyMatch(network -> NetworkFeatures.encrypted(network.getSpec()));
        var findings = new PortFindings(port, encrypts);
        nodes.stream().filter(node -> !isUp(node)).forEach(node -> findings.notTested(node, "down or unreachable"));
        var chosen = choose(nodes);
        if (chosen.isEmpty()) {
            return findings.sentences();
        }
        var request = ProbeClusterRequest.newBuilder()
                .setAdvertiseAddress(address)
                .setRole(role)
                .setDataPathPort(port);
        for (var node : chosen) {
            request.addPeers(node.getStatus().getAddress()).addAllEndpoints(endpoints(node, role));
        }
        try {
            probe(manager, host, request.build(), chosen, findings);
        } catch (DaemonFailure failure) {
            switch (failure.code()) {
                case "invalid_argument", "failed_precondition" -> {
                    return new Findings(List.of(failure.daemonMessage()), List.of());
                }
                case "unimplemented" -> chosen.forEach(node -> findings.notTested(node, failure.daemonMessage()));
                default -> throw failure;
            }
        }
        return findings.sentences();
    }

    /** The host listens and sends for as long as the nodes do, so no side depends on when another one starts. */
    private static void probe(
            Daemon manager, Daemon host, ProbeClusterRequest request, List<Node> nodes, PortFindings findings) {
        try (var conversation = host.converse(NodeCalls.probeCluster(), request)) {
            var ready = next(conversation, ProbeClusterResponse.StepCase.READY).getReady();
            var ask = ProbeNewHostRequest.newBuilder().setHost(ready);
            nodes.forEach(node -> ask.addNodeIds(node.getId()));
            var reports = manager.call(ControlCalls.probeNewHost(), ask.build());
            conversation.send(ProbeClusterRequest.getDefaultInstance());
            var ofHost =
                    next(conversation, ProbeClusterResponse.StepCase.REPORT).getReport();
            var missing = PortReport.newBuilder().setNotTested("no report").build();
            for (var node : nodes) {
                findings.add(node, reports.getReportsOrDefault(node.getId(), missing), ready, ofHost);
            }
        } catch (IOException failure) {
            throw new UnreachableFailure(
                    "The port test on " + host.address() + " was aborted: " + failure.getMessage());
        }
    }

    private static ProbeClusterResponse next(
            Conversation<?, ProbeClusterResponse> host, ProbeClusterResponse.StepCase step) throws IOException {
        var answer = new FutureTask<>(host::next);
        // The thread ends with the conversation.
        Thread.ofVirtual().name("port-check").start(answer);
        try {
            return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .filter(response -> response.getStepCase() == step)
                    .orElseThrow(() -> new IOException("the daemon ended it"));
        } catch (ExecutionException _) {
            throw new IOException(answer.exceptionNow().getMessage(), answer.exceptionNow());
        } catch (TimeoutException failure) {
            throw new IOException("no response for " + DurationText.exact(TIMEOUT), failure);
        } catch (InterruptedException failure) {
            Thread.currentThread().interrupt();
            throw new IOException("it was interrupted", failure);
        }
    }

    /** A manager that is still joining does not listen yet. */
    private static boolean isUp(Node node) {
        return node.getStatus().getState() == NodeState.NODE_READY
                && (node.getRole() != NodeRole.ROLE_MANAGER
                        || node.getManagerStatus().getReachability() == Reachability.REACHABILITY_REACHABLE);
    }

    /** All managers, and workers from the whole range of addresses, because subnets tend to have their own rules. */
    private static List<Node> choose(List<Node> nodes) {
        var up = nodes.stream().filter(PortCheck::isUp).toList();
        var workers = up.stream()
                .filter(node -> node.getRole() != NodeRole.ROLE_MANAGER)
                .sorted(Comparator.comparing(node -> node.getStatus().getAddress()))
                .toList();
        int count = Math.min(MAX_WORKERS, workers.size());
        return Stream.concat(
                        up.stream().filter(node -> node.getRole() == NodeRole.ROLE_MANAGER),
                        IntStream.range(0, count)
                                .mapToObj(i -> workers.get(i * (workers.size() - 1) / Math.max(1, count - 1))))
                .toList();
    }

    /** Where a new host with this role connects to the node. */
    private static List<String> endpoints(Node node, NodeRole role) {
        var status = node.getManagerStatus();
        return Stream.of(status.getAddress(), role == NodeRole.ROLE_MANAGER ? status.getRaftAddress() : "")
                .filter(endpoint -> !endpoint.isEmpty() && node.getRole() == NodeRole.ROLE_MANAGER)
                .toList();
    }
}
