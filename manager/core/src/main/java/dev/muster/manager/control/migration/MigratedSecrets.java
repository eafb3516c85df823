package dev.muster.manager.control.migration;

import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.MountSecretsRequest;
import dev.muster.api.Names;
import dev.muster.api.SwarmSecretRequest;
import dev.muster.api.channel.NodeCall;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.service.placement.NodeEligibility;
import java.util.Comparator;
import java.util.random.RandomGenerator;

/** Copies the values of a group's secrets, which only a task of the swarm can see. Failures are {@link RpcFailure}s. */
record MigratedSecrets(Transactions transactions, SwarmHosts hosts, Migration migration, RandomGenerator random) {
    /** Has the swarm start that task. Its host is one that runs tasks, and that can be asked. */
    MigrationHost mount() {
        var host = hosts.hosts().stream()
                .filter(one -> NodeEligibility.takesTasks(
                        hosts.state().node(one.getNodeId()).orElseThrow()))
                .max(Comparator.comparing(MigrationHost::getSwarmManager))
                .orElseThrow(() -> ControlFailure.unavailable("no node is active"));
        hosts.askManager(
                NodeCall.MOUNT_SWARM_SECRETS,
                MountSecretsRequest.newBuilder()
                        .setNodeId(host.getSwarmNodeId())
                        .addAllSecrets(migration.getSecretsList())
                        .build());
        return host;
    }

    void copy(MigrationHost host) {
        for (var secret : migration.getSecretsList()) {
            var data = hosts.ask(
                            host,
                            NodeCall.READ_SWARM_SECRET,
                            SwarmSecretRequest.newBuilder()
                                    .setId(secret.getId())
                                    .build(),
                            SwarmHosts.QUICK)
                    .getData();
            StackCheck.within(
                    "secret " + Names.of(secret),
                    () -> transactions.commit("Migrate", (state, changes) -> {
                        SwarmObjects.put(
                                state,
                                changes,
                                secret.getSpec().toBuilder().setData(data).build(),
                                random);
                        return changes;
                    }));
        }
    }

    /** Removes the task's service, and the image that its host has made for it. */
    void unmount(MigrationHost host) {
        hosts.askManager(NodeCall.MOUNT_SWARM_SECRETS, MountSecretsRequest.getDefaultInstance());
        hosts.ask(host, NodeCall.MOUNT_SWARM_SECRETS, MountSecretsRequest.getDefaultInstance(), SwarmHosts.QUICK);
    }
}
