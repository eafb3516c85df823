package dev.muster.manager.dashboard.view;

import dev.muster.manager.text.Age;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A text of the managers, as pages show it. These texts are written for a terminal. Where one names a command that a
 * page has a form for, a link to that form takes the command's place. Nothing is decided here: a text that is not
 * recognized stays as it is. Pure.
 */
public record PageText(String text, List<Link> links) {
    private static final String NAME = "([\\w@][\\w@-]*(?:\\.[\\w@-]+)*)";
    private static final String FLAGS = "(?:--force |--(?:at|node) \\S+ )*";
    private static final String QUOTE = "['`]";
    private static final List<Rule> RULES = List.of(
            new Rule(
                    "(To get [^;]*?): muster volume (restore|promote) " + FLAGS + NAME,
                    "$1, $2 it",
                    "See the copies",
                    "/volumes/$3"),
            new Rule(
                    "(?:; to start without the data)?: muster volume forget (\\w[\\w-]*(?:\\.[\\w-]+)*)(?:[@ ]" + NAME
                            + ")*",
                    "",
                    "See the volume",
                    "/volumes/$1"),
            new Rule(
                    ": muster volume (?:adopt|promote|restore) " + FLAGS + "(\\w[\\w-]*(?:\\.[\\w-]+)*)(?:[@ ]" + NAME
                            + ")?",
                    "",
                    "See the volume",
                    "/volumes/$1"),
            new Rule("; see: muster volume status", "", "See the volumes", "/volumes"),
            new Rule("(its copy): muster node rm " + NAME, "$1 by removing the node", "See the node", "/nodes/$2"),
            new Rule(
                    "(?:; to [a-z ]+)?: muster volume move " + NAME + "(?: " + NAME + ")?",
                    "",
                    "Move the volume",
                    "/volumes/$1#move"),
            new Rule("`muster volume status` afterwards", "the volumes afterwards", "See the volumes", "/volumes"),
            new Rule(
                    "(?:\\. To set one(?:, run)?:|: set one with) '?muster backup target ADDRESS'?",
                    "",
                    "Set a backup target",
                    "/settings#backups"),
            new Rule(
                    ": run " + QUOTE + "muster swarm update --acme-email ADDRESS" + QUOTE
                            + "(?:, or set tls=internal)?",
                    "",
                    "Set up certificates",
                    "/settings#certificates"),
            new Rule(
                    "`muster swarm update --acme-dns [^`]*`",
                    "a DNS provider",
                    "Set up certificates",
                    "/settings#certificates"),
            new Rule(
                    "with " + QUOTE + "muster swarm update(?: --route-ports(?: HTTP,HTTPS)?)?" + QUOTE,
                    "in the cluster's settings",
                    "Open the settings of routes",
                    "/settings#routes"),
            new Rule(": muster stack unfollow " + NAME, "", "Stop following", "/stacks/$1#unfollow"),
            new Rule(
                    ": see `muster stack history " + NAME + "`, and choose one with --to",
                    "",
                    "See the deploys",
                    "/stacks/$1#deploys"),
            new Rule(
                    ": muster service update --follow '' " + NAME,
                    ", stop following the tag",
                    "Open the release settings",
                    "/services/$1/settings#release"),
            new Rule(
                    "until `muster service start " + NAME + "`",
                    "until it is started",
                    "Start it",
                    "/services/$1#start"),
            new Rule("run `muster service start " + NAME + "`", "start it", "Start it", "/services/$1#start"),
            new Rule(
                    "`muster registry login ([\\w.:-]+)` stores them in the cluster",
                    "the cluster can store them",
                    "Add a login",
                    "/registries?registry=$1"),
            new Rule(": see `muster registry ls`", "", "See the logins", "/registries"),
            new Rule(" with `muster secret create`", "", "Create a secret", "/secrets"),
            new Rule("[Ss]ecrets? not found", "$0", "Create a secret", "/secrets"),
            new Rule("[Cc]onfigs? not found", "$0", "Create a config", "/configs"),
            new Rule("tasks wait until one does|until a second node", "$0", "See the nodes", "/nodes"),
            new Rule("anyway, add --accept .*", "anyway, accept the risk by ticking its box in the plan", "", ""),
            new Rule(" with `muster registry (?:logout|untrust)`", "", "", ""),
            new Rule("Run `muster stack follow` again", "Follow the repository again", "", ""),
            new Rule("(\\d{4}-\\d\\d-\\d\\d)T(\\d\\d:\\d\\d:\\d\\d)Z", "$1 $2" + Age.UTC, "", ""),
            new Rule("\\b((?:at|since|of) (?:[\\d-]{10} )?\\d\\d:[\\d:]{2,5}) UTC", "$1" + Age.UTC, "", ""));

    /** A link that follows the text. */
    public record Link(String label, String address) {}

    /** The replacement and the address may use the pattern's groups. Without a label, there is no link. */
    private record Rule(Pattern pattern, String replacement, String label, String address) {
        Rule(String pattern, String replacement, String label, String address) {
            this(Pattern.compile(pattern), replacement, label, address);
        }
    }

    public static PageText linked(String text) {
        var shown = text;
        var links = new ArrayList<Link>();
        for (var rule : RULES) {
            var match = rule.pattern().matcher(shown);
            if (!match.find()) {
                continue;
            }
            if (!rule.label().isEmpty()) {
                links.add(new Link(
                        rule.label(), rule.pattern().matcher(match.group()).replaceFirst(rule.address())));
            }
            shown = match.replaceAll(rule.replacement());
        }
        return new PageText(shown, links.stream().distinct().toList());
    }

    /** Without links, for places that have buttons of their own. */
    public static String of(String text) {
        return linked(text).text();
    }
}
