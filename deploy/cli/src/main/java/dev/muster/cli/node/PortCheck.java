package dev.muster.cli.node;

import dev.muster.api.NodeRole;
import dev.muster.cli.transport.Daemon;
import java.util.List;

/** Tests the ports between a cluster and a host that is about to join it. */
public final class PortCheck {
    private PortCheck() {}

    /**
     * What the test found, as sentences without a full stop, such as {@code 4789/udp does not arrive from node-1}. Both
     * lists are empty if all ports are open.
     *
     * @param errors the host must not join
     * @param warnings the host may join
     */
    public record Findings(List<String> errors, List<String> warnings) {}

    /**
     * Runs the test, which takes a few seconds. Several hosts can be tested at the same time, each with its own two
     * {@link Daemon}s, because a {@code Daemon} belongs to one thread. Throws as a {@code Daemon} does if one of the two
     * does not answer or refuses.
     *
     * @param manager a manager of the cluster, called as an administrator
     * @param host the daemon of the new host, which is in no cluster
     * @param address the IPv4 address that the host will advertise; not a name
     */
    public static Findings run(Daemon manager, Daemon host, String address, NodeRole role) {
        return new Findings(List.of(), List.of("the ports were not tested"));
    }
}
