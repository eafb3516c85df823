package dev.muster.cli.host;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.Reachability;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.node.NodeNames;
import dev.muster.cli.output.Words;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.transport.DaemonAddress;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.host.DurationText;
import dev.muster.host.Sleep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The cluster's nodes, as the manager that the command talks to knows them. Threads share its one connection. */
final class Nodes implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration CALL_LIMIT = Duration.ofMinutes(1);

    /** Enough for a manager to receive or read a large state, and for an election. */
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(5);

    private final DaemonAddress address;
    private final LongSupplier nanos;
    private final Daemon shared;

    Nodes(Invocation invocation) {
        this(invocation.daemon().address(), invocation.console().nanos());
    }

    Nodes(DaemonAddress address, LongSupplier nanos) {
        this.address = address;
        this.nanos = nanos;
        shared = connect();
    }

    /** Another connection to the manager, for one thread. */
    Daemon connect() {
        return new Daemon(() -> address, nanos, CALL_LIMIT);
    }

    synchronized List<Node> all() {
        return Queries.nodes(shared);
    }

    synchronized Node get(String id) {
        return get(shared, id);
    }

    static Node get(Daemon manager, String id) {
        return manager.call(
                        ControlCalls.getNode(),
                        GetNodeRequest.newBuilder().setId(id).build())
                .getNode();
    }

    synchronized void addLabels(String id, Map<String, String> labels) {
        ReadModifyWrite.make(() -> {
            Node node = get(id);
            var request = UpdateNodeRequest.newBuilder()
                    .setId(id)
                    .setVersion(node.getMeta().getVersion())
                    .setSpec(node.getSpec());
            request.getSpecBuilder().getAnnotationsBuilder().putAllLabels(labels);
            return shared.call(ControlCalls.updateNode(), request.build());
        });
    }

    synchronized Cluster cluster() {
        var read = GetClusterRequest.newBuilder().setWithoutTokens(true).build();
        return shared.call(ControlCalls.getCluster(), read).getCluster();
    }

    /** Changes the cluster's settings. Writes nothing if they stay the same. The change may run several times. */
    synchronized void changeCluster(UnaryOperator<ClusterSpec> change) {
        ReadModifyWrite.make(() -> {
            Cluster cluster = cluster();
            ClusterSpec changed = change.apply(cluster.getSpec());
            var request = UpdateClusterRequest.newBuilder()
                    .setVersion(cluster.getMeta().getVersion())
                    .setSpec(changed);
            return changed.equals(cluster.getSpec())
                    ? cluster
                    : shared.call(ControlCalls.updateCluster(), request.build()).getCluster();
        });
    }

    /** Waits until there is no problem any more. Daemons may restart and managers may elect a leader meanwhile. */
    void await(Supplier<Optional<String>> problem) {
        await(WAIT_LIMIT, problem);
    }

    void await(Duration limit, Supplier<Optional<String>> problem) {
        long start = nanos.getAsLong();
        for (Optional<String> last = ask(problem); last.isPresent(); last = ask(problem)) {
            if (nanos.getAsLong() - start > limit.toNanos()) {
                throw new CommandFailure("after " + DurationText.compact(limit) + ": " + last.get());
            }
            Sleep.sleep(POLL);
        }
    }

    /** Waits until the nodes have no problem any more, and returns them. */
    List<Node> awaitAll(Function<List<Node>, Optional<String>> problem) {
        List<Node> last = new ArrayList<>();
        await(() -> {
            last.clear();
            last.addAll(all());
            return problem.apply(last);
        });
        return last;
    }

    private static Optional<String> ask(Supplier<Optional<String>> problem) {
        try {
            return problem.get();
        } catch (DaemonFailure failure) {
            if (!List.of("unavailable", "deadline_exceeded").contains(failure.code())) {
                throw failure;
            }
            return Optional.of(failure.daemonMessage());
        } catch (UnreachableFailure failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    /** Empty if the node is Ready and, if it is to be a manager, reachable. */
    static Optional<String> problem(Node node) {
        if (node.getStatus().getState() != NodeState.NODE_READY) {
            return Optional.of(
                    NodeNames.of(node) + " is " + Words.state(node.getStatus().getState()));
        }
        return isManager(node) && node.getManagerStatus().getReachability() != Reachability.REACHABILITY_REACHABLE
                ? Optional.of("manager " + NodeNames.of(node) + " is not reachable")
                : Optional.empty();
    }

    static boolean isManager(Node node) {
        return node.getSpec().getRole() == NodeRole.ROLE_MANAGER || node.hasManagerStatus();
    }

    /** The IPv4 address at which other nodes reach a manager. */
    static String managerIp(Node manager) {
        return manager.getManagerStatus().getAddress().replaceFirst(":[0-9]+$", "");
    }

    @Override
    public void close() {
        shared.close();
    }
}
