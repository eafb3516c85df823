package dev.muster.cli.host;

import dev.muster.api.GetUnlockKeyRequest;
import dev.muster.api.LocalNodeState;
import dev.muster.api.Node;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.UnlockRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.host.UpgradeHosts.Way;
import dev.muster.cli.host.UpgradePlan.Step;
import dev.muster.cli.node.NodeNames;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.transport.Daemon;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** {@code muster node upgrade}: checks all hosts, and then installs the package on one after the other. */
public final class NodeUpgrade {

    private final Invocation invocation;
    private final UpgradePlan plan;
    private final Nodes nodes;
    private final Report report;
    private final RaisedHeartbeat heartbeat;

    /** Empty without autolock. It is read first, because a locked cluster cannot tell it. */
    private final String unlockKey;

    private NodeUpgrade(
            Invocation invocation, UpgradePlan plan, Nodes nodes, Report report, RaisedHeartbeat heartbeat) {
        this.invocation = invocation;
        this.plan = plan;
        this.nodes = nodes;
        this.report = report;
        this.heartbeat = heartbeat;
        this.unlockKey = Queries.cluster(invocation).getSpec().getAutolock()
                ? invocation
                        .call(ControlCalls.getUnlockKey(), GetUnlockKeyRequest.getDefaultInstance())
                        .getUnlockKey()
                : "";
    }

    public static Command command() {
        return Command.of(
                "upgrade",
                "[OPTIONS] [[USER@]HOST[:PORT]...]",
                "Install a newer package over ssh, on all nodes by default",
                NodeUpgrade::flags,
                NodeUpgrade::run);
    }

    private static Flags flags() {
        return new Flags()
                .text("package", "path", ".", "The package, or a directory with packages")
                .text("ssh-user", "SSH user (default: the user in -H ssh://, or in your ssh configuration)");
    }

    private static void run(Invocation invocation) {
        outliveOwnFiles();
        List<Target> targets =
                invocation.operands().stream().map(Target::parse).distinct().toList();
        String user = invocation.text("ssh-user");
        if (!user.isEmpty() && !user.matches(Target.USER)) {
            throw new CommandFailure("invalid --ssh-user \"" + user + "\"");
        }
        UpgradePlan plan = UpgradePlan.of(Packages.of(invocation));
        try (var nodes = new Nodes(invocation)) {
            List<Node> all = NaturalOrder.sort(nodes.all(), NodeNames::of);
            UpgradePlan.requireLastRelease(Queries.cluster(invocation), all);
            Node self = NodeNames.get(invocation, "self");
            var hosts = new UpgradeHosts(invocation.daemon().address(), self, user);
            List<Way> ways = targets.isEmpty() ? hosts.ofNodes(all) : hosts.ofArguments(targets);
            try (var report = new Report(
                            invocation.console(), ways.stream().map(Way::name).toList());
                    var heartbeat = new RaisedHeartbeat(nodes, invocation.console())) {
                var upgrade = new NodeUpgrade(invocation, plan, nodes, report, heartbeat);
                upgrade.upgrade(upgrade.check(ways, all, Nodes.managerIp(self)));
                heartbeat.restore();
            }
        }
    }

    /**
     * On a node, the package replaces this program's own files. Java opens a jar only when it first needs it, but then
     * keeps it open. {@code MusterMain} makes sure that processes can still be started.
     */
    private static void outliveOwnFiles() {
        try {
            var _ = Collections.list(ClassLoader.getSystemResources("META-INF/MANIFEST.MF"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The nodes that need work. Changes nothing, and throws if any host is not fit. */
    private Map<Step, Way> check(List<Way> ways, List<Node> all, String managerIp) {
        List<Supplier<Attempt<Step>>> checks = Attempt.start(
                ways,
                way -> Attempt.of(() -> {
                    // A manager that is down may only be locked.
                    way.node()
                            .filter(node -> unlockKey.isEmpty() || !Nodes.isManager(node))
                            .ifPresent(UpgradePlan::requireWorking);
                    return plan.decide(host(way).inspect(managerIp), way.node(), all);
                }));
        Map<Step, Way> open = new LinkedHashMap<>();
        boolean failed = false;
        for (int i = 0; i < ways.size(); i++) {
            Way way = ways.get(i);
            switch (checks.get(i).get()) {
                case Attempt.Done<Step>(Step step)
                when step.isDone() -> report.result(way.name(), "already runs " + step.from());
                case Attempt.Done<Step>(Step step) -> open.putIfAbsent(step, way);
                case Attempt.Failed<Step>(String reason) -> {
                    report.result(way.name(), "cannot be upgraded: " + reason);
                    failed = true;
                }
            }
        }
        if (failed) {
            throw new CommandFailure("No node was changed.");
        }
        UpgradePlan.lastingObstacle(List.copyOf(open.keySet()), all).ifPresent(problem -> {
            throw new CommandFailure("No node was changed: " + problem
                    + ", and a manager is restarted only while all others are healthy.");
        });
        return open;
    }

    private void upgrade(Map<Step, Way> open) {
        while (!open.isEmpty()) {
            Step step = UpgradePlan.next(List.copyOf(open.keySet()), nodes.awaitAll(_ -> Optional.empty()));
            Way way = Objects.requireNonNull(open.remove(step));
            switch (Attempt.of(() -> upgrade(step, way))) {
                case Attempt.Done<String>(String text) -> report.result(way.name(), text);
                case Attempt.Failed<String>(String reason) -> {
                    report.result(way.name(), "failed: " + reason);
                    String left = open.values().stream().map(Way::name).collect(Collectors.joining(", "));
                    throw new CommandFailure("The upgrade has stopped" + (left.isEmpty() ? "" : " before " + left)
                            + ". Fix the problem, and run the command again."
                            + (unlockKey.isEmpty()
                                    ? ""
                                    : " A manager that was restarted may need 'muster swarm unlock'."));
                }
            }
        }
    }

    private String upgrade(Step step, Way way) {
        report.progress(way.name(), "upgrading");
        if (step.restart()) {
            heartbeat.raise();
        }
        Node before = nodes.awaitAll(all -> UpgradePlan.obstacle(step, all)).stream()
                .filter(node -> node.getId().equals(step.node().getId()))
                .findFirst()
                .orElseThrow(() -> new CommandFailure("the node was removed from the cluster"));
        Host host = host(way);
        if (step.restart()) {
            host.install(step.install());
        }
        try (Daemon daemon = host.daemon()) {
            nodes.await(() -> problemAfterRestart(daemon, before));
        }
        return step.from().equals(plan.version())
                ? "now runs " + plan.version()
                : "upgraded from " + step.from() + " to " + plan.version();
    }

    /** Empty once the new daemon works. Unlocks it if needed. */
    private Optional<String> problemAfterRestart(Daemon daemon, Node before) {
        NodeInfoResponse status = Queries.self(daemon);
        if (status.getState() == LocalNodeState.LOCAL_LOCKED && !unlockKey.isEmpty()) {
            daemon.call(
                    NodeCalls.unlock(),
                    UnlockRequest.newBuilder().setKey(unlockKey).build());
            return Optional.of("it was locked");
        }
        if (status.getState() != LocalNodeState.LOCAL_ACTIVE
                || !status.getError().isEmpty()) {
            return Optional.of(
                    status.getError().isEmpty() ? "its daemon has not joined the cluster again" : status.getError());
        }
        // Others may not have noticed the restart. But a manager answers only when it has caught up, and the leader
        // writes a node whenever its daemon connects.
        Node node = Nodes.isManager(before) ? Nodes.get(daemon, before.getId()) : nodes.get(before.getId());
        return node.getMeta().getVersion() == before.getMeta().getVersion()
                ? Optional.of("its daemon has not connected to the leader")
                : Nodes.problem(node);
    }

    private Host host(Way way) {
        return new Host(way.target(), invocation.console().nanos());
    }
}
