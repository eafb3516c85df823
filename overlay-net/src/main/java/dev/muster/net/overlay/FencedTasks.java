package dev.muster.net.overlay;

import dev.muster.api.NetworkEndpoint;
import dev.muster.net.lb.FenceTable;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.ServicePlan;
import dev.muster.net.repair.KernelErrors;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Drops the packets of a network's fenced tasks. The overlay calls this class under its lock. */
final class FencedTasks {
    private static final System.Logger LOG = System.getLogger(FencedTasks.class.getName());

    private final NetworkNamespace network;

    /** Null: those of an earlier daemon. */
    private @Nullable Set<Ipv4> inForce;

    FencedTasks(NetworkNamespace network, boolean adopted) {
        this.network = network;
        this.inForce = adopted && FenceTable.exists(network) ? null : Set.of();
    }

    void follow(NetworkTables tables) {
        var fenced = tables.endpoints().values().stream()
                .filter(NetworkEndpoint::getFenced)
                .map(ServicePlan::address)
                .collect(Collectors.toSet());
        if (fenced.equals(inForce)) {
            return;
        }
        // Some kernels have no tables for bridges. Even then, nothing is forwarded to these tasks.
        KernelErrors.tolerate(
                "the packets of replaced tasks in network " + tables.name(), () -> FenceTable.write(network, fenced));
        inForce = fenced;
        LOG.log(
                System.Logger.Level.INFO,
                "network {0}: {1}",
                tables.name(),
                fenced.isEmpty() ? "no task is fenced any more" : "refusing the replaced tasks at " + fenced);
    }
}
