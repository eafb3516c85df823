package dev.muster.net.lb;

import dev.muster.net.link.NetworkNamespace;
import java.util.Set;

/**
 * The table that keeps a host from routing between its other networks. It lets through what comes from a bridge, and
 * translated connections, so Docker and virtual machines work beside Muster.
 */
public final class ForwardTable {
    private ForwardTable() {}

    /** The versions of IP. */
    public enum Version {
        V4,
        V6
    }

    /** Opens the table. Its state is the versions whose other forwarded packets are dropped. */
    public static WrittenTable<Set<Version>> open(NetworkNamespace host, String name, String ingressLink) {
        return new WrittenTable<>(host, "inet " + name, guarded -> whole(name, ingressLink, guarded));
    }

    private static String whole(String name, String ingressLink, Set<Version> guarded) {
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
}
