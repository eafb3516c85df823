package dev.muster.cli.container;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Question;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.json.JsonObject;
import dev.muster.cli.output.Pruned;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The commands for containers that belong to no service. */
public final class StandaloneCommands {
    private static final String SOME = "[OPTIONS] CONTAINER [CONTAINER...]";

    private StandaloneCommands() {}

    /** The commands that are also top-level commands of {@code muster}, by name. */
    public static Map<String, Supplier<Command>> shortForms() {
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
                                        StandaloneCommands::remove)
                                .arguments(1, Command.ANY),
                "rename",
                        () -> Command.of(
                                        "rename",
                                        "CONTAINER NAME",
                                        "Rename a stand-alone container",
                                        Flags::none,
                                        StandaloneCommands::rename)
                                .arguments(2, 2),
                "update",
                        () -> Command.of(
                                        "update",
                                        SOME,
                                        "Change limits and restarts of stand-alone containers",
                                        () -> RunFlags.changeable(new Flags()),
                                        StandaloneCommands::update)
                                .arguments(1, Command.ANY),
                "port",
                        () -> Command.of(
                                        "port",
                                        "CONTAINER [PORT[/PROTOCOL]]",
                                        "Show the ports that a container has on its host",
                                        Flags::none,
                                        StandaloneCommands::ports)
                                .arguments(1, 2));
    }

    static Stream<Command> all() {
        var prune = Command.of(
                "prune",
                "[OPTIONS]",
                "Remove stand-alone containers that do not run",
                () -> new Flags()
                        .list(
                                "filter",
                                '\0',
                                "filter",
                                "Only objects that match label=KEY[=VALUE] or until=TIME",
                                Filters::check)
                        .bool("force", 'f', "Do not ask for confirmation"),
                StandaloneCommands::askAndPrune);
        return Stream.concat(shortForms().values().stream().map(Supplier::get), Stream.of(prune));
    }

    private static int remove(Invocation invocation) {
        return EachOf.run(invocation.arguments().rest(), container -> {
            try {
                invocation
                        .daemon()
                        .json(
                                "DELETE",
                                ContainerRoutes.of(container)
                                        .with("force", invocation.is("force"))
                                        .with("v", invocation.is("volumes")),
                                "");
                invocation.print(container);
            } catch (DaemonFailure failure) {
                if (!failure.isNotFound() || !invocation.is("force")) {
                    throw failure;
                }
            }
        });
    }

    private static int rename(Invocation invocation) {
        var words = invocation.arguments().rest();
        invocation
                .daemon()
                .json("POST", ContainerRoutes.of(words.getFirst(), "rename").with("name", words.getLast()), "");
        return 0;
    }

    private static int update(Invocation invocation) {
        if (invocation.arguments().given().isEmpty()) {
            throw new CommandFailure("nothing to change: give one or more options");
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
        return EachOf.run(invocation.arguments().rest(), container -> {
            invocation.daemon().json("POST", ContainerRoutes.of(container, "update"), Json.compact(body));
            invocation.print(container);
        });
    }

    private static int ports(Invocation invocation) {
        var words = invocation.arguments().rest();
        var ports = JsonFields.parse(invocation
                        .daemon()
                        .json(ContainerRoutes.of(words.getFirst(), "json").toString()))
                .at("NetworkSettings", "Ports");
        if (words.size() == 1) {
            ports.map()
                    .keySet()
                    .forEach(port ->
                            addresses(ports, "" + port).forEach(address -> invocation.print(port + " -> " + address)));
            return 0;
        }
        var found = addresses(ports, words.getLast().contains("/") ? words.getLast() : words.getLast() + "/tcp");
        if (found.isEmpty()) {
            throw new CommandFailure("no public port '" + words.getLast() + "' published for " + words.getFirst());
        }
        found.forEach(invocation::print);
        return 0;
    }

    private static List<String> addresses(JsonFields ports, String port) {
        return ports.at(port).items().stream()
                .map(bound ->
                        bound.at("HostIp").text() + ":" + bound.at("HostPort").text())
                .toList();
    }

    private static int askAndPrune(Invocation invocation) {
        var question =
                "WARNING! This will remove all stopped containers of this node.\nAre you sure you want to continue? [y/N] ";
        if (!invocation.is("force") && !Question.ask(invocation.console(), question)) {
            throw invocation.failure("container prune has been cancelled");
        }
        Pruned.printSpace(
                invocation.console(), prune(invocation, invocation.arguments().list("filter")));
        return 0;
    }

    /** Prints the removed containers, and returns the number of bytes freed. */
    public static long prune(Invocation invocation, List<String> filters) {
        var answer = JsonObject.parse(
                invocation.daemon().json("POST", Route.to("/containers/prune").filters(Filters.of(filters)), ""));
        Pruned.print(invocation.console(), "Deleted Containers:", answer.texts("ContainersDeleted"));
        return answer.number("SpaceReclaimed");
    }
}
