package dev.muster.cli.container;

import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Prune;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The commands for containers that belong to no service. */
public final class StandaloneCommands {
    private static final String SOME = "[OPTIONS] CONTAINER [CONTAINER...]";

    private StandaloneCommands() {}

    /** The commands that are also top-level commands of {@code muster}, by name. */
    static Map<String, Supplier<Command>> shortForms() {
        return Map.of(
                "create", RunCommands::create,
                "run", RunCommands::run,
                "start", RunCommands::start,
                "rm",
                        () -> Command.of(
                                "rm",
                                SOME,
                                "Remove stand-alone containers",
                                () -> new Flags()
                                        .bool("force", 'f', "Kill and remove running containers")
                                        .bool("volumes", 'v', "Also remove the containers' anonymous volumes"),
                                StandaloneCommands::remove),
                "rename",
                        () -> Command.of(
                                "rename",
                                "CONTAINER NAME",
                                "Rename a stand-alone container",
                                Flags::none,
                                StandaloneCommands::rename),
                "update",
                        () -> Command.of(
                                "update",
                                SOME,
                                "Change limits and restart policies of stand-alone containers",
                                () -> RunFlags.changeable(new Flags()),
                                StandaloneCommands::update),
                "port",
                        () -> Command.of(
                                "port",
                                "CONTAINER [PORT[/PROTOCOL]]",
                                "List a container's published ports",
                                Flags::none,
                                StandaloneCommands::ports));
    }

    static Command prune() {
        return Command.of(
                "prune",
                "[OPTIONS]",
                "Remove stopped stand-alone containers",
                () -> Prune.flags(new Flags()),
                StandaloneCommands::askAndPrune);
    }

    private static void remove(Invocation invocation) {
        EachOf.run(invocation, container -> {
            try {
                var route = ContainerRoutes.of(container)
                        .with("force", invocation.is("force"))
                        .with("v", invocation.is("volumes"));
                invocation.daemon().json("DELETE", route, "");
                invocation.print(container);
            } catch (DaemonFailure failure) {
                if (!failure.isNotFound() || !invocation.is("force")) {
                    throw failure;
                }
            }
        });
    }

    private static void rename(Invocation invocation) {
        var words = invocation.operands();
        invocation
                .daemon()
                .json("POST", ContainerRoutes.of(words.getFirst(), "rename").with("name", words.getLast()), "");
    }

    private static void update(Invocation invocation) {
        if (invocation.arguments().given().isEmpty()) {
            throw new CommandFailure("nothing to change: specify one or more options");
        }
        var restart = RunSpec.restart(invocation.text("restart"));
        var body = new TreeMap<String, Object>();
        body.put("RestartPolicy", Map.of("Name", restart.getName(), "MaximumRetryCount", (long)
                restart.getMaximumRetryCount()));
        // Docker's API has the same names, and ignores their case.
        new RunSpec(invocation.arguments(), invocation.console())
                .limits()
                .getAllFields()
                .forEach((field, value) -> body.put(field.getJsonName(), value));
        EachOf.echo(invocation, container -> {
            var answer = invocation.daemon().json("POST", ContainerRoutes.of(container, "update"), Json.compact(body));
            Json.read(answer).texts("Warnings").forEach(invocation::warn);
        });
    }

    private static void ports(Invocation invocation) {
        var words = invocation.operands();
        var ports = invocation.get(ContainerRoutes.of(words.getFirst(), "json")).at("NetworkSettings", "Ports");
        if (words.size() == 1) {
            ports.map()
                    .keySet()
                    .forEach(port ->
                            addresses(ports, "" + port).forEach(address -> invocation.print(port + " -> " + address)));
            return;
        }
        var found = addresses(ports, words.getLast().contains("/") ? words.getLast() : words.getLast() + "/tcp");
        if (found.isEmpty()) {
            throw new CommandFailure("no public port '" + words.getLast() + "' published for " + words.getFirst());
        }
        found.forEach(invocation::print);
    }

    private static List<String> addresses(JsonValue ports, String port) {
        return ports.items(port).stream()
                .map(bound -> PortAddresses.prefix(bound.text("HostIp")) + bound.text("HostPort"))
                .toList();
    }

    private static void askAndPrune(Invocation invocation) {
        Prune.confirm(invocation, "container", " all stopped containers on this node.");
        Prune.printSpace(invocation.console(), prune(invocation, invocation.list("filter")));
    }

    /** Prints the removed containers, and returns the number of bytes freed. */
    public static long prune(Invocation invocation, List<String> filters) {
        var route = Route.to("/containers/prune").filters(Filters.of(filters));
        return Prune.run(invocation, route, "ContainersDeleted", "Deleted Containers:");
    }
}
