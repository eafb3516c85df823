package dev.muster.cli.node;

import dev.muster.api.ApproveNodeRequest;
import dev.muster.api.Availability;
import dev.muster.api.Filter;
import dev.muster.api.Ids;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.Node;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.ServiceRevision;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.container.DeviceUse;
import dev.muster.api.image.Architectures;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.DesiredRoot;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.cli.task.TaskTable;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The commands of {@code muster node}. */
public final class NodeCommands {

    private static final Listing LISTING = Listing.columns(
                    "ID",
                    "Hostname",
                    "Status",
                    "Availability",
                    "ManagerStatus=MANAGER STATUS",
                    "EngineVersion=ENGINE VERSION")
            .also("Self=", "TLSStatus=TLS STATUS");

    /** A star marks the node that answers the request. */
    private static final String TABLE = "table {{.ID}} {{if .Self}}*{{else}} {{end}}\t{{.Hostname}}\t{{.Status}}"
            + "\t{{.Availability}}\t{{.ManagerStatus}}\t{{.EngineVersion}}";

    private NodeCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of(
                        "approve",
                        "NODE [NODE...]",
                        "Let nodes renew certificates that expired long ago",
                        Flags::none,
                        NodeCommands::approve),
                Command.of("demote", "NODE [NODE...]", "Demote managers to workers", Flags::none, RoleCommands::demote),
                Command.of(
                        "df",
                        "[OPTIONS] NODE",
                        "List a node's containers, images and volumes",
                        () -> new Flags().format(),
                        DiskCommands::list),
                Command.of(
                        "inspect",
                        "[OPTIONS] self|NODE [NODE...]",
                        "Show node details",
                        Inspection::prettyFlags,
                        NodeCommands::inspect),
                Command.of("ls", "[OPTIONS]", "List nodes", NodeCommands::listFlags, NodeCommands::list)
                        .alias("list"),
                Command.of(
                        "promote", "NODE [NODE...]", "Promote workers to managers", Flags::none, RoleCommands::promote),
                Command.withExitCode(
                        "prune",
                        "[OPTIONS] NODE",
                        "Remove unused data from a node's disk",
                        DiskCommands::pruneFlags,
                        DiskCommands::prune),
                Command.of(
                        "ps",
                        "[OPTIONS] [NODE...]",
                        "List the tasks on nodes (default: this node)",
                        TaskTable::flags,
                        NodeCommands::tasks),
                Command.of(
                                "rm",
                                "[OPTIONS] NODE [NODE...]",
                                "Remove nodes from the cluster",
                                NodeCommands::removeFlags,
                                NodeCommands::remove)
                        .alias("remove"),
                Command.of(
                        "set-address",
                        "[OPTIONS] [ADDRESS]",
                        "Give this node a new address: IP or interface",
                        SetAddress::flags,
                        SetAddress::run),
                NodeUpdate.command());
    }

    private static void approve(Invocation invocation) {
        EachOf.run(invocation, name -> {
            var request = ApproveNodeRequest.newBuilder().setId(name).build();
            var until = invocation.call(ControlCalls.approveNode(), request).getUntil();
            invocation.print("Node " + name + " may renew its certificate until "
                    + Instant.ofEpochSecond(until.getSeconds()) + ".");
        });
    }

    private static Flags listFlags() {
        return new Flags().filter().format().quiet("Show only IDs");
    }

    private static void list(Invocation invocation) {
        var request = ListNodesRequest.newBuilder()
                .addAllFilters(invocation.filters())
                .build();
        List<Node> nodes = NaturalOrder.sort(
                invocation.call(ControlCalls.listNodes(), request).getNodesList(),
                node -> node.getDescription().getHostname());
        if (Listing.isQuiet(invocation)) {
            nodes.forEach(node -> invocation.print(node.getId()));
            return;
        }
        String self = Queries.self(invocation.daemon()).getNodeId();
        String format = ClientSettings.format(invocation, "nodesFormat");
        // The nodes' TLS status needs an additional call.
        boolean asked = format.contains("TLSStatus") || format.contains("json");
        Function<Node, String> tls = asked ? DesiredRoot.of(Queries.cluster(invocation))::status : _ -> "";
        boolean table = format.isEmpty() || format.equals("table");
        boolean problems =
                nodes.stream().anyMatch(node -> !NodeProblems.of(node).isEmpty());
        String shown = table
                ? TABLE
                        + (Architectures.differ(nodes) ? "\t{{.Architecture}}" : "")
                        + (problems ? "\t{{.Problems}}" : "")
                : format;
        // JSON has Docker's fields only.
        boolean withProblems = shown.contains(".Problems");
        boolean withArchitecture = shown.contains(".Architecture");
        LISTING.print(
                invocation.console(),
                shown,
                nodes.stream()
                        .map(node -> {
                            var row = row(node, self, tls.apply(node));
                            row = withArchitecture ? row.with("Architecture", Architectures.of(node)) : row;
                            return withProblems ? row.with("Problems", problems(node)) : row;
                        })
                        .toList());
        if (table) {
            UnreachableManagers.warn(invocation, UnreachableManagers.among(nodes));
        }
    }

    private static String problems(Node node) {
        List<String> all = NodeProblems.of(node);
        return all.size() > 1
                ? all.getFirst() + " (and " + (all.size() - 1) + " more: see node inspect)"
                : String.join("", all);
    }

    private static Row row(Node node, String self, String tlsStatus) {
        boolean isSelf = node.getId().equals(self);
        String reachability = "";
        if (node.hasManagerStatus()) {
            var status = node.getManagerStatus();
            reachability = status.getLeader() ? "Leader" : Words.reachability(status.getReachability());
        }
        return Row.of(
                        "ID", node.getId(),
                        "Self", isSelf,
                        "Hostname", node.getDescription().getHostname(),
                        "Status", Words.state(node.getStatus().getState()),
                        "Availability", Words.availability(node.getSpec().getAvailability()),
                        "ManagerStatus", reachability,
                        "TLSStatus", tlsStatus,
                        "EngineVersion", node.getDescription().getEngineVersion())
                .withLabels(node.getSpec().getAnnotations().getLabelsMap());
    }

    private static List<DeviceUse> devices(Invocation invocation, Node node) {
        if (node.getDescription().getDevicesCount() == 0) {
            return List.of();
        }
        var tasks = TaskTable.fetch(invocation, List.of(Filters.filter("node", node.getId())));
        return DeviceUse.of(
                node,
                tasks.getTasksList(),
                task -> tasks.getRevisionsOrDefault(Ids.revision(task), ServiceRevision.getDefaultInstance()));
    }

    private static void inspect(Invocation invocation) {
        if (invocation.is("pretty")) {
            Inspection.pretty(invocation, name -> {
                Node node = NodeNames.get(invocation, name);
                return NodePretty.render(node, devices(invocation, node));
            });
        } else {
            Inspection.print(
                    invocation,
                    "node",
                    name -> Route.to("/nodes")
                            .part(NodeNames.get(invocation, name).getId()));
        }
    }

    private static void tasks(Invocation invocation) {
        List<String> names = invocation.operands();
        List<String> ids = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String name : names.isEmpty() ? List.of("self") : names) {
            try {
                ids.add(NodeNames.get(invocation, name).getId());
            } catch (DaemonFailure failure) {
                problems.add(failure.getMessage());
            }
        }
        if (!ids.isEmpty()) {
            List<Filter> filters = new ArrayList<>(invocation.filters());
            filters.add(Filters.filter("node", ids));
            TaskTable.print(invocation, TaskTable.fetch(invocation, filters));
        }
        CommandFailure.throwIfAny(problems);
    }

    private static Flags removeFlags() {
        return Consent.addTo(new Flags()).bool("force", 'f', "Remove a node that is not down");
    }

    private static void remove(Invocation invocation) {
        EachOf.echo(invocation, name -> {
            DrainedVolumes.warnOfRemoval(invocation, name);
            var request = RemoveNodeRequest.newBuilder()
                    .setId(name)
                    .setForce(invocation.is("force"))
                    .build();
            invocation.call(ControlCalls.removeNode(), request);
        });
    }

    public static Availability availability(String word) {
        return switch (LetterCase.lower(word)) {
            case "active" -> Availability.AVAILABILITY_ACTIVE;
            case "pause" -> Availability.AVAILABILITY_PAUSE;
            case "drain" -> Availability.AVAILABILITY_DRAIN;
            default ->
                throw new CommandFailure(
                        "invalid availability \"" + word + "\", only active, pause and drain are supported");
        };
    }
}
