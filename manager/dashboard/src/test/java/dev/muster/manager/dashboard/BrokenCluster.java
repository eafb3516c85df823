package dev.muster.manager.dashboard;

import dev.muster.api.Cluster;
import dev.muster.api.Consequence;
import dev.muster.api.DataVersion;
import dev.muster.api.DeployRecord;
import dev.muster.api.Failover;
import dev.muster.api.FirewallBlock;
import dev.muster.api.FollowFailure;
import dev.muster.api.FollowedStack;
import dev.muster.api.LowDisk;
import dev.muster.api.Migration;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.NodeUsage;
import dev.muster.api.Reachability;
import dev.muster.api.SavedState;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SharedImage;
import dev.muster.api.StorageFailure;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.Validity;
import dev.muster.api.Volume;
import dev.muster.api.VolumeListStatus;
import dev.muster.api.VolumePolicy;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.storage.StorageCluster;
import dev.muster.stack.convert.Namespace;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** Gives problems to a simulated cluster of three nodes. */
record BrokenCluster(Simulation cluster) {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String DIGEST = "sha256:" + "a".repeat(64);
    static final StorageFailure FAILURE =
            StorageFailure.newBuilder().setMessage("<b>\"& broke").build();

    /** Returns the usage that belongs to it. */
    UsageView breakOneOfEachTopic() {
        cluster.agents().image("bad", new Behaviour.IsRejected());
        cluster.create(Specs.service("web")
                .setUpdate(
                        Specs.update(1, Duration.ofSeconds(5)).setFailureAction(UpdateConfig.FailureAction.ROLLBACK)));
        var shared = routed("shop_app", "a.test");
        shared.getAnnotationsBuilder().putLabels(Namespace.LABEL, "shop");
        cluster.create(Specs.image(shared, "app@" + DIGEST));
        createWaiting("db");
        breakAHost();
        var ledger = Specs.constrained(
                Specs.labelled(Specs.replicated("ledger", 1), "muster.failover", "0s"), "node.id==node1");
        ledger.getAnnotationsBuilder().putLabels(Namespace.LABEL, "books");
        cluster.create(ledger);
        var failover = Failover.newBuilder()
                .setSlot(1)
                .setAt(Timestamps.of(cluster.now()))
                .setFromName("gone");
        cluster.replace(cluster.service("ledger").toBuilder()
                .addFailovers(failover.setToName("node1"))
                .build());
        var members = StorageCluster.mounting(Specs.replicated("etcd", 2), "etcd-{{.Task.Slot}}", Map.of());
        cluster.create(Specs.constrained(members.clone(), "node.id==node1"));
        cluster.run(MINUTE);
        cluster.update("etcd", _ -> members);
        cluster.update("web", spec -> Specs.image(spec, "bad"));
        cluster.nodeState("node3", NodeState.NODE_DOWN);
        var first = cluster.state().node("node1").orElseThrow().getStatus().getAddress();
        cluster.node("node2", node -> {
            node.getDescriptionBuilder().getNetworkBuilder().addSilentHosts(first);
            node.addClonesBuilder().setAddress("192.0.2.9");
            node.getClockOffsetBuilder().setSeconds(300);
            node.getDescriptionBuilder().putCertificateFiles("tlscert", Validity.getDefaultInstance());
            return node.setVolumeList(VolumeListStatus.getDefaultInstance());
        });
        cluster.run(MINUTE);
        cluster.node("node1", node -> {
            node.getManagerStatusBuilder().setReachability(Reachability.REACHABILITY_REACHABLE);
            node.getSpecBuilder().setRole(NodeRole.ROLE_MANAGER);
            return node;
        });
        cluster.put(SharedImage.newBuilder().setId(DIGEST).build());
        cluster.put(Migration.newBuilder().setId("old").setFailure("late").build());
        cluster.put(volume("data", "node1")
                .setBackupFailure(FAILURE)
                .setStandbyFailure(FAILURE)
                .build());
        cluster.put(volume("cache", "node1")
                .setId("cache@node1")
                .setBackupFailure(FAILURE)
                .build());
        var missing = volume("missing", "node2").setVersion(DataVersion.getDefaultInstance());
        cluster.put(missing.setPolicy(VolumePolicy.getDefaultInstance()).build());
        cluster.put(FollowedStack.newBuilder()
                .setId("blog")
                .setFailure(FollowFailure.newBuilder().setError("refused"))
                .build());
        for (int number = 1; number <= 2; number++) {
            cluster.put(DeployRecord.newBuilder()
                    .setId(StackDeploys.id("shop", number))
                    .setStack("shop")
                    .setNumber(number)
                    .setResult(number == 1 ? DeployRecord.Result.SUCCEEDED : DeployRecord.Result.ROLLED_BACK)
                    .build());
        }
        return breakTheCluster();
    }

    private void breakAHost() {
        var limited = Specs.global("limited");
        limited.getTaskBuilder().getResourcesBuilder().getLimitsBuilder().setPids(9);
        cluster.create(limited);
        cluster.network("inside");
        cluster.settle();
        cluster.node("node1", node -> {
            var description = node.getDescriptionBuilder();
            description.getHostBuilder().addMissingControllers("pids").putUnusablePrograms("git", "it is missing");
            description.getNetworkBuilder().addFirewallBlocksBuilder().addTraffic(FirewallBlock.Traffic.OUTGOING);
            for (var network : cluster.state().networks().values()) {
                network.getIpam()
                        .getConfigsList()
                        .forEach(config -> description.getNetworkBuilder().addSubnets(config.getSubnet()));
            }
            return node;
        });
    }

    private UsageView breakTheCluster() {
        changeCluster(one -> {
            one.addUnseenLossesBuilder()
                    .getConsequenceBuilder()
                    .setType(Consequence.Type.BACKUPS_END)
                    .setObject("cache");
            one.setMostManagers(3)
                    .putSavedStates(
                            "node1", SavedState.newBuilder().setFailure(FAILURE).build());
            one.getBackupTargetBuilder()
                    .setAddress("/backups")
                    .setStateFailure(FAILURE)
                    .setPruneFailure(FAILURE);
            one.getSpecBuilder().setNotifySecret("hook");
            one.addFloatingAddressesBuilder()
                    .setUnsettledSince(Timestamps.of(Simulation.START))
                    .getSpecBuilder()
                    .setName("site");
            NotificationQueue.failed(one.getNotificationsBuilder(), "hook", "refused", Simulation.START);
            one.getHeartbeatFailureBuilder().setError("refused");
        });
        return new UsageView(
                Map.of(
                        "node2",
                        NodeUsage.newBuilder()
                                .setLowDisk(LowDisk.getDefaultInstance())
                                .build()),
                Map.of(),
                Map.of());
    }

    void changeCluster(Consumer<Cluster.Builder> change) {
        var changed = cluster.state().cluster().orElseThrow().toBuilder();
        change.accept(changed);
        cluster.replace(changed.build());
    }

    static Volume.Builder volume(String name, String home) {
        return Volume.newBuilder().setId(name).setName(name).setHome(home).setHomeName(home);
    }

    void createWaiting(String name) {
        cluster.create(Specs.constrained(Specs.service(name), "node.labels.disk==ssd"));
    }

    static ServiceSpec.Builder routed(String name, String route) {
        var spec = Specs.service(name);
        spec.getAnnotationsBuilder().putLabels("muster.route", route);
        return spec;
    }
}
