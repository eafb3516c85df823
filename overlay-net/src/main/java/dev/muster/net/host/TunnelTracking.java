package dev.muster.net.host;

import dev.muster.net.lb.ForeignChain;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.RulesetGeneration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Decides whether the packets of the tunnels must pass the host's connection tracking. Muster does not need it, and it
 * costs throughput. But another firewall may accept only packets that it knows as new or established.
 *
 * <p>Once another firewall was seen, tracking stays on, because a firewall has no rules for a moment while it reloads.
 * The overlay calls this class under its lock.
 */
public final class TunnelTracking implements AutoCloseable {
    private static final Path LEGACY_TABLES = Path.of("/proc/thread-self/net/ip_tables_names");

    private final NetworkNamespace host;
    private final RulesetGeneration rules;
    private boolean needed;

    TunnelTracking(NetworkNamespace host) {
        this.host = host;
        this.rules = host.call(RulesetGeneration::open);
        check(true);
    }

    boolean needed() {
        return needed;
    }

    /** Looks for new firewalls. Returns true if tracking has just become necessary. */
    boolean check() {
        return !needed && check(rules.changed());
    }

    private boolean check(boolean rulesChanged) {
        rules.markSeen();
        needed = host.call(() -> !legacyTables().isBlank() || (rulesChanged && ForeignChain.anySeesHostPackets()));
        return needed;
    }

    /** The tables of iptables-legacy in the calling thread's namespace. nftables does not show their rules. */
    public static String legacyTables() {
        try {
            return Files.readString(LEGACY_TABLES);
        } catch (IOException _) {
            // The file exists only while the kernel has the module.
            return "";
        }
    }

    @Override
    public void close() {
        rules.close();
    }
}
