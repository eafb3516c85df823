package dev.muster.manager.dashboard.view;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Shortens the managers' texts for pages. They are written for a terminal, and name the command for which a page has a
 * button. Nothing is decided here: a text that is not recognized stays as it is. Pure.
 */
public final class PageText {
    private static final String NAME = "[\\w@-]+(?:\\.[\\w@-]+)*";

    private static final List<Rule> RULES = List.of(
            new Rule("(To get [^;]*?): muster volume (restore|promote) (?:--at \\S+|--force) " + NAME, "$1, $2 it"),
            new Rule(
                    "(?:; to [a-z ]+)?: muster volume (?:promote|restore|forget) " + NAME + "(?: if the host is lost)?",
                    ""),
            new Rule("(?:; to [a-z ]+)?: muster volume move " + NAME + "(?: " + NAME + ")?", ""),
            new Rule(": run ['`]muster swarm update --acme-email ADDRESS['`](?:, or set tls=internal)?", ""),
            new Rule("`muster swarm update --acme-dns [^`]*`", "a DNS provider"),
            new Rule("with `muster swarm update(?: --route-ports)?`", "in the cluster's settings"),
            new Rule("Run `muster stack follow` again", "Follow the repository again"),
            new Rule("(\\d{4}-\\d\\d-\\d\\d)T(\\d\\d:\\d\\d:\\d\\d)Z", "$1 $2 UTC"));

    private PageText() {}

    private record Rule(Pattern pattern, String replacement) {
        Rule(String pattern, String replacement) {
            this(Pattern.compile(pattern), replacement);
        }
    }

    public static String of(String text) {
        var shown = text;
        for (var rule : RULES) {
            shown = rule.pattern().matcher(shown).replaceAll(rule.replacement());
        }
        return shown;
    }
}
