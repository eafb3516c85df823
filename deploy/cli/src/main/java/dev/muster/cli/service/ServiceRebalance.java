package dev.muster.cli.service;

import dev.muster.api.RebalanceServiceRequest;
import dev.muster.api.SpreadVolumesRequest;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.call.StorageCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.progress.Progress;
import dev.muster.cli.progress.StorageProgress;

/** {@code service rebalance}. */
final class ServiceRebalance {
    private ServiceRebalance() {}

    static Command command() {
        return Command.of(
                "rebalance",
                "[OPTIONS] SERVICE",
                "Move running tasks until they are spread evenly over the nodes",
                () -> new Flags()
                        .bool("detach", 'd', "Return immediately: do not wait until the tasks have moved")
                        .bool("move-volumes", "Move replicas that have their own local volumes, with their data"),
                ServiceRebalance::run);
    }

    private static void run(Invocation invocation) {
        String name = invocation.first();
        String id = ServiceCommands.named(invocation, name).getId();
        if (invocation.is("move-volumes")) {
            var started = invocation.call(
                    StorageCalls.spreadVolumes(),
                    SpreadVolumesRequest.newBuilder().setId(id).build());
            StorageProgress.await(invocation, started, invocation.is("detach"));
            if (!invocation.is("detach")) {
                invocation.print("the tasks are spread evenly over the nodes that can take them");
            }
            return;
        }
        invocation.call(
                ReleaseCalls.rebalanceService(),
                RebalanceServiceRequest.newBuilder().setId(id).build());
        invocation.print(name);
        if (!invocation.is("detach")) {
            new Progress(invocation, false).awaitRebalance(id);
        }
    }
}
