package dev.muster.net;

import dev.muster.net.sandbox.SandboxSpec;
import java.util.ArrayList;
import java.util.List;

/** Fills the tables of host "a" with many tasks. */
final class ManyTasks {
    static final int REMOTE = 5000;

    private ManyTasks() {}

    /** Puts tasks t0, t1… of this host into two networks, and returns the specs of their containers. */
    static List<SandboxSpec> local(ThreeHosts cluster, int count) {
        var specs = new ArrayList<SandboxSpec>();
        for (int i = 0; i < count; i++) {
            for (var network : List.of("front", "back")) {
                cluster.tables.task(network, "t" + i, "s1", "a", ThreeHosts.address(network, 20 + i), true);
            }
            var attachments = List.of(
                    ClusterTables.attachment("front", ThreeHosts.address("front", 20 + i)),
                    ClusterTables.attachment("back", ThreeHosts.address("back", 20 + i)));
            specs.add(
                    new SandboxSpec("t" + i, "t" + i, attachments, List.of(), List.of(), List.of(), List.of(), false));
        }
        cluster.program();
        return specs;
    }

    /** Adds the network "big" with these services, which share {@link #REMOTE} tasks on host "b". Programs nothing. */
    static void remote(ThreeHosts cluster, int services) {
        for (int s = 0; s < services; s++) {
            cluster.tables.service(
                    "big", "s" + s, "service" + s, "10.64." + (128 + s / 250) + "." + s % 250, List.of());
        }
        for (int task = 0; task < REMOTE; task++) {
            var address = "10.64." + (1 + task / 250) + "." + task % 250 + "/16";
            cluster.tables.task("big", "t" + task, "s" + task * services / REMOTE, "b", address, true);
        }
        cluster.tables.network("big", 5000, false, false).member("big", "a", "10.64.255.1/16");
    }
}
