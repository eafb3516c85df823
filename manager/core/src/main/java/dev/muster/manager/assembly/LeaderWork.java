package dev.muster.manager.assembly;

import dev.muster.api.LowDisk;
import dev.muster.api.Timestamps;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.ManagerSuperseded;
import dev.muster.manager.address.loop.AddressReconciler;
import dev.muster.manager.allocator.Allocators;
import dev.muster.manager.consensus.membership.DataKeyRotator;
import dev.muster.manager.consensus.membership.DataKeys;
import dev.muster.manager.consensus.membership.DiskHandover;
import dev.muster.manager.consensus.membership.EpochWatch;
import dev.muster.manager.consensus.membership.KeySender;
import dev.muster.manager.consensus.membership.ManagerCountReconciler;
import dev.muster.manager.consensus.membership.ManagerLevels;
import dev.muster.manager.consensus.membership.ManagerProbe;
import dev.muster.manager.consensus.membership.MembershipUpdater;
import dev.muster.manager.control.git.Git;
import dev.muster.manager.control.loop.Follower;
import dev.muster.manager.control.loop.Migrator;
import dev.muster.manager.control.migration.MigrationSteps;
import dev.muster.manager.control.migration.SwarmWatch;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.image.loop.ImageReconciler;
import dev.muster.manager.image.loop.LoginRenewer;
import dev.muster.manager.image.registry.LoginCheck;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.JobRunner;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.loop.DeployReconciler;
import dev.muster.manager.monitoring.loop.HeartbeatSender;
import dev.muster.manager.monitoring.loop.Notifier;
import dev.muster.manager.monitoring.metrics.TaskWatch;
import dev.muster.manager.monitoring.metrics.TimedLoop;
import dev.muster.manager.monitoring.notify.Receivers;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.node.dispatcher.DispatcherEndpoint;
import dev.muster.manager.node.logs.LogBroker;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.orchestrator.Orchestrators;
import dev.muster.manager.orchestrator.autoscale.Autoscaler;
import dev.muster.manager.orchestrator.update.CanaryReconciler;
import dev.muster.manager.route.certificates.CertificateRenewer;
import dev.muster.manager.scheduler.Schedulers;
import dev.muster.manager.security.ca.RootRotationLoop;
import dev.muster.manager.state.query.UnconfirmedRestores;
import dev.muster.manager.storage.loop.CsiReconciler;
import dev.muster.manager.storage.loop.OperationReconciler;
import dev.muster.manager.storage.loop.StorageLoops;
import dev.muster.manager.upgrade.ClusterUpgrade;
import dev.muster.pki.TlsContexts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Everything that runs while this manager leads. It is registered with the term and ends with the term. */
record LeaderWork(
        ManagerConfig config,
        TlsContexts tls,
        ManagerContext context,
        RaftMembers members,
        DataKeys dataKeys,
        DispatcherEndpoint dispatcher,
        LogBroker logs,
        NodeChannel nodes,
        TaskWatch tasks,
        UsageStore usages,
        HealthCache health,
        FirstTerm firstTerm) {
    private static final Duration CONFIRMATION_CHECK = Duration.ofMillis(250);

    void begin(LeaderTerm term) {
        var levels = new ManagerLevels(members, config.featureLevel(), tls, context.loops());
        new ClusterUpgrade(
                        term,
                        context.conversions(),
                        levels::ask,
                        context.sources().clock(),
                        context.failed())
                .begin(() -> serve(term));
    }

    private void serve(LeaderTerm term) {
        dispatcher.expectHosts(term);
        register(term, LeaderWork::runsUnconfirmed);
        tasks.begin(term);
        var clock = context.sources().clock();
        var loops = context.loops();
        var nodeId = tls.identity().nodeId();
        new MembershipUpdater(
                        term,
                        members,
                        new ManagerProbe(tls),
                        new DataKeyRotator(term, members, dataKeys, new KeySender(tls, loops), clock),
                        nodeId,
                        config.advertise(),
                        config.raftAdvertise(),
                        clock,
                        context.sources().nanoTime())
                .begin();
        new EpochWatch(term, members, tls, loops, () -> context.failed().accept(new ManagerSuperseded())).begin();
        var handover = new DiskHandover(term, members, members, tls, loops);
        handover.begin();
        usages.watchDisks(() -> handover.diskHangs() ? Map.of(nodeId, hungDisk()) : Map.of());
        whenConfirmed(term, () -> {
            register(term, loop -> !runsUnconfirmed(loop));
            new Autoscaler(usages).begin(term, clock);
            JobRunner.begin(term, jobs(term, handover), context.sources(), context.meters());
        });
        logs.begin(term);
        // After the logs, which agents ask for as soon as they are registered.
        dispatcher.begin(term, loops);
        firstTerm.markStarted();
    }

    private void register(LeaderTerm term, Predicate<ControlLoop> which) {
        Stream.of(
                        Orchestrators.loops(),
                        Allocators.loops(),
                        Schedulers.loops(),
                        StorageLoops.loops(),
                        List.of(
                                new CsiReconciler(),
                                new ImageReconciler(),
                                new RootRotationLoop(),
                                new DeployReconciler(),
                                new ManagerCountReconciler(),
                                new AddressReconciler(),
                                new CanaryReconciler(usages.countCanaries()::of)))
                .<ControlLoop>flatMap(List::stream)
                .filter(which)
                .forEach(loop -> term.register(new TimedLoop(loop, context.meters())));
    }

    /** All that a restored cluster needs to keep its managers working, and to read the backups of volumes. */
    private static boolean runsUnconfirmed(ControlLoop loop) {
        return loop instanceof OperationReconciler
                || loop instanceof ImageReconciler
                || loop instanceof RootRotationLoop
                || loop instanceof ManagerCountReconciler;
    }

    /** At once, unless the cluster was restored and waits for a user. */
    private static void whenConfirmed(LeaderTerm term, Runnable begin) {
        BooleanSupplier waits = () -> {
            boolean unconfirmed = UnconfirmedRestores.isIn(term.states().current());
            if (!unconfirmed) {
                term.ifOpen(begin);
            }
            return unconfirmed;
        };
        if (waits.getAsBoolean()) {
            term.repeat("restore", CONFIRMATION_CHECK, waits);
        }
    }

    private LowDisk hungDisk() {
        return LowDisk.newBuilder()
                .setDirectory(config.directory().toString())
                .setHangs(true)
                .setSince(Timestamps.of(context.sources().clock().instant()))
                .build();
    }

    private List<LeaderJob> jobs(LeaderTerm term, DiskHandover handover) {
        var clock = context.sources().clock();
        var git = new Git(context.outbound().environment(), clock);
        var webhook = new Webhooks(context.outbound());
        var transactions = new Transactions(
                term.proposer(), term.states(), context.images().signatures(), clock);
        return List.of(
                new LoginRenewer(
                        term.states(),
                        term.proposer(),
                        new LoginCheck(context.images().access(), clock)),
                CertificateRenewer.of(term, context.outbound(), context.sources()),
                new Follower(
                        term.proposer(),
                        term.states(),
                        context.images(),
                        git,
                        new Sops(context.outbound().environment()),
                        clock,
                        context.sources().secureRandom()),
                new Migrator(
                        new MigrationSteps(
                                transactions,
                                nodes,
                                logs::read,
                                clock,
                                context.sources().secureRandom()),
                        new SwarmWatch(transactions, nodes),
                        transactions),
                new Notifier(term.states(), term.proposer(), health, new Receivers(webhook)::post, clock),
                new HeartbeatSender(term.proposer(), health, webhook::ping, handover::diskHangs, clock));
    }
}
