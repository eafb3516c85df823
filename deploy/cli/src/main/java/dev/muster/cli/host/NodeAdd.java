package dev.muster.cli.host;

import dev.muster.api.GetClusterRequest;
import dev.muster.api.JoinRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.VersionRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.node.NodeProblems;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.host.AddPlan.Join;
import dev.muster.cli.host.AddPlan.Member;
import dev.muster.cli.host.AddPlan.Step;
import dev.muster.cli.node.NodeNames;
import dev.muster.cli.node.PortCheck;
import dev.muster.cli.node.RoleCommands;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.value.Pairs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code muster node add}: checks all hosts, installs the package where it is needed, and lets the hosts join. */
public final class NodeAdd {

    private final Invocation invocation;
    private final AddPlan plan;
    private final NodeRole role;
    private final Nodes nodes;
    private final Report report;
    private final Node manager;
    private final String token;
    private final boolean autolock;

    /**
     * What is to be done for one argument.
     *
     * @param refusedMember whether the host is a node already, but not as the user wants it
     */
    private record Work(Target target, Attempt<Step> step, boolean refusedMember) {}

    private NodeAdd(Invocation invocation, AddPlan plan, Nodes nodes, Report report) {
        this.invocation = invocation;
        this.plan = plan;
        this.role = plan.role().orElse(NodeRole.ROLE_WORKER);
        this.nodes = nodes;
        this.report = report;
        var cluster = invocation.call(ControlCalls.getCluster(), GetClusterRequest.getDefaultInstance());
        this.token = role == NodeRole.ROLE_MANAGER ? cluster.getManagerToken() : cluster.getWorkerToken();
        if (token.isEmpty()) {
            throw new CommandFailure("adding a node needs the role admin");
        }
        this.autolock = cluster.getCluster().getSpec().getAutolock();
        this.manager = NodeNames.get(invocation, "self");
    }

    public static Command command() {
        return Command.withExitCode(
                        "add",
                        "[OPTIONS] [USER@]HOST[:PORT]...",
                        "Install Muster on hosts over ssh, and join them",
                        NodeAdd::flags,
                        NodeAdd::run)
                .arguments(1, Command.ANY);
    }

    private static Flags flags() {
        return new Flags()
                .text(
                        "advertise-addr",
                        "Address for other nodes: IP, subnet or interface (default: the one used to reach the manager)")
                .list("label", "Labels of the nodes: KEY=VALUE")
                .text("listen-addr", "node-addr", "0.0.0.0:2377", "Address to listen on")
                .bool(
                        "open-firewall",
                        "Start the new nodes' daemons with --open-firewall, for hosts with Docker, ufw or firewalld")
                .text("package", "path", ".", "The package, or a directory with packages")
                .text("role", "string", "worker", "worker or manager");
    }

    private static int run(Invocation invocation) {
        List<Target> targets =
                invocation.operands().stream().map(Target::parse).distinct().toList();
        var labels = Pairs.map(invocation.list("label"));
        LabelPlace.NODE.refusal(labels).ifPresent(refusal -> {
            throw new CommandFailure("invalid --label: " + refusal);
        });
        if (labels.containsKey("")) {
            throw new CommandFailure("invalid --label: expected KEY=VALUE");
        }
        var plan = new AddPlan(
                invocation.arguments().find("role").map(RoleCommands::role),
                labels,
                new AdvertiseAddress(invocation.text("advertise-addr")),
                Packages.of(invocation),
                invocation.call(NodeCalls.version(), VersionRequest.getDefaultInstance()));
        try (var report = new Report(
                        invocation.console(), targets.stream().map(Target::name).toList());
                var nodes = new Nodes(invocation)) {
            return new NodeAdd(invocation, plan, nodes, report).add(targets);
        }
    }

    private int add(List<Target> targets) {
        List<Work> all = decide(targets);
        // Managers join on this thread, so one at a time.
        List<Supplier<Attempt<Supplier<String>>>> started = Attempt.start(
                all,
                work -> work.step().then(step -> {
                    prepare(work.target(), step);
                    if (role == NodeRole.ROLE_MANAGER) {
                        return () -> finish(work.target(), step);
                    }
                    String result = finish(work.target(), step);
                    return () -> result;
                }));
        int status = 0;
        for (int i = 0; i < all.size(); i++) {
            String name = all.get(i).target().name();
            switch (started.get(i).get().then(Supplier::get)) {
                case Attempt.Done<String>(String text) -> report.result(name, text);
                case Attempt.Failed<String>(String reason) -> {
                    report.result(name, (all.get(i).refusedMember() ? "not changed: " : "not joined: ") + reason);
                    status = 1;
                }
            }
        }
        return status;
    }

    private List<Work> decide(List<Target> targets) {
        List<Attempt<HostFacts>> found =
                Attempt.start(targets, target -> Attempt.of(() -> host(target).inspect(Nodes.managerIp(manager))))
                        .stream()
                        .map(Supplier::get)
                        .toList();
        List<Node> known = nodes.all();
        List<Work> all = new ArrayList<>();
        for (int i = 0; i < targets.size(); i++) {
            Attempt<Step> step = found.get(i).then(facts -> plan.decide(facts, known));
            Optional<Work> namesake = all.stream()
                    .filter(earlier -> haveOneName(earlier.step(), step))
                    .findFirst();
            if (namesake.isEmpty()) {
                all.add(new Work(
                        targets.get(i), step, step instanceof Attempt.Failed<Step> && isMember(found.get(i), known)));
                continue;
            }
            Join join = joinOf(step).orElseThrow();
            String other = namesake.get().target().name();
            if (join.address()
                    .equals(joinOf(namesake.get().step()).orElseThrow().address())) {
                report.warning(targets.get(i).name(), "this is the same host as " + other);
            } else {
                Attempt<Step> refused = step.then(_ -> {
                    throw AddPlan.nameTaken(join.host(), other);
                });
                all.add(new Work(targets.get(i), refused, false));
            }
        }
        return all;
    }

    private static boolean isMember(Attempt<HostFacts> host, List<Node> known) {
        var member = host.then(facts -> facts.daemon().flatMap(daemon -> AddPlan.member(daemon, known)));
        return member instanceof Attempt.Done<Optional<Node>>(Optional<Node> node) && node.isPresent();
    }

    private static boolean haveOneName(Attempt<Step> one, Attempt<Step> other) {
        Optional<String> name = joinOf(one).map(join -> join.host().name());
        return name.isPresent()
                && name.equals(joinOf(other).map(join -> join.host().name()));
    }

    private static Optional<Join> joinOf(Attempt<Step> step) {
        return step instanceof Attempt.Done<Step>(Join join) ? Optional.of(join) : Optional.empty();
    }

    private void prepare(Target target, Step step) {
        if (step instanceof Join join) {
            HostFacts facts = join.host();
            boolean runs = facts.daemon().isPresent() && (facts.installed().isEmpty() || facts.has("current-daemon"));
            if (!join.install().isEmpty() || !runs) {
                report.progress(target.name(), join.install().isEmpty() ? "starting musterd" : "installing");
                host(target).install(join.install());
            }
            if (invocation.is("open-firewall")) {
                host(target).openFirewall();
            }
        }
    }

    /** Returns the text for the host's line, once the node works. */
    private String finish(Target target, Step step) {
        return switch (step) {
            case Member(Node node) -> {
                settle(target, node.getId());
                yield "already a member, as " + NodeNames.of(node) + (lacksLabels(node) ? "; labels added" : "");
            }
            case Join join -> {
                join.warnings().forEach(warning -> report.warning(target.name(), warning));
                settle(target, join(target, join.address()));
                if (autolock && role == NodeRole.ROLE_MANAGER) {
                    report.warning(target.name(), "autolock is on: after each restart it needs 'muster swarm unlock'");
                }
                HostFacts facts = join.host();
                yield facts.system() + ", " + facts.architecture() + ": "
                        + (join.install().isEmpty() ? "" : "installed, ") + "joined as " + facts.name();
            }
        };
    }

    /** Tests the ports and joins. Returns the id of the new node. */
    private String join(Target target, String address) {
        report.progress(target.name(), "testing the ports and joining");
        try (Daemon daemon = host(target).daemon()) {
            try (Daemon cluster = nodes.connect()) {
                PortCheck.Findings ports = PortCheck.run(cluster, daemon, address, role);
                ports.warnings().forEach(warning -> report.warning(target.name(), warning));
                if (!ports.errors().isEmpty()) {
                    throw new CommandFailure(String.join("\n", ports.errors())
                            + "\nMuster runs there, but has not joined. Open the ports, and run the"
                            + " command again");
                }
            }
            var request = JoinRequest.newBuilder()
                    .setAdvertiseAddress(address)
                    .setListenAddress(invocation.arguments().find("listen-addr").orElse(""))
                    .addRemoteAddresses(manager.getManagerStatus().getAddress())
                    .setToken(token)
                    .build();
            return Host.join(daemon, request, warning -> report.warning(target.name(), warning));
        }
    }

    /** Adds the labels, and waits until the node works. */
    private void settle(Target target, String id) {
        nodes.await(() -> {
            Node node = nodes.get(id);
            if (lacksLabels(node)) {
                nodes.addLabels(id, plan.labels());
            }
            Optional<String> problem = Nodes.problem(node);
            if (problem.isEmpty()) {
                NodeProblems.of(node).forEach(warning -> report.warning(target.name(), warning));
            }
            return problem;
        });
    }

    private boolean lacksLabels(Node node) {
        return !node.getSpec()
                .getAnnotations()
                .getLabelsMap()
                .keySet()
                .containsAll(plan.labels().keySet());
    }

    private Host host(Target target) {
        return new Host(Optional.of(target), invocation.console().nanos());
    }
}
