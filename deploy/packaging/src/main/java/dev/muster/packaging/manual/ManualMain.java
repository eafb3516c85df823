package dev.muster.packaging.manual;

import dev.muster.cli.Muster;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandGroup;
import dev.muster.cli.command.CommandTree;
import dev.muster.cli.command.Examples;
import dev.muster.cli.flag.Flag;
import dev.muster.cli.flag.FlagModel;
import dev.muster.cli.flag.Flags;
import dev.muster.node.host.DaemonOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Writes the manual pages: one for {@code muster}, one for each of its commands, and one for the daemon. */
public final class ManualMain {

    private static final int COMMANDS = 1;
    private static final int DAEMONS = 8;

    private final Path directory;

    private ManualMain(Path directory) {
        this.directory = directory;
    }

    /** Argument: the directory to write to. */
    public static void main(String[] arguments) throws IOException {
        var manual = new ManualMain(Path.of(arguments[0]));
        manual.writeAll(Muster.commands());
        manual.writeDaemon(new CommandLine(DaemonOptions.class).getCommandSpec());
    }

    private void write(String name, int section, ManualPage page) throws IOException {
        Files.writeString(directory.resolve(name + "." + section), page.toString());
    }

    private void writeAll(CommandTree tree) throws IOException {
        ManualPage page = new ManualPage("muster", COMMANDS, "runs containers on many hosts")
                .heading("Synopsis")
                .lines(List.of("muster [OPTIONS] COMMAND [ARG...]"))
                .heading("Commands");
        for (var entry : tree.groups().entrySet()) {
            CommandGroup group = entry.getValue().group().get();
            page.term(
                    "muster " + entry.getKey(), entry.getValue().summary() + ": see muster-" + entry.getKey() + "(1)");
            writeGroup(group, entry.getValue().summary());
        }
        for (var entry : tree.commands().entrySet()) {
            Command command = entry.getValue().get();

            page.term("muster " + entry.getKey(), command.summary());
            writeCommand("muster " + entry.getKey(), command);
        }
        page.heading("Options").options(options(supported(CommandTree.globalFlags())));
        write("muster", COMMANDS, page.heading("See also").paragraph("musterd(8)"));
    }

    private void writeGroup(CommandGroup group, String summary) throws IOException {
        String path = "muster " + group.name();
        ManualPage page = new ManualPage(hyphens(path), COMMANDS, summary)
                .heading("Synopsis")
                .lines(List.of(path + " COMMAND"))
                .heading("Commands");
        for (Command command : group.commands()) {

            String name = path + " " + command.name();
            page.term(name, command.summary() + ": see " + hyphens(name) + "(1)");
            writeCommand(name, command);
        }
        write(hyphens(path), COMMANDS, page.heading("See also").paragraph("muster(1)"));
    }

    private void writeCommand(String path, Command command) throws IOException {
        List<String> usage = new ArrayList<>(List.of((path + " " + command.usage()).strip()));
        String group = path.substring(0, path.lastIndexOf(' ') + 1);
        command.aliases().forEach(alias -> usage.add((group + alias + " " + command.usage()).strip()));
        ManualPage page = new ManualPage(hyphens(path), COMMANDS, command.summary())
                .heading("Synopsis")
                .lines(usage);
        supported(command.flags().get())
                .sections()
                .forEach((title, flags) ->
                        page.heading(title.isEmpty() ? "Options" : title).options(options(flags)));
        if (!command.exitCodes().meanings().isEmpty()) {
            page.heading("Exit status");
            command.exitCodes().meanings().forEach((code, meaning) -> page.term(Integer.toString(code), meaning));
        }
        List<String> examples = Examples.of(path);
        if (!examples.isEmpty()) {
            page.heading("Examples").lines(examples);
        }
        String parent = hyphens(group.strip());
        write(hyphens(path), COMMANDS, page.heading("See also").paragraph(parent + "(1)"));
    }

    private void writeDaemon(CommandSpec spec) throws IOException {
        ManualPage page = new ManualPage(
                        spec.name(),
                        DAEMONS,
                        String.join(" ", spec.usageMessage().description()))
                .heading("Synopsis")
                .lines(List.of(spec.name() + " [OPTIONS]"))
                .heading("Options")
                .options(spec.options())
                .heading("More")
                .lines(List.of(spec.usageMessage().footer()));
        write(spec.name(), DAEMONS, page.heading("See also").paragraph("muster(1)"));
    }

    private static String hyphens(String path) {
        return path.replace(' ', '-');
    }

    private static Flags supported(Flags flags) {
        Flags those = new Flags();
        flags.all().stream().filter(Flag::supported).forEach(those::add);
        return those;
    }

    private static List<CommandLine.Model.OptionSpec> options(Flags flags) {
        return FlagModel.of(flags.sort(), true).options();
    }
}
