package dev.muster.net.lb;

import dev.muster.api.PortProtocol;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.PublishedPort;
import dev.muster.net.plan.Slots;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Tests whether nftables and the kernel support our rules. */
public final class NftablesProbe {
    private static final Ipv4 SAMPLE = Ipv4.parse("10.0.0.2");

    private NftablesProbe() {}

    /**
     * Writes each kind of our tables once.
     *
     * @param nftables runs a transaction as {@link Nftables#run} does, in a temporary namespace
     */
    public static Optional<String> problem(Consumer<String> nftables) {
        var slots = new Slots(List.of(SAMPLE), 0);
        var vips = new VipTable.State(SAMPLE, new Balance<>(new TreeMap<>(Map.of(SAMPLE, slots))), Set.of(SAMPLE));
        var host = new HostTable.State(
                new HostTable.Frame("lo", new InterfaceAddress(SAMPLE, 24), "lo", 4789, Optional.of(SAMPLE)),
                new TreeSet<>(Set.of(SAMPLE)),
                new Balance<>(new TreeMap<>(Map.of(new PublishedPort(PortProtocol.PROTOCOL_TCP, 80), slots))),
                new TreeMap<>(),
                Map.of(),
                Set.of(new HostTable.Target(SAMPLE, 80)),
                Set.of());
        return refusal(
                nftables,
                new VipText(IpVersion.V4).whole(vips),
                HostTable.whole("muster-probe", host),
                SandboxTable.rewrite(1, 1, Optional.empty(), false));
    }

    /** Likewise for the tables of tasks with ports in the routing mesh, which need netfilter's egress hook. */
    public static Optional<String> meshProblem(Consumer<String> nftables) {
        var ingress = new SandboxTable.Ingress("lo", "lo", SAMPLE, new TreeSet<>(Set.of(SAMPLE)), true);
        return refusal(nftables, SandboxTable.rewrite(1, 1, Optional.of(ingress), false));
    }

    private static Optional<String> refusal(Consumer<String> nftables, String... tables) {
        try {
            List.of(tables).forEach(nftables);
            return Optional.empty();
        } catch (NftablesException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
