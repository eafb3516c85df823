package dev.muster.cli.command;

import dev.muster.cli.console.LineWrap;
import dev.muster.cli.flag.FlagModel;
import dev.muster.cli.flag.Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/** Help texts, laid out by picocli, wrapped to the terminal's width. */
final class Help {

    /** The minimum width that picocli accepts. */
    private static final int MIN_WIDTH = 55;

    private final int columns;

    Help(int columns) {
        this.columns = Math.max(MIN_WIDTH, columns);
    }

    static String usage(String path, Command command) {
        return (path + " " + command.usage()).strip();
    }

    String ofAll(CommandTree tree) {
        CommandSpec spec = spec(Flags.none(), "muster [OPTIONS] COMMAND", "Runs containers on many hosts.");
        StringBuilder text = new StringBuilder(text(spec));
        Set<String> shortForms = new TreeSet<>(tree.commands().keySet());
        for (var section : HelpSections.ALL) {
            CommandSpec list = spec(Flags.none(), "", "");
            section.commands().forEach(name -> list.addSubcommand(name, named(name, summary(tree, name))));
            text.append("\n" + section.title() + ":\n"
                    + new CommandLine(list).getHelp().commandList());
            section.commands().forEach(shortForms::remove);
        }
        text.append("\nShort forms of container and image commands, as in docker:\n");
        LineWrap.of("  " + String.join(", ", shortForms), "  ", columns).forEach(line -> text.append(line + "\n"));
        return text + "\nOptions:\n" + optionList(CommandTree.globalFlags())
                + "\nRun 'muster COMMAND --help' for more information on a command.\n";
    }

    private static String summary(CommandTree tree, String name) {
        String[] words = name.split(" ", -1);
        var branch = tree.groups().get(words[0]);
        if (branch == null) {
            return Objects.requireNonNull(tree.commands().get(name)).get().summary();
        }
        return words.length == 1
                ? branch.summary()
                : branch.group().get().find(words[1]).orElseThrow().summary();
    }

    String ofGroup(CommandGroup group) {
        CommandSpec spec = spec(Flags.none(), "muster " + group.name() + " COMMAND", group.summary());
        group.commands()
                .forEach(command -> spec.addSubcommand(command.name(), named(command.name(), command.summary())));
        String more = "Run 'muster " + group.name() + " COMMAND --help' for more information on a command.";
        spec.usageMessage().footer("", more);
        return text(spec);
    }

    String ofCommand(String path, Command command, Flags flags) {
        Map<String, Flags> sections = flags.sections();
        boolean grouped = sections.size() > 1;
        CommandSpec spec = spec(grouped ? Flags.none() : flags, usage(path, command), command.summary());
        if (!command.aliases().isEmpty()) {
            String group = path.substring(0, path.lastIndexOf(' ') + 1);
            List<String> names = new ArrayList<>(List.of(path));
            command.aliases().forEach(alias -> names.add(group + alias));
            spec.usageMessage().description(command.summary(), "", "Aliases:", "  " + String.join(", ", names));
        }
        StringBuilder text = new StringBuilder(text(spec));
        if (grouped) {
            sections.forEach((title, part) -> text.append('\n')
                    .append(title.isEmpty() ? "Options" : title)
                    .append(":\n")
                    .append(optionList(part)));
        }
        return text.append(exitCodes(command)).append(examples(path)).toString();
    }

    private static String examples(String path) {
        String lines =
                Examples.of(path).stream().map(line -> "  " + line + "\n").collect(Collectors.joining());
        return lines.isEmpty() ? "" : "\nExamples:\n" + lines;
    }

    private static String exitCodes(Command command) {
        StringBuilder text = new StringBuilder();
        command.exitCodes().meanings().forEach((code, meaning) -> text.append("  %-5d%s\n".formatted(code, meaning)));
        return text.isEmpty() ? "" : "\nExit codes:\n" + text;
    }

    private String optionList(Flags flags) {
        return new CommandLine(spec(flags, "", "")).getHelp().optionList();
    }

    private CommandSpec spec(Flags flags, String synopsis, String summary) {
        CommandSpec spec = FlagModel.of(new Flags().addAll(flags).sort(), true);
        spec.usageMessage()
                .width(columns)
                .synopsisHeading("Usage:  ")
                .customSynopsis(synopsis)
                .descriptionHeading("%n")
                .description(summary)
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nCommands:%n");
        return spec;
    }

    private static CommandSpec named(String name, String summary) {
        CommandSpec spec = CommandSpec.create().name(name);
        spec.usageMessage().description(summary);
        return spec;
    }

    private static String text(CommandSpec spec) {
        CommandLine line = new CommandLine(spec);
        line.setInterpolateVariables(false);
        return line.getUsageMessage(Ansi.OFF);
    }
}
