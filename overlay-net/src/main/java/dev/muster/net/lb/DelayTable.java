package dev.muster.net.lb;

import dev.muster.net.link.NetworkNamespace;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A table that makes new TCP clients of some ports wait while a service moves between Docker and this node. It drops
 * their first packet if that goes to a process of the host, or through Docker's translation to one of its bridges. A
 * dropped packet leaves no tracked connection, so the client's next attempt meets the rules of that moment. What
 * {@link HostTable} sends to a task passes.
 *
 * @param host opens the host's namespace
 */
public record DelayTable(Supplier<NetworkNamespace> host, String name) {
    /** Replaces the ports. The kernel forgets them after the timeout, even if this process has died. */
    public void set(Set<Integer> ports, Duration timeout) {
        var commands = "table inet %1$s\ndelete table inet %1$s\n".formatted(name);
        if (!ports.isEmpty() && timeout.toMillis() > 0) {
            // The input chain comes before the one that refuses the clients of a service without tasks.
            commands += """
                    table inet %s {
                        set ports { type inet_service; timeout %dms; elements = { %s }; }
                        chain entering {
                            type filter hook input priority filter - 20; policy accept;
                            tcp flags syn / syn,ack tcp dport @ports drop
                        }
                        chain leaving {
                            type filter hook postrouting priority filter; policy accept;
                            tcp flags syn / syn,ack ct status dnat ct original proto-dst @ports oifname "docker*" drop
                        }
                    }
                    """.formatted(
                            name,
                            timeout.toMillis(),
                            ports.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
        try (var namespace = host.get()) {
            Nftables.runIn(namespace, commands);
        }
    }
}
