package dev.muster.net.lb;

import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.RulesetGeneration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One of our tables. Changes are written as differences. The whole table is rewritten if its content is unknown or
 * another program has changed it: firewalls often start by removing all tables, including ours.
 *
 * <p>Not thread-safe: the table's owner calls it.
 */
public final class WrittenTable<S> implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(WrittenTable.class.getName());

    private final Nftables nftables;
    private final RulesetGeneration rules;
    private final String name;
    private final Text<S> text;
    private @Nullable S wanted;
    private @Nullable S inForce;
    /** The fingerprint of the table's listing as we left it; empty if it was not listed since the last change. */
    private Optional<Fingerprint> expected = Optional.empty();

    /** Converts a state to nftables commands. */
    public interface Text<S> {
        /** The commands that replace the whole table, whatever it contains now. */
        String whole(S state);

        /** The commands that lead from one state to another; empty if the whole table has to be rewritten. */
        default Optional<String> changes(S before, S after) {
            return Objects.equals(before, after) ? Optional.of("") : Optional.empty();
        }
    }

    /** The fingerprint of a listing, which may be long. */
    record Fingerprint(int length, int hash) {
        /**
         * Matches the parts of a listing that the kernel changes itself: elements with a timeout and, in newer
         * versions, their count.
         */
        private static final Pattern DYNAMIC_PARTS =
                Pattern.compile("\\s*elements = \\{[^}]*expires[^}]*\\}|\\s*# count \\d+");

        /** The fingerprint of a missing table. */
        static final Fingerprint NONE = of("");

        static Fingerprint of(String listing) {
            var stable = DYNAMIC_PARTS.matcher(listing).replaceAll("");
            return new Fingerprint(stable.length(), stable.hashCode());
        }
    }

    /**
     * Opens a table whose current content is unknown.
     *
     * @param name with its family
     */
    public WrittenTable(NetworkNamespace namespace, String name, Text<S> text) {
        this.nftables = namespace.call(Nftables::open);
        this.rules = namespace.call(RulesetGeneration::open);
        this.name = name;
        this.text = text;
    }

    /**
     * Writes the state. Returns true if the table had been changed. If that is unknown, the whole table is rewritten
     * too.
     */
    public boolean apply(S next) {
        var present = inForce != null && rules.changed() ? Optional.of(fingerprint()) : expected;
        boolean stale = inForce == null || !present.equals(expected);
        boolean wrong =
                stale && (inForce == null || expected.isPresent() || present.equals(Optional.of(Fingerprint.NONE)));
        var before = stale ? null : inForce;
        wanted = next;
        inForce = null;
        var changes = before == null ? Optional.<String>empty() : text.changes(before, next);
        if (changes.isEmpty()) {
            rewrite(next);
        } else if (!changes.get().isEmpty()) {
            expected = Optional.empty();
            try {
                nftables.run(changes.get());
            } catch (NftablesException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "table " + name + " was changed unexpectedly; rewriting it: " + e.getMessage());
                rewrite(next);
            }
        }
        rules.markSeen();
        inForce = next;
        return wrong;
    }

    private void rewrite(S state) {
        nftables.run(text.whole(state));
        expected = Optional.of(fingerprint());
    }

    /**
     * Repairs the table if another program has changed it. Returns true in that case. It is very cheap while no rules
     * change.
     */
    public boolean check() {
        if (wanted == null) {
            return false;
        }
        if (inForce == null || rules.changed()) {
            return apply(wanted);
        }
        if (expected.isEmpty()) {
            expected = Optional.of(fingerprint());
        }
        return false;
    }

    private Fingerprint fingerprint() {
        try {
            return Fingerprint.of(nftables.run("list table " + name));
        } catch (NftablesException e) {
            return Fingerprint.NONE;
        }
    }

    /** Removes the table; nothing happens if there is none. */
    public void remove() {
        wanted = null;
        inForce = null;
        nftables.run("table " + name + "\ndelete table " + name + "\n");
    }

    @Override
    public void close() {
        rules.close();
        nftables.close();
    }
}
