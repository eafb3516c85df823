package dev.muster.cli.swarm;

import dev.muster.api.Cluster;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateClusterResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.route.RouteNotes;

/** {@code swarm update}: changes the given settings and keeps the others. */
final class SwarmUpdate {

    private SwarmUpdate() {}

    static Flags flags() {
        return ClusterFlags.addTo(ExternalCaFlag.addTo(new Flags()
                        .bool("autolock", "Lock managers: a manager needs the unlock key after each restart")
                        .list(
                                "notify",
                                "secret",
                                "Report failures to the webhook or mail server in each of these secrets; '' disables it",
                                _ -> {})
                        .text(
                                "notify-heartbeat",
                                "secret",
                                "",
                                "Call the URL in this secret while the cluster works; '' disables it")))
                .addAll(RouteFlags.flags());
    }

    static void run(Invocation invocation) {
        if (invocation.arguments().given().isEmpty()) {
            invocation.printHelp();
            return;
        }
        boolean lockedNow = ReadModifyWrite.make(() -> change(invocation));
        invocation.print("Swarm updated.");
        if (invocation.has("route-constraint")) {
            RouteNotes.firstFailure(invocation);
        }
        if (lockedNow) {
            invocation.print("");
            SwarmLock.show(invocation);
        } else if (invocation.is("autolock")) {
            // An earlier attempt may have locked them without getting its answer.
            invocation.warn("Managers were already locked. 'muster swarm unlock-key' shows the key.");
        }
    }

    /** Whether managers are locked from now on. */
    private static boolean change(Invocation invocation) {
        Arguments flags = invocation.arguments();
        var cluster = Queries.cluster(invocation);
        var spec = cluster.getSpec().toBuilder();
        ClusterFlags.apply(flags, spec);
        ExternalCaFlag.apply(flags, spec, "");
        if (flags.has("notify")) {
            spec.setNotifySecret(String.join(",", flags.list("notify")));
        }
        flags.find("notify-heartbeat").ifPresent(spec::setNotifyHeartbeatSecret);
        if (RouteFlags.areGiven(flags)) {
            RouteFlags.apply(flags, spec);
            RouteFlags.warnings(flags).forEach(invocation::warn);
        }
        send(invocation, cluster, UpdateClusterRequest.newBuilder().setSpec(spec));
        return spec.getAutolock() && !cluster.getSpec().getAutolock();
    }

    /** The managers refuse the change if the cluster has changed since it was read. */
    static UpdateClusterResponse send(Invocation invocation, Cluster read, UpdateClusterRequest.Builder change) {
        change.setVersion(read.getMeta().getVersion());
        return invocation.call(ControlCalls.updateCluster(), change.build());
    }
}
