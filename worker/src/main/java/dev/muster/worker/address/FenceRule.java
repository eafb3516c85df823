package dev.muster.worker.address;

import dev.muster.api.check.AddressSyntax;
import dev.muster.net.lb.Nftables;
import dev.muster.net.repair.KernelErrors;
import java.util.List;

/**
 * Tells candidates that may lead to a fenced task to give up their addresses. They have no session, and maybe no daemon. So
 * their {@code check-network.sh} asks with a ping of a special size, which this nftables rule refuses. Thread-safe.
 */
final class FenceRule {
    /** The script's 73 bytes, with the headers. */
    private static final int PING_LENGTH = 101;

    private final AddressHost host;
    private List<String> inForce = List.of();

    FenceRule(AddressHost host) {
        this.host = host;
    }

    /** A failure is only logged, because the other nodes have the same rule. */
    synchronized void follow(List<String> candidates) {
        var valid = candidates.stream()
                .filter(text -> AddressSyntax.literal(text).isPresent() && !AddressSyntax.isIpv6(text))
                .toList();
        if (valid.equals(inForce)) {
            return;
        }
        inForce = valid;
        KernelErrors.tolerate("the rule for fenced hosts", () -> {
            try (var namespace = host.namespace().get()) {
                Nftables.runIn(namespace, text("table ip muster-" + host.prefix() + "-fences", valid));
            }
        });
    }

    private static String text(String table, List<String> candidates) {
        var removal = table + "\ndelete " + table + "\n";
        return candidates.isEmpty()
                ? removal
                : removal + """
                %s {
                  chain entering {
                    type filter hook input priority mangle; policy accept;
                    ip saddr { %s } icmp type echo-request ip length %s reject with icmp type net-prohibited
                  }
                }
                """.formatted(table, String.join(", ", candidates), PING_LENGTH);
    }
}
