package dev.muster.manager.control.migration;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.muster.api.ContainerOrder;
import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.MigratedService;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.SwarmOrder;
import dev.muster.api.SwarmReport;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.container.NodeAnswer;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.RpcFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Makes a migration's calls to nodes. Failures are {@link RpcFailure}s that name the host. Any thread. */
record SwarmHosts(NodeChannel channel, ClusterState state, List<MigrationHost> hosts) {
    static final Duration QUICK = Duration.ofSeconds(30);

    /** For pulls and copies, which the node ends when they make no progress. */
    static final Duration LONG = Duration.ofDays(1);

    /** Leaves out removed nodes, so that a lost host cannot hold a migration up for ever. */
    SwarmHosts {
        hosts = hosts.stream()
                .filter(host -> state.node(host.getNodeId()).isPresent())
                .toList();
    }

    SwarmHosts only(Predicate<String> nodeIds) {
        return new SwarmHosts(
                channel,
                state,
                hosts.stream().filter(host -> nodeIds.test(host.getNodeId())).toList());
    }

    void order(ContainerOrder.Action action, List<MigratedService> services) {
        order(ContainerOrder.newBuilder()
                .setAction(action)
                .addAllServiceNames(
                        services.stream().map(one -> Names.of(one.getSpec())).toList())
                .build());
    }

    void order(ContainerOrder order) {
        each(host -> ask(host, NodeCall.ORDER_CONTAINERS, order, QUICK));
    }

    boolean isReady(String nodeId) {
        return state.node(nodeId).filter(TwoClusters::isReady).isPresent();
    }

    <Q extends MessageLite, R extends MessageLite> R ask(
            MigrationHost host, NodeCall<Q, Empty, R> call, Q request, Duration timeout) {
        var name = host.getHostname();
        if (NodeEligibility.unreachable(state.node(host.getNodeId()))) {
            throw ControlFailure.unavailable("node " + name + " is down");
        }
        try (var conversation = channel.open(host.getNodeId(), call, request)) {
            return NodeAnswer.await(name, conversation, timeout)
                    .orElseThrow(() -> ControlFailure.unavailable("node " + name + " has not answered"));
        } catch (RpcFailure e) {
            throw new ControlFailure(e.code(), e.text());
        }
    }

    /** What the host says of its Docker. If it cannot be asked, the answer has only that problem. */
    DockerHost tryInspect(MigrationHost host, DockerHostRequest request, Duration timeout) {
        try {
            return ask(host, NodeCall.INSPECT_DOCKER, request, timeout);
        } catch (RpcFailure e) {
            return DockerHost.newBuilder().setProblem(e.text()).build();
        }
    }

    /** Works on all hosts at the same time, and waits for all, even if some fail. */
    <R> Map<MigrationHost, R> each(Function<MigrationHost, R> work) {
        return Parallel.map(hosts, work);
    }

    /** Asks the first manager of the swarm that can answer. */
    <Q extends MessageLite, R extends MessageLite> R askManager(NodeCall<Q, Empty, R> call, Q request) {
        var failures = new ArrayList<RpcFailure>();
        // Roles may have changed since the plan.
        var byRole = Comparator.comparing((MigrationHost host) -> !host.getSwarmManager())
                .thenComparing(host -> !isReady(host.getNodeId()));
        for (var host : hosts.stream().sorted(byRole).toList()) {
            try {
                return ask(host, call, request, QUICK);
            } catch (RpcFailure e) {
                failures.add(e);
            }
        }
        throw failures.isEmpty()
                ? ControlFailure.unavailable("no host of the swarm is a node of this cluster")
                : failures.getFirst();
    }

    /** Gives services of the swarm a form, and returns their reports in the same order. */
    Map<MigratedService, SwarmReport.Entry> order(
            SwarmOrder.Form form, List<MigratedService> services, boolean overwrite) {
        return order(SwarmOrder.newBuilder().setForm(form).setOverwrite(overwrite), services);
    }

    Map<MigratedService, SwarmReport.Entry> order(SwarmOrder.Builder order, List<MigratedService> services) {
        services.forEach(service -> order.addServicesBuilder()
                .setId(service.getSwarmId())
                .setStoredSpec(service.getStoredSpec())
                .putAllKeptVolumes(service.getKeptVolumesMap())
                .setImage(service.getReturnImage())
                .addAllConstraints(constraints(service.getReturnToList())));
        var reports = new LinkedHashMap<MigratedService, SwarmReport.Entry>();
        if (!services.isEmpty()) {
            var entries = askManager(NodeCall.ORDER_SWARM, order.build()).getServicesList();
            IntStream.range(0, services.size()).forEach(i -> reports.put(services.get(i), entries.get(i)));
        }
        return reports;
    }

    /** Constraints can name one node, or exclude several. */
    private List<String> constraints(List<String> nodeIds) {
        var chosen = only(nodeIds::contains).hosts;
        return chosen.size() == 1
                ? List.of("node.id==" + chosen.getFirst().getSwarmNodeId())
                : only(id -> !nodeIds.contains(id)).hosts.stream()
                        .map(host -> "node.id!=" + host.getSwarmNodeId())
                        .toList();
    }

    /** This cluster's id for a node of the swarm; empty if it is none of the hosts. */
    String nodeId(String swarmNodeId) {
        return hosts.stream()
                .filter(host -> host.getSwarmNodeId().equals(swarmNodeId))
                .map(MigrationHost::getNodeId)
                .findFirst()
                .orElse("");
    }
}
