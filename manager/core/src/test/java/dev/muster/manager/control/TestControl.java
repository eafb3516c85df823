package dev.muster.manager.control;

import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.log.LogSource;
import dev.muster.manager.control.node.Deliveries;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.control.sops.RealSops;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.proposal.Proposer;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;

/** Creates a control API that cannot reach a backup target, stores no images, and knows no traffic. */
public final class TestControl {
    private TestControl() {}

    /** Without a registry. */
    public static Control of(LocalLog log, LogSource logs, NodeChannel nodes, InstantSource clock) {
        return of(
                log,
                log.states(),
                (_, _) -> new ImageResolver.Unresolved("there is no registry"),
                logs,
                nodes,
                ExternalAuthority.NONE,
                clock,
                new Random(1),
                new SecureRandom());
    }

    public static Control of(
            Proposer proposer,
            ClusterStates states,
            ImageResolver images,
            LogSource logs,
            NodeChannel nodes,
            ExternalAuthority outside,
            InstantSource clock,
            RandomGenerator random,
            SecureRandom secureRandom) {
        return of(
                proposer,
                states,
                images,
                logs,
                nodes,
                outside,
                Repositories.NONE,
                new Deliveries.Senders((_, _) -> Optional.empty(), () -> {}),
                clock,
                random,
                secureRandom);
    }

    /** With a backup target and a receiver of notifications. */
    public static Control of(
            Proposer proposer,
            ClusterStates states,
            ImageResolver images,
            LogSource logs,
            NodeChannel nodes,
            ExternalAuthority outside,
            Repositories repositories,
            Deliveries.Senders senders,
            InstantSource clock,
            RandomGenerator random,
            SecureRandom secureRandom) {
        return Control.of(
                proposer,
                states,
                images,
                logs,
                nodes,
                outside,
                repositories,
                senders,
                Optional.empty(),
                RealSops.ENVIRONMENT,
                Map::of,
                new HealthCache(() -> UsageView.NOTHING, clock),
                clock,
                random,
                secureRandom);
    }
}
