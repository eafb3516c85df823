package dev.muster.net.lb;

import dev.muster.net.plan.Slots;
import org.jspecify.annotations.Nullable;

/**
 * Writes the chain and the elements that spread connections over slots. {@code numgen inc} counts per rule, so the rule is
 * fair, and it is rewritten only when the number of slots changes. All chains of a table share the map {@code
 * slots}, because the kernel searches a table's maps one by one. Canaries with a share have a rule before the others.
 *
 * @param table with its family: {@code ip muster}
 * @param chain the chain to jump to
 * @param selector the expression that tells the chain's packets apart in the map
 * @param key the value of that expression
 * @param match the condition of the rule; may be empty
 */
public record SlotsText(IpVersion version, String table, String chain, String selector, String key, String match) {
    /** The declaration of the map: selector and slot → address. */
    static String map(IpVersion version, String selector) {
        return "map slots { typeof " + selector + " . numgen inc mod 2 : " + version.family + " daddr; }";
    }

    static boolean empty(@Nullable Slots slots) {
        return slots == null || slots.backends().isEmpty();
    }

    /** Updates the chain and the map, and creates the chain at the first use. The caller writes the jump to the chain. */
    void follow(StringBuilder text, @Nullable Slots before, Slots after) {
        int had = before == null ? 0 : before.backends().size();
        int has = after.backends().size();
        if (had == 0) {
            line(text, "add chain " + table + " " + chain);
        }
        for (int slot = 0; slot < Math.max(had, has); slot++) {
            var old = before != null && slot < had ? before.backends().get(slot) : null;
            var fresh = slot < has ? after.backends().get(slot) : null;
            if (old != null && !old.equals(fresh)) {
                free(text, slot);
            }
            if (fresh != null && !fresh.equals(old)) {
                line(
                        text,
                        "add element " + table + " slots { " + key + " . " + slot + " : " + version.text(fresh) + " }");
            }
        }
        var rules = rules(after);
        if (before == null || !rules.equals(rules(before))) {
            if (had > 0) {
                line(text, "flush chain " + table + " " + chain);
            }
            text.append(rules);
        }
    }

    private String rules(Slots slots) {
        int canaries = slots.canaries().tasks().size();
        int others = slots.backends().size() - canaries;
        var rule = "add rule " + table + " " + chain + " " + match;
        var turn = "dnat to " + selector + " . numgen inc mod ";
        var map = " map @slots" + (slots.targetPort() == 0 ? "" : ":" + slots.targetPort()) + "\n";
        var draw = "numgen random mod 100 < " + slots.canaries().percent() + " ";
        return (canaries == 0 ? "" : rule + draw + turn + canaries + " offset " + others + map)
                + rule
                + turn
                + others
                + map;
    }

    /** Removes the chain and its slots; nothing may jump to the chain any more. */
    void remove(StringBuilder text, Slots before) {
        line(text, "flush chain " + table + " " + chain);
        line(text, "delete chain " + table + " " + chain);
        for (int slot = 0; slot < before.backends().size(); slot++) {
            free(text, slot);
        }
    }

    private void free(StringBuilder text, int slot) {
        line(text, "delete element " + table + " slots { " + key + " . " + slot + " }");
    }

    public static void line(StringBuilder text, String command) {
        text.append(command).append('\n');
    }
}
