package dev.muster.manager;

import dev.muster.api.TimeAndRandomness;
import dev.muster.dial.Outbound;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.loop.Conversion;
import io.grpc.BindableService;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The resources that a manager shares with the rest of the daemon, and the callbacks by which it reports to the daemon.
 *
 * @param loops the daemon's epoll event loops; they outlive the manager
 * @param images how tags are resolved
 * @param repositories how a backup target is reached
 * @param outbound how the authority for the certificates of routes is reached
 * @param conversions bring what earlier releases have stored into today's form
 * @param failed called when this manager cannot continue: its log or state cannot be written or read
 * @param identitySeal called with the key that seals the node's TLS key on disk, or empty if it is not to be sealed;
 *     often called with the same value, and called again if it throws
 * @param meters the registry for the manager's metrics; it outlives the manager
 * @param nodeServices the services of the rest of the daemon, which share the manager's port
 * @param nodeConnections gets each connection to that port first, and returns true if the rest of the daemon takes it
 * @param addressLost whether the host has lost its address since the manager started
 */
public record ManagerContext(
        EventLoopGroup loops,
        ImageResolver images,
        Repositories repositories,
        Outbound outbound,
        List<Conversion> conversions,
        Consumer<Throwable> failed,
        Consumer<Optional<byte[]>> identitySeal,
        TimeAndRandomness sources,
        MeterRegistry meters,
        List<BindableService> nodeServices,
        Predicate<Channel> nodeConnections,
        BooleanSupplier addressLost) {}
