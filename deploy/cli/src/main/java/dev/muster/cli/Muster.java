package dev.muster.cli;

import dev.muster.cli.auth.LoginCommands;
import dev.muster.cli.auth.RegistryCommands;
import dev.muster.cli.backup.BackupCommands;
import dev.muster.cli.build.BuildCommand;
import dev.muster.cli.client.ClientCommands;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandGroup;
import dev.muster.cli.command.CommandTree;
import dev.muster.cli.command.CommandTree.Branch;
import dev.muster.cli.completion.CompletionCommand;
import dev.muster.cli.completion.Completions;
import dev.muster.cli.compose.ComposeCommand;
import dev.muster.cli.console.Console;
import dev.muster.cli.container.ContainerCommands;
import dev.muster.cli.container.InspectCommand;
import dev.muster.cli.context.ContextCommands;
import dev.muster.cli.context.DaemonChoice;
import dev.muster.cli.host.NodeAdd;
import dev.muster.cli.host.NodeUpgrade;
import dev.muster.cli.image.ImageCommands;
import dev.muster.cli.migrate.MigrateCommands;
import dev.muster.cli.network.NetworkCommands;
import dev.muster.cli.node.NodeCommands;
import dev.muster.cli.object.PayloadCommands;
import dev.muster.cli.route.AddressCommands;
import dev.muster.cli.route.RouteCommands;
import dev.muster.cli.service.ServiceCommands;
import dev.muster.cli.stack.StackCommands;
import dev.muster.cli.swarm.SwarmCommands;
import dev.muster.cli.system.BuilderCommands;
import dev.muster.cli.system.DashboardCommand;
import dev.muster.cli.system.EventsCommand;
import dev.muster.cli.system.InfoCommand;
import dev.muster.cli.system.StatusCommand;
import dev.muster.cli.system.SystemCommands;
import dev.muster.cli.system.VersionCommand;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.user.AuditCommand;
import dev.muster.cli.user.UserCommands;
import dev.muster.cli.volume.VolumeCommands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * All commands of {@code muster}. Also the entry point for tests: takes a command line and a console, and returns an
 * exit code.
 */
public final class Muster {

    /** The hidden command that the completion scripts call. */
    private static final String COMPLETE = "__complete";

    /** Timeout for completion: a user who presses Tab will not wait longer. */
    private static final Duration COMPLETION_TIMEOUT = Duration.ofSeconds(1);

    private Muster() {}

    public static CommandTree commands() {
        Map<String, Branch> groups = new LinkedHashMap<>();
        add(groups, "address", "Manage floating addresses", AddressCommands::commands);
        add(groups, "backup", "Manage backups", BackupCommands::commands);
        add(groups, "builder", "Build images, and manage the build cache", () -> withBuild(BuilderCommands.commands()));
        add(groups, "buildx", "Build images, for scripts that call docker buildx", () -> withBuild(List.of()));
        add(groups, "client", "Manage the clients that may use the API over TCP", ClientCommands::commands);
        add(groups, "config", "Manage configs", PayloadCommands::configs);
        add(groups, "container", "Manage containers", ContainerCommands::commands);
        add(groups, "context", "Manage contexts (named daemons)", ContextCommands::commands);
        add(groups, "image", "Manage local and shared images", () -> withBuild(ImageCommands.commands()));
        add(groups, "migrate", "Move services from Docker Swarm, and back", MigrateCommands::commands);
        add(groups, "network", "Manage networks", NetworkCommands::commands);
        add(groups, "node", "Manage nodes", Muster::nodeCommands);
        add(groups, "registry", "Manage the cluster's registry logins and trust rules", RegistryCommands::commands);
        add(groups, "route", "Show routes (HTTPS by host name)", RouteCommands::commands);
        add(groups, "secret", "Manage secrets", PayloadCommands::secrets);
        add(groups, "service", "Manage services", ServiceCommands::commands);
        add(groups, "stack", "Manage stacks", StackCommands::commands);
        add(groups, "swarm", "Manage the cluster", SwarmCommands::commands);
        add(groups, "system", "Manage the daemon", SystemCommands::commands);
        add(groups, "user", "Manage the users of the dashboard", UserCommands::commands);
        add(groups, "volume", "Manage volumes", VolumeCommands::commands);
        return new CommandTree(groups, Muster::topLevel, DaemonChoice::address);
    }

    private static void add(Map<String, Branch> groups, String name, String summary, Supplier<List<Command>> commands) {
        groups.put(name, new Branch(summary, () -> new CommandGroup(name, summary, commands.get())));
    }

    private static List<Command> withBuild(List<Command> others) {
        List<Command> commands = new ArrayList<>(others);
        commands.addFirst(BuildCommand.command());
        return commands;
    }

    private static List<Command> nodeCommands() {
        List<Command> commands = new ArrayList<>(NodeCommands.commands());
        commands.addFirst(NodeAdd.command());
        commands.add(NodeUpgrade.command());
        return commands;
    }

    private static Map<String, Supplier<Command>> topLevel() {
        Map<String, Supplier<Command>> commands = new TreeMap<>();
        commands.put("audit", AuditCommand::command);
        commands.put("build", BuildCommand::command);
        commands.put("completion", CompletionCommand::command);
        commands.put("compose", ComposeCommand::command);
        commands.put("dashboard", DashboardCommand::command);
        commands.put("events", EventsCommand::command);
        commands.put("info", InfoCommand::command);
        commands.put("status", StatusCommand::command);
        commands.put("inspect", InspectCommand::command);
        commands.put("login", LoginCommands::login);
        commands.put("logout", LoginCommands::logout);
        commands.put("ps", () -> ContainerCommands.list("ps"));
        commands.put("version", VersionCommand::command);
        commands.putAll(ImageCommands.shortForms());
        commands.putAll(ContainerCommands.shortForms());
        return commands;
    }

    public static int run(List<String> line, Console console) {
        if (!line.isEmpty() && line.getFirst().equals(COMPLETE)) {
            return complete(line.subList(1, line.size()), console);
        }
        return commands().run(line, console);
    }

    private static int complete(List<String> words, Console console) {
        Daemon daemon = new Daemon(
                () -> DaemonChoice.address(Completions.global(words), console), console.nanos(), COMPLETION_TIMEOUT);
        new Completions(commands(), daemon, () -> ContextCommands.names(console))
                .complete(words)
                .forEach(console::print);
        console.out().flush();
        return 0;
    }
}
