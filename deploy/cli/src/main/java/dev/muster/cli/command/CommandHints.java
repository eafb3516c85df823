package dev.muster.cli.command;

import dev.muster.api.text.Spelling;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Commands of other tools, and the {@code muster} command that does the same. */
final class CommandHints {

    private static final String ADD_ROUTE = "muster service update --route HOST SERVICE"
            + "\nIf it has a route already: muster service update --label-add muster.route.NAME=HOST SERVICE";

    private static final Map<String, String> INSTEAD = Map.ofEntries(
            Map.entry("up", "muster stack deploy -c FILE STACK"),
            Map.entry("deploy", "muster stack deploy -c FILE STACK"),
            Map.entry("backup create", "muster volume backup VOLUME, or for the cluster's state: muster swarm backup"),
            Map.entry(
                    "backup restore", "muster volume restore VOLUME, or for the cluster's state: muster swarm restore"),
            Map.entry("route add", ADD_ROUTE),
            Map.entry("route create", ADD_ROUTE),
            Map.entry("route rm", "muster service update --label-rm muster.route[.NAME] SERVICE"),
            Map.entry("down", "muster stack rm STACK"),
            Map.entry("service restart", "muster service update --force SERVICE"),
            Map.entry("service delete", "muster service rm SERVICE"),
            Map.entry("service run", "muster service create IMAGE"),
            Map.entry("service exec", "muster exec SERVICE COMMAND"),
            Map.entry("service status", "muster service ps SERVICE"),
            Map.entry("stack logs", "muster service logs SERVICE"),
            Map.entry("stack delete", "muster stack rm STACK"),
            Map.entry("stack update", "muster stack deploy -c FILE STACK"),
            Map.entry("node drain", "muster node update --availability drain NODE"),
            Map.entry("node delete", "muster node rm NODE"),
            Map.entry("node label", "muster node update --label-add KEY=VALUE NODE"));

    private CommandHints() {}

    /**
     * A hint to print below the error about an unknown command; empty if there is none.
     *
     * @param words the command without {@code muster}
     * @param known the words that are valid in place of the last word
     */
    static String of(String words, Collection<String> known) {
        String instead = INSTEAD.get(words);
        if (instead != null) {
            return "\nUse: " + instead;
        }
        String last = words.substring(words.lastIndexOf(' ') + 1);
        // Short words are all similar, so only those with the same first letter are suggested.
        List<String> likely =
                known.stream().filter(word -> word.charAt(0) == last.charAt(0)).toList();
        String near = Spelling.near(last, likely);
        return near.isEmpty() ? "" : "\n" + Character.toUpperCase(near.charAt(0)) + near.substring(1);
    }
}
