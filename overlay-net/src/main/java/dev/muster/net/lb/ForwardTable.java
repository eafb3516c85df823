package dev.muster.net.lb;

import dev.muster.net.link.RulesetGeneration;
import java.util.Optional;
import java.util.Set;

/**
 * The table that keeps a host from routing between its other networks. It lets through what comes from a bridge, and
 * translated connections, so Docker and virtual machines work beside Muster. Not thread-safe.
 */
public final class ForwardTable implements AutoCloseable {
    private final WrittenTable<Set<Version>> table;

    /** The versions of IP. */
    public enum Version {
        V4,
        V6
    }

    /** Opens the table in the host's namespace, which the calling thread must be in. */
    public ForwardTable(String name, String ingressLink) {
        this.table = new WrittenTable<>(
                Nftables.open(), RulesetGeneration.open(), "inet " + name, new Text(name, ingressLink));
    }

    private record Text(String name, String ingressLink) implements WrittenTable.Text<Set<Version>> {
        @Override
        public String whole(Set<Version> guarded) {
            return """
                table inet %1$s
                delete table inet %1$s
                table inet %1$s {
                  chain passing {
                    type filter hook forward priority filter; policy accept;
                    ct state established,related accept
                    ct status dnat accept
                    iifname "%2$s" accept
                    meta iifkind "bridge" accept
                    %3$s
                    %4$s
                  }
                }
                """.formatted(
                            name,
                            ingressLink,
                            guarded.contains(Version.V4) ? "meta nfproto ipv4 drop" : "",
                            guarded.contains(Version.V6) ? "meta nfproto ipv6 drop" : "");
        }

        @Override
        public Optional<String> changes(Set<Version> before, Set<Version> after) {
            return before.equals(after) ? Optional.of("") : Optional.empty();
        }
    }

    /** Drops the other forwarded packets of these versions. */
    public void apply(Set<Version> guarded) {
        table.apply(Set.copyOf(guarded));
    }

    /** Repairs the table if another program has changed it. Returns true in that case. */
    public boolean check() {
        return table.check();
    }

    /** Removes the table; nothing happens if there is none. */
    public void remove() {
        table.remove();
    }

    @Override
    public void close() {
        table.close();
    }
}
