package dev.muster.cli;

import dev.muster.cli.auth.LoginCommands;
import dev.muster.cli.client.ClientCommands;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandTree;
import dev.muster.cli.command.CommandTree.Branch;
import dev.muster.cli.completion.CompletionCommand;
import dev.muster.cli.completion.Completions;
import dev.muster.cli.console.Console;
import dev.muster.cli.container.ContainerCommands;
import dev.muster.cli.container.InspectCommand;
import dev.muster.cli.container.StandaloneCommands;
import dev.muster.cli.context.ContextCommands;
import dev.muster.cli.context.DaemonChoice;
import dev.muster.cli.exec.ExecCommand;
import dev.muster.cli.image.ImageCommands;
import dev.muster.cli.network.NetworkCommands;
import dev.muster.cli.node.NodeCommands;
import dev.muster.cli.object.ConfigCommands;
import dev.muster.cli.object.SecretCommands;
import dev.muster.cli.service.ServiceCommands;
import dev.muster.cli.stack.StackCommands;
import dev.muster.cli.swarm.SwarmCommands;
import dev.muster.cli.system.DashboardCommand;
import dev.muster.cli.system.EventsCommand;
import dev.muster.cli.system.InfoCommand;
import dev.muster.cli.system.SystemCommands;
import dev.muster.cli.system.VersionCommand;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.user.AuditCommand;
import dev.muster.cli.user.UserCommands;
import dev.muster.cli.volume.VolumeCommands;
import java.time.Duration;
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
        groups.put("client", new Branch("Manage the clients that may use the API over TCP", ClientCommands::group));
        groups.put("config", new Branch("Manage configs", ConfigCommands::group));
        groups.put("container", new Branch("Manage containers", ContainerCommands::group));
        groups.put("context", new Branch("Manage contexts (named daemons)", ContextCommands::group));
        groups.put("image", new Branch("Manage images of this node", ImageCommands::group));
        groups.put("network", new Branch("Manage networks", NetworkCommands::group));
        groups.put("node", new Branch("Manage nodes", NodeCommands::group));
        groups.put("secret", new Branch("Manage secrets", SecretCommands::group));
        groups.put("service", new Branch("Manage services", ServiceCommands::group));
        groups.put("stack", new Branch("Manage stacks", StackCommands::group));
        groups.put("swarm", new Branch("Manage the cluster", SwarmCommands::group));
        groups.put("system", new Branch("Manage the daemon", SystemCommands::group));
        groups.put("user", new Branch("Manage the users of the dashboard", UserCommands::group));
        groups.put("volume", new Branch("Manage volumes of this node", VolumeCommands::group));
        Map<String, Supplier<Command>> commands = new TreeMap<>();
        commands.put("attach", ContainerCommands::attach);
        commands.put("audit", AuditCommand::command);
        commands.put("completion", CompletionCommand::command);
        commands.put("dashboard", DashboardCommand::command);
        commands.put("cp", ContainerCommands::copy);
        commands.put("diff", ContainerCommands::changes);
        commands.put("events", EventsCommand::command);
        commands.put("exec", ExecCommand::command);
        commands.put("export", ContainerCommands::export);
        commands.put("info", InfoCommand::command);
        commands.put("inspect", InspectCommand::command);
        commands.put("kill", ContainerCommands::kill);
        commands.put("login", LoginCommands::login);
        commands.put("logout", LoginCommands::logout);
        commands.put("logs", ContainerCommands::logs);
        commands.put("pause", ContainerCommands::pause);
        commands.put("ps", () -> ContainerCommands.list("ps"));
        commands.put("restart", ContainerCommands::restart);
        commands.put("stats", ContainerCommands::stats);
        commands.put("stop", ContainerCommands::stop);
        commands.put("top", ContainerCommands::top);
        commands.put("unpause", ContainerCommands::unpause);
        commands.put("version", VersionCommand::command);
        commands.put("wait", ContainerCommands::await);
        commands.putAll(ImageCommands.shortForms());
        commands.putAll(StandaloneCommands.shortForms());
        return new CommandTree(groups, commands, DaemonChoice::address);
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
